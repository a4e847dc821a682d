package io.quorate.sim.explore;

import io.quorate.fabric.breach.Invariant;
import io.quorate.fabric.switchprogram.BrokenRule;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * A user's invariant of a whole group.
 *
 * @param view the part of a member that matters, as an immutable value
 * @param holds gets the latest view of each member, in the order of their ids
 */
public record GroupInvariant<P, V>(
    String name, Function<? super P, ? extends V> view, Predicate<? super List<V>> holds) {

  @SuppressWarnings("unchecked") // They came from the view.
  void check(List<Object> views) {
    if (!holds.test((List<V>) views)) {
      throw new BrokenRule(
          Invariant.named(name).broken("it does not hold for the members " + views));
    }
  }
}
