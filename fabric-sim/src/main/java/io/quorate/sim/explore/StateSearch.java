package io.quorate.sim.explore;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Visits states in the order of their distance from the first, counted in steps, so the violation
 * that it finds has a shortest run. A move may have several steps, so this is Dijkstra's algorithm,
 * with a queue for each distance.
 */
final class StateSearch {
  private static final int NONE = -1;

  /** Keeps the index of every number of every state within an {@code int}. */
  private static final int STATES_MAX = 200_000_000;

  /** A move from a state. */
  private record Edge(int state, int member, int move) {}

  private final StateSpace space;
  private final Tuples states;
  private final PagedInts parents = new PagedInts();
  private final PagedInts distances = new PagedInts();
  private final List<PagedInts> queues = new ArrayList<>();
  private int distance;
  private @Nullable Edge violation;
  private int violationDistance = Integer.MAX_VALUE;

  StateSearch(StateSpace space, int[] initial) {
    this.space = space;
    this.states = new Tuples(initial.length);
    reach(initial, NONE, 0);
  }

  /** Returns false if it was told to stop before it had visited all that matters. */
  boolean run(BooleanSupplier goesOn) {
    for (; distance < queues.size() && distance + 1 < violationDistance; distance++) {
      PagedInts queue = queues.get(distance);
      for (int i = 0; i < queue.size() && distance + 1 < violationDistance; i++) {
        if (distances.get(queue.get(i)) == distance) {
          if (distance > 0 && (size() > STATES_MAX || !goesOn.getAsBoolean())) {
            return false;
          }
          visit(queue.get(i));
        }
      }
      queues.set(distance, new PagedInts());
    }
    return true;
  }

  private void visit(int state) {
    space.forEachSuccessor(
        states.get(state),
        (member, move, length, next) -> {
          if (next != null) {
            reach(next, state, distance + length);
          } else if (distance + length < violationDistance) {
            violationDistance = distance + length;
            violation = new Edge(state, member, move);
          }
        });
  }

  private void reach(int[] next, int parent, int steps) {
    int state = states.number(next);
    if (state == parents.size()) {
      parents.add(parent);
      distances.add(steps);
    } else if (steps < distances.get(state)) {
      parents.set(state, parent);
      distances.set(state, steps);
    } else {
      return;
    }
    while (queues.size() <= steps) {
      queues.add(new PagedInts());
    }
    queues.get(steps).add(state);
  }

  /** The steps from the first state to the violation; null if none was found. */
  @Nullable List<Stimulus> violation() {
    if (violation == null) {
      return null;
    }
    List<Stimulus> run = new ArrayList<>();
    for (Edge edge = violation; edge != null; edge = edgeTo(edge.state())) {
      run.addAll(0, space.stimuli(states.get(edge.state()), edge.member(), edge.move()));
    }
    return run;
  }

  private @Nullable Edge edgeTo(int state) {
    int parent = parents.get(state);
    if (parent == NONE) {
      return null;
    }
    int[] wanted = states.get(state);
    int steps = distances.get(state) - distances.get(parent);
    List<Edge> edges = new ArrayList<>();
    space.forEachSuccessor(
        states.get(parent),
        (member, move, length, next) -> {
          if (length == steps && Arrays.equals(next, wanted)) {
            edges.add(new Edge(parent, member, move));
          }
        });
    return edges.getFirst();
  }

  int size() {
    return states.size();
  }

  /** Every run of this many steps has been checked. */
  int depth() {
    return distance;
  }

  long bytes() {
    // A state has a parent, a distance, and a place in a queue.
    return space.bytes() + states.bytes() + 3 * parents.bytes();
  }
}
