package io.quorate.sim.hosts;

/**
 * Tracks disruptions that are not in the fault schedule: requests that crash a server, restarts of
 * the servers, and failed disk syncs. A disruption may come after the last scheduled fault, so it
 * extends the time that the service is given to recover.
 */
public final class Setbacks {

  private long overNs;

  /** A setback may hold the service up until this time. */
  public void add(long untilNs) {
    overNs = Math.max(overNs, untilNs);
  }

  public boolean isEmpty() {
    return overNs == 0;
  }

  /** The start of a liveness bound that would begin at this time without setbacks. */
  public long after(long sinceNs) {
    return Math.max(sinceNs, overNs);
  }
}
