package io.quorate.ovs.run;

import java.time.Duration;

/**
 * What clients of live tests ask for. A run is over when all of it is answered and no fault is to
 * come, however long that takes on a busy machine.
 */
public final class Asked {

  /** A run that lasts longer has gone wrong. */
  public static final Duration MOST = Duration.ofMinutes(3);

  /** Some hundred requests of all clients together, one after the other as fast as may be. */
  public static final String SOME = "kv:requests=20";

  private Asked() {}

  /**
   * So few a second that clients still ask when the last fault of a schedule ends, and that two
   * processors keep up with them: then the run is over soon after that.
   */
  static String forSeconds(double seconds) {
    return "kv:requests=" + Math.round(20 * seconds) + ",think=50ms";
  }
}
