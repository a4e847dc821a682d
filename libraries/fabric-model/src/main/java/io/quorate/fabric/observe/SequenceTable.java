package io.quorate.fabric.observe;

import io.quorate.base.index.SequenceMap;
import org.agrona.collections.Long2ObjectHashMap;

/** Values by an owner (a session, ballot or node) and a number that the owner counts up. */
public final class SequenceTable<V> {

  private final Long2ObjectHashMap<SequenceMap<V>> rows = new Long2ObjectHashMap<>();

  /** The owner's values; empty at first. */
  public SequenceMap<V> of(long owner) {
    return rows.computeIfAbsent(owner, _ -> new SequenceMap<>());
  }

  public void clear(long owner) {
    rows.put(owner, new SequenceMap<>());
  }
}
