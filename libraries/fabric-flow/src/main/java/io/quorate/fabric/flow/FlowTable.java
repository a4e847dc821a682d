package io.quorate.fabric.flow;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One flow table. A search goes through the tuples by their highest priority and ends as soon as no
 * later tuple can hold a better entry. Of two entries of equal priority that both fit, which
 * OpenFlow leaves open, the one whose tuple has the higher maximum, or else is older, is found.
 */
final class FlowTable {
  private Tuple[] tuples = new Tuple[0];
  private final List<FlowEntry> entries = new ArrayList<>();
  private boolean changed;
  private boolean hasParts;
  private boolean hasTimeouts;

  @Nullable FlowEntry lookup(FlowKey key, byte[] frame) {
    refresh();
    return hasParts ? bestWithParts(key, frame) : best(key, frame);
  }

  /** When the next entry times out; {@link Long#MAX_VALUE} if none can. */
  long nextExpiryNs() {
    refresh();
    return hasTimeouts
        ? entries.stream().mapToLong(FlowEntry::expiryNs).min().orElseThrow()
        : Long.MAX_VALUE;
  }

  private void refresh() {
    if (changed) {
      changed = false;
      hasParts = entries.stream().anyMatch(FlowEntry::isPart);
      hasTimeouts = entries.stream().anyMatch(FlowEntry::hasTimeout);
    }
  }

  /** Must be called when an entry's actions or time-outs have changed. */
  void modified() {
    changed = true;
  }

  private @Nullable FlowEntry bestWithParts(FlowKey key, byte[] frame) {
    List<FlowEntry> fitting = new ArrayList<>();
    key.readPayload(frame);
    for (Tuple tuple : tuples) {
      for (FlowEntry one = tuple.find(key.words); one != null; one = one.lower) {
        fitting.add(one);
      }
    }
    return Conjunctions.lookup(fitting, key, () -> ordinary(key));
  }

  /**
   * The best entry that is not a conjunction clause. As in OVS, a clause hides entries with the
   * same match.
   */
  private @Nullable FlowEntry ordinary(FlowKey key) {
    FlowEntry best = null;
    for (Tuple tuple : tuples) {
      FlowEntry found = tuple.find(key.words);
      if (found == null || found.isPart()) {
        continue;
      }
      if (best == null || found.priority() > best.priority()) {
        best = found;
      }
    }
    return best;
  }

  private @Nullable FlowEntry best(FlowKey key, byte[] frame) {
    FlowEntry best = null;
    int bestPriority = -1;
    for (Tuple tuple : tuples) {
      if (tuple.priorityMax() <= bestPriority) {
        break;
      }
      FlowEntry found = tuple.find(key, frame);
      if (found != null && found.priority() > bestPriority) {
        best = found;
        bestPriority = found.priority();
      }
    }
    return best;
  }

  /** Entries in the order in which they were added. */
  List<FlowEntry> entries() {
    return entries;
  }

  @Nullable FlowEntry findExactly(Match match, int priority) {
    Tuple tuple = tuple(match);
    return tuple == null ? null : tuple.findExactly(match, priority);
  }

  /** Adds a flow; none with its match and priority is there. */
  FlowEntry add(Flow flow, long nowNs) {
    Tuple tuple = tuple(flow.match());
    if (tuple == null) {
      tuple = new Tuple(flow.match().masks);
      tuples = Arrays.copyOf(tuples, tuples.length + 1);
      tuples[tuples.length - 1] = tuple;
    }
    FlowEntry entry = tuple.entry(flow, nowNs);
    boolean raises = entry.priority() > tuple.priorityMax();
    tuple.add(entry);
    entries.add(entry);
    hasParts |= entry.isPart();
    hasTimeouts |= entry.hasTimeout();
    if (raises) {
      order();
    }
    return entry;
  }

  void remove(FlowEntry entry) {
    Tuple tuple = tuple(entry.flow().match());
    if (tuple == null || !entries.remove(entry)) {
      throw new AssertionError("not in this table: " + entry);
    }
    tuple.remove(entry);
    changed = true;
    if (tuple.isEmpty()) {
      tuples = Arrays.stream(tuples).filter(t -> !t.isEmpty()).toArray(Tuple[]::new);
    }
    order();
  }

  private void order() {
    Arrays.sort(tuples, Comparator.comparingInt(Tuple::priorityMax).reversed());
  }

  private @Nullable Tuple tuple(Match match) {
    for (Tuple tuple : tuples) {
      if (Arrays.equals(tuple.masks, match.masks)) {
        return tuple;
      }
    }
    return null;
  }
}
