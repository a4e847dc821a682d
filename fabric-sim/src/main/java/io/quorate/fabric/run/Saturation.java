package io.quorate.fabric.run;

import io.quorate.fabric.Costs;
import io.quorate.fabric.PaxosGroup;
import io.quorate.fabric.plan.RoundTrips;
import io.quorate.hosts.feed.Feed;
import io.quorate.sim.HostNode;
import io.quorate.sim.ServedPort;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Watches for members and servers whose cost has kept them busy for a whole heartbeat interval.
 * Their queues delay heartbeats and cause retries, so no fixed bound on a wait holds meanwhile.
 * Without costs, nothing is ever saturated.
 */
final class Saturation {

  /** Liveness bounds without progress, after which a saturated run is given up. */
  private static final long FRUITLESS_BOUNDS = 3;

  private final RunContext context;
  private long progress;
  private long progressNs;

  /** True if the run has ended because the saturation did not. */
  boolean isEndless;

  Saturation(RunContext context) {
    this.context = context;
  }

  boolean holds() {
    if (context.scenario.fabric().costs().equals(Costs.NONE)) {
      return false;
    }
    PaxosGroup group = context.scenario.fabric().group();
    long longNs = group.heartbeatTicks() * group.tickNs();
    return context.fabric.switches().values().stream().anyMatch(each -> each.busyNs() >= longNs)
        || servers().anyMatch(each -> each.busyNs() >= longNs);
  }

  private Stream<ServedPort> servers() {
    return context.fabric.hosts().values().stream().map(HostNode::server).filter(Objects::nonNull);
  }

  /**
   * The time that the hosts' links need for what their servers lack. A host gets one window of
   * requests in a round trip, and long requests may fill a window sooner.
   */
  long backlogNs() {
    RoundTrips trips = new RoundTrips(context.scenario.fabric());
    long most = servers().mapToLong(ServedPort::receivedCount).max().orElse(0);
    return servers()
        .mapToLong(each ->
            2 * (most - each.receivedCount()) / Feed.WINDOW * trips.toSwitchNs(each.host().host()))
        .max()
        .orElse(0);
  }

  /** While clients wait after healing: false if the run must be given up. */
  boolean allowsAnswers() {
    return extendBound(context.counts().answered());
  }

  /** The same after the last answer, while servers work through what was ordered. */
  boolean allowsCatchingUp() {
    return extendBound(
        context.counts().answered() + servers().mapToLong(ServedPort::receivedCount).sum());
  }

  /**
   * Begins the liveness bound again while something is saturated, unless the count has not risen
   * for too long. A restarted server may need the run's whole duration to repeat its requests.
   */
  private boolean extendBound(long count) {
    if (!holds()) {
      return true;
    }
    long nowNs = context.simulator.nowNs();
    context.setbacks.add(nowNs);
    if (count > progress || progressNs == 0) {
      progress = count;
      progressNs = nowNs;
    }
    isEndless |=
        nowNs - progressNs
            > context.scenario.durationNs() + FRUITLESS_BOUNDS * context.scenario.patienceNs();
    return !isEndless;
  }
}
