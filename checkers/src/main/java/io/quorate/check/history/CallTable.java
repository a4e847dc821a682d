package io.quorate.check.history;

import io.quorate.check.collect.Hashing;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Numbers distinct calls. Uses its own hash, as {@code Call.hashCode} collides on small ints. */
final class CallTable {
  private static final long SCATTER = 0x9E3779B97F4A7C15L;

  private final List<Call> calls = new ArrayList<>();

  /** Open addressing: a call's hash above its number plus one, or zero. At most half are used. */
  private long[] cells = new long[32];

  /** Returns the call's number, assigning one if the call is new. */
  int of(Call call) {
    long scattered = call.f().hashCode() * SCATTER;
    scattered = mix(scattered, hash(call.key()));
    scattered = mix(scattered, hash(call.input()));
    int hash = (int) mix(scattered, hash(call.output()));
    int cell = hash & (cells.length - 1);
    while (cells[cell] != 0) {
      int known = (int) cells[cell] - 1;
      if (hashIn(cells[cell]) == hash && areEqual(calls.get(known), call)) {
        return known;
      }
      cell = (cell + 1) & (cells.length - 1);
    }
    calls.add(call);
    cells[cell] = (long) hash << Integer.SIZE | calls.size();
    if (2 * calls.size() > cells.length) {
      cells = Hashing.rehashed(cells, 2 * cells.length);
    }
    return calls.size() - 1;
  }

  /** A record's own {@code equals} is slow until the optimizing compiler has run. */
  private static boolean areEqual(Call one, Call other) {
    return one.outcome() == other.outcome()
        && one.f().equals(other.f())
        && Objects.equals(one.key(), other.key())
        && Objects.equals(one.input(), other.input())
        && Objects.equals(one.output(), other.output());
  }

  List<Call> calls() {
    return Collections.unmodifiableList(new ArrayList<>(calls));
  }

  private static int hashIn(long cell) {
    return (int) (cell >>> Integer.SIZE);
  }

  private static long mix(long scattered, long hash) {
    long z = (scattered ^ hash) * SCATTER;
    return z ^ (z >>> 29);
  }

  /** Mixes the two halves of a pair separately, whatever the class of the list. */
  private static long hash(@Nullable Object value) {
    if (value instanceof List<?> list && list.size() == 2) {
      return mix(Objects.hashCode(list.get(0)) * SCATTER, Objects.hashCode(list.get(1)));
    }
    return Objects.hashCode(value);
  }
}
