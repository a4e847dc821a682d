package io.quorate.fabric.switchprogram;

import io.quorate.fabric.breach.Invariant;
import java.util.Collection;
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

  /** What each invariant sees of a member. */
  public static <P> List<Object> views(List<GroupInvariant<P, ?>> invariants, P member) {
    return invariants.stream().<Object>map(each -> each.view().apply(member)).toList();
  }

  /** Throws {@link BrokenRule} unless all hold for the {@link #views} of all members. */
  public static void check(
      List<? extends GroupInvariant<?, ?>> invariants, Collection<List<Object>> members) {
    for (int i = 0; i < invariants.size(); i++) {
      int index = i;
      GroupInvariant<?, ?> invariant = invariants.get(i);
      invariant.check(members.stream().map(each -> each.get(index)).toList());
    }
  }

  @SuppressWarnings("unchecked") // They came from the view.
  private void check(List<Object> views) {
    if (!holds.test((List<V>) views)) {
      throw new BrokenRule(
          Invariant.named(name).broken("it does not hold for the members " + views));
    }
  }
}
