package io.quorate.fabric.scenario;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.PaxosGroup;
import io.quorate.fabric.Service;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.plan.GroupCapacity;
import io.quorate.fabric.plan.RoundTrips;
import io.quorate.fabric.switchcontrol.FlowReconciler;
import io.quorate.fabric.switchprogram.WayToLeader;
import io.quorate.hosts.ServiceHosts;
import io.quorate.hosts.stream.StreamEdge;

/**
 * The time within which a request must be answered while a {@link HealthyQuorum} can serve it.
 *
 * @param withLeaderNs if a healthy member of that quorum leads all the while
 * @param ns whoever leads, if anybody
 */
public record ServiceBound(long withLeaderNs, long ns) {

  /** One check finds that flows are wrong or lost, and one undoes a change that came late. */
  private static final long FLOWS_NS = 2 * FlowReconciler.CHECK_MIN_NS;

  /** The client's timeout that is running, and one for a retry that comes too early. */
  private static final int RETRIES = 2;

  /** A timeout that has adapted to a slow leader is up to four times as long; then split votes. */
  private static final int ELECTIONS = 8;

  /** A compare-and-set carries two values, and appends make them longer. */
  private static final int VALUES = 4;

  /** What an edge carries in a round trip even after many losses. */
  private static final int ROUND_TRIP_BYTES = 1 << 12;

  /** {@code fabric} is as one service sees it. */
  public static ServiceBound of(Fabric fabric, Workload workload) {
    PaxosGroup group = fabric.group();
    long electionNs = group.electionTicksMax() * group.tickNs();
    long silenceNs =
        fabric.service().delivery() == Service.Delivery.PACKETS
            ? ServiceHosts.patienceNs(group)
            : 0;
    long retryNs =
        workload.protocol().hasStreams()
            ? StreamEdge.longestTimeoutNs(silenceNs)
            : workload.timeoutMaxNs();
    long withLeaderNs =
        FLOWS_NS
            + electionNs
            + RETRIES * retryNs
            + WayToLeader.changeNs(fabric, retryNs)
            + transferNs(fabric, workload)
            + 2 * silenceNs
            + new RoundTrips(fabric).requestNs()
            + GroupCapacity.processingNs(fabric, workload.processesPerClient())
            + GroupCapacity.backlogNs(fabric, workload.processesPerClient());
    long leaseNs = group.reads().lease().endedAfter() * group.tickNs();
    return new ServiceBound(withLeaderNs, withLeaderNs + ELECTIONS * electionNs + 2 * leaseNs);
  }

  /** The time in which connections carry the long values of all clients' pending requests. */
  static long transferNs(Fabric fabric, Workload workload) {
    long hosts = fabric.hosts().stream().filter(each -> each.role() == Host.Role.CLIENT).count();
    long bytes = VALUES * hosts * workload.processesPerClient() * workload.valueBytes();
    return workload.protocol().hasStreams()
        ? bytes / ROUND_TRIP_BYTES * new RoundTrips(fabric).requestNs()
        : 0;
  }
}
