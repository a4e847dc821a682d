package io.quorate.ovs.switchprocess;

import io.quorate.fabric.PaxosGroup;

/**
 * Schedules a replica's ticks on the monotonic clock. Quiet ticks are delivered late, before the
 * next event. After a pause the replica gets one tick or, with leases, a whole lease's worth,
 * because a lease must never look younger than it is.
 */
final class TickClock {

  private final long tickNs;
  private final int owedMax;
  private final boolean hasLeases;
  private long intervalNs;
  private long nextNs;
  private int quiet;
  private long behind;
  private long missed;

  TickClock(PaxosGroup group) {
    this.tickNs = group.tickNs();
    this.intervalNs = tickNs;
    this.owedMax = Math.max(1, group.reads().lease().ticks());
    this.hasLeases = group.reads().lease().isOn();
  }

  void start(long nowNs) {
    nextNs = nowNs + intervalNs;
  }

  /** The next {@code ticks} ticks have no effect unless another event comes first. */
  void expectQuiet(int ticks) {
    quiet = ticks;
  }

  /** Nanoseconds until the next tick in which something may happen, 0 if it is due. */
  long dueInNs(long nowNs) {
    return Math.max(0, nextNs + quiet * intervalNs - nowNs);
  }

  /**
   * True if {@link #slept} must be asked before every event, since a pause may come at any time.
   */
  boolean hasLeases() {
    return hasLeases;
  }

  /**
   * The ticks to give before anything else happens: the quiet ones that have passed, and with
   * leases all that are due.
   */
  int slept(long nowNs) {
    if (hasLeases) {
      return due(nowNs);
    }
    int ticks = (int) Math.min(passed(nowNs), quiet);
    nextNs += ticks * intervalNs;
    quiet -= ticks;
    return given(ticks);
  }

  int due(long nowNs) {
    long passed = passed(nowNs);
    nextNs += passed * intervalNs;
    int ticks = (int) Math.min(passed, Math.max(owedMax, quiet + 1));
    missed += passed - ticks;
    return given(ticks);
  }

  private long passed(long nowNs) {
    return nowNs < nextNs ? 0 : (nowNs - nextNs) / intervalNs + 1;
  }

  private int given(int ticks) {
    int skipped = (int) Math.min(behind, ticks);
    behind -= skipped;
    return ticks - skipped;
  }

  /** Ticks that never came because this process did not get to run. */
  long missed() {
    return missed;
  }

  /** Scales the tick rate from the next tick on. */
  void run(double factor) {
    if (!(factor >= 0.01 && factor <= 100)) {
      throw new IllegalArgumentException("a clock cannot run " + factor + " times as fast");
    }
    intervalNs = Math.max(1, Math.round(tickNs / factor));
  }

  /** Sets the clock back by skipping ticks. */
  void fallBehind(int ticks) {
    behind += ticks;
  }
}
