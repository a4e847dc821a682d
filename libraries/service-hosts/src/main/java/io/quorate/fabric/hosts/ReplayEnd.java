package io.quorate.fabric.hosts;

import static io.quorate.fabric.hosts.HostRegisters.Field.COUNTS_FROM;
import static io.quorate.fabric.hosts.HostRegisters.Field.SENT;
import static io.quorate.fabric.hosts.HostRegisters.Field.UNANSWERED;

/**
 * The pause at the end of a replay without request ids.
 *
 * <p>A replay may cause a late reply that its client has got before. Without an id, that reply
 * would count for a new request. So no new request is sent while such a reply may still come.
 */
final class ReplayEnd {

  private static final long LACKS_DATAGRAM = 1;

  private final Site site;
  private final HostRegisters registers;
  private final UnreadRequests unread;
  private final Proof proof;
  private final ReplyMatcher matcher;
  private boolean isAhead;

  /** True if a client has got a late reply of which the proof does not know. */
  private boolean expectsLateReply;

  /** Until then a request that the switch's former process has sent may get its reply. */
  private long formerReplyDueNs = Long.MIN_VALUE;

  ReplayEnd(
      Site site,
      HostRegisters registers,
      UnreadRequests unread,
      Proof proof,
      ReplyMatcher matcher) {
    this.site = site;
    this.registers = registers;
    this.unread = unread;
    this.proof = proof;
    this.matcher = matcher;
  }

  /** Call for each new server. */
  void begin(boolean hasReplay) {
    isAhead = hasReplay && site.setup.requestId() == null;
    expectsLateReply = false;
    formerReplyDueNs = Long.MIN_VALUE;
  }

  /** Call when the switch has restarted while a reply was due. */
  void resume() {
    boolean wasLacking = registers.get(UNANSWERED) == LACKS_DATAGRAM;
    begin(wasLacking || registers.get(SENT) < registers.get(COUNTS_FROM));
    expectsLateReply = wasLacking;
    formerReplyDueNs = site.nowNs() + site.lateNs;
  }

  void expectLateReply() {
    expectsLateReply = true;
  }

  /** The value of the register {@code UNANSWERED} while a reply is due. */
  long saved() {
    return isAhead && lacksDatagram() ? LACKS_DATAGRAM : 0;
  }

  private boolean lacksDatagram() {
    return expectsLateReply || proof.lacksDatagram();
  }

  /** True until the pause is over. */
  boolean isAhead() {
    return isAhead;
  }

  /** Call before a new request; false while the pause lasts. */
  boolean tryToPass() {
    isAhead = isAhead && dueNs() > site.nowNs();
    return !isAhead;
  }

  /** When the pause ends; the longest if a reply or a look must come first. */
  long dueNs() {
    if (!unread.isEmpty() || proof.isOpenAt(Long.MAX_VALUE)) {
      return Long.MAX_VALUE;
    }
    return lacksDatagram() ? Math.max(formerReplyDueNs, matcher.lastReplyDueNs()) : Long.MIN_VALUE;
  }
}
