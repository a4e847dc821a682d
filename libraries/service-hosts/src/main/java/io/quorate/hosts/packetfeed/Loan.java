package io.quorate.hosts.packetfeed;

import static io.quorate.hosts.site.HostRegisters.Field.SENT;
import static io.quorate.hosts.site.HostRegisters.Field.SENT_NUMBER;

import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.packet.Udp;
import io.quorate.hosts.feed.Feed;
import io.quorate.hosts.log.LogEntry;
import io.quorate.hosts.log.ReplyDigest;
import io.quorate.hosts.log.Request;
import io.quorate.hosts.log.View;
import io.quorate.hosts.site.Site;
import io.quorate.hosts.votes.Reply;
import java.util.ArrayDeque;

/**
 * Lends a healthy host to the fast path. The program then sends the requests, and lets a reply vote
 * if it answers the oldest open request. The feed learns of both later, and moves its registers and
 * digests. The {@link ReplyMatcher} hears of the latest requests only when the loan ends, which it
 * can at any time.
 *
 * <p>A loan lasts for one turn of the switch. In each turn the fast path makes an {@link #offer},
 * and the feed takes it when it would otherwise send.
 */
public final class Loan {

  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  private record Answer(SentRequest sent, int tos, byte[] payload) {}

  private final PacketFeed feed;
  private final Site site;
  private final UnreadRequests unread;
  private final ReplyMatcher matcher;
  private final boolean isPossible;

  /** The requests that were sent and have no reply, oldest first. A look may know them as read. */
  private final ArrayDeque<SentRequest> open = new ArrayDeque<>();

  /** The latest replies, oldest first. */
  private final ArrayDeque<Answer> answers = new ArrayDeque<>();

  /** The matcher knows the requests up to this one. */
  private long matched;

  /** The feed itself must send the requests up to this one. */
  private long kept;

  private long offeredFrom = Long.MAX_VALUE;
  private long offeredEnd;
  private int backlogMax;
  private boolean isOn;
  private boolean isAtProgram;
  private boolean isRecalled;
  private boolean isTaken;
  private boolean isNew;

  Loan(PacketFeed feed, UnreadRequests unread, ReplyMatcher matcher) {
    this.feed = feed;
    this.site = feed.site;
    this.unread = unread;
    this.matcher = matcher;
    this.isPossible =
        site.setup.requestId() == null
            && site.setup.mayDiffer() == null
            && MessageIds.areByForm(site.fabric.service().udpPort());
  }

  /** The program has the log between these offsets, and can feed a host that lacks so much. */
  public void offer(long from, long end, int backlogMax) {
    this.offeredFrom = from;
    this.offeredEnd = end;
    this.backlogMax = backlogMax;
    isTaken = false;
    isNew = false;
  }

  /** Takes the offer if the host needs no care; {@code isCalm} is what the feed knows of that. */
  boolean take(boolean isCalm) {
    if (!isPossible || offeredFrom == Long.MAX_VALUE || !isCalm || !fits()) {
      end();
      return false;
    }
    if (!isOn && unread.areInTurn() && matcher.isCalm()) {
      begin();
      isNew = true;
    }
    isTaken = isOn;
    return isOn;
  }

  private boolean fits() {
    SentRequest oldest = open.peek();
    long from = oldest == null ? feed.readAt() : oldest.request.offset();
    View view = feed.packets.views.latest();
    return from >= Math.max(offeredFrom, view.from())
        && feed.lastSent() >= kept
        && offeredEnd == feed.log.end()
        && feed.log.requests() - Math.min(answered(), feed.read()) <= backlogMax
        && (oldest == null
            || !isOverdue()
            || (!oldest.isRead && site.nowNs() - oldest.sentNs < site.patienceNs))
        && view.isLikeFirst()
        && site.isIn(view, feed.seat.host)
        && unread.isTrusting();
  }

  /** True if a request may be lost, so that no further one must follow it. */
  public boolean isOverdue() {
    return !open.isEmpty() && site.nowNs() - open.element().sentNs >= Feed.SUSPECT_NS;
  }

  /** The program has left the requests up to this one to the feed. */
  public void keepUpTo(long number) {
    kept = number;
  }

  /** How many requests may be open, if each has the memory of a frame of this length. */
  public int window(int frameBytes) {
    return unread.window(frameBytes);
  }

