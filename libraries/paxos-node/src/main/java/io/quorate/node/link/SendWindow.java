package io.quorate.node.link;

/**
 * How many bytes of bulk data may be on their way to a peer. A heartbeat waits behind all of them,
 * in buffers that the node cannot see. So the window follows the delay that they add to a round
 * trip, as in LEDBAT (RFC 6817): it doubles in each round trip below a target, and halves above.
 */
final class SendWindow {

  private static final int BYTES_MIN = 8 << 10;
  private static final int BYTES_AT_START = 32 << 10;

  /**
   * The most for each millisecond of the shortest round trip. It fills a fast link, and bounds what
   * is ahead of a heartbeat when that link suddenly becomes slow.
   */
  private static final int BYTES_PER_MILLISECOND = 384 << 10;

  private static final int PIECES = 4;
  private static final int PIECE_BYTES_MAX = 128 << 10;

  private final long targetNs;
  private final long bytesMax;
  private long bytes;
  private long shortestNs = Long.MAX_VALUE;

  SendWindow(long targetNs, long bytesMax) {
    this.targetNs = targetNs;
    this.bytesMax = Math.max(BYTES_MIN, bytesMax);
    this.bytes = Math.min(BYTES_AT_START, this.bytesMax);
  }

  long bytes() {
    return bytes;
  }

  int pieceBytes() {
    return (int) Math.min(bytes / PIECES, PIECE_BYTES_MAX);
  }

  /** Forgets how fast the link was, because it has been idle for long. */
  void restart() {
    bytes = Math.min(bytes, BYTES_AT_START);
  }

  /**
   * Adapts to a receipt.
   *
   * @param isLimiting true if more data waits; otherwise the window has not been put to the test
   */
  void confirmed(long count, long roundTripNs, boolean isLimiting) {
    // A delay that outlasts the smallest window is the path's own.
    shortestNs = bytes == BYTES_MIN ? roundTripNs : Math.min(shortestNs, roundTripNs);
    if (roundTripNs - shortestNs > targetNs) {
      bytes = Math.max(BYTES_MIN, bytes - count / 2);
    } else if (isLimiting) {
      long useful = BYTES_PER_MILLISECOND * Math.max(1, shortestNs / 1_000_000);
      bytes = Math.min(bytes + count, Math.min(useful, bytesMax));
    }
  }
}
