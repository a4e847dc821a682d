package io.quorate.fabric.switchprogram;

/** Ends a step in which an invariant does not hold. */
public final class BrokenRule extends RuntimeException {
  private final String invariant;

  public BrokenRule(String invariant, String what) {
    super(what, null, false, false);
    this.invariant = invariant;
  }

  /** What the code under test has thrown. */
  public static BrokenRule of(Throwable thrown) {
    StackTraceElement[] trace = thrown.getStackTrace();
    return thrown instanceof BrokenRule rule
        ? rule
        : new BrokenRule(
            "no assertion fails, nothing is thrown",
            thrown + (trace.length == 0 ? "" : ", at " + trace[0]));
  }

  public String invariant() {
    return invariant;
  }
}
