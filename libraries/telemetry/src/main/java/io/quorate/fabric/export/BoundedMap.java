package io.quorate.fabric.export;

import java.util.LinkedHashMap;
import java.util.Map;

/** A map that evicts its least recently used entry, so that senders cannot exhaust memory. */
final class BoundedMap<K, V> extends LinkedHashMap<K, V> {
  private final int sizeMax;

  BoundedMap(int sizeMax) {
    super(16, 0.75f, true);
    this.sizeMax = sizeMax;
  }

  @Override
  protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
    return size() > sizeMax;
  }
}
