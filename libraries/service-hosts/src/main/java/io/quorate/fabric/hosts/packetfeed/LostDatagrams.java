package io.quorate.fabric.hosts.packetfeed;

/**
 * Compares the datagrams that a host's kernel has sent with those that have reached the switch. A
 * datagram that is still under way looks like a lost one.
 */
final class LostDatagrams {
  private static final long UNKNOWN = Long.MAX_VALUE;

  private long arrived;

  /** The kernel's count at the latest look. */
  private long sent;

  /** So many missing datagrams are old losses, which explain no further missing reply. */
  private long old = UNKNOWN;

  /** When a look last left open whether the link has lost a datagram. */
  private long suspectedNs = Long.MIN_VALUE;

  void countArrival() {
    arrived++;
  }

  long arrived() {
    return arrived;
  }

  /** Takes the kernel's count from a look, before which so many datagrams had arrived. */
  void looked(long kernelCount, long arrivedBefore, long nowNs) {
    sent = kernelCount;
    suspectedNs = old == UNKNOWN || sent - arrivedBefore > old ? nowNs : suspectedNs;
    old = old == UNKNOWN ? total() : Math.min(old, sent - arrivedBefore);
  }

  /** The datagrams that this process of the switch has not seen. */
  long total() {
    return sent - arrived;
  }

  /** The missing datagrams that are not yet written off. */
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
