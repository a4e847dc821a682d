package io.quorate.check.search;

import io.quorate.check.collect.Hashing;
import io.quorate.check.history.Call;
import io.quorate.check.model.AppendModel;
import io.quorate.check.model.Model;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Memoizes the model's step function over numbered states and calls, so that the search compares
 * states exactly by number. Uses a full table if it fits, and otherwise a small cache. The unread
 * states of one group ({@link AppendModel}) share a number.
 */
final class Transitions<S> {
  static final int REFUSED = -1;

  private static final int UNASKED = -2;
  private static final int KINDS_IN_ROWS_MAX = 256;
  private static final int CACHE_CELLS_MAX = 1 << 16;
  private static final int STATE_OVERHEAD_BYTES = 32;

  private final Model<S> model;
  private final List<Call> kinds;
  private final AppendModel.@Nullable Reads<S> reads;
  private final Map<Integer, Integer> numberOfGroup = new HashMap<>();
  private final BitSet unread = new BitSet();
  private final Reservation memory;
  private final boolean inRows;
  private final List<S> states = new ArrayList<>();
  private int[] buckets = new int[64];
  private int[][] rows = new int[16][];

  /** Direct-mapped: state and kind as one key, in the cell that their hash names. */
  private final long[] cachedKey;

  private final int[] cachedNext;
  private boolean outOfMemory;

  Transitions(Model<S> model, List<Call> kinds, Reservation memory) {
    this.model = model;
    this.kinds = kinds;
    this.reads = AppendModel.readsOf(model, kinds);
    this.memory = memory;
    this.inRows = kinds.size() <= KINDS_IN_ROWS_MAX;
    int cells = inRows ? 0 : Math.min(CACHE_CELLS_MAX, Integer.highestOneBit(kinds.size()) * 4);
    this.cachedKey = new long[cells];
    this.cachedNext = new int[cells];
    Arrays.fill(cachedKey, -1);
    Arrays.fill(buckets, -1);
    charge(cells * 12L);
    number(model.init());
  }

  int initial() {
    return 0;
  }

  /** The true state to which calls of these kinds have led, and which has this number. */
  S state(int number, int[] path) {
    if (reads == null) {
      return states.get(number);
    }
    S state = model.init();
    for (int kind : path) {
      state = Objects.requireNonNull(model.step(state, kinds.get(kind)), "a group is too wide");
    }
    return state;
  }

  boolean isUnread(int state) {
    return unread.get(state);
  }

  /** Whether the rules of {@link HiddenAppends} apply. */
  boolean areUpdatesBlind() {
    return reads != null && reads.areUpdatesBlind();
  }

  boolean outOfMemory() {
    return outOfMemory;
  }

  int step(int state, int kind) {
    if (inRows) {
      int known = rows[state][kind];
      return known != UNASKED ? known : askIntoRow(state, kind);
    }
    long key = (long) state << 32 | kind;
    int cell = (int) Hashing.mix(key) & (cachedKey.length - 1);
    if (cachedKey[cell] == key) {
      return cachedNext[cell];
    }
    int next = ask(state, kind);
    cachedKey[cell] = key;
    cachedNext[cell] = next;
    return next;
  }

  private int askIntoRow(int state, int kind) {
    int next = ask(state, kind);
    rows[state][kind] = next;
    return next;
  }

  private int ask(int state, int kind) {
    S next = model.step(states.get(state), kinds.get(kind));
    return next == null ? REFUSED : number(next);
  }

  private int number(S state) {
    int group = reads == null ? AppendModel.Reads.READ : reads.group(state);
    if (group == AppendModel.Reads.READ) {
      return exactNumber(state);
    }
    int number = numberOfGroup.computeIfAbsent(group, _ -> exactNumber(state));
    unread.set(number);
    return number;
  }

  private int exactNumber(S state) {
    int hash = model.hash(state) * 0x9E3779B9;
    for (int at = hash >>> 7; ; at++) {
      int cell = at & (buckets.length - 1);
      int candidate = buckets[cell];
      if (candidate < 0) {
        buckets[cell] = states.size();
        return add(state);
      }
      if (model.equal(states.get(candidate), state)) {
        return candidate;
      }
    }
  }

  private int add(S state) {
    int number = states.size();
    states.add(state);
    charge(model.footprintBytes(state) + STATE_OVERHEAD_BYTES);
    if (inRows) {
      if (number == rows.length) {
        rows = Arrays.copyOf(rows, number * 2);
      }
      int[] row = new int[kinds.size()];
      Arrays.fill(row, UNASKED);
      rows[number] = row;
      charge(16 + 4L * row.length);
    }
    if (states.size() * 2 > buckets.length) {
      grow();
    }
    return number;
  }

  private void grow() {
    buckets = new int[buckets.length * 4];
    Arrays.fill(buckets, -1);
    for (int number = 0; number < states.size(); number++) {
      int at = (model.hash(states.get(number)) * 0x9E3779B9) >>> 7;
      while (buckets[at & (buckets.length - 1)] >= 0) {
        at++;
      }
      buckets[at & (buckets.length - 1)] = number;
    }
  }

  private void charge(long more) {
    outOfMemory |= !memory.reserve(more);
  }
}
