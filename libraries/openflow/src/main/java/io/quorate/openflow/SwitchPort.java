package io.quorate.openflow;

/**
 * A port as a switch describes it.
 *
 * @param number OpenFlow port number; 0xfffe is the switch's own
 * @param name at most 15 characters
 * @param mac its address
 * @param down true if it was taken down by configuration
 * @param linkDown true if there is no carrier
 * @param markedLive true if fast-failover groups may use it; OpenFlow 1.0 does not tell
 */
public record SwitchPort(
    int number, String name, long mac, boolean down, boolean linkDown, boolean markedLive) {

  /** As {@link #isLive()}; a port that runs BFD must also be marked live. */
  public boolean isLive(boolean runsBfd) {
    return isLive() && (markedLive || !runsBfd);
  }

  public boolean isLive() {
    return !down && !linkDown;
  }
}
