package io.quorate.plot;

/** A median, with the least and the greatest value. The median is NaN if there is no value. */
public record Range(double value, double low, double high) {

  /** A value without spread. */
  public static Range of(double value) {
    return new Range(value, value, value);
  }

  boolean hasSpread() {
    return low < high;
  }
}
