package io.quorate.check.model;

import io.quorate.check.history.Edn;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An immutable multiset. Instead of branching on what a crashed dequeue took, it counts such
 * dequeues. While that count is below the size, any value may still be present, because a crashed
 * dequeue can be linearized later.
 */
final class Bag implements ContainerState {
  static final Bag EMPTY = new Bag(ValueMap.empty(), 0, 0);

  private final ValueMap<Long> counts;
  private final long size;

  /** Values taken by crashed dequeues; less than the size unless both are 0. */
  private final long gone;

  private Bag(ValueMap<Long> counts, long size, long gone) {
    this.counts = counts;
    this.size = size;
    this.gone = gone;
  }

  private static Bag of(ValueMap<Long> counts, long size, long gone) {
    return size == gone ? EMPTY : new Bag(counts, size, gone);
  }

  @Override
  public boolean isEmpty() {
    return size == 0;
  }

  @Override
  public Bag plus(Object value) {
    Long count = counts.get(value);
    return new Bag(counts.with(value, count == null ? 1L : count + 1), size + 1, gone);
  }

  @Override
  public @Nullable Bag take(Object value) {
    Long count = counts.get(value);
    if (count == null) {
      return null;
    }
    ValueMap<Long> fewer = count == 1 ? counts.without(value) : counts.with(value, count - 1);
    return of(fewer, size - 1, gone);
  }

  @Override
  public Bag rest() {
    return of(counts, size, gone + 1);
  }

  @Override
  public long footprintBytes() {
    return 32 + counts.footprintBytes();
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Bag that
        && size == that.size
        && gone == that.gone
        && counts.equals(that.counts);
  }

  @Override
  public int hashCode() {
    return 31 * counts.hashCode() + Long.hashCode(gone);
  }

  @Override
  public String toString() {
    List<@Nullable Object> values = new ArrayList<>();
    for (Map.Entry<@Nullable Object, Long> entry : counts.toMap().entrySet()) {
      for (long i = 0; i < entry.getValue(); i++) {
        values.add(entry.getKey());
      }
    }
    String text = Edn.print(values);
    return gone == 0 ? text : text + ", of which " + gone + " are gone (it is unknown which)";
  }
}
