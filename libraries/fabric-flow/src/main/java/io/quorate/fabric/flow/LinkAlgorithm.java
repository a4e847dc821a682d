package io.quorate.fabric.flow;

import java.util.Locale;

/** How a hash becomes one of several links (ovs-actions(7), "multipath"). */
public enum LinkAlgorithm {
  /** The remainder: nearly all flows move when a link comes or goes. */
  MODULO_N,
  /** Equal ranges of hashes: half of the flows move. */
  HASH_THRESHOLD,
  /** The link that scores highest with the hash: only a lost link's flows move. */
  HRW,
  /** Hashes again until a link results: the same, for many links. */
  ITER_HASH;

  private static final long HASHES = 1L << 32;

  static LinkAlgorithm named(String text) {
    for (LinkAlgorithm one : values()) {
      if (one.toString().equals(text.toLowerCase(Locale.ROOT))) {
        return one;
      }
    }
    throw new FlowSyntaxException(
        "'"
            + text
            + "' is not a multipath algorithm; write modulo_n, hash_threshold, hrw or iter_hash");
  }

  /** The link, 0..{@code links}-1, for a hash of 32 bits. */
  int link(long hash, int links, long argument) {
    return switch (this) {
      case MODULO_N -> (int) (hash % links);
      case HASH_THRESHOLD -> (int) (hash * links / HASHES);
      case HRW -> highest(hash, links);
      case ITER_HASH -> iterate(hash, links, argument);
    };
  }

  private static int highest(long hash, int links) {
    int best = 0;
    long bestScore = -1;
    for (int link = 0; link < links; link++) {
      long score = HashFields.mix(hash << 16 | link) >>> 1;
      if (score > bestScore) {
        best = link;
        bestScore = score;
      }
    }
    return best;
  }

  /** Draws from a range that stays the same while links come and go. */
  private static int iterate(long hash, int links, long argument) {
    int range = Integer.highestOneBit(Math.max((int) Math.min(argument, 65536), links) * 2 - 1);
    long drawn = hash;
    do {
      drawn = HashFields.mix(drawn + 1);
    } while (Long.remainderUnsigned(drawn, range) >= links);
    return (int) Long.remainderUnsigned(drawn, range);
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