  /** The program may send from now on. */
  public void handOver() {
    isAtProgram = true;
  }

  /** The program is held, and has sent the requests up to this one. False if the log lacks them. */
  public boolean takeBack(long sent) {
    boolean isKnown = sentUpTo(sent);
    isAtProgram = false;
    if (isRecalled) {
      end();
    }
    return isKnown;
  }

  /**
   * The feed goes on by itself, once the server has read what the program has sent. While the
   * program may send, this takes effect at the next {@link #takeBack}.
   */
  public void end() {
    isRecalled = isAtProgram;
    if (isAtProgram) {
      return;
    }
    if (isOn) {
      unread.awaitAll();
    }
    for (Answer each = answers.poll(); each != null; each = answers.poll()) {
      if (each.sent.request.number() > matched) {
        matcher.add(each.sent);
        matcher.answered(each.sent);
      }
      feed.seat.keep(new Reply(each.sent.request, 0, each.tos, each.payload, false));
    }
    for (SentRequest each = open.poll(); each != null; each = open.poll()) {
      if (each.request.number() > matched) {
        matcher.add(each);
      }
    }
    isOn = false;
    isTaken = false;
  }

  /** The offset of the oldest open request; otherwise the longest. */
  long openFrom() {
    return open.isEmpty() ? Long.MAX_VALUE : open.element().request.offset();
  }

  /** As {@link #openFrom}, but the latest reply counts as open while it may go on. */
  long unsettledFrom() {
    SentRequest last = answers.isEmpty() ? null : answers.getLast().sent;
    return last != null && hasLongReplies() && site.nowNs() - last.activeNs < site.patienceNs
        ? last.request.offset()
        : openFrom();
  }

  /** Also for the loan of a process that has died, to take what the program has done since. */
  public void begin() {
    unread.forEach(open::add);
    matched = feed.lastSent();
    isOn = true;
  }

  public boolean isOn() {
    return isOn;
  }

  /** True if the feed has taken the latest offer. */
  public boolean isTaken() {
    return isTaken;
  }

  /** True if the loan has begun with the latest offer. */
  public boolean isNew() {
    return isNew;
  }

  public boolean hasIds() {
    return matcher.hasIds();
  }

  /** True if a reply has had several datagrams lately, so that any may have. */
  public boolean hasLongReplies() {
    return matcher.expectsLongReplies();
  }

  /** The number of the request before the oldest open one. */
  public long answered() {
    return feed.lastSent() - open.size();
  }

  /** The host's latest datagram, of which the link may deliver a copy. */
  public byte[] lastFrame() {
    return feed.lastFrame;
  }

  private boolean sentUpTo(long number) {
    while (feed.lastSent() < number) {
      long offset = feed.sent();
      LogEntry entry = feed.log.writtenAt(offset);
      if (entry == null || entry.kind() != LogEntry.Kind.REQUEST) {
        return false;
      }
      feed.port.noteSent();
      feed.registers.set(SENT_NUMBER, entry.number());
      open.add(new SentRequest(Request.of(offset, entry.number(), entry.packet()), site.nowNs()));
      unread.add(open.getLast());
      feed.registers.set(SENT, offset + entry.length());
    }
    return true;
  }

  /**
   * The program has let this frame vote as the reply to a request. False if the log lacks that.
   *
   * @param requests how many the log had then
   */
  public boolean replied(long number, byte[] frame, long requests) {
    if (!sentUpTo(number)) {
      return false;
    }
    byte[] payload = Udp.payload(frame, Ethernet.HEADER_BYTES + Ipv4.HEADER_BYTES);
    if (number <= answered()) {
      // A former process has taken it, and may have died before it wrote the digest.
      int hash = ReplyDigest.hash(payload);
      var _ = feed.seat.record(number, ReplyDigest.draft(hash, hash, 1));
      return true;
    }
    SentRequest sent = open.remove();
    sent.add(payload, requests, site.nowNs());
    sent.isRead = true;
    var _ = feed.seat.record(number, sent.digest(false, false));
    if (number <= matched) {
      matcher.answered(sent);
    }
    answers.add(new Answer(sent, Ipv4.tos(frame, Ethernet.HEADER_BYTES), payload));
    if (answers.size() > ReplyMatcher.RECENT_MAX) {
      answers.remove();
    }
    feed.countReply(frame, sent);
    return sent.request.number() == number;
  }
}
