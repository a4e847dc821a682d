package io.quorate.check.monitor;

import io.quorate.check.collect.IntList;
import java.util.Arrays;

/**
 * Checks a register whose written values are unique (Gibbons and Korach, "Testing shared memories",
 * 1997, section 4.2, extended here to cas).
 *
 * <p>The operations on one value are contiguous in any linearization, and a cas chains two values
 * into one <em>block</em>. Let f be a block's first return and s its last invocation. If f precedes
 * s, the block occupies the zone from f to s; otherwise it can happen at any instant between them.
 * The history is linearizable if and only if real time allows each block's inner order, no two
 * zones overlap, and every other block has an instant outside all zones.
 *
 * <p>A crashed update counts only if its value was observed. Failed comparisons are unsupported.
 */
final class RegisterMonitor implements Monitor {
  private static final int NONE = -1;
  private static final int INITIAL = 0;

  @Override
  public MonitorResult judge(Slice slice) {
    return new Case(slice).decide();
  }

  private static final class Case {
    private final Slice slice;

    /** The writer of each value. */
    private final int[] source;

    /** For each value, the cas that saw it and happened. */
    private final int[] successor;

    private final boolean[] seen;
    private final int[] unread;
    private int unreadCount;

    /** The reads of each value: from {@code readsFrom[value]} in {@code reads}. */
    private final int[] readsFrom;

    private final int[] reads;
    private boolean impossible;
    private boolean hasCas;

    Case(Slice slice) {
      this.slice = slice;
      this.source = new int[slice.values];
      this.successor = new int[slice.values];
      this.seen = new boolean[slice.values];
      this.unread = new int[slice.values];
      this.readsFrom = new int[slice.values + 1];
      this.reads = new int[slice.size()];
      Arrays.fill(source, NONE);
      Arrays.fill(successor, NONE);
    }

    MonitorResult decide() {
      if (!findSources()) {
        return MonitorResult.UNDECIDED;
      }
      followBack();
      if (hasCas) {
        findSuccessors();
      }
      groupReads();
      slice.meter.poll();
      return impossible ? MonitorResult.IMPOSSIBLE : linearize();
    }

    /** Returns whether all operations are supported and all written values are unique. */
    private boolean findSources() {
      for (int op = 0; op < slice.size(); op++) {
        switch (slice.type(op)) {
          case READ -> {}
          case WRITE, CAS -> {
            int value = slice.value(op);
            if (value == INITIAL || source[value] != NONE) {
              return false;
            }
            source[value] = op;
            hasCas |= slice.type(op) == MoveTable.Type.CAS;
          }
          default -> {
            return false;
          }
        }
      }
      return true;
    }

    /** Marks the values observed by completed operations, following cas chains backwards. */
    private void followBack() {
      for (int op = 0; op < slice.size(); op++) {
        if (slice.required(op)) {
          switch (slice.type(op)) {
            case READ -> see(slice.value(op));
            case CAS -> see(slice.seen(op));
            default -> {}
          }
        }
      }
      while (unreadCount > 0) {
        int value = unread[--unreadCount];
        int from = source[value];
        if (from == NONE) {
          impossible |= value != INITIAL;
        } else if (slice.type(from) == MoveTable.Type.CAS) {
          see(slice.seen(from));
        }
      }
    }

    private void see(int value) {
      if (!seen[value]) {
        seen[value] = true;
        unread[unreadCount++] = value;
      }
    }

    private boolean happened(int op) {
      return slice.required(op) || seen[slice.value(op)];
    }

    /** If several cas calls saw one value, all but one end up in no block. */
    private void findSuccessors() {
      for (int op = 0; op < slice.size(); op++) {
        if (slice.type(op) == MoveTable.Type.CAS && happened(op)) {
          successor[slice.seen(op)] = op;
        }
      }
    }

    private void groupReads() {
      for (int op = 0; op < slice.size(); op++) {
        if (isRead(op)) {
          readsFrom[slice.value(op) + 1]++;
        }
      }
      for (int value = 0; value < slice.values; value++) {
        readsFrom[value + 1] += readsFrom[value];
      }
      int[] at = readsFrom.clone();
      for (int op = 0; op < slice.size(); op++) {
        if (isRead(op)) {
          reads[at[slice.value(op)]++] = op;
        }
      }
    }

    private boolean isRead(int op) {
      return slice.type(op) == MoveTable.Type.READ && slice.required(op);
    }

    private MonitorResult linearize() {
      Zones zones = new Zones(slice.values);
      Layers layers = new Layers(slice);
      int met = 0;
      for (int value = 0; value < slice.values; value++) {
        slice.meter.step();
        if (!beginsBlock(value)) {
          continue;
        }
        layers.begin();
        met += walk(value, layers);
        if (!layers.arePossible()) {
          return new MonitorResult.Impossible(layers.lastReturn());
        }
        if (layers.lastInvocation() >= 0) {
          int first = value == INITIAL ? -1 : layers.firstReturn();
          zones.add(value, first, layers.lastInvocation(), layers.lastReturn());
        }
      }
      if (hasCas && met < countWritten()) {
        return MonitorResult.IMPOSSIBLE;
      }
      int[] blocks = zones.linearize();
      slice.meter.poll();
      return blocks == null
          ? new MonitorResult.Impossible(zones.conflictBy())
          : new MonitorResult.Ordered(order(blocks));
    }

    private boolean beginsBlock(int value) {
      int from = source[value];
      return value == INITIAL
          || (from != NONE && slice.type(from) == MoveTable.Type.WRITE && happened(from));
    }

    /** Counts written values. One outside all blocks means a forked or cyclic cas chain. */
    private int countWritten() {
      int count = 0;
      for (int value = 0; value < slice.values; value++) {
        int from = source[value];
        count += value == INITIAL || (from != NONE && happened(from)) ? 1 : 0;
      }
      return count;
    }

    /** Adds a block's layers and returns the number of its values. */
    private int walk(int first, Layers layers) {
      int count = 0;
      for (int value = first; value != NONE; value = after(value)) {
        count++;
        if (source[value] != NONE) {
          layers.next();
          layers.add(source[value]);
        }
        layers.next();
        for (int i = readsFrom[value]; i < readsFrom[value + 1]; i++) {
          layers.add(reads[i]);
        }
      }
      return count;
    }

    private int after(int value) {
      return successor[value] == NONE ? NONE : slice.value(successor[value]);
    }

    private int[] order(int[] blocks) {
      IntList order = new IntList(slice.size());
      for (int first : blocks) {
        for (int value = first; value != NONE; value = after(value)) {
          if (source[value] != NONE) {
            order.add(source[value]);
          }
          for (int i = readsFrom[value]; i < readsFrom[value + 1]; i++) {
            order.add(reads[i]);
          }
        }
      }
      return order.toArray();
    }
  }
}
