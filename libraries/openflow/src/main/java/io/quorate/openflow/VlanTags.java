package io.quorate.openflow;

import io.quorate.fabric.flow.Action;
import io.quorate.fabric.flow.Field;
import io.quorate.fabric.flow.Match;
import java.util.ArrayList;
import java.util.List;

/**
 * The VLAN tags that a flow's match and its actions so far guarantee. OpenFlow 1.3 accepts {@code
 * pop_vlan} only if a tag is certain; elsewhere the tag's control field is written with zeros,
 * which removes a tag and leaves an untagged frame unchanged.
 */
final class VlanTags {
  private static final int PRESENT = 0x1000;

  private int known;

  private VlanTags(int known) {
    this.known = known;
  }

  static VlanTags known(Match match) {
    return new VlanTags((match.value(Field.VLAN_TCI) & PRESENT) != 0 ? 1 : 0);
  }

  /** The actions as 1.3 takes them. */
  List<SwitchAction> write(List<SwitchAction> actions) {
    List<SwitchAction> written = new ArrayList<>();
    for (SwitchAction action : actions) {
      written.add(
          action instanceof SwitchAction.Plain(Action plain)
              ? new SwitchAction.Plain(write(plain))
              : action);
    }
    return written;
  }

  private Action write(Action action) {
    switch (action) {
      case Action.PushVlan _ -> known++;
      case Action.ModVlanVid _, Action.ModVlanPcp _ -> known = Math.max(known, 1);
      case Action.PopVlan _ -> {
        if (known == 0) {
          return new Action.SetField(Field.VLAN_TCI, 0, Field.VLAN_TCI.ones());
        }
        known--;
      }
      case Action.Clone(List<Action> inner) -> {
        VlanTags copy = new VlanTags(known);
        return new Action.Clone(inner.stream().map(copy::write).toList());
      }
      default -> {}
    }
    return action;
  }
}
