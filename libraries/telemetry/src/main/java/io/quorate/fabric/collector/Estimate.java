package io.quorate.fabric.collector;

import java.util.Locale;

/** An estimated quantity with its 95 % confidence interval. */
public record Estimate(double value, double low, double high) {
  /** The upper end of an estimate that has none. It is finite because JSON has no infinity. */
  public static final double UNBOUNDED = Double.MAX_VALUE;

  private static final double Z_SQUARED = 1.959964 * 1.959964;

  /**
   * The score interval (Wilson, 1927): all totals from which the value is at most 1.96 of their own
   * standard deviations away. Unlike the symmetric interval, it keeps its level with few samples.
   *
   * @param dispersion variance divided by total; N - 1 for packets sampled one in N
   */
  public static Estimate of(double value, double dispersion) {
    double shift = Z_SQUARED * dispersion / 2;
    double radius = Math.sqrt(shift * (2 * value + shift));
    return new Estimate(value, Math.max(0, value + shift - radius), value + shift + radius);
  }

  public boolean contains(double truth) {
    return low <= truth && truth <= high;
  }

  public static Estimate exactly(double value) {
    return new Estimate(value, value, value);
  }

  /** This estimate as a lower bound. */
  Estimate orMore() {
    return new Estimate(value, low, UNBOUNDED);
  }

  /** The rate over a time, whose own bounds widen the interval. */
  public Estimate per(Estimate seconds) {
    return new Estimate(
        value / seconds.value, low / seconds.high, high == UNBOUNDED ? high : high / seconds.low);
  }

  /** For example {@code 640 (349..1173)}, or {@code 5 (5..?)} without an upper end. */
  public String text(int decimals) {
    String layout = high == UNBOUNDED ? "# (#..?)" : "# (#..#)";
    return String.format(Locale.ROOT, layout.replace("#", "%." + decimals + "f"), value, low, high);
  }
}
