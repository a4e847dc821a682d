package io.quorate.fabric.hosts.packetfeed;

import static io.quorate.fabric.hosts.feed.HostRegisters.Field.COUNTS_FROM;
import static io.quorate.fabric.hosts.feed.HostRegisters.Field.SENT;
import static io.quorate.fabric.hosts.feed.HostRegisters.Field.UNANSWERED;

import io.quorate.fabric.hosts.driver.HostKeeper;
import io.quorate.fabric.hosts.feed.HostRegisters;
import io.quorate.fabric.hosts.site.Site;
import java.util.function.LongSupplier;

/**
 * The pause at the end of a replay without request ids.
 *
 * <p>A replay may cause a late reply that its client has got before. Without an id, that reply
 * would count for a new request. So no new request is sent while such a reply may still come. That
 * is the case if a replayed request has had no reply, and the link has not lost that reply.
 */
final class ReplayEnd {

  private static final long LACKS_DATAGRAM = 1;

  /** Datagrams may wait in the host, but every replayed request has had a reply. */
  private static final long ALL_ANSWERED = 2;

  private final Site site;
  private final HostRegisters registers;
  private final UnreadRequests unread;
  private final Proof proof;
  private final ReplyMatcher matcher;
  private final LongSupplier arrived;
  private boolean isAhead;
  private long waitsUntilNs = Long.MIN_VALUE;

  /** True if the switch's former process has missed a reply. */
  private boolean wasLacking;

  /** The datagrams that the host had sent at the latest look. */
  private long sent;

  /** At most so many of the host's datagrams were lost before the replay. */
  private long lostBefore;

  /** Until then a request that the switch's former process has sent may get its reply. */
  private long formerReplyDueNs = Long.MIN_VALUE;

  ReplayEnd(
      Site site,
      HostRegisters registers,
      UnreadRequests unread,
      Proof proof,
      ReplyMatcher matcher,
      LongSupplier arrived) {
    this.arrived = arrived;
    this.site = site;
    this.registers = registers;
    this.unread = unread;
    this.proof = proof;
    this.matcher = matcher;
  }

  /** Call for each new server. */
  void begin(boolean hasReplay) {
    isAhead = hasReplay && site.setup.requestId() == null;
    wasLacking = false;
    lostBefore = Long.MAX_VALUE;
    formerReplyDueNs = Long.MIN_VALUE;
  }

  /** Call when the switch has restarted. */
  void resume() {
    long saved = registers.get(UNANSWERED);
    boolean isLacking = saved == LACKS_DATAGRAM;
    begin(isLacking || registers.get(SENT) < registers.get(COUNTS_FROM));
    wasLacking = isLacking;
    boolean wasAnyDue = saved != Long.MAX_VALUE && saved != ALL_ANSWERED;
    formerReplyDueNs = wasAnyDue ? site.nowNs() + site.lateNs : Long.MIN_VALUE;
  }

  /** Takes a look, before which so many datagrams had arrived. */
  void looked(HostKeeper.Look look, long arrivedBefore) {
    sent = look.sent();
    lostBefore = Math.min(lostBefore, sent - arrivedBefore);
  }

  /** The value of the register {@code UNANSWERED} while a reply is due. */
  long saved() {
    if (isAhead && Math.max(formerReplyDueNs, matcher.lastReplyDueNs()) <= site.nowNs()) {
      return ALL_ANSWERED;
    }
    return isAhead && lacksDatagram() ? LACKS_DATAGRAM : 0;
  }

  /**
   * Call after each datagram from the host. The latest look may have taken that datagram for lost,
   * and the register must then stop excusing a missing reply with that loss.
   */
  void received() {
    boolean wasUnderWay = sent - arrived.getAsLong() >= lostBefore;
    if (isAhead
        && wasUnderWay
        && registers.get(UNANSWERED) == 0
        && matcher.hasMoreSilences(lost())) {
      registers.set(UNANSWERED, LACKS_DATAGRAM);
    }
  }

  /** The datagrams of the replay that the latest look has counted, and that have not arrived. */
  private long lost() {
    long unseen = sent - arrived.getAsLong();
    return unseen > lostBefore ? unseen - lostBefore : 0;
  }

  private boolean lacksDatagram() {
    return wasLacking || proof.lacksDatagram() || matcher.hasMoreSilences(lost());
  }

  /** True until the pause is over. */
  boolean isAhead() {
    return isAhead;
  }

  /** Call before a new request; false while the pause lasts. */
  boolean tryToPass() {
    if (isAhead) {
      long dueNs = dueNs();
      isAhead = dueNs > site.nowNs();
      waitsUntilNs = dueNs == Long.MAX_VALUE ? Long.MIN_VALUE : dueNs;
    }
    return !isAhead;
  }

  /** True while only the time for a late reply has yet to pass. */
  boolean isWaiting() {
    return isAhead && site.nowNs() < waitsUntilNs;
  }

  /** When the pause ends; the longest if a reply or a look must come first. */
  long dueNs() {
    if (!unread.isEmpty() || proof.isOpenAt(Long.MAX_VALUE)) {
      return Long.MAX_VALUE;
    }
    return lacksDatagram() ? Math.max(formerReplyDueNs, matcher.lastReplyDueNs()) : Long.MIN_VALUE;
  }
}
