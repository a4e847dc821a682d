package io.quorate.trunk.wire;

/** The versions from {@code min} to {@code max}, both included. */
public record VersionRange(int min, int max) {

  public boolean overlaps(VersionRange other) {
    return highestCommon(other) >= Math.max(min, other.min);
  }

  /** The version that two overlapping ranges agree on. */
  public int highestCommon(VersionRange other) {
    return Math.min(max, other.max);
  }

  @Override
  public String toString() {
    return min == max ? Integer.toString(min) : min + " to " + max;
  }
}
