package io.quorate.fabric.run;

/**
 * The times at which fatal requests or {@link Maintenance} have struck. No schedule has these
 * times, and they may follow the healing. A run without a setback is held to the usual checks and
 * bounds.
 */
final class Setbacks {

  private long overNs;

  /** A setback may hold the service up until this time. */
  void add(long untilNs) {
    overNs = Math.max(overNs, untilNs);
  }

  boolean isEmpty() {
    return overNs == 0;
  }

  /** The start of a liveness bound that would begin at this time without setbacks. */
  long after(long sinceNs) {
    return Math.max(sinceNs, overNs);
  }
}
