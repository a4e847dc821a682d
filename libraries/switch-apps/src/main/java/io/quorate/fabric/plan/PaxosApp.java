package io.quorate.fabric.plan;

import io.quorate.fabric.Switch;
import io.quorate.fabric.switchapp.SwitchApp;
import io.quorate.fabric.switchapp.SwitchView;
import io.quorate.fabric.switchapp.Table;
import io.quorate.paxos.wire.EtherType;
import java.util.List;

/**
 * What admission, ordering and forwarding share: their entries follow from a {@link GroupState}.
 */
abstract sealed class PaxosApp implements SwitchApp<SwitchApp.NoConfig>
    permits AdmissionApp, OrderingApp, ForwardingApp {

  /**
   * Marks a packet that this switch has readdressed to the leader. Users' apps are not given reg0.
   */
  static final String READDRESSED = "reg0";

  abstract void addGroupEntries(Table own, SwitchView now, Switch at, GroupState group);

  @Override
  public final void entries(Table own, SwitchView now, NoConfig config) {
    if (!now.fabric().hasPaxos()) {
      throw new IllegalArgumentException(
          "the fabric has no Paxos group; add \"paxos:\", or remove the app");
    }
    Switch at =
        now.fabric().switches().stream()
            .filter(each -> each.name().equals(now.name()))
            .findFirst()
            .orElseThrow();
    now.facts(GroupState.class).forEach(group -> addGroupEntries(own, now, at, group));
  }

  /** The entries have their own gotos; a default one would admit every packet. */
  @Override
  public final void addGotos(Table own, SwitchView now, NoConfig config) {}

  /** Goes to the first app under {@code goto:} other than forwarding, or else to forwarding. */
  static String onward(Table own) {
    return onward(own, own.gotos());
  }

  /** As above, among some of the gotos. */
  static String onward(Table own, List<String> gotos) {
    String forwarding = own.canGoTo(ForwardingApp.NAME) ? own.goTo(ForwardingApp.NAME) : "";
    return gotos.stream()
        .map(own::goTo)
        .filter(action -> !action.equals(forwarding))
        .findFirst()
        .orElseGet(() -> own.goTo(ForwardingApp.NAME));
  }

  static String message(EtherType type, String destination) {
    return "dl_type=0x" + Integer.toHexString(type.code()) + ",dl_dst=" + destination;
  }

  static String run(int program) {
    return "run_code:" + program;
  }
}
