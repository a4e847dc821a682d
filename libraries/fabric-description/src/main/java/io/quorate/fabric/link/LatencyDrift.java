package io.quorate.fabric.link;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.Latency;

/**
 * A random latency that keeps frames in order, and still has its distribution at every load. The
 * latency rises and falls more slowly than time passes, so no frame catches up with another. Its
 * turning points are those of the zig-zag process (Bierkens, Fearnhead and Roberts, 2019).
 */
final class LatencyDrift {

  /** The least change for each nanosecond. The most is twice that, so that links do not pair up. */
  private static final double SPEED_MIN = 0.25;

  /** Two draws are hardly ever more deviations apart. */
  private static final int DEVIATIONS = 12;

  private final Latency latency;
  private final LatencyDraw draw;
  private final SeededRandom random;

  /** After a pause of this length, a new draw cannot overtake the last frame. */
  private final double spreadNs;

  private long lastNs = Long.MIN_VALUE;
  private double valueNs;
  private double turnNs;
  private double speed;
  private boolean rises;

  LatencyDrift(Latency latency, LatencyDraw draw, SeededRandom random) {
    this.latency = latency;
    this.draw = draw;
    this.random = random;
    this.spreadNs =
        switch (latency) {
          case Latency.Uniform(long minNs, long maxNs) -> (double) (maxNs - minNs);
          case Latency.Normal normal -> DEVIATIONS * (double) normal.deviationNs();
          case Latency.Exponential(long minNs, long meanNs) ->
              DEVIATIONS * (double) (meanNs - minNs);
          case Latency.Constant _, Latency.InOrder _ -> 0;
        };
  }

  /** The latency of a frame that leaves now. Time must not go back. */
  long atNs(long nowNs) {
    double leftNs = (double) nowNs - (double) lastNs;
    lastNs = nowNs;
    if (leftNs >= spreadNs) {
      valueNs = (double) draw.nextNs();
      setOff(random.nextBoolean());
      return (long) valueNs;
    }
    while (leftNs * speed > Math.abs(turnNs - valueNs)) {
      leftNs -= Math.abs(turnNs - valueNs) / speed;
      valueNs = turnNs;
      setOff(!rises);
    }
    valueNs += (rises ? speed : -speed) * Math.max(0, leftNs);
    return Math.max(latency.minNs(), (long) valueNs);
  }

  /** The chance of passing a value is its density, divided by the highest density on the way. */
  private void setOff(boolean up) {
    rises = up;
    speed = random.nextDouble(SPEED_MIN, 2 * SPEED_MIN);
    turnNs =
        switch (latency) {
          case Latency.Uniform(long minNs, long maxNs) -> (double) (up ? maxNs : minNs);
          case Latency.Exponential(long minNs, long meanNs) ->
              up ? valueNs + (double) (meanNs - minNs) * random.nextExponential() : (double) minNs;
          case Latency.Normal(long meanNs, long deviationNs, long _) -> {
            double sign = up ? 1 : -1;
            double beyondNs = Math.max(0, sign * (valueNs - (double) meanNs));
            double moreNs = (double) deviationNs * Math.sqrt(2 * random.nextExponential());
            yield (double) meanNs + sign * Math.sqrt(beyondNs * beyondNs + moreNs * moreNs);
          }
          case Latency.Constant _, Latency.InOrder _ -> valueNs;
        };
  }
}
