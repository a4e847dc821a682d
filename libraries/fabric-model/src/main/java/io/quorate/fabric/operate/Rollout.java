package io.quorate.fabric.operate;

import io.quorate.fabric.PaxosGroup;
import io.quorate.fabric.plan.Participants;
import io.quorate.paxos.Configuration;
import java.util.Map;
import java.util.TreeMap;

/**
 * Tracks which switches take part in a group during reconfiguration, from their reports to the
 * control plane. The participants are the members of every known configuration that is not retired.
 * A configuration retires when enough acceptors of a later one have it, or a still later one, in
 * force to intersect every phase-1 quorum. The group then dismisses the old members, so client
 * packets must no longer be routed through them.
 */
public final class Rollout {

  private final PaxosGroup group;

  /** The configurations that are not retired, by version. */
  private final TreeMap<Long, Configuration> active = new TreeMap<>();

  /** The newest version that each node has reported in force, by node id. */
  private final Map<Integer, Long> inForce = new TreeMap<>();

  private Participants participants;

  public Rollout(PaxosGroup group) {
    this.group = group;
    this.participants = Participants.initial(group);
    active.put(0L, group.initial());
  }

  public Participants participants() {
    return participants;
  }

  /** True if more than one configuration is needed. */
  public boolean isUnderWay() {
    return active.size() > 1;
  }

  /**
   * Records a replica's report of a configuration.
   *
   * @return true if the participants changed
   */
  public boolean told(int node, Configuration configuration, boolean isInForce) {
    if (configuration.version() < active.firstKey()) {
      return false; // The report is from a lagging replica.
    }
    active.putIfAbsent(configuration.version(), configuration);
    if (isInForce) {
      inForce.merge(node, configuration.version(), Math::max);
    }
    retire();
    Participants before = participants;
    participants = Participants.of(group, active.values());
    return !participants.equals(before);
  }

  private void retire() {
    for (Configuration each : active.descendingMap().values()) {
      long upToDate =
          each.acceptors().stream()
              .filter(node -> inForce.getOrDefault(node, 0L) >= each.version())
              .count();
      if (upToDate >= each.quorums().meetingPhase1()) {
        active.headMap(each.version()).clear();
        return;
      }
    }
  }
}
