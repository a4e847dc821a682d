package io.quorate.fabric.export;

/** A counter for each {@link Statistic}. */
@SuppressWarnings("EnumOrdinal") // The ordinals never leave this class.
public final class Statistics {
  private final long[] counts = new long[Statistic.values().length];

  public void add(Statistic statistic, long amount) {
    counts[statistic.ordinal()] += amount;
  }

  public long get(Statistic statistic) {
    return counts[statistic.ordinal()];
  }
}
