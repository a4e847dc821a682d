package io.quorate.sim;

/** How long a member or a server has been taking time for messages without a break. */
final class BusyTime {

  private long sinceNs;
  private long untilNs = -1;

  /** Begins with a message, and returns when its time is over. */
  long spend(long nowNs, long costNs) {
    sinceNs = nowNs > untilNs ? nowNs : sinceNs;
    untilNs = nowNs + costNs;
    return untilNs;
  }

  /** Zero during a break. */
  long unbrokenNs(long nowNs) {
    return nowNs > untilNs ? 0 : untilNs - sinceNs;
  }
}
