package io.quorate.fabric;

import java.util.AbstractList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Holds the keys of a fabric file for which {@link Fabric} has no component: {@code cost}, {@code
 * rewritten-as} and {@code paths}.
 *
 * <p>A released record may not grow, and a record has no other fields. So these values travel in
 * the list of its component {@code expect}, which copies of a fabric pass on unchanged. To a caller
 * it is an ordinary list, except that two such lists with different keys are not equal.
 */
final class LaterKeys extends AbstractList<Expectation> {

  final Costs costs;
  final Baseline baseline;
  final boolean hasFixedRouting;
  private final List<Expectation> expect;

  LaterKeys(List<Expectation> expect, Costs costs, Baseline baseline) {
    this(expect, costs, baseline, expect instanceof LaterKeys keys && keys.hasFixedRouting);
  }

  private LaterKeys(
      List<Expectation> expect, Costs costs, Baseline baseline, boolean hasFixedRouting) {
    this.hasFixedRouting = hasFixedRouting;
    this.expect = List.copyOf(expect);
    this.costs = costs;
    this.baseline = baseline;
  }

  /** Any other list gets the keys' defaults. */
  static LaterKeys in(List<Expectation> expect) {
    return expect instanceof LaterKeys keys
        ? keys
        : new LaterKeys(expect, Costs.NONE, Baseline.SWITCHES);
  }

  LaterKeys withFixedRouting() {
    return new LaterKeys(expect, costs, baseline, true);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return super.equals(other)
        && (!(other instanceof LaterKeys that)
            || (costs.equals(that.costs)
                && baseline == that.baseline
                && hasFixedRouting == that.hasFixedRouting));
  }

  @Override
  public int hashCode() {
    return expect.hashCode();
  }

  @Override
  public Expectation get(int index) {
    return expect.get(index);
  }

  @Override
  public int size() {
    return expect.size();
  }
}
