package io.quorate.fabric.time;

/**
 * Decides whether an idle loop looks for work a little longer before it sleeps. That saves a
 * wake-up if the next frame comes soon. If it does not, or its sender needs the same processor, the
 * time is lost; so each spin in vain doubles the number of sleeps before the next try.
 */
public final class SpinPolicy {

  private static final int SKIPS_MAX = 127;

  private int skips;
  private int skipsLeft;

  /** Asked once each time that the loop falls idle. */
  public boolean shouldSpin() {
    if (skipsLeft == 0) {
      return true;
    }
    skipsLeft--;
    return false;
  }

  public void spun(boolean foundWork) {
    skipsLeft = foundWork ? 0 : skips;
    skips = foundWork ? skips / 2 : Math.min(SKIPS_MAX, 2 * skips + 1);
  }
}
