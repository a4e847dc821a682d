package io.quorate.check.search;

import io.quorate.check.collect.Indexes;
import io.quorate.check.engine.DeadEnds;
import io.quorate.check.history.History;
import io.quorate.check.history.Operation;
import io.quorate.check.model.Model;
import io.quorate.check.verdict.DeadEnd;
import io.quorate.check.verdict.Order;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A resumable depth-first search for a linearization of one partition (Wing and Gong, "Testing and
 * verifying concurrent objects", 1993; Lowe, "Testing for linearizability", 2017).
 *
 * <p>A configuration is a set of linearized operations and the resulting state. Any operation
 * invoked before the earliest outstanding return may come next. Four rules prune the search. A
 * legal observation is placed at once, as it changes nothing. Equal updates are interchangeable, so
 * the first to return (if crashed, to be invoked) goes first. A crashed operation is placed only
 * where another can observe it. Covered configurations are skipped ({@link Visited}). Appends have
 * further rules ({@link HiddenAppends}).
 */
final class DepthFirst<S> {
  enum Status {
    RUNNING,
    FOUND,
    NONE,
    OUT_OF_MEMORY,
    OUT_OF_TIME,
    CANCELLED
  }

  /** Determines how many steps pass between clock reads. */
  private static final int POLL_MASK = 0xff;

  private final PartitionLayout part;
  private final Model<S> model;
  private final Reservation memory;
  private final Transitions<S> transitions;
  private final SearchState position;
  private final Visited visited;
  private final Choices choices;
  private final Trail trail;
  private final LongestPrefix furthest = new LongestPrefix();
  private Status status = Status.RUNNING;
  private long configurations;
  private long steps;

  DepthFirst(PartitionLayout part, Model<S> model, Reservation memory) {
    this.part = part;
    this.model = model;
    this.memory = memory;
    this.transitions = new Transitions<>(model, part.kinds, memory);
    this.position = new SearchState(part, transitions);
    this.visited = new Visited(position.updateWords(), position.constraintWords(), memory);
    this.choices = new Choices(part, transitions, position);
    this.trail = new Trail(position.bits().length, memory);
  }

  /** Continues for at most {@code more} configurations plus one per operation. */
  Status run(long more) {
    long limit = configurations + more + part.ids.length;
    if (configurations == 0) {
      enter();
    }
    if (status == Status.RUNNING) {
      status = memory.status();
    }
    while (status == Status.RUNNING && configurations < limit) {
      poll();
      if (status == Status.RUNNING) {
        step();
      }
    }
    return status;
  }

  long configurations() {
    return configurations;
  }

  Order order(History history) {
    return new Order(history, part.ids(furthestOrder()));
  }

  private int[] furthestOrder() {
    furthest.keep(position);
    return position.hidesAppends() ? HiddenAppends.order(part, furthest.path()) : furthest.path();
  }

  DeadEnd deadEnd(History history) {
    int[] order = furthestOrder();
    Order prefix = new Order(history, part.ids(order));
    BitSet placed = new BitSet();
    Arrays.stream(order).forEach(placed::set);
    List<Operation> pending =
        IntStream.range(0, part.ids.length)
            .filter(op -> !placed.get(op) && part.isInvokedAt(op, furthest.rank()))
            .mapToObj(op -> history.operation(part.ids[op]))
            .toList();
    S state = transitions.state(furthest.state(), Indexes.select(part.kind, order));
    return DeadEnds.of(model, part.name, part.returned, prefix, state, pending);
  }

  /** Takes one choice of the last configuration, or goes back when it has none left. */
  private void step() {
    if (trail.takeChoice()) {
      position.place(trail.op(), trail.state());
      enter();
    } else if (trail.firstAskedForCrashed()) {
      choices.addCrashed(trail);
    } else {
      trail.pop();
      if (trail.isEmpty()) {
        status = Status.NONE;
      } else {
        goBack();
      }
    }
  }

  private void enter() {
    configurations++;
    position.settle();
    furthest.reach(position);
    if (position.complete()) {
      status = Status.FOUND;
      return;
    }
    switch (visited.enter(position.rank(), position.state(), position.bits())) {
      case NEW -> {
        trail.push(position);
        choices.addPending(trail);
      }
      case COVERED -> goBack();
      case OUT_OF_MEMORY -> status = Status.OUT_OF_MEMORY;
    }
  }

  private void goBack() {
    furthest.backtrack(position, trail.pathSize());
    trail.restore(position);
  }

  private void poll() {
    steps++;
    if (transitions.outOfMemory() || trail.outOfMemory()) {
      status = Status.OUT_OF_MEMORY;
    } else if ((steps & POLL_MASK) == 0) {
      status = memory.status();
    }
  }
}
