package io.quorate.ovs.edge;

/**
 * Decides whether a member is cut off from the majority. An ordinary election must not count as
 * that.
 */
final class LeaderContact {
  private static final long GRACE_NS_MIN = 1_000_000_000;

  private final long graceNs;
  private boolean hadLeader;
  private long ledNs;

  LeaderContact(long longestElectionTimeoutNs) {
    this.graceNs = Math.max(GRACE_NS_MIN, longestElectionTimeoutNs);
  }

  /** Call in every turn. A member that has never had a leader is cut off. */
  boolean isCutOff(boolean hasLeader, long nowNs) {
    if (hasLeader) {
      hadLeader = true;
      ledNs = nowNs;
    }
    return !hadLeader || nowNs - ledNs > graceNs;
  }
}
