package io.quorate.sim.shrink;

import io.quorate.fabric.run.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Removes elements of one kind in ever smaller chunks until no single one can be removed (Zeller
 * and Hildebrandt, "Simplifying and isolating failure-inducing input", IEEE TSE 28(2), 2002).
 *
 * @param elements lists the elements of a scenario
 * @param keeping builds the scenario with only these elements; null if that scenario is invalid
 */
record DeltaDebugging<T>(
    Function<Scenario, List<T>> elements,
    BiFunction<Scenario, List<T>, @Nullable Scenario> keeping) {

  private static final int ROUGH_CHUNKS = 8;

  /** Decides whether a candidate replaces the best scenario. */
  interface Acceptance {
    boolean accept(ShrinkSearch search, Scenario candidate);
  }

  void in(ShrinkSearch search, Acceptance acceptance) {
    int chunk = elements.apply(search.best()).size();
    while (chunk > 0 && !search.isOver()) {
      boolean fewer = without(chunk, search, acceptance);
      chunk = chunk > 1 ? Math.ceilDiv(chunk, 2) : fewer ? 1 : 0;
    }
  }

  /** Removes only large chunks, which takes few runs however many elements there are. */
  void roughly(ShrinkSearch search, Acceptance acceptance) {
    int chunk = elements.apply(search.best()).size();
    while (chunk > 0 && chunk * ROUGH_CHUNKS >= elements.apply(search.best()).size()) {
      without(chunk, search, acceptance);
      chunk /= 2;
    }
  }

  /** Tries to remove each chunk, last first. */
  private boolean without(int chunk, ShrinkSearch search, Acceptance acceptance) {
    boolean fewer = false;
    for (int end = elements.apply(search.best()).size();
        end > 0 && !search.isOver();
        end -= chunk) {
      List<T> rest = new ArrayList<>(elements.apply(search.best()));
      rest.subList(Math.max(0, end - chunk), end).clear();
      Scenario candidate = keeping.apply(search.best(), rest);
      fewer |= candidate != null && acceptance.accept(search, candidate);
    }
    return fewer;
  }
}
