package io.quorate.fabric.hosts;

import static io.quorate.fabric.hosts.HostRegisters.Field.COUNTS_FROM;
import static io.quorate.fabric.hosts.HostRegisters.Field.EPOCH;
import static io.quorate.fabric.hosts.HostRegisters.Field.FEARS_COPY;
import static io.quorate.fabric.hosts.HostRegisters.Field.READ;
import static io.quorate.fabric.hosts.HostRegisters.Field.READ_NUMBER;
import static io.quorate.fabric.hosts.HostRegisters.Field.SENT;
import static io.quorate.fabric.hosts.HostRegisters.Field.SENT_NUMBER;
import static io.quorate.fabric.hosts.HostRegisters.Field.SURPLUS;
import static io.quorate.fabric.hosts.HostRegisters.Field.UNANSWERED;

import io.quorate.fabric.Host;
import io.quorate.fabric.hosts.HostOutput.Count;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.packet.Udp;
import java.util.ArrayDeque;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Sends the log to one host, and lets a reply vote only if the server has read every request before
 * it.
 *
 * <p>A reply shows that its request was read. For a request without one, the feed stops and asks
 * for a look at the host's count of datagrams. Say 7, 8 and 9 were sent and only 9 is answered. A
 * count of 9 means that 7 and 8 need no reply, or that theirs were lost, and 9's may vote. A count
 * of 8 means that the server has run 9 on a wrong state. Had none been answered, a count of 6 would
 * let the feed send all three again, once a {@link LossCheck} has shown that they are not just
 * late.
 *
 * <p>A host that is fed again, or has fallen behind, must also pass a {@link Proof}.
 */
final class HostFeed implements Feed {

  /** Unread requests: so few that the default socket buffer of a stalled server holds them. */
  static final int WINDOW = 64;

  static final int WINDOW_BYTES = 1 << 16;
  static final int BEHIND_MAX = 16 * WINDOW;

  /** A request without a reply calls for a look after this time, or sooner if it blocks others. */
  private static final long SUSPECT_NS = 10 * Site.MS;

  private static final long BLOCKED_NS = 2 * Site.MS;
  static final long PORT_RETRY_NS = Site.MS;
  private static final int COPY_PATIENCES = 10;
  static final int STEPS_MAX = 1 << 10;
  private static final int CAUTION_MIN = 1 << 8;
  private static final int CAUTION_MAX = 1 << 20;

  private final Proof proof;
  private final HeldReplies held;
  private final Site site;
  private final Host host;
  private final int index;
  private final OrderedPackets packets;
  private final PacketLog log;
  private final LossCheck lossCheck;
  private final HostRegisters registers;
  private final ReplyMatcher matcher;

  /** From the first request that is not known to be read, oldest first. */
  private final ArrayDeque<SentRequest> unread = new ArrayDeque<>();

  private int unreadBytes;
  private byte[] lastFrame = {};

  /**
   * The offset and the number of the latest request with a reply, or else of the server's start.
   */
  private long answeredAt;

  private long answered;

  /**
   * The datagrams that have come from the host, and how many more it had sent at the last start.
   */
  private long datagrams;

  private long unseenAtBegin = Long.MIN_VALUE;

  /** Since when the feed has not reached the end of the log, or extended the proof. */
  private long behindNs = Long.MAX_VALUE;

  /** True if the server may read the requests that wait in any order, so that only one may wait. */
  private boolean isUnordered;

  /** The frames of the next request that the port has yet to take. */
  private final ArrayDeque<byte[]> unsent = new ArrayDeque<>();

  /** The next entry if it was read and had to wait, and its offset. */
  private @Nullable LogEntry waiting;

  private long waitingAt;
  private long sentNs;
  private long progressNs;
  private boolean isBlocked;

  /**
   * When requests were last sent again, at the latest. For a while, one datagram too many may be
   * one of them that was only late.
   */
  private long resentNs;

  /** After a loss, so many requests are sent one at a time: then a further one leaves no gap. */
  private int cautious;

  private int caution = CAUTION_MIN;

  HostFeed(
      Site site,
      int index,
      OrderedPackets packets,
      HostRegisters registers,
      LocalVotes votes,
      ReplyDigests digests) {
    this.site = site;
    this.host = site.hosts.get(index);
    this.index = index;
    this.packets = packets;
    this.log = packets.log;
    this.proof = new Proof(site, digests);
    this.lossCheck = new LossCheck(site, host);
    this.registers = registers;
    this.matcher = new ReplyMatcher(site, registers);
    this.held = new HeldReplies(site, registers, proof, votes, digests, packets.retryReachBytes());
    this.sentNs = site.nowNs();
    this.progressNs = sentNs;
    this.resentNs = sentNs;
    this.answeredAt = registers.get(READ);
    this.answered = registers.get(READ_NUMBER);
  }

