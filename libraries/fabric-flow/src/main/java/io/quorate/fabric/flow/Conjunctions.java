package io.quorate.fabric.flow;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Searches a table in which some entries are clauses of conjunctive matches ({@code conjunction},
 * described in ovs-fields(7), "Conjunctive Match Fields"). From the highest priority down: a
 * matching ordinary entry wins; if an entry of each clause of a conjunction matches, the search
 * restarts with its id, among ordinary entries only.
 */
final class Conjunctions {

  /** Finds the best ordinary entry. */
  interface Ordinary {
    @Nullable FlowEntry lookup();
  }

  private Conjunctions() {}

  /**
   * @param fitting all entries that fit the frame
   */
  static @Nullable FlowEntry lookup(List<FlowEntry> fitting, FlowKey key, Ordinary ordinary) {
    List<FlowEntry> falling = new ArrayList<>(fitting);
    falling.sort(Comparator.comparingInt(FlowEntry::priority).reversed());
    int at = 0;
    while (at < falling.size()) {
      int priority = falling.get(at).priority();
      SortedMap<Long, Long> missing = new TreeMap<>();
      @Nullable Long found = null;
      for (; at < falling.size() && falling.get(at).priority() == priority; at++) {
        FlowEntry entry = falling.get(at);
        if (!entry.isPart()) {
          return entry;
        }
        found = found == null ? complete(entry, missing) : found;
      }
      FlowEntry whole = found == null ? null : with(found, key, ordinary);
      if (whole != null) {
        return whole;
      }
    }
    return null;
  }

  /** Takes an entry's clauses from those that are missing; an id of which none is, or null. */
  private static @Nullable Long complete(FlowEntry entry, SortedMap<Long, Long> missing) {
    for (Action action : entry.actions) {
      if (action instanceof Action.Conjunction(long id, int clause, int clauses)) {
        long all = Field.ones(clauses);
        long left = missing.getOrDefault(id, all) & ~(1L << (clause - 1));
        missing.put(id, left);
        if (left == 0) {
          return id;
        }
      }
    }
    return null;
  }

  private static @Nullable FlowEntry with(long id, FlowKey key, Ordinary ordinary) {
    long before = key.get(Field.CONJ_ID);
    key.put(Field.CONJ_ID, id);
    FlowEntry found = ordinary.lookup();
    key.put(Field.CONJ_ID, before);
    return found;
  }
}
