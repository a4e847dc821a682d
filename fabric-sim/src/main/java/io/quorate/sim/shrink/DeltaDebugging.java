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

  /** Removes single elements, for a list whose chunks have been tried already. */
  void singly(ShrinkSearch search) {
    without(1, search, ShrinkSearch::acceptIfFailing);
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
    int end = elements.apply(search.best()).size();
    while (end > 0) {
      Scenario from = search.best();
      List<T> all = elements.apply(from);
      int last = end;
      int removed =
          search.acceptFirst(
              Math.ceilDiv(end, chunk),
              index -> keeping.apply(from, without(all, last - index * chunk, chunk)),
              acceptance);
      fewer |= removed >= 0;
      end = removed < 0 ? 0 : end - (removed + 1) * chunk;
    }
    return fewer;
  }

  /** A removal may have taken further elements along, so the chunk may lie beyond the list. */
  private static <T> List<T> without(List<T> all, int end, int chunk) {
    List<T> rest = new ArrayList<>(all);
    rest.subList(Math.clamp(end - chunk, 0, all.size()), Math.min(end, all.size())).clear();
    return rest;
  }
}