  @Override
  public boolean resume() {
    LogEntry next = log.peek(sent());
    if (next != null
        && next.kind() == LogEntry.Kind.REQUEST
        && next.number() == registers.get(SENT_NUMBER)) {
      registers.set(SENT, sent() + next.length()); // It may have left just before the process died.
    }
    for (long at = registers.get(READ); at < sent(); ) {
      LogEntry entry = log.entryAt(at);
      if (entry == null) {
        return false;
      }
      if (entry.kind() == LogEntry.Kind.REQUEST) {
        expect(Request.of(at, entry.number(), entry.packet()));
      }
      at += entry.length();
    }
    if (registers.get(UNANSWERED) != Long.MAX_VALUE) {
      matcher.expectUnknownReplies();
    }
    behindNs = Long.MIN_VALUE;
    advance();
    doubt();
    return true;
  }

  /** The unread requests may have been lost in the switch, so the next must not overtake them. */
  @Override
  public void doubt() {
    cautious = Math.max(cautious, unread.isEmpty() ? 0 : 1);
  }

  @Override
  public boolean begin(SavedStates.State state, HostKeeper.Look look) {
    boolean isFirst = voter().epoch() == 0 && log.requests() <= WINDOW;
    boolean mayHaveLeftReplies = look.sent() - datagrams != unseenAtBegin;
    goOnFrom(state.offset(), state.requests(), look, isFirst ? 0 : log.end());
    if (voter().epoch() != 0 && mayHaveLeftReplies) {
      matcher.expectUnknownReplies();
    }
    unseenAtBegin = look.sent() - datagrams;
    var _ = proof.looked(unseenAtBegin, site.nowNs(), 0, true);
    behindNs = isFirst ? Long.MAX_VALUE : Long.MIN_VALUE;
    return registers.get(COUNTS_FROM) > 0;
  }

  @Override
  public void readmit(HostKeeper.Look look) {
    goOnFrom(sent(), registers.get(SENT_NUMBER), look, log.end());
  }

  private void goOnFrom(long offset, long number, HostKeeper.Look look, long countsFrom) {
    forget();
    moveTo(offset, number);
    answeredAt = offset;
    answered = number;
    registers.set(SURPLUS, look.received() - number);
    registers.set(UNANSWERED, Long.MAX_VALUE);
    registers.set(COUNTS_FROM, countsFrom);
    isUnordered |= look.isConnected();
    progressNs = site.nowNs();
  }

  @Override
  public void serverEnded() {
    held.confirm(Long.MAX_VALUE);
  }

  @Override
  public void distrustReplies() {
    matcher.expectUnknownReplies();
  }

  @Override
  public void forget() {
    matcher.clear();
    proof.forget();
    held.clear();
    dropUnread();
    registers.set(FEARS_COPY, 0);
  }

  private void dropUnread() {
    unread.clear();
    unreadBytes = 0;
    unsent.clear();
    lossCheck.reset();
  }

  private void moveTo(long offset, long number) {
    registers.set(SENT, offset);
    registers.set(SENT_NUMBER, number);
    registers.set(READ, offset);
    registers.set(READ_NUMBER, number);
  }

  @Override
  public Note.Voter voter() {
    return new Note.Voter(index, (int) registers.get(EPOCH));
  }

  @Override
  public long sent() {
    return registers.get(SENT);
  }

  @Override
  public long read() {
    return registers.get(READ_NUMBER);
  }

  @Override
  public @Nullable Request unfinished() {
    return answered < registers.get(SENT_NUMBER) ? log.stepAfter(answeredAt, answered) : null;
  }

  @Override
  public boolean isIdle() {
    return unread.isEmpty() && unsent.isEmpty() && !proof.isOpenAt(Long.MAX_VALUE);
  }

  @Override
  public long quietNs() {
    return sentNs + site.patienceNs;
  }

  @Override
  public boolean isPortFull() {
    return !unsent.isEmpty();
  }

  @Override
  public boolean isCutOff() {
    return isPortFull() && site.nowNs() - progressNs >= site.patienceNs;
  }

  @Override
  public long lookNs() {
    return Math.min(doubtNs(), proof.doubtNs());
  }

  @Override
  public void waiveProof(boolean on) {
    proof.waive(on);
  }

  @Override
  public void received(int node, Note.DigestsPart part) {
    proof.received(node, part);
  }

  /** The time from which a look must show what the server has read before more is sent. */
  private long doubtNs() {
    if (unread.isEmpty()) {
      return Long.MAX_VALUE;
    }
    return unread.element().sentNs + (held.isAnyAhead() ? 0 : isBlocked ? BLOCKED_NS : SUSPECT_NS);
  }

