package io.quorate.check.monitor;

import io.quorate.check.collect.Indexes;
import io.quorate.check.collect.IntList;
import io.quorate.check.model.Move;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.function.IntPredicate;

/**
 * Checks a grow-only set or an append-only log in which every element is added at most once.
 *
 * <p>Sorted by size, each read must extend the previous one. That fixes the whole order, except
 * among equal reads and among the set additions between two reads. Additions that no read saw go
 * last, or are dropped if they crashed.
 */
final class GrowOnlyMonitor implements Monitor {
  private static final int NONE = -1;

  @Override
  public MonitorResult judge(Slice slice) {
    int[] addition = new int[slice.values];
    Arrays.fill(addition, NONE);

    for (int op = 0; op < slice.size(); op++) {
      switch (slice.type(op)) {
        case ADD, APPEND -> {
          if (addition[slice.value(op)] != NONE) {
            return MonitorResult.UNDECIDED;
          }
          addition[slice.value(op)] = op;
        }
        case READ_SET, READ_LOG -> {}
        default -> {
          return MonitorResult.UNDECIDED;
        }
      }
    }
    IntPredicate isRead = op -> slice.value(op) == MoveTable.NO_VALUE && slice.required(op);
    int[] reads = Indexes.sorted(slice.size(), isRead, op -> elements(slice, op).size());
    return linearize(slice, addition, reads);
  }

  private static Collection<?> elements(Slice slice, int op) {
    return switch (slice.move(op)) {
      case Move.ReadSet read -> read.elements();
      case Move.ReadLog read -> read.values();
      case null, default -> List.of();
    };
  }

  private static MonitorResult linearize(Slice slice, int[] addition, int[] reads) {
    Layers layers = new Layers(slice);
    IntList order = new IntList(slice.size());
    boolean[] placed = new boolean[slice.values];
    Collection<?> previous = List.of();
    for (int read : reads) {
      slice.meter.poll();
      Collection<?> elements = elements(slice, read);
      Collection<?> candidates = elements;
      if (elements instanceof List<?> log) {
        if (!log.subList(0, previous.size()).equals((List<?>) previous)) {
          return MonitorResult.IMPOSSIBLE;
        }
        candidates = log.subList(previous.size(), log.size());
      }
      int before = order.size();
      if (!addNew(slice, candidates, addition, placed, order)
          || order.size() - before != elements.size() - previous.size()) {
        return MonitorResult.IMPOSSIBLE;
      }
      addLayers(layers, order, before, elements instanceof List);
      previous = elements;
      order.add(read);
      layers.add(read);
    }
    layers.next();
    for (int op = 0; op < slice.size(); op++) {
      boolean unseen = slice.value(op) != MoveTable.NO_VALUE && !placed[slice.value(op)];
      if (unseen && slice.required(op)) {
        order.add(op);
        layers.add(op);
      }
    }
    return layers.arePossible()
        ? new MonitorResult.Ordered(order.toArray())
        : MonitorResult.IMPOSSIBLE;
  }

  /** Orders the additions of elements that no read has seen before; false if one was not added. */
  private static boolean addNew(
      Slice slice, Collection<?> elements, int[] addition, boolean[] placed, IntList order) {
    for (Object element : elements) {
      int value = slice.find(element);
      if (value == MoveTable.NO_VALUE || addition[value] == NONE) {
        return false;
      }
      if (!placed[value]) {
        placed[value] = true;
        order.add(addition[value]);
      }
    }
    return true;
  }

  /** New appends get a layer each; new set additions share one, in invocation order. */
  private static void addLayers(Layers layers, IntList order, int from, boolean ordered) {
    if (from == order.size()) {
      return;
    }
    if (!ordered) {
      order.sortFrom(from);
    }
    for (int i = from; i < order.size(); i++) {
      if (ordered || i == from) {
        layers.next();
      }
      layers.add(order.get(i));
    }
    layers.next();
  }
}
