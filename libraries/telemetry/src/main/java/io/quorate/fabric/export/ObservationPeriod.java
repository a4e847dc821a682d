package io.quorate.fabric.export;

import java.util.Map;

/**
 * The time in which the traffic of a capture was observed. A datagram reports what came before it,
 * so that time begins before the first datagram; unless the capture states it, it is an estimate.
 */
public final class ObservationPeriod {
  /** A longer flow has a wrong start or end. */
  private static final long FLOW_MS_MAX = 86_400_000;

  /** An agent may collect samples for this long before it sends them. */
  private static final double DELAY_SECONDS = 1;

  /** An estimated time between its bounds; all are zero if nothing is known. */
  public record Seconds(double value, double low, double high) {}

  /** The time of each sender's latest datagram. */
  private final Map<String, Long> senders = new BoundedMap<>(DatagramDecoder.AGENTS_MAX);

  private long datagrams;
  private long firstNs = Long.MAX_VALUE;
  private long lastNs = Long.MIN_VALUE;
  private long statedStartNs = Long.MAX_VALUE;
  private long statedEndNs = Long.MIN_VALUE;
  private long agentStartNs = Long.MAX_VALUE;
  private long uptimeMs;
  private long flows;
  private long flowsMs;
  private long longestFlowMs;
  private long longestGapNs;

  ObservationPeriod() {}

  /** The agent of the datagram that is being decoded began to sample this long before. */
  void agentStarted(long agoMs) {
    uptimeMs = agoMs;
  }

  /** Notes the duration of a flow record; a negative one is unknown. */
  void flowLasted(long durationMs) {
    if (durationMs >= 0 && durationMs <= FLOW_MS_MAX) {
      flows++;
      flowsMs += durationMs;
      longestFlowMs = Math.max(longestFlowMs, durationMs);
    }
  }

  void received(long timeNs, String sender) {
    datagrams++;
    Long previousNs = senders.put(sender, timeNs);
    longestGapNs = Math.max(longestGapNs, previousNs == null ? 0 : timeNs - previousNs);
    firstNs = Math.min(firstNs, timeNs);
    lastNs = Math.max(lastNs, timeNs);
    agentStartNs = Math.min(agentStartNs, timeNs - uptimeMs * 1_000_000);
    uptimeMs = 0;
  }

  void stated(long startNs, long endNs) {
    statedStartNs = Math.min(statedStartNs, startNs);
    statedEndNs = Math.max(statedEndNs, endNs);
  }

  public Seconds seconds() {
    if (statedStartNs < statedEndNs && statedStartNs <= firstNs && lastNs <= statedEndNs) {
      double exact = between(statedStartNs, statedEndNs);
      return new Seconds(exact, exact, exact);
    }
    if (datagrams == 0) {
      return new Seconds(0, 0, 0);
    }
    double span = between(firstNs, lastNs);
    // A sender's first datagram covers about as much time as each of its later ones.
    double gap = span * senders.size() / Math.max(senders.size(), datagrams - senders.size());
    double low = Math.max(span, flowsMs / 1e3 / Math.max(1, flows));
    if (low == 0) {
      return new Seconds(0, 0, 0);
    }
    double value = Math.max(Math.max(low, span + gap), between(agentStartNs, lastNs));
    // Datagrams may come in bursts, and the first burst then covers more than the average gap.
    double silence = Math.max(DELAY_SECONDS, Math.max(gap, longestGapNs / 1e9) + gap);
    return new Seconds(value, low, Math.max(value, span + Math.max(silence, longestFlowMs / 1e3)));
  }

  private static double between(long fromNs, long toNs) {
    return Math.max(0, toNs - fromNs) / 1e9;
  }
}
