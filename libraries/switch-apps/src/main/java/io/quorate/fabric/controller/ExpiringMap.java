package io.quorate.fabric.controller;

import io.quorate.fabric.controller.Store.Item;
import io.quorate.fabric.switchapp.Reaction;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The stored values, or the timers, of one app. */
final class ExpiringMap {

  static final int KEYS_MAX = 65_536;

  /** Of a key and its value; enough for the largest frame in hexadecimal. */
  static final int CHARS_MAX = 1 << 18;

  private final SortedMap<String, String> values = new TreeMap<>();
  private final SortedMap<String, Item> items = new TreeMap<>();
  private final NavigableSet<Item> byExpiry =
      new TreeSet<>(Comparator.comparingLong(Item::expiryNs).thenComparing(Item::key));

  ExpiringMap(List<Item> initial) {
    initial.forEach(this::put);
  }

  SortedMap<String, String> values() {
    return Collections.unmodifiableSortedMap(values);
  }

  List<Item> items() {
    return List.copyOf(items.values());
  }

  @Nullable Item item(String key) {
    return items.get(key);
  }

  long nextExpiryNs() {
    return byExpiry.isEmpty() ? Long.MAX_VALUE : byExpiry.first().expiryNs();
  }

  Item removeNext() {
    Item next = byExpiry.first();
    remove(next.key());
    return next;
  }

  boolean hasRoomFor(List<Reaction.Write> writes) {
    int keys = values.size();
    for (Reaction.Write write : writes) {
      String value = write.value();
      if (value != null && write.key().length() + value.length() > CHARS_MAX) {
        return false;
      }
      keys += value == null || values.containsKey(write.key()) ? 0 : 1;
    }
    return keys <= KEYS_MAX;
  }

  /** Returns the items before, by key; null where there was none. */
  Map<String, @Nullable Item> apply(List<Reaction.Write> writes, long nowNs) {
    Map<String, @Nullable Item> before = new LinkedHashMap<>();
    writes.forEach(write -> before.put(write.key(), items.get(write.key())));
    for (Reaction.Write write : writes) {
      String value = write.value();
      Duration lifetime = write.lifetime();
      if (value == null) {
        remove(write.key());
      } else if (lifetime == null
          || lifetime.compareTo(Duration.ofNanos(Long.MAX_VALUE).minusNanos(nowNs)) >= 0) {
        put(new Item(write.key(), value, Long.MAX_VALUE));
      } else {
        put(new Item(write.key(), value, nowNs + lifetime.toNanos()));
      }
    }
    return before;
  }

  /** Undoes {@link #apply}. */
  void restore(Map<String, @Nullable Item> before) {
    before.keySet().forEach(this::remove);
    before.values().stream().filter(Objects::nonNull).forEach(this::put);
  }

  private void put(Item item) {
    remove(item.key());
    values.put(item.key(), item.value());
    items.put(item.key(), item);
    byExpiry.add(item);
  }

  private void remove(String key) {
    Item old = items.remove(key);
    if (old != null) {
      values.remove(key);
      byExpiry.remove(old);
    }
  }
}
