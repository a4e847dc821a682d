package io.quorate.fabric.plan;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.packet.MacAddress;
import io.quorate.paxos.wire.EtherType;
import java.util.List;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The fact from which the three Paxos apps make the entries of one group.
 *
 * @param fabric as the group's service sees it
 * @param edges see {@link SteeringEdges}
 * @param leader node id of the leader that the switch trusts; 0 for none
 * @param leaderCookie of the entries that depend on the leader
 */
record GroupState(
    Fabric fabric, Participants participants, List<String> edges, int leader, long leaderCookie) {

  /**
   * The fact that tells forwarding the shortest paths over the links that are up, and which
   * destinations need entries; null for all.
   */
  record Paths(Routes routes, @Nullable LongPredicate destinations) {
    boolean isWanted(long destination) {
      return destinations == null || destinations.test(destination);
    }
  }

  /** Node id of a switch; 0 if it is not a member. */
  int node(String switchName) {
    return fabric.group().members().indexOf(switchName) + 1;
  }

  String nodeMac(int node) {
    return MacAddress.format(Addressing.ofNode(fabric.group().id(), node));
  }

  String leaderMac() {
    return MacAddress.format(Addressing.ofLeader(fabric.group().id()));
  }

  /** The addresses to which requests may be sent. */
  List<Long> requestAddresses() {
    long leader = Addressing.ofLeader(fabric.group().id());
    long nearest = Addressing.ofNearestMember(fabric.group().id());
    return edges.isEmpty() ? List.of(leader) : List.of(leader, nearest);
  }

  List<String> requestMacs() {
    return requestAddresses().stream().map(MacAddress::format).toList();
  }

  /** The messages that clients, or their ingress switch, send to the leader. */
  List<EtherType> requests() {
    return switch (fabric.service().delivery()) {
      case PACKETS -> List.of(EtherType.CLIENT);
      case STATE_MACHINE -> List.of(EtherType.CLIENT, EtherType.READ);
    };
  }
}
