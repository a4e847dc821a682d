package io.quorate.fabric.hosts.packetfeed;

import io.quorate.fabric.hosts.feed.Feed;

/**
 * Holds new requests back until a replaying server has repeated all recorded replies.
 *
 * <p>A replayed request that has had no reply may still get a late one. Without request ids, that
 * reply would be taken for the reply to a new request. So new requests also wait until no such
 * reply is due.
 */
record ReplayEnd(
    Feed feed,
    UnreadRequests unread,
    HeldReplies held,
    Proof proof,
    ReplyMatcher matcher,
    LostDatagrams losses) {

  /**
   * Ends the host's replay if the log entry at this offset is the first new request, and no
   * replayed reply is still due. Returns the time at which the entry may be sent to the host.
   */
  long tryToPass(long offset) {
    if (!feed.registers.isReplaying() || !feed.counts(offset)) {
      return Long.MIN_VALUE;
    }
    long untilNs = dueNs();
    feed.registers.setReplaying(untilNs > feed.site.nowNs());
    return untilNs;
  }

  /**
   * When the host's replay can end; {@code Long.MAX_VALUE} while the server has yet to read a
   * replayed request, a reply has yet to be checked, or another server may have sent the replies.
   */
  long dueNs() {
    if (!unread.isEmpty() || proof.isOpen() || held.hasUnverified()) {
      return Long.MAX_VALUE;
    }
    return feed.site.setup.requestId() == null && matcher.hasMoreSilences(losses.recent())
        ? matcher.lastReplyDueNs()
        : Long.MIN_VALUE;
  }
}
