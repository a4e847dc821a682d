package io.quorate.check.collect;

import java.util.AbstractList;
import java.util.Objects;
import java.util.RandomAccess;
import org.jspecify.annotations.Nullable;

/** A compact immutable list of two elements, such as [key value] or the arguments of a cas. */
public final class Pair extends AbstractList<@Nullable Object> implements RandomAccess {
  private final @Nullable Object first;
  private final @Nullable Object second;

  public Pair(@Nullable Object first, @Nullable Object second) {
    this.first = first;
    this.second = second;
  }

  @Override
  public @Nullable Object get(int place) {
    return switch (place) {
      case 0 -> first;
      case 1 -> second;
      default -> throw new IndexOutOfBoundsException(place);
    };
  }

  @Override
  public int size() {
    return 2;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Pair pair
        ? Objects.equals(first, pair.first) && Objects.equals(second, pair.second)
        : super.equals(other);
  }

  @Override
  public int hashCode() {
    return 31 * (31 + Objects.hashCode(first)) + Objects.hashCode(second);
  }
}
