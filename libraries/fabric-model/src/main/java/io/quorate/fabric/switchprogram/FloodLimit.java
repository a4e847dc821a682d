package io.quorate.fabric.switchprogram;

import java.util.Locale;

/** Stops a member of a user's protocol that sends far more frames than its clients cause. */
final class FloodLimit {
  private static final int FRAMES_A_SECOND_MAX = 100_000;
  private static final int FRAMES_A_REQUEST_MAX = 32;
  private static final long SECOND_NS = 1_000_000_000;

  private final int node;

  /** The present second's start, the requests before it, and the frames in it. */
  private long secondNs;

  private long requestsBefore;
  private long frames;

  FloodLimit(int node) {
    this.node = node;
  }

  /** Throws if these frames are too many, after so many requests of clients in all. */
  void count(int more, long requests, long nowNs) {
    if (frames == 0 || nowNs - secondNs >= SECOND_NS) {
      secondNs = nowNs;
      requestsBefore = requests;
      frames = 0;
    } else if (frames >= FRAMES_A_SECOND_MAX + FRAMES_A_REQUEST_MAX * (requests - requestsBefore)) {
      throw new IllegalStateException(
          String.format(
              Locale.ROOT,
              "member %s floods the fabric: it has sent %,d frames within a second",
              node,
              frames));
    }
    frames += more;
  }
}
