package io.quorate.fabric.plan;

import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.function.Supplier;

/** Remembers the latest results of a pure function. Thread-safe. */
final class Memo<K, V> {
  private final SequencedMap<K, V> known = new LinkedHashMap<>();
  private final int keysMax;

  Memo(int keysMax) {
    this.keysMax = keysMax;
  }

  synchronized V get(K key, Supplier<V> compute) {
    V value = known.get(key);
    if (value == null) {
      value = compute.get();
      if (known.size() == keysMax) {
        known.pollFirstEntry();
      }
      known.put(key, value);
    }
    return value;
  }
}
