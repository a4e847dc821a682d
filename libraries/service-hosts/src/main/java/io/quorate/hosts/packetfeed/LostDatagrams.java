package io.quorate.hosts.packetfeed;

/**
 * Detects losses on a host's link, by comparing how many datagrams the host's kernel has sent with
 * how many have reached the switch. A datagram that is still in flight counts as lost.
 */
final class LostDatagrams {
  private static final long UNKNOWN = Long.MAX_VALUE;

  private long arrived;

  /** How many datagrams the host's kernel had sent at the latest inspection of the host. */
  private long sent;

  /** The earlier losses, which cannot explain a reply that is missing now. */
  private long old = UNKNOWN;

  /** When a look last left open whether the link has lost a datagram. */
  private long suspectedNs = Long.MIN_VALUE;

  void countArrival() {
    arrived++;
  }

  long arrived() {
    return arrived;
  }

  void looked(long kernelCount, long arrivedBefore, long nowNs) {
    sent = kernelCount;
    suspectedNs = old == UNKNOWN || sent - arrivedBefore > old ? nowNs : suspectedNs;
    old = old == UNKNOWN ? total() : Math.min(old, sent - arrivedBefore);
  }

  /** How many datagrams the host has sent that this process of the switch has not received. */
  long total() {
    return sent - arrived;
  }

  /** The number of the host's datagrams that are newly lost, and may explain a missing reply. */
  long recent() {
    return total() > old ? total() - old : 0;
  }

  void writeOff(long count) {
    old += old == UNKNOWN ? 0 : count;
  }

  /** True if all datagrams have come that the host has sent from this time to the last look. */
  boolean isLosslessSince(long timeNs) {
    return timeNs > suspectedNs;
  }
}
