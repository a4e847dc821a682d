package io.quorate.fabric.observe;

import io.quorate.base.index.LongMap;
import io.quorate.base.index.SequenceMap;

/** Values by an owner (a session, ballot or node) and a number that the owner counts up. */
public final class SequenceTable<V> {

  private final LongMap<SequenceMap<V>> rows = new LongMap<>();

  /** The owner's values; empty at first. */
  public SequenceMap<V> of(long owner) {
    return rows.computeIfAbsent(owner, _ -> new SequenceMap<>());
  }

  public void clear(long owner) {
    rows.put(owner, new SequenceMap<>());
  }
}
