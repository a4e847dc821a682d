package io.quorate.check.collect;

/**
 * The finalizer of SplitMix64 (Stafford's variant 13 of MurmurHash3), and growth of hash tables.
 */
public final class Hashing {
  private Hashing() {}

  /** Mixes the bits of a word. The function is a bijection. */
  public static long mix(long word) {
    long z = (word ^ (word >>> 30)) * 0xBF58476D1CE4E5B9L;
    z = (z ^ (z >>> 27)) * 0x94D049BB133111EBL;
    return z ^ (z >>> 31);
  }

  /** Like {@link #mix}, but does not map 0 to 0, so that results can be combined by XOR. */
  public static long fingerprint(long word) {
    return mix(word + 0x9E3779B97F4A7C15L);
  }

  /** Copies a table with linear probing. A cell has its hash in the upper half, or is 0 if free. */
  public static long[] rehashed(long[] old, int length) {
    long[] cells = new long[length];
    for (long entry : old) {
      if (entry != 0) {
        int cell = (int) (entry >>> Integer.SIZE) & (length - 1);
        while (cells[cell] != 0) {
          cell = (cell + 1) & (length - 1);
        }
        cells[cell] = entry;
      }
    }
    return cells;
  }
}
