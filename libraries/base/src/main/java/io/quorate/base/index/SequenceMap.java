package io.quorate.base.index;

import org.agrona.collections.Long2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/**
 * A map for mostly consecutive keys, such as slots or sequence numbers; any other key works too.
 * Neighbouring keys share a page, so the recent entries of a long run stay in the processor's
 * cache. Not thread-safe.
 */
public final class SequenceMap<V> {

  private static final int PAGE_BITS = 6;
  private static final int PAGE_MASK = (1 << PAGE_BITS) - 1;

  private final Long2ObjectHashMap<@Nullable Object[]> pages = new Long2ObjectHashMap<>();

  private long lastPageNumber;
  private @Nullable Object @Nullable [] lastPage;

  @SuppressWarnings("unchecked") // Only put stores values.
  public @Nullable V get(long key) {
    @Nullable Object[] page = page(key);
    return page == null ? null : (V) page[(int) key & PAGE_MASK];
  }

  /** Sets the key's value; null removes it. */
  public void put(long key, @Nullable V value) {
    @Nullable Object[] page = page(key);
    if (page == null) {
      page = new Object[1 << PAGE_BITS];
      pages.put(lastPageNumber, page);
      lastPage = page;
    }
    page[(int) key & PAGE_MASK] = value;
  }

  /** Returns the key's earlier value, or stores this one and returns null. */
  public @Nullable V putIfAbsent(long key, V value) {
    V before = get(key);
    if (before == null) {
      put(key, value);
    }
    return before;
  }

  private @Nullable Object @Nullable [] page(long key) {
    if (key >> PAGE_BITS != lastPageNumber) {
      lastPageNumber = key >> PAGE_BITS;
      lastPage = pages.get(lastPageNumber);
    }
    return lastPage;
  }
}
