package io.quorate.ovs.mininet;

import io.quorate.ovs.mininet.Mininet.Port;
import io.quorate.ovs.mininet.Mininet.Trunk;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * What STP and RSTP do with the ports of Open vSwitch at one moment. It comes from the database,
 * because OpenFlow 1.3 reports a blocked port as live.
 */
final class SpanningTree {

  private enum State {
    FORWARDING,
    /** On its way to forwarding. */
    CHANGING,
    BLOCKED,
    /** Without carrier. */
    DISABLED
  }

  /** By name, the ports that run one of the protocols. */
  private final Map<String, State> states = new HashMap<>();

  /** Each row has a port's name, {@code status} and {@code rstp_status}. */
  SpanningTree(List<String> rows) {
    for (String row : rows) {
      if (row.contains("stp_state=") || row.contains("rstp_port_state=")) {
        states.put(row.substring(0, row.indexOf(',')), state(row));
      }
    }
  }

  static SpanningTree read(OvsCommands ovs) {
    return new SpanningTree(ovs.rows("port", "name,status,rstp_status"));
  }

  private static State state(String row) {
    if (row.matches(".*_state=[Ff]orwarding.*")) {
      return State.FORWARDING;
    } else if (row.matches(".*(_state=disabled|_role=Disabled).*")) {
      return State.DISABLED;
    }
    return row.matches(".*(_state=blocking|_role=Alternate|_role=Backup).*")
        ? State.BLOCKED
        : State.CHANGING;
  }

  boolean isInUse() {
    return !states.isEmpty();
  }

  /** True if the protocol keeps a link with carrier from forwarding. */
  boolean blocks(Trunk trunk) {
    return !forwards(trunk) && !is(trunk.a(), State.DISABLED) && !is(trunk.b(), State.DISABLED);
  }

  private boolean forwards(Trunk trunk) {
    return is(trunk.a(), State.FORWARDING) && is(trunk.b(), State.FORWARDING);
  }

  private boolean is(Port port, State state) {
    return states.getOrDefault(port.name(), State.FORWARDING) == state;
  }

  /**
   * After a link has failed elsewhere, a port stays blocked until its last message is too old. So
   * it is not enough that no port changes: there must be a way around each blocked link.
   */
  boolean isSettled(Collection<Port> ports, List<Trunk> trunks) {
    SwitchGraph open = SwitchGraph.of(trunks.stream().filter(this::forwards).toList());
    return ports.stream().noneMatch(port -> is(port, State.CHANGING))
        && trunks.stream()
            .filter(this::blocks)
            .allMatch(each -> open.joinedTo(each.a().switchName()).contains(each.b().switchName()));
  }
}
