package io.quorate.check.parse;

import static io.quorate.check.parse.LineForms.NONE;

import io.quorate.check.collect.Hashing;
import io.quorate.check.collect.Pair;
import io.quorate.check.history.Call;
import io.quorate.check.history.HistoryBuilder;
import io.quorate.check.history.Outcome;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Numbers the distinct calls of registers without making an object of every operation. */
final class RegisterCalls {
  static final int READ = LineForms.FUNCTIONS.indexOf("read");
  static final int CAS = LineForms.FUNCTIONS.indexOf("cas");

  private static final long SCATTER = 0x9E3779B97F4A7C15L;
  private static final Outcome[] OUTCOMES = Outcome.values();
  private static final int WORDS = 6;

  /** No line of an event is as short as 24 bytes. */
  private static final int WAITING_MAX = LineForms.LINE_BYTES_MAX / 24;

  private final ArrayList<Call> calls = new ArrayList<>();

  /** Open addressing: a call's hash above its number plus one, or zero. At most half are used. */
  private long[] cells = new long[2 << 10];

  private final Boxes keys = new Boxes();
  private final Boxes values = new Boxes();

  /** For each call that waits for its number: hash, operation, kind, key and two values. */
  private final long[] waiting = new long[WORDS * WAITING_MAX];

  private int waitingEnd;

  /** Keeps the JIT from dropping the loads that only fill the cache. */
  long prefetched;

  private final HistoryBuilder builder;

  RegisterCalls(HistoryBuilder builder) {
    this.builder = builder;
  }

  /** Notes an operation's call; {@link #numberWaiting} must follow after a buffer of lines. */
  @SuppressWarnings("EnumOrdinal") // It only indexes OUTCOMES.
  void add(int operation, int f, Outcome outcome, long key, long first, long second) {
    long kind = (long) f * OUTCOMES.length + outcome.ordinal();
    long mixed = (((kind * SCATTER + key) * SCATTER + first) * SCATTER + second) * SCATTER;
    int at = waitingEnd;
    waiting[at] = mixed >>> Integer.SIZE;
    waiting[at + 1] = operation;
    waiting[at + 2] = kind;
    waiting[at + 3] = key;
    waiting[at + 4] = first;
    waiting[at + 5] = second;
    waitingEnd = at + WORDS;
  }

  /** Tells the builder the numbers of the calls that were added. */
  void numberWaiting() {
    int most = calls.size() + waitingEnd / WORDS;
    if (2 * most > cells.length) {
      grow(4 * Integer.highestOneBit(most));
    }
    prefetch();
    for (int at = 0; at < waitingEnd; at += WORDS) {
      int f = (int) waiting[at + 2] / OUTCOMES.length;
      Outcome outcome = OUTCOMES[(int) waiting[at + 2] % OUTCOMES.length];
      builder.setCall(
          (int) waiting[at + 1],
          of(waiting[at], f, outcome, waiting[at + 3], waiting[at + 4], waiting[at + 5]));
    }
    waitingEnd = 0;
  }

  /** A loop of its own lets the processor overlap these scattered loads. */
  private void prefetch() {
    for (int at = 0; at < waitingEnd; at += WORDS) {
      prefetched ^= cells[(int) waiting[at] & (cells.length - 1)];
    }
  }

  /** Returns the call's number, assigning one if the call is new. */
  private int of(long hash, int f, Outcome outcome, long key, long first, long second) {
    int mask = cells.length - 1;
    int cell = (int) hash & mask;
    for (long entry = cells[cell]; entry != 0; entry = cells[cell]) {
      if (entry >>> Integer.SIZE == hash
          && is(calls.get((int) entry - 1), f, outcome, key, first, second)) {
        return (int) entry - 1;
      }
      cell = (cell + 1) & mask;
    }
    calls.add(call(f, outcome, key, first, second));
    cells[cell] = hash << Integer.SIZE | calls.size();
    return calls.size() - 1;
  }

  private void grow(int length) {
    cells = Hashing.rehashed(cells, length);
    calls.ensureCapacity(length / 2);
  }

  /** The calls by their numbers. */
  List<Call> calls() {
    return calls;
  }

  private Call call(int f, Outcome outcome, long key, long first, long second) {
    Object boxed = values.of(first);
    Object value = f == CAS ? new Pair(boxed, values.of(second)) : boxed;
    return new Call(
        LineForms.FUNCTIONS.get(f),
        keys.of(key),
        f == READ ? null : value,
        outcome == Outcome.OK ? value : null,
        outcome);
  }

  private static boolean is(Call call, int f, Outcome outcome, long key, long first, long second) {
    Object value = f == READ ? call.output() : call.input();
    return call.outcome() == outcome
        && call.f().equals(LineForms.FUNCTIONS.get(f))
        && number(call.key()) == key
        && (value instanceof Pair pair
            ? number(pair.get(0)) == first && number(pair.get(1)) == second
            : number(value) == first);
  }

  private static long number(@Nullable Object boxed) {
    return boxed instanceof Long number ? number : NONE;
  }

  /** Lets equal numbers mostly share one object. */
  private static final class Boxes {
    private static final int SIZE = 1 << 16;

    private final @Nullable Long[] boxes = new Long[SIZE];

    /** The boxes' numbers, which saves loading them from all over the heap. */
    private final long[] numbers = new long[SIZE];

    Boxes() {
      Arrays.fill(numbers, NONE);
    }

    @Nullable Long of(long number) {
      if (number == NONE) {
        return null;
      }
      int cell = (int) number & (SIZE - 1);
      if (numbers[cell] != number) {
        numbers[cell] = number;
        boxes[cell] = number;
      }
      return boxes[cell];
    }
  }
}
