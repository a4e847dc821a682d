package io.quorate.sim.shrink;

/**
 * How reliably a scenario fails under other seeds and longer election time-outs.
 *
 * @param failed variants that failed
 * @param asked variants that were run
 */
public record Odds(int failed, int asked) {

  @Override
  public String toString() {
    return failed + " of " + asked;
  }
}
