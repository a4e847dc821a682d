package io.quorate.fabric.plan;

import io.quorate.fabric.Costs;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.PaxosGroup;
import io.quorate.paxos.Durability;

/**
 * How fast a healthy group serves a backlog. It takes a limited number of requests at a time, and
 * refuses the rest until their slots are free again: after the votes, and after the heartbeat whose
 * acknowledgements raise the watermark.
 */
public final class GroupCapacity {

  /** Syncs in a row before a slot is free: the leader's vote, a follower's, and its delivery. */
  private static final int SYNCS_IN_A_ROUND = 3;

  /** To the leader, to a follower, back, and to the client. */
  private static final long WAYS_OF_A_REQUEST = 4;

  private GroupCapacity() {}

  /**
   * How long the last client waits for its turn if all ask at once, in the slowest group. Zero if
   * every group can take all its clients together.
   */
  public static long backlogNs(Fabric fabric, int processesPerClient) {
    if (!fabric.hasPaxos()) {
      return 0;
    }
    long hosts = fabric.hosts().stream().filter(host -> host.role() == Host.Role.CLIENT).count();
    long longestNs = 0;
    for (Fabric serviceFabric : fabric.perService()) {
      long roundsAhead =
          Math.ceilDiv(hosts * processesPerClient, requestsAtOnce(serviceFabric.group())) - 1;
      if (roundsAhead > 0) {
        longestNs = Math.max(longestNs, roundsAhead * roundNs(serviceFabric));
      }
    }
    return longestNs;
  }

  /**
   * The time that the fabric's costs add if all clients ask at once. A leader receives a message
   * from each member for a request, and as many again for a heartbeat.
   */
  public static long processingNs(Fabric fabric, int processesPerClient) {
    long hosts = fabric.hosts().stream().filter(host -> host.role() == Host.Role.CLIENT).count();
    long messages = fabric.services().stream().mapToLong(e -> e.group().members().size()).sum();
    Costs costs = fabric.costs();
    long memberNs =
        fabric.switches().stream()
            .mapToLong(each -> inAndOutNs(Costs.ofMember(fabric, each)))
            .max()
            .orElse(0);
    long requestNs = messages * memberNs + inAndOutNs(costs.host()) + costs.executeNs();
    long delayNs =
        WAYS_OF_A_REQUEST * (fabric.switches().size() + 1) * (costs.hopNs() + costs.linkNs())
            + costs.clientNs();
    return (hosts * processesPerClient + 1) * requestNs + delayNs;
  }

  private static long inAndOutNs(Costs.PerMessage cost) {
    return cost.receiveNs() + cost.sendNs();
  }

  /** Batches form only where requests queue, behind a limit on slots in flight. */
  private static long requestsAtOnce(PaxosGroup group) {
    int inFlight = group.limits().inFlightSlots();
    return inFlight < group.windowSlots()
        ? (long) inFlight * group.limits().batchValues()
        : group.windowSlots();
  }

  private static long roundNs(Fabric serviceFabric) {
    PaxosGroup group = serviceFabric.group();
    long ticks = group.heartbeatTicks() + 2L * new RoundTrips(serviceFabric).ticks(group);
    boolean syncs = group.durability() == Durability.DURABLE;
    return ticks * group.tickNs() + (syncs ? SYNCS_IN_A_ROUND * group.disk().sync().meanNs() : 0);
  }
}
