package io.quorate.fabric.measure;

import io.quorate.base.file.BadFile;
import io.quorate.base.file.Units;
import org.jspecify.annotations.Nullable;

/**
 * How a run is measured. It never changes what happens in the run.
 *
 * @param warmUpNs the beginning of the load that is left out; null for its first tenth
 * @param intervalNs answers are counted in intervals of this length; null for no such counts
 */
public record MeasureOptions(@Nullable Long warmUpNs, @Nullable Long intervalNs) {

  public static final MeasureOptions DEFAULT = new MeasureOptions(null, null);

  static final int INTERVALS_MAX = 10_000;

  /**
   * Returns these options if they suit a load of this length.
   *
   * @param durationNs {@code Long.MAX_VALUE} if the user ends the run
   * @throws BadFile if they do not
   */
  public MeasureOptions fitting(long durationNs) {
    if (warmUpNs != null && (warmUpNs < 0 || warmUpNs >= durationNs)) {
      throw BadFile.whole(
          "--warm-up " + Units.time(warmUpNs),
          "leaves nothing to measure",
          "write a time below the duration, " + Units.time(durationNs));
    }
    long leastNs = durationNs == Long.MAX_VALUE ? 1 : Math.ceilDiv(durationNs, INTERVALS_MAX);
    if (intervalNs != null && intervalNs < leastNs) {
      throw BadFile.whole(
          "--interval " + Units.time(intervalNs),
          "makes more than 10,000 intervals",
          "write at least " + Units.time(leastNs));
    }
    if (intervalNs != null && intervalNs > durationNs) {
      throw BadFile.whole(
          "--interval " + Units.time(intervalNs),
          "is longer than the run",
          "write at most the duration, " + Units.time(durationNs));
    }
    return this;
  }

  /** As options of a command, each with a space before it. */
  public String arguments() {
    return (warmUpNs == null ? "" : " --warm-up " + Units.time(warmUpNs))
        + (intervalNs == null ? "" : " --interval " + Units.time(intervalNs));
  }
}
