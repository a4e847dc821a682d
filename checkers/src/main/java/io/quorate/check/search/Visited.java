package io.quorate.check.search;

import io.quorate.check.collect.Hashing;
import java.util.Arrays;

/**
 * The set of visited configurations. An entry holds the rank, the state, a bit per pending update,
 * and the <em>constraints</em>: a bit per unplaced observation, per used crashed operation, and per
 * pending append that no overwrite may have hidden.
 *
 * <p>Of two configurations that differ only in constraints, the one with a subset can do everything
 * that the other can. It <em>covers</em> the other, which need not be searched.
 */
final class Visited {
  private static final int CHUNK_BITS = 8;
  private static final int CHUNK = 1 << CHUNK_BITS;
  private static final int CHUNK_MASK = CHUNK - 1;
  private static final int HEADS_MAX = 1 << 30;

  private final int updateWords;
  private final int constraintWords;
  private final int stride;
  private final Reservation memory;
  private int[] heads = new int[CHUNK];
  private long[][] words = new long[16][];
  private int[][] next = new int[16][];
  private int size;

  Visited(int updateWords, int constraintWords, Reservation memory) {
    this.updateWords = updateWords;
    this.constraintWords = constraintWords;
    this.stride = 1 + updateWords + constraintWords;
    this.memory = memory;
    Arrays.fill(heads, -1);
  }

  enum Entry {
    NEW,
    COVERED,
    OUT_OF_MEMORY
  }

  /** Adds a configuration; {@code bits} holds the updates, then the constraints. */
  Entry enter(int rank, int state, long[] bits) {
    long head = (long) rank << 32 | state;
    int bucket = hash(head, bits, 0) & (heads.length - 1);
    for (int entry = heads[bucket];
        entry >= 0;
        entry = next[entry >> CHUNK_BITS][entry & CHUNK_MASK]) {
      long[] chunk = words[entry >> CHUNK_BITS];
      int at = (entry & CHUNK_MASK) * stride;
      if (chunk[at] != head || !sameUpdates(chunk, at + 1, bits)) {
        continue;
      }
      if (within(chunk, at + 1 + updateWords, bits)) {
        return Entry.COVERED;
      }
      if (contains(chunk, at + 1 + updateWords, bits)) {
        System.arraycopy(bits, updateWords, chunk, at + 1 + updateWords, constraintWords);
        return Entry.NEW;
      }
    }
    return add(bucket, head, bits);
  }

  private Entry add(int bucket, long head, long[] bits) {
    int entry = size;
    if ((entry & CHUNK_MASK) == 0 && !addChunk(entry >> CHUNK_BITS)) {
      return Entry.OUT_OF_MEMORY;
    }
    long[] chunk = words[entry >> CHUNK_BITS];
    int at = (entry & CHUNK_MASK) * stride;
    chunk[at] = head;
    System.arraycopy(bits, 0, chunk, at + 1, updateWords + constraintWords);
    next[entry >> CHUNK_BITS][entry & CHUNK_MASK] = heads[bucket];
    heads[bucket] = entry;
    size++;
    return size <= heads.length || rehash() ? Entry.NEW : Entry.OUT_OF_MEMORY;
  }

  private boolean addChunk(int number) {
    if (size > Integer.MAX_VALUE - CHUNK || !memory.reserve((8L * stride + 4) * CHUNK)) {
      return false;
    }
    if (number == words.length) {
      words = Arrays.copyOf(words, number * 2);
      next = Arrays.copyOf(next, number * 2);
    }
    words[number] = new long[CHUNK * stride];
    next[number] = new int[CHUNK];
    return true;
  }

  private boolean rehash() {
    if (heads.length == HEADS_MAX) {
      return true;
    }
    if (!memory.reserve(4L * heads.length)) {
      return false;
    }
    heads = new int[heads.length * 2];
    Arrays.fill(heads, -1);
    for (int entry = 0; entry < size; entry++) {
      long[] chunk = words[entry >> CHUNK_BITS];
      int at = (entry & CHUNK_MASK) * stride;
      int bucket = hash(chunk[at], chunk, at + 1) & (heads.length - 1);
      next[entry >> CHUNK_BITS][entry & CHUNK_MASK] = heads[bucket];
      heads[bucket] = entry;
    }
    return true;
  }

  /** Excludes the constraints, so that entries that may cover each other share a bucket. */
  private int hash(long head, long[] bits, int from) {
    long hash = head * 0x9E3779B97F4A7C15L;
    for (int i = 0; i < updateWords; i++) {
      hash = Long.rotateLeft(hash, 23) ^ (bits[from + i] * 0xC2B2AE3D27D4EB4FL);
    }
    return (int) Hashing.mix(hash);
  }

  private boolean sameUpdates(long[] chunk, int at, long[] bits) {
    for (int i = 0; i < updateWords; i++) {
      if (chunk[at + i] != bits[i]) {
        return false;
      }
    }
    return true;
  }

  private boolean within(long[] chunk, int at, long[] bits) {
    for (int i = 0; i < constraintWords; i++) {
      if ((chunk[at + i] & ~bits[updateWords + i]) != 0) {
        return false;
      }
    }
    return true;
  }

  private boolean contains(long[] chunk, int at, long[] bits) {
    for (int i = 0; i < constraintWords; i++) {
      if ((bits[updateWords + i] & ~chunk[at + i]) != 0) {
        return false;
      }
    }
    return true;
  }
}
