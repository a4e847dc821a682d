package io.quorate.base.index;

import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * A hash map that does not box its keys, with open addressing. It only grows, and it cannot be
 * iterated, so no run can depend on its order. Not thread-safe.
 */
public final class LongMap<V> {

  private static final int INITIAL_CAPACITY = 4;
  private static final long GOLDEN_RATIO = 0x9e3779b97f4a7c15L;

  private long[] keys = new long[INITIAL_CAPACITY];
  private @Nullable Object[] values = new Object[INITIAL_CAPACITY];
  private int shift = Long.SIZE - Integer.numberOfTrailingZeros(INITIAL_CAPACITY);
  private int size;

  public boolean isEmpty() {
    return size == 0;
  }

  @SuppressWarnings("unchecked") // Only put stores values.
  public @Nullable V get(long key) {
    return (V) values[indexOf(key)];
  }

  public void put(long key, V value) {
    int index = indexOf(key);
    size += values[index] == null ? 1 : 0;
    keys[index] = key;
    values[index] = value;
    if (2 * size > keys.length) {
      grow();
    }
  }

  public V computeIfAbsent(long key, LongFunction<V> create) {
    V value = get(key);
    if (value == null) {
      value = create.apply(key);
      put(key, value);
    }
    return value;
  }

  /** The index that holds the key, or the free one where it belongs. */
  private int indexOf(long key) {
    int index = (int) ((key * GOLDEN_RATIO) >>> shift);
    while (keys[index] != key && values[index] != null) {
      index = (index + 1) & (keys.length - 1);
    }
    return index;
  }

  private void grow() {
    long[] oldKeys = keys;
    @Nullable Object[] oldValues = values;
    keys = new long[2 * oldKeys.length];
    values = new Object[keys.length];
    shift--;
    for (int i = 0; i < oldKeys.length; i++) {
      if (oldValues[i] != null) {
        int index = indexOf(oldKeys[i]);
        keys[index] = oldKeys[i];
        values[index] = oldValues[i];
      }
    }
  }
}