  @Override
  public long send() {
    long nowNs = site.nowNs();
    if (unread.isEmpty() && unsent.isEmpty()) {
      progressNs = nowNs;
    }
    if (nowNs >= doubtNs()) {
      return Long.MAX_VALUE;
    }
    for (int step = 0; step < STEPS_MAX; step++) {
      long offset = sent();
      LogEntry entry = waiting != null && waitingAt == offset ? waiting : log.writtenAt(offset);
      isBlocked = false;
      if (entry == null) {
        behindNs = packets.hasGap() ? Math.min(behindNs, nowNs) : Long.MAX_VALUE;
        return Long.MAX_VALUE;
      }
      long untilNs =
          switch (entry.kind()) {
            case NOTHING, PIECE -> nowNs;
            case REQUEST -> send(offset, entry, nowNs);
            case TICK, RULING -> throw new AssertionError("a log with ticks needs a StepFeed");
            case RETRY -> repeatReply(offset, entry, nowNs);
          };
      if (untilNs > nowNs) {
        isBlocked = true;
        waiting = entry;
        waitingAt = offset;
        return untilNs;
      }
      registers.set(SENT, offset + entry.length());
      registers.set(SENT_NUMBER, entry.number());
      advance();
    }
    return nowNs;
  }

  /** Returns the present time if the request has left, and otherwise when to try again. */
  private long send(long offset, LogEntry entry, long nowNs) {
    Request request = Request.of(offset, entry.number(), entry.packet());
    behindNs = Math.min(behindNs, nowNs);
    if (unsent.isEmpty()) {
      boolean isFull =
          held.size() >= BEHIND_MAX
              || unread.size() >= (cautious > 0 || isUnordered ? 1 : WINDOW)
              || (!unread.isEmpty() && unreadBytes + request.payload().length > WINDOW_BYTES);
      long untilNs = isFull ? Long.MAX_VALUE : matcher.holdsBackUntil(request);
      untilNs = untilNs > nowNs ? untilNs : provedNs(request, nowNs);
      if (untilNs > nowNs) {
        return untilNs;
      }
      unsent.addAll(site.fitted(site.frameTo(host, entry.packet()), entry.number()));
    }
    registers.set(SENT_NUMBER, entry.number()); // First, so that a restart cannot send it twice.
    for (; !unsent.isEmpty(); unsent.remove()) {
      if (!site.output.toHost(host, unsent.element())) {
        registers.set(SENT_NUMBER, entry.number() - 1);
        return nowNs + PORT_RETRY_NS;
      }
      sentNs = nowNs;
    }
    cautious = Math.max(0, cautious - 1);
    lossCheck.reset();
    proof.sent(expect(request));
    return nowNs;
  }

  /** As {@link Proof#allowsNs}. The edges may have forgotten what a host so far behind is sent. */
  private long provedNs(Request request, long nowNs) {
    boolean isWithheld = request.offset() < registers.get(COUNTS_FROM);
    boolean isFarBehind =
        behindNs <= nowNs - site.patienceNs || log.requests() - request.number() > BEHIND_MAX;
    if ((isWithheld || isFarBehind) && !proof.covers(request.number())) {
      proof.extendTo(log.requests());
      behindNs = isWithheld ? behindNs : nowNs;
    }
    return proof.allowsNs(request.number(), isWithheld);
  }

  private SentRequest expect(Request request) {
    SentRequest sent = new SentRequest(request, sentNs);
    unread.add(sent);
    unreadBytes += request.payload().length;
    matcher.add(sent);
    return sent;
  }

  private long repeatReply(long offset, LogEntry retry, long nowNs) {
    if (offset < registers.get(COUNTS_FROM)) {
      return nowNs;
    }
    Request request = Request.of(offset, retry.number(), retry.packet());
    // It waits for the requests before it, so that the client gets its replies in order.
    boolean isNext = unread.isEmpty() && held.size() == 0;
    long doneNs = isNext ? matcher.closesNs(request, retry.original()) : Long.MAX_VALUE;
    if (doneNs > nowNs) {
      return doneNs;
    }
    held.repeat(voter(), offset, retry);
    return nowNs;
  }

  @Override
  public long datagrams() {
    return datagrams;
  }

  @Override
  public void countDatagram() {
    datagrams++;
  }

  @Override
  public void received(byte[] frame, int ip, int udp, boolean isFed) {
    // A frame that the link has doubled keeps its identification; some hosts always write 0.
    boolean isCopy = Ipv4.identification(frame, ip) != 0 && Arrays.equals(frame, lastFrame);
    lastFrame = frame;
    datagrams += isCopy ? 0 : 1;
    if (isCopy || !isFed) {
      site.output.count(Count.WITHHELD_REPLY);
    } else {
      long socket = Request.socket(Ipv4.destination(frame, ip), Udp.destinationPort(frame, udp));
      replied(socket, Ipv4.tos(frame, ip), Udp.payload(frame, udp));
    }
  }

