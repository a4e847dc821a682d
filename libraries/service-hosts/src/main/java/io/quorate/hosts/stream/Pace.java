package io.quorate.hosts.stream;

/**
 * How many segments one edge may have under way, and how long it waits for an answer. All its
 * connections share this, since they share the log: together they must not flood a leader or hosts
 * that are slow. The number is halved by a loss, and also by a long answer that comes late, since
 * all later answers queue behind long ones.
 */
final class Pace {

  private static final int UNDER_WAY_MIN = 8;
  private static final int UNDER_WAY_MAX = 128;
  private static final int TIMEOUT_ROUND_TRIPS = 4;
  private static final int TIMEOUTS_PER_PATIENCE = 4;
  private static final int TIMEOUT_PATIENCES_MAX = 5;

  /** Each round trip moves the estimate by this part. */
  private static final int SMOOTHING = 8;

  private final long patienceNs;
  private final int allowedMax;
  private long roundTripNs;
  private long shortestNs = Long.MAX_VALUE;
  private long queueingNs;
  private long answeredNs;
  private long strainedUntilNs;
  private int underWay;
  private int allowed;

  /**
   * How many Ethernet frames the TCP segments in flight take beyond one frame each. These extra
   * frames count against the switch's send window.
   */
  private int furtherPieces;

  private long lossyUntilNs;

  Pace(long patienceNs, long leaderRoom) {
    this.allowedMax = Math.clamp(leaderRoom, 1, UNDER_WAY_MAX);
    this.allowed = allowedMax;
    this.patienceNs = patienceNs;
    this.roundTripNs = patienceNs / TIMEOUT_ROUND_TRIPS;
  }

  int underWay() {
    return underWay;
  }

  boolean hasRoom() {
    return room() > 0;
  }

  /**
   * The free part of the switch's send window for TCP clients' input, in Ethernet frames. Each
   * frame costs the leader about one Paxos value.
   */
  int room() {
    return allowed - underWay - furtherPieces;
  }

  void addFurtherPieces(int count) {
    furtherPieces += count;
  }

  /**
   * Records the loss of a segment. Log entries are then limited to one frame for a while, because
   * losing any frame of a long entry loses the whole entry.
   */
  void lost(long nowNs) {
    lossyUntilNs = nowNs + longestNs();
  }

  boolean allowsLongEntries(long nowNs) {
    return nowNs >= lossyUntilNs;
  }

  /** So many more segments are under way, or fewer if negative. */
  void add(int segments) {
    underWay += segments;
  }

  void answered(long sentNs, long nowNs, boolean isLong) {
    long afterNs = nowNs - sentNs;
    answeredNs = nowNs;
    shortestNs = Math.min(shortestNs, afterNs);
    queueingNs += (Math.min(afterNs - shortestNs, longestNs()) - queueingNs) / SMOOTHING;
    roundTripNs += (Math.min(afterNs, longestNs()) - roundTripNs) / SMOOTHING;
    if (isLong && afterNs > patienceNs / TIMEOUTS_PER_PATIENCE) {
      strainedUntilNs = nowNs + longestNs();
      halve();
    } else {
      allowed = Math.min(allowedMax, allowed + 1);
    }
  }

  /** By how much the usual round trip exceeds the shortest one. */
  long queueingNs() {
    return queueingNs;
  }

  /** True if a long answer has recently come late. */
  boolean isStrained(long nowNs) {
    return nowNs < strainedUntilNs;
  }

  boolean hasAnswerSince(long timeNs) {
    return answeredNs > timeNs;
  }

  void halve() {
    allowed = Math.min(allowedMax, Math.max(UNDER_WAY_MIN, allowed / 2));
  }

  /** The timeout after so many in a row. */
  long timeoutNs(int timeouts) {
    long firstNs = Math.max(patienceNs / TIMEOUTS_PER_PATIENCE, TIMEOUT_ROUND_TRIPS * roundTripNs);
    return Math.min(longestNs(), firstNs << Math.min(timeouts, Byte.SIZE));
  }

  private long longestNs() {
    return TIMEOUT_PATIENCES_MAX * patienceNs;
  }
}
