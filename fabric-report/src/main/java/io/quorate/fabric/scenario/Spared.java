package io.quorate.fabric.scenario;

/**
 * What random faults leave out, and why. Code that draws less than a fault file could say passes
 * its condition through {@link #when}, or its bound through {@link #beyond}. The manual's table
 * "What is not drawn" is generated from these constants.
 *
 * <p>A fault that shows a bug does not belong here. A constant needs one of two reasons: the fault
 * breaks a stated assumption, or no user can meet the fault.
 */
public enum Spared {
  CLOCKS_BEYOND_DRIFT(
      "clocks that jump or exceed `drift`, with `reads: lease`",
      "Leases assume that bound. Beyond it, a former leader can answer a read with an old value."),

  CORRUPTION_IN_PLAIN_NETWORKS(
      "corruption in a fabric with ordinary hosts",
      "Ethernet's check sequence turns a damaged frame into a lost one, and loss is drawn. Simulated frames have no check sequence, so a flipped bit could change a VLAN.");

  private final String what;
  private final String why;

  Spared(String what, String why) {
    this.what = what;
    this.why = why;
  }

  /** The faults, in Markdown. */
  public String what() {
    return what;
  }

  /** The reason, in Markdown. */
  public String why() {
    return why;
  }

  /** Marks the condition under which a draw leaves these faults out, and returns the condition. */
  public boolean when(boolean isLeftOut) {
    return isLeftOut;
  }

  /** Marks the bound or the set of targets that a draw keeps to, and returns that argument. */
  public <T> T beyond(T bound) {
    return bound;
  }
}
