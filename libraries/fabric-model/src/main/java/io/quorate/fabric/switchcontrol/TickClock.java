package io.quorate.fabric.switchcontrol;

import io.quorate.fabric.PaxosGroup;

/**
 * Turns a monotonic clock into a member's ticks. Quiet ticks may be delivered late, before the next
 * event. After a pause the member gets one tick or, with leases, a whole lease's worth, because a
 * lease must never look younger than it is.
 */
public final class TickClock {

  /** Faults together speed a clock up or slow it down by at most this factor. */
  private static final double RATE_MAX = 100;

  private final long tickNs;
  private final int owedMax;
  private final boolean hasLeases;
  private double rate = 1;
  private int slowdown = 1;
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

  /** The first tick comes one interval after this time. */
  public void start(long nowNs) {
    nextNs = nowNs + intervalNs;
  }

  /** The next {@code ticks} ticks have no effect unless another event comes first. */
  public void expectQuiet(int ticks) {
    quiet = ticks;
  }

  /** Nanoseconds until the next tick in which something may happen, 0 if it is due. */
  public long dueInNs(long nowNs) {
    return Math.max(0, nextNs + quiet * intervalNs - nowNs);
  }

  /** True if the member must be woken before every event, since a pause may come at any time. */
  public boolean hasLeases() {
    return hasLeases;
  }

  /** Ticks that never came because the process did not get to run. */
  public long missed() {
    return missed;
  }

  /** Scales the tick rate from the next tick on; 1 is the normal rate. */
  public void setRate(double factor) {
    rate = Math.clamp(factor, 1 / RATE_MAX, RATE_MAX);
    intervalNs = slowdown * Math.max(1, Math.round(tickNs / rate));
  }

  /** Makes ticks so many times longer for a {@link Rest}. The next comes within one interval. */
  void setSlowdown(int times, long nowNs) {
    if (times != slowdown) {
      slowdown = times;
      setRate(rate);
      nextNs = Math.min(nextNs, nowNs + intervalNs);
    }
  }

  /** Drops the ticks that have passed, because no member ran during them. */
  public void discard(long nowNs) {
    quiet = 0;
    var _ = advance(passed(nowNs));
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
    quiet -= ticks;
    return (int) advance(ticks);
  }

  int due(long nowNs) {
    long elapsed = advance(passed(nowNs));
    int ticks = (int) Math.min(elapsed, Math.max(owedMax, quiet + 1L));
    missed += elapsed - ticks;
    return ticks;
  }

  /** True while no ticks come, because the clock was set back. */
  public boolean isBehind() {
    return behind > 0;
  }

  /** Sets the clock back by skipping ticks. */
  void fallBehind(int ticks) {
    behind += ticks;
  }

  /** A new process counts from its own start, so it cannot notice an earlier setback. */
  void forgetSetback() {
    behind = 0;
  }

  private long passed(long nowNs) {
    return nowNs < nextNs ? 0 : (nowNs - nextNs) / intervalNs + 1;
  }

  /** Moves past these ticks, and returns how many are left after making up for a setback. */
  private long advance(long ticks) {
    nextNs += ticks * intervalNs;
    long skipped = Math.min(behind, ticks);
    behind -= skipped;
    return ticks - skipped;
  }
}
