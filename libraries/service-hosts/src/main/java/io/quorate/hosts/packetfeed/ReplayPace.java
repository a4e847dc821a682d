package io.quorate.hosts.packetfeed;

import io.quorate.hosts.site.Site;

/**
 * How soon a replay may send a request that has not overlapped the one before it.
 *
 * <p>The two must not meet in the server, which might commit them together. At first, each request
 * therefore waits for the reply before it. A distant host would never catch up at that pace. So if
 * replies are slow, requests follow each other at shrinking gaps, until a reply shows that its
 * request has waited in the server. A slow server shows that at once, and a long link never does.
 */
final class ReplayPace {
  /** The gap at which each request waits for a reply. */
  static final long IN_TURN = Long.MAX_VALUE;

  /** A host is near if one of its replies has come sooner. */
  private static final long DISTANT_NS = Site.MS;

  private static final long GAP_NS_MIN = Site.MS / 20;
  private static final int PROMPT_MIN = 2;
  private static final int PROMPT_MAX = 1 << 12;

  private long fastestNs = Long.MAX_VALUE;
  private long gapNs = IN_TURN;
  private long changedNs = Long.MIN_VALUE;

  /** The prompt replies at this gap, and after how many of them the gap shrinks. */
  private int prompt;

  private int promptNeeded = PROMPT_MIN;

  long gapNs() {
    return fastestNs < DISTANT_NS ? IN_TURN : gapNs;
  }

  /** Takes the times of a request and of its reply's first datagram. */
  void replied(long sentNs, long nowNs) {
    long tookNs = nowNs - sentNs;
    fastestNs = Math.min(fastestNs, tookNs);
    if (sentNs < changedNs) {
      return;
    }
    if (tookNs - fastestNs > gapNs / 2) {
      promptNeeded = Math.min(8 * promptNeeded, PROMPT_MAX);
      change(gapNs >= fastestNs / 8 ? IN_TURN : 4 * gapNs, nowNs);
    } else if (++prompt >= promptNeeded) {
      promptNeeded = gapNs == IN_TURN ? promptNeeded : Math.max(promptNeeded / 2, PROMPT_MIN);
      change(Math.max(gapNs == IN_TURN ? fastestNs / 4 : gapNs / 2, GAP_NS_MIN), nowNs);
    }
  }

  private void change(long toNs, long nowNs) {
    gapNs = toNs;
    changedNs = nowNs;
    prompt = 0;
  }
}
