package io.quorate.node;

import io.quorate.paxos.message.Message;

/**
 * Suppresses retransmissions of long ACCEPTs. A long value that is late is far more often on a slow
 * link or disk than lost, and sending it again would slow things further.
 */
final class RetransmissionFilter {

  private static final int LONG_BYTES = 16 << 10;

  private long ballot;
  private long sentBelow;
  private long stalledSlot = -1;
  private long repeatAt;

  /**
   * False for a long repeat, unless delivery has stood at this slot for half an election timeout.
   */
  boolean passes(Message.Accept accept, long nextSlot, long now) {
    if (accept.ballot().packed() != ballot || accept.slot() >= sentBelow) {
      ballot = accept.ballot().packed();
      sentBelow = accept.slot() + 1;
      return true;
    }
    if (nextSlot != stalledSlot) {
      stalledSlot = nextSlot;
      repeatAt = now + Ticks.ELECTION / 2;
    }
    return accept.value().bytes().length < LONG_BYTES || now >= repeatAt;
  }
}
