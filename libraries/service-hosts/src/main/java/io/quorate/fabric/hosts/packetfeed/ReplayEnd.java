package io.quorate.fabric.hosts.packetfeed;

import io.quorate.fabric.hosts.feed.HostRegisters;
import io.quorate.fabric.hosts.site.Site;

/**
 * Holds new requests back until a replaying server has repeated all recorded replies.
 *
 * <p>A replayed request that has had no reply may still get a late one. Without request ids, that
 * reply would be taken for the reply to a new request. So new requests also wait until no such
 * reply is due.
 */
record ReplayEnd(
    Site site,
    HostRegisters registers,
    UnreadRequests unread,
    Proof proof,
    ReplyMatcher matcher,
    LostDatagrams losses) {
  /** Ends the host's replay if no reply is still due. Returns true if new requests may be sent. */
  boolean tryToPass() {
    if (registers.isReplaying() && dueNs() <= site.nowNs()) {
      registers.setReplaying(false);
    }
    return !registers.isReplaying();
  }

  /**
   * When the replay ends; {@code Long.MAX_VALUE} while a request is unread or a reply unchecked.
   */
  long dueNs() {
    if (!unread.isEmpty() || proof.isOpenAt(Long.MAX_VALUE)) {
      return Long.MAX_VALUE;
    }
    return site.setup.requestId() == null && matcher.hasMoreSilences(losses.recent())
        ? matcher.lastReplyDueNs()
        : Long.MIN_VALUE;
  }
}