  private void replied(long socket, int tos, byte[] payload) {
    SentRequest sent = matcher.match(socket, payload, log.requests());
    if (sent == null || sent.datagrams > Reply.DATAGRAMS_MAX) {
      site.output.count(Count.UNASKED_REPLY);
      if (sent == null && matcher.expectsUnknownReplies()) {
        proof.cameLate();
      }
      return;
    }
    answeredAt = Math.max(answeredAt, sent.request.offset());
    answered = Math.max(answered, sent.request.number());
    proof.replied(sent, payload);
    held.add(sent, tos, payload);
    advance();
  }

  /** Moves past the requests that are known to be read, and lets their replies go. */
  private void advance() {
    while (!unread.isEmpty() && unread.element().isRead) {
      unreadBytes -= unread.remove().request.payload().length;
      progressNs = site.nowNs();
    }
    Request first = unread.isEmpty() ? null : unread.element().request;
    registers.set(READ, first == null ? sent() : first.offset());
    registers.set(READ_NUMBER, first == null ? registers.get(SENT_NUMBER) : first.number() - 1);
    held.release(voter());
  }

  @Override
  public boolean hasCounted() {
    return registers.get(READ) >= registers.get(COUNTS_FROM)
        && !proof.isOpenAt(registers.get(COUNTS_FROM) - 1);
  }

  @Override
  public boolean isInStep() {
    return hasCounted() && log.requests() - read() <= BEHIND_MAX;
  }

  @Override
  public Proof.@Nullable Failure prove(HostKeeper.Look look, Asked asked) {
    long askedNs = asked.timeNs();
    proof.lostAtMost(look.sent() - asked.datagrams());
    boolean isQuiet = unread.isEmpty() && askedNs >= quietNs();
    Proof.Failure failure =
        proof.looked(look.sent() - datagrams, askedNs, registers.get(READ), isQuiet);
    if (failure == null) {
      advance();
      held.confirm(askedNs);
    }
    return failure;
  }

  @Override
  public @Nullable Finding looked(HostKeeper.Look look, Asked asked) {
    long askedNs = asked.timeNs();
    isUnordered |= look.isConnected();
    long count = look.received() - registers.get(SURPLUS);
    long surplus = count - registers.get(SENT_NUMBER);
    // A count below the replies means that one of them was taken for that of a lost request.
    boolean isMisled = count < asked.read() && !look.hasQueue();
    if (isMisled || (surplus > 0 && registers.get(FEARS_COPY) != 0)) {
      return gap();
    }
    if (surplus >= 0 && !look.hasQueue()) {
      if (askedNs >= resentNs + COPY_PATIENCES * site.patienceNs) {
        registers.set(FEARS_COPY, 0);
      }
      // The host may have other UDP traffic, which must not hide a later loss.
      registers.set(SURPLUS, registers.get(SURPLUS) + surplus);
      for (SentRequest each : unread) {
        each.activeNs = each.isRead ? each.activeNs : site.nowNs();
        each.isRead = true;
      }
      registers.set(UNANSWERED, matcher.isAnyReplyDue() ? 0 : Long.MAX_VALUE);
      lossCheck.reset();
      advance();
      return null;
    }
    if (unread.isEmpty() || askedNs < Math.max(quietNs(), progressNs + site.patienceNs)) {
      return null;
    }
    if (look.hasQueue()) {
      lossCheck.reset();
      return new Finding(
          Finding.Kind.SILENT, "does not read its socket, where " + firstUnread() + " waits");
    }
    if (!lossCheck.isLost(look)) {
      return unreached();
    }
    cautious = caution;
    if (count != read() || held.isAnyAhead()) {
      caution = Math.min(CAUTION_MAX, 4 * caution);
      return gap();
    }
    resend();
    return unreached();
  }

  @Override
  public void ignoreTrafficSoFar(HostKeeper.Look look) {
    registers.set(SURPLUS, look.received() - registers.get(SENT_NUMBER));
  }

  private void resend() {
    registers.set(FEARS_COPY, 1);
    resentNs = site.nowNs();
    matcher.forgetFrom(registers.get(READ));
    unread.forEach(proof::unsent);
    moveTo(registers.get(READ), read());
    dropUnread();
  }

  private Finding gap() {
    return new Finding(
        Finding.Kind.GAP, "has missed or repeated " + firstUnread() + " or a later one");
  }

  private Finding unreached() {
    return new Finding(Finding.Kind.SILENT, "has not received request " + (read() + 1));
  }

  /** Names the first request that the server is not known to have read. */
  private String firstUnread() {
    return unread.isEmpty() ? "a request" : unread.element().request.describe();
  }
}
