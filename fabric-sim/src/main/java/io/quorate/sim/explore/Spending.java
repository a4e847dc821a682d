package io.quorate.sim.explore;

/**
 * Counts how much of each {@link Allowance} a run has used, in one {@code int}. Each allowance is a
 * digit with a base of its own. One without a bound is not counted, so that it does not tell states
 * apart.
 */
@SuppressWarnings("EnumOrdinal") // The numbers do not outlive the search.
final class Spending {
  private final int[] limits = new int[Allowance.values().length];
  private final int[] units = new int[limits.length];

  /**
   * @throws IllegalArgumentException if the counts do not fit
   */
  Spending(SearchScope scope) {
    long unit = 1;
    for (Allowance allowance : Allowance.values()) {
      int limit = scope.limit(allowance) * (allowance == Allowance.TICK ? scope.nodes() : 1);
      limits[allowance.ordinal()] = limit;
      if (limit != SearchScope.ANY) {
        units[allowance.ordinal()] = (int) unit;
        unit *= limit + 1;
      }
      if (unit > Integer.MAX_VALUE) {
        throw new IllegalArgumentException(
            allowance.word() + " and the other counts allow more than 2^31 combinations");
      }
    }
  }

  /** How often it has happened. Each member's tick counts. */
  int count(int used, Allowance allowance) {
    int unit = units[allowance.ordinal()];
    return unit == 0 ? 0 : used / unit % (limits[allowance.ordinal()] + 1);
  }

  boolean allows(int used, Allowance allowance) {
    return count(used, allowance) < limits[allowance.ordinal()];
  }

  int spend(int used, Allowance allowance) {
    return used + units[allowance.ordinal()];
  }
}
