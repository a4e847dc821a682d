package io.quorate.check.search;

import io.quorate.check.model.Role;
import java.util.Arrays;

/** The current search configuration and the path to it. {@link Trail} restores earlier ones. */
final class SearchState {
  private static final int WORD_BITS = 64;

  private final PartitionLayout part;
  private final Transitions<?> transitions;
  private final int updateWords;

  /** The pending updates, then the constraints; see {@link Visited}. */
  private final long[] bits;

  private final boolean hidesAppends;

  /** From this word on, a bit for each pending append that no overwrite may have hidden. */
  private final int showsFrom;

  private final int[] updateIn;
  private final int[] observationIn;
  private final int[] crashedUsed;
  private final int[] path;
  private int pathSize;
  private int crashedPlaced;
  private int rank;
  private int state;

  SearchState(PartitionLayout part, Transitions<?> transitions) {
    this.part = part;
    this.transitions = transitions;
    this.updateWords = words(part.updateSlots);
    int crashes = part.ids.length - part.returned;
    this.hidesAppends = transitions.areUpdatesBlind();
    this.showsFrom = updateWords + words(part.observationSlots + crashes);
    this.bits = new long[showsFrom + (hidesAppends ? updateWords : 0)];
    this.updateIn = new int[part.updateSlots];
    this.observationIn = new int[part.observationSlots];
    this.crashedUsed = new int[part.crashed.length];
    this.path = new int[part.ids.length];
    this.state = transitions.initial();
    if (part.returned > 0) {
      invoke(0, part.invokedAt[0]);
    }
  }

  private static int words(int size) {
    return Math.max(1, (size + WORD_BITS - 1) / WORD_BITS);
  }

  int updateWords() {
    return updateWords;
  }

  int constraintWords() {
    return bits.length - updateWords;
  }

  long[] bits() {
    return bits;
  }

  int rank() {
    return rank;
  }

  int state() {
    return state;
  }

  int[] path() {
    return path;
  }

  int pathSize() {
    return pathSize;
  }

  int placed() {
    return pathSize - crashedPlaced;
  }

  boolean complete() {
    return rank == part.returned;
  }

  int updateIn(int slot) {
    return updateIn[slot];
  }

  int observationIn(int slot) {
    return observationIn[slot];
  }

  /** The crashed operation of this row that may be placed next, or -1. */
  int crashedNext(int row) {
    int[] operations = part.crashed[row];
    int used = crashedUsed[row];
    if (used == operations.length) {
      return -1;
    }
    int op = operations[used];
    return part.crashedFrom[op - part.returned] <= rank ? op : -1;
  }

  /** Whether the rules of {@link HiddenAppends} apply. */
  boolean hidesAppends() {
    return hidesAppends;
  }

  /** True for a pending append that was already pending at the last overwrite. */
  boolean mayBeHidden(int op) {
    int slot = part.slot[op];
    return isAppend(op) && (bits[showsFrom + slot / WORD_BITS] & 1L << slot) == 0;
  }

  /** True if an overwrite could hide an append that no earlier one can. */
  boolean hasAppendToHide() {
    for (int word = showsFrom; word < bits.length; word++) {
      if (bits[word] != 0) {
        return true;
      }
    }
    return false;
  }

  /** True only where appends may be hidden. */
  boolean isAppend(int op) {
    return hidesAppends && part.roles.get(part.kind[op]) == Role.UPDATE;
  }

  /**
   * Places or skips a pending update, or places a crashed operation; that leads to {@code next}.
   */
  void place(int step, int next) {
    int op = HiddenAppends.operation(step);
    if (hidesAppends && HiddenAppends.overwrites(part, step)) {
      Arrays.fill(bits, showsFrom, bits.length, 0);
    }
    if (op < part.returned) {
      clear(part.slot[op]);
    } else {
      int bit = part.crashedBit(op);
      bits[updateWords + bit / WORD_BITS] |= 1L << bit;
      crashedUsed[part.crashedRow[op - part.returned]]++;
      crashedPlaced++;
    }
    state = next;
    path[pathSize++] = step;
  }

  /** Places all pending observations that agree with the state, and moves the rank on. */
  void settle() {
    do {
      while (!complete() && !pending(part.byRank[rank])) {
        rank++;
        if (!complete()) {
          invoke(part.invokedAt[rank - 1], part.invokedAt[rank]);
        }
      }
    } while (!complete() && observe() && !pending(part.byRank[rank]));
  }

  /** Backtracks to an earlier configuration on the current path. */
  void restore(int toRank, int toState, int toPathSize, long[] from, int at) {
    int invoked = complete() ? part.returned : part.invokedAt[rank];
    for (int op = invoked - 1; op >= part.invokedAt[toRank]; op--) {
      int[] owners = part.observes[op] ? observationIn : updateIn;
      owners[part.slot[op]] = part.slotBefore[op];
    }
    while (pathSize > toPathSize) {
      int op = path[--pathSize];
      if (op >= part.returned) {
        crashedUsed[part.crashedRow[op - part.returned]]--;
        crashedPlaced--;
      }
    }
    rank = toRank;
    state = toState;
    System.arraycopy(from, at, bits, 0, bits.length);
  }

  private void invoke(int from, int to) {
    for (int op = from; op < to; op++) {
      int slot = part.slot[op];
      if (part.observes[op]) {
        observationIn[slot] = op;
        bits[updateWords + slot / WORD_BITS] |= 1L << slot;
      } else {
        updateIn[slot] = op;
        bits[slot / WORD_BITS] |= 1L << slot;
        if (isAppend(op)) {
          bits[showsFrom + slot / WORD_BITS] |= 1L << slot;
        }
      }
    }
  }

  private boolean pending(int op) {
    int slot = part.slot[op];
    int word = slot / WORD_BITS + (part.observes[op] ? updateWords : 0);
    return (bits[word] & 1L << slot) != 0;
  }

  private void clear(int slot) {
    assert (bits[slot / WORD_BITS] & 1L << slot) != 0;
    bits[slot / WORD_BITS] &= ~(1L << slot);
    if (hidesAppends) {
      bits[showsFrom + slot / WORD_BITS] &= ~(1L << slot);
    }
  }

  /** Places the pending observations that agree with the state; whether there were any. */
  private boolean observe() {
    boolean any = false;
    int words = words(part.observationSlots);
    for (int word = 0; word < words; word++) {
      long open = bits[updateWords + word] & observationMask(word);
      for (; open != 0; open &= open - 1) {
        int bit = Long.numberOfTrailingZeros(open);
        int op = observationIn[word * WORD_BITS + bit];
        int next = transitions.step(state, part.kind[op]);
        if (next != Transitions.REFUSED) {
          requireUnchanged(op, next);
          bits[updateWords + word] &= ~(1L << bit);
          path[pathSize++] = op;
          any = true;
        }
      }
    }
    return any;
  }

  /** The last word of the observations may have bits of crashed operations too. */
  private long observationMask(int word) {
    int here = part.observationSlots - word * WORD_BITS;
    return here >= WORD_BITS ? -1L : (1L << here) - 1;
  }

  private void requireUnchanged(int op, int next) {
    if (next != state) {
      throw new IllegalStateException(
          "the model calls "
              + part.kinds.get(part.kind[op])
              + " an observation, but it changes"
              + " the state");
    }
  }
}
