package io.quorate.fabric.reach;

/**
 * A probe whose result is not the one it was compared with.
 *
 * @param reached the actual result
 */
public record Difference(ReachProbe probe, boolean reached) {

  @Override
  public String toString() {
    return probe.from() + (reached ? " reaches " : " does not reach ") + probe.destination();
  }
}
