package io.quorate.openflow;

import io.quorate.fabric.flow.Action;
import io.quorate.fabric.flow.Flow;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;

/**
 * A flow as installed on a real switch. {@link #of} converts a {@code Flow}, after {@link Detours}
 * if it runs programs. Other flows that a switch holds are represented without loss.
 *
 * @param table 0..253
 * @param priority 0..65535
 * @param cookie opaque to the switch
 * @param idleTimeoutS seconds, 0 = none
 * @param hardTimeoutS seconds, 0 = none
 * @param tellsRemoval true if the switch reports the flow's removal (OpenFlow 1.0 does not return
 *     this flag)
 * @param match which frames
 * @param actions what is done with them, in the order in which it is done
 */
public record SwitchFlow(
    int table,
    int priority,
    long cookie,
    int idleTimeoutS,
    int hardTimeoutS,
    boolean tellsRemoval,
    SwitchMatch match,
    List<SwitchAction> actions) {

  public SwitchFlow {
    actions = List.copyOf(actions);
  }

  /** Identifies a flow within a switch. */
  public record Key(int table, int priority, SwitchMatch match) {}

  /** Converts a flow that runs no program. */
  public static SwitchFlow of(Flow flow) {
    return new SwitchFlow(
        flow.table(),
        flow.priority(),
        flow.cookie(),
        flow.idleTimeoutS(),
        flow.hardTimeoutS(),
        false,
        SwitchMatch.of(flow.match()),
        SwitchAction.of(flow.actions()));
  }

  /** Empty if the flow uses unsupported fields or actions. */
  public Optional<Flow> flow() {
    List<Action> plain = ActionReader.plain(actions);
    if (plain == null || !match.rest().isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        new Flow(table, priority, cookie, idleTimeoutS, hardTimeoutS, match.match(), plain));
  }

  public Key key() {
    return new Key(table, priority, match);
  }

  /** A copy with other actions. */
  public SwitchFlow doing(List<SwitchAction> others) {
    return new SwitchFlow(
        table, priority, cookie, idleTimeoutS, hardTimeoutS, tellsRemoval, match, others);
  }

  /** A copy whose removal the switch reports. */
  public SwitchFlow reportingRemoval() {
    return new SwitchFlow(
        table, priority, cookie, idleTimeoutS, hardTimeoutS, true, match, actions);
  }

  /** In ovs-ofctl syntax, as far as it is supported. */
  @Override
  public String toString() {
    return flow().map(Flow::toString).orElseGet(this::foreign);
  }

  private String foreign() {
    StringJoiner text = new StringJoiner(",");
    text.add("cookie=0x" + Long.toHexString(cookie)).add("table=" + table);
    text.add("priority=" + priority).add(match.toString());
    return text + ",actions=" + actions;
  }
}
