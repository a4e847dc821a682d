package io.quorate.hosts.packetfeed;

import io.quorate.hosts.site.Site;

/**
 * How soon a host gets the requests that were logged during its replay. Each of its replies is a
 * vote that travels to a client's switch, so a fast server would overflow the queues on the way.
 *
 * <p>The host gets two requests for each that is logged meanwhile, and more at a fixed rate. So it
 * catches up under any load.
 */
final class BacklogPace {

  /** So many requests may go at once. */
  private static final int BURST = 64;

  private static final long GAP_NS = Site.MS / 50;

  private boolean isOn;
  private long sentBefore;
  private long loggedBefore;
  private long begunNs;

  /** The replay has ended after request number {@code sent}. */
  void begin(long sent, long logged, long nowNs) {
    isOn = true;
    sentBefore = sent;
    loggedBefore = logged;
    begunNs = nowNs;
  }

  /** When the request with this number may be sent. */
  long allowsNs(long number, long logged) {
    isOn &= logged - number >= BURST;
    long ahead = number - sentBefore - 2 * (logged - loggedBefore) - BURST;
    return isOn ? begunNs + ahead * GAP_NS : Long.MIN_VALUE;
  }
}
