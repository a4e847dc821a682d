package io.quorate.fabric.fault;

import io.quorate.base.file.Units;
import org.jspecify.annotations.Nullable;

/**
 * A fault and when it acts: at times that are known beforehand, or at moments of the run.
 *
 * @param atNs virtual time at which it begins, nanoseconds from the start of the run or, where it
 *     waits for a moment, from that
 * @param durationNs how long it lasts or, where a moment ends it, how long after that; 0 for a
 *     fault that has no duration; {@link #UNTIL_HEALED} for one that only the heal phase ends
 * @param fault what goes wrong
 * @param after the moment that it waits for; null if it begins at its time
 * @param until the moment that ends it; null if its duration does
 */
public record TimedFault(
    long atNs, long durationNs, Fault fault, @Nullable Moment after, @Nullable Moment until) {

  /** The duration of a fault that lasts until everything is healed. */
  public static final long UNTIL_HEALED = Long.MAX_VALUE;

  public TimedFault {
    if (atNs < 0 || durationNs < 0) {
      throw new IllegalArgumentException("negative time: " + atNs + ", " + durationNs);
    }
    if (until != null && (fault.isInstant() || durationNs == UNTIL_HEALED)) {
      throw new IllegalArgumentException(
          "this fault cannot be ended by a moment: " + fault.describe());
    }
  }

  /** A fault that waits for nothing. */
  public TimedFault(long atNs, long durationNs, Fault fault) {
    this(atNs, durationNs, fault, null, null);
  }

  public TimedFault with(Fault other) {
    return new TimedFault(atNs, durationNs, other, after, until);
  }

  public TimedFault at(long otherNs) {
    return new TimedFault(otherNs, durationNs, fault, after, until);
  }

  public TimedFault lasting(long otherNs) {
    return new TimedFault(atNs, otherNs, fault, after, until);
  }

  /** A copy that begins this long after a moment of the run. */
  public TimedFault after(Moment moment, long laterNs) {
    return new TimedFault(laterNs, durationNs, fault, moment, until);
  }

  /** A copy that ends this long after a moment of the run. */
  public TimedFault until(Moment moment, long laterNs) {
    return new TimedFault(atNs, laterNs, fault, after, moment);
  }

  public TimedFault lastingUntilHealed() {
    return new TimedFault(atNs, UNTIL_HEALED, fault, after, null);
  }

  /** True if it begins at a time that is known beforehand. */
  public boolean isTimed() {
    return after == null;
  }

  /**
   * Virtual time at which it ends by itself; {@link #UNTIL_HEALED} if it does not, or if moments of
   * the run decide.
   */
  public long endNs() {
    boolean known = after == null && until == null && durationNs <= UNTIL_HEALED - atNs;
    return known ? atNs + durationNs : UNTIL_HEALED;
  }

  /**
   * One line for timelines and summaries: {@code 1s crash S1 for 500ms}, or {@code when S2 first
   * leads + 1ms crash S2 until slot 40 is decided}.
   */
  public String describe() {
    String what = begin() + " " + fault.describe();
    if (until != null) {
      return what + " until " + end();
    } else if (durationNs == 0) {
      return what;
    }
    return what + (durationNs == UNTIL_HEALED ? " until healed" : " for " + Units.time(durationNs));
  }

  /** When it begins, as in a fault file: {@code 1s}, {@code when S2 first leads + 1ms}. */
  String begin() {
    return after == null ? Units.time(atNs) : "when " + moment(after, atNs);
  }

  /** The moment that ends it, as in a fault file; nothing if none does. */
  String end() {
    return until == null ? "" : moment(until, durationNs);
  }

  private static String moment(Moment moment, long laterNs) {
    return moment.describe() + (laterNs == 0 ? "" : " + " + Units.time(laterNs));
  }
}
