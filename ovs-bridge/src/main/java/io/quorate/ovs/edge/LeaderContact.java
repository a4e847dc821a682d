package io.quorate.ovs.edge;

/**
 * Decides whether a member is cut off from the majority, by how long the member has had no leader.
 * A grace period keeps an ordinary election from being mistaken for a partition.
 */
final class LeaderContact {
  private static final long GRACE_NS_MIN = 1_000_000_000;

  private final long graceNs;
  private boolean hadLeader;
  private long ledNs;

  LeaderContact(long longestElectionTimeoutNs) {
    this.graceNs = Math.max(GRACE_NS_MIN, longestElectionTimeoutNs);
  }

  /**
   * True if the member seems cut off from the majority: it has had no leader for too long, or never
   * had a leader. Call in every iteration of the switch's event loop.
   */
  boolean isCutOff(boolean hasLeader, long nowNs) {
    if (hasLeader) {
      hadLeader = true;
      ledNs = nowNs;
    }
    return !hadLeader || nowNs - ledNs > graceNs;
  }
}
