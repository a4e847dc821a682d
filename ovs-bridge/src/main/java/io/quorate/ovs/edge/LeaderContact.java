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

  /**
   * True if the member has had no leader for too long, or never had one. Call in every turn of the
   * switch's loop.
   */
  boolean isCutOff(boolean hasLeader, long nowNs) {
    if (hasLeader) {
      hadLeader = true;
      ledNs = nowNs;
    }
    return !hadLeader || nowNs - ledNs > graceNs;
  }
}
