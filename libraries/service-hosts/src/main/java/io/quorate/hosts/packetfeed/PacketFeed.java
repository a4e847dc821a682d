package io.quorate.hosts.packetfeed;

import static io.quorate.hosts.driver.HostEvent.Kind.MISSED;
import static io.quorate.hosts.driver.HostEvent.Kind.SILENT;
import static io.quorate.hosts.site.HostRegisters.Field.COUNTS_FROM;
import static io.quorate.hosts.site.HostRegisters.Field.HAS_LONG_REPLIES;
import static io.quorate.hosts.site.HostRegisters.Field.READ;
import static io.quorate.hosts.site.HostRegisters.Field.SENT;
import static io.quorate.hosts.site.HostRegisters.Field.SENT_NUMBER;
import static io.quorate.hosts.site.HostRegisters.Field.SOCKET;
import static io.quorate.hosts.site.HostRegisters.Field.UNANSWERED;

import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.packet.Udp;
import io.quorate.hosts.audit.Seat;
import io.quorate.hosts.driver.HostKeeper;
import io.quorate.hosts.driver.HostOutput.Count;
import io.quorate.hosts.feed.Feed;
import io.quorate.hosts.feed.Feed.Asked;
import io.quorate.hosts.feed.Feed.Failure;
import io.quorate.hosts.feed.HostPort;
import io.quorate.hosts.log.LogEntry;
import io.quorate.hosts.log.ReplyDigest;
import io.quorate.hosts.log.Request;
import io.quorate.hosts.site.Site;
import io.quorate.hosts.states.SavedStates;
import io.quorate.hosts.step.StepReport;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Sends the log to one host, and lets a reply vote only if the server has read every request before
 * it.
 *
 * <p>The server says nothing of what it has read or answers. {@link UnreadRequests} infers the
 * former, and the {@link ReplyMatcher} the latter. A host that replays the log must also pass a
 * {@link Proof}.
 */
public final class PacketFeed extends Feed {

  /** A request without a reply that blocks others calls for a look after this time. */
  private static final long BLOCKED_NS = 2 * Site.MS;

  /** So many unsent requests are a backlog. */
  private static final int BACKLOG = 4;

  /** After a restart of the switch, replies to so many earlier requests may still come. */
  private static final int LATE_REQUESTS = 256;

  public final Loan loan;

  private final LostDatagrams losses = new LostDatagrams();
  private final BacklogPace backlog = new BacklogPace();
  private final Proof proof;
  private final HeldReplies held;
  private final ReplyMatcher matcher;
  private final UnreadRequests unread;
  private final Probes drain;
  private final WaitingRetries retries;
  byte[] lastFrame = {};

  /** The offset and the number of the latest request with a reply, or of the server's start. */
  private long answeredAt;

  private long answered;

  /**
   * How many of the host's datagrams had not reached the switch when the host's latest server
   * started. If that difference has changed since, old replies may still be in flight.
   */
  private long unseenAtBegin = Long.MIN_VALUE;

  /** The next entry if it was read and had to wait, and its offset. */
  private @Nullable LogEntry waiting;

  private long waitingAt;
  private boolean isBlocked;
  private long readAtLook;
  private long begunNs = site.nowNs();

  public PacketFeed(Seat seat) {
    super(seat);
    this.proof = new Proof(this, losses);
    this.matcher = new ReplyMatcher(site, registers);
    this.unread = new UnreadRequests(this);
    this.drain = new Probes(this);
    this.held = new HeldReplies(this, losses);
    this.retries = new WaitingRetries(site, matcher, held);
    this.loan = new Loan(this, unread, matcher);
    this.answeredAt = readAt();
    this.answered = read();
    if (voter().epoch() > 0) {
      matcher.expectUnknownReplies(); // They may come from the host's earlier servers.
    }
  }

  @Override
  public boolean resume() {
    if (registers.isReplaying() || !(counts(readAt()) || voter().isOriginal())) {
      return false; // A replay must begin again.
    }
    LogEntry next = log.peek(sent());
    if (next != null && next.kind() == LogEntry.Kind.REQUEST && next.number() == lastSent()) {
      registers.set(SENT, sent() + next.length()); // It may have left just before the process died.
    }
    for (long at = readAt(); at < sent(); ) {
      LogEntry entry = log.entryAt(at);
      if (entry == null) {
        return false;
      }
      if (entry.kind() == LogEntry.Kind.REQUEST) {
        expect(Request.of(at, entry.number(), entry.packet()), true);
      } else if (entry.kind() == LogEntry.Kind.RETRY) {
        var _ = queueRetry(at, entry, site.nowNs());
      }
      at += entry.length();
    }
    // The rest of a long reply may wait in the host too, although its request counts as answered.
    if (registers.get(UNANSWERED) != Long.MAX_VALUE || registers.get(HAS_LONG_REPLIES) != 0) {
      matcher.expectUnknownReplies();
      for (long number = Math.max(1, read() - LATE_REQUESTS); number <= read(); number++) {
        markIfMissed(number);
      }
    }
    advance();
    doubt();
    return true;
  }

  /** Records that the server's reply to this request, if any, may be taken for a later one's. */
  private void markIfMissed(long number) {
    if (!seat.digests.of(number, seat.host).hasReply()) {
      var _ = seat.record(number, ReplyDigest.MISSED);
    }
  }

  @Override
  public void recall() {
    loan.end();
  }

  @Override
  public void doubt() {
    loan.end();
    unread.doubt();
  }

  @Override
  public boolean begin(SavedStates.State state, HostKeeper.Look look) {
    boolean isFirst = voter().epoch() == 0 && log.requests() <= WINDOW;
    losses.looked(look.sent(), datagrams(), site.nowNs());
    losses.writeOff(losses.recent());
    goOnFrom(state.offset(), state.requests(), look, isFirst ? 0 : log.end());
    if (voter().epoch() != 0 && losses.total() != unseenAtBegin) {
      matcher.expectUnknownReplies();
    }
    unseenAtBegin = losses.total();
    registers.setReplaying(!isFirst);
    return registers.get(COUNTS_FROM) > 0;
  }

  @Override
  public void readmit(HostKeeper.Look look) {
    goOnFrom(sent(), lastSent(), look, log.end());
  }

  private void goOnFrom(long offset, long number, HostKeeper.Look look, long countsFrom) {
    moveTo(offset, number);
    forget();
    answeredAt = offset;
    answered = number;
    readAtLook = number;
    begunNs = site.nowNs();
    unread.begin(look);
    registers.set(UNANSWERED, Long.MAX_VALUE);
    replayBelow(countsFrom);
  }

  private void moveTo(long offset, long number) {
    registers.set(SENT, offset);
    registers.set(SENT_NUMBER, number);
    readUpTo(offset, number);
  }

  @Override
  public void serverEnded(HostKeeper.Look look, Asked asked) {
    losses.looked(look.sent(), asked.datagrams(), site.nowNs());
    Request first = unfinished();
    if (first != null) {
      fatalSearch.add(first, first.number(), false);
    }
  }

  @Override
  public long drainedNs(HostKeeper.Look look, long askedNs) {
    return Math.max(quietNs(), drain.drainedNs(look, askedNs, port.sentNs()));
  }

  @Override
  public void forget() {
    loan.end();
    if (read() < lastSent() || registers.fearsCopy()) {
      drain.beginDrain();
    }
    matcher.clear();
    proof.forget();
    retries.giveUp();
    held.clear();
    unread.clear();
    port.clear();
    registers.setFearsCopy(false);
    registers.setReplaying(false);
  }

  @Override
  public long sent() {
    return registers.get(SENT);
  }

  @Override
  public long settled() {
    long read = Math.min(Math.min(readAt(), loan.unsettledFrom()), retries.firstAt());
    return Math.min(
        Math.min(read, held.heldFrom()), Math.min(matcher.openFrom(), proof.openFrom()));
  }

  @Override
  public long confirmedRead() {
    return held.hasUnverified() ? readAtLook : read();
  }

  @Override
  public @Nullable Request unfinished() {
    return answered < lastSent() ? log.stepAfter(answeredAt, answered) : null;
  }

  @Override
  public boolean isIdle() {
    return unread.isEmpty()
        && retries.size() == 0
        && !unread.mayHaveCopy()
        && !port.isFull()
        && !held.hasUnverified()
        && !proof.isOpen();
  }

  @Override
  public long lookNs() {
    return Math.min(held.unverifiedNs(), Math.min(doubtNs(), proof.doubtNs()));
  }

  /** The time from which a look must show what the server has read before more is sent. */
  private long doubtNs() {
    SentRequest first = unread.first();
    if (first == null) {
      return Long.MAX_VALUE;
    }
    // An unsure reply needs a look. With a backlog, one look must serve many such replies.
    if (first.datagrams > 0
        && log.requests() - lastSent() >= BACKLOG
        && !goesAlone(sent(), lastSent() + 1)
        && unread.hasRoomFor(first.request)) {
      return Math.min(
          first.sentNs + site.patienceNs / 4, port.sentNs() + BLOCKED_NS + ReplyMatcher.LINGER_NS);
    }
    return first.sentNs + (held.isAnyAhead() ? 0 : isBlocked ? BLOCKED_NS : SUSPECT_NS);
  }

  /** True if a replay must not send this request while the server has another one to read. */
  private boolean goesAlone(long offset, long number) {
    return !counts(offset) && demands.isSlowAt(number);
  }

  @Override
  public long send() {
    extendReplayOverGap();
    return Math.min(sendEntries(), retries.answerBelow(readAt()));
  }

  /** True if the server's replies vote as they come, and nothing waits here. */
  private boolean isCalm() {
    return hasCounted()
        && !proof.isOpen()
        && held.size() + retries.size() == 0
        && !port.isFull()
        && !registers.fearsCopy();
  }

  private long sendEntries() {
    long nowNs = site.nowNs();
    if (unread.isEmpty() && !port.isFull()) {
      progressNs = nowNs;
    }
    if (loan.take(isCalm()) || nowNs >= doubtNs()) {
      return Long.MAX_VALUE;
    }
    for (int step = 0; step < ENTRIES_MAX; step++) {
      long offset = sent();
      if (registers.isReplaying() && counts(offset)) {
        long endNs = replayEndNs();
        if (endNs > nowNs) {
          return endNs;
        }
        registers.setReplaying(false);
        backlog.begin(lastSent(), log.requests(), nowNs);
      }
      LogEntry entry = waiting != null && waitingAt == offset ? waiting : log.writtenAt(offset);
      isBlocked = false;
      if (entry == null) {
        return Long.MAX_VALUE;
      }
      long untilNs =
          switch (entry.kind()) {
            case NOTHING, RANGE, PIECE -> nowNs;
            case REQUEST -> send(offset, entry, nowNs);
            case TICK, RULING -> throw new AssertionError("a log with ticks needs steps");
            case RETRY -> queueRetry(offset, entry, nowNs);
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

  /**
   * When the replay can end; the longest until all of it is read and checked. Without ids, a late
   * reply would be taken for that of a new request, so the replay lasts until none is due.
   */
  private long replayEndNs() {
    if (!unread.isEmpty() || proof.isOpen() || held.hasUnverified()) {
      return Long.MAX_VALUE;
    }
    boolean mayBeLate = site.setup.requestId() == null && matcher.hasMoreSilences(losses.recent());
    return mayBeLate ? matcher.lastReplyDueNs() : Long.MIN_VALUE;
  }

  /** Returns the present time if the request has left, and otherwise when to try again. */
  private long send(long offset, LogEntry entry, long nowNs) {
    Request request = Request.of(offset, entry.number(), entry.packet());
    if (!port.isFull()) {
      boolean isFull =
          held.size() >= BEHIND_MAX
              || (goesAlone(offset, request.number()) && !unread.isEmpty())
              || !unread.hasRoomFor(request);
      long untilNs = isFull ? Long.MAX_VALUE : matcher.holdsBackUntil(request);
      if (untilNs <= nowNs) {
        untilNs =
            counts(offset)
                ? backlog.allowsNs(request.number(), log.requests())
                : proof.allowsNs(request, matcher.hasIds());
      }
      if (untilNs > nowNs) {
        return untilNs;
      }
      port.add(site.frameTo(host, entry.packet()), entry.number());
    }
    registers.set(SENT_NUMBER, entry.number()); // First, so that a restart cannot send it twice.
    if (!port.flush()) {
      registers.set(SENT_NUMBER, entry.number() - 1);
      return nowNs + HostPort.RETRY_NS;
    }
    SentRequest sent = expect(request, false);
    if (!counts(offset)) {
      proof.sent(sent);
    }
    return nowNs;
  }

  private SentRequest expect(Request request, boolean isInherited) {
    SentRequest sent = new SentRequest(request, port.sentNs());
    sent.isInherited = isInherited;
    SentRequest rival = matcher.rival(request);
    if (rival != null && rival.datagrams == 0 && !matcher.sharesReplies(rival, request)) {
      markIfMissed(rival.request.number());
    }
    unread.add(sent);
    matcher.add(sent);
    return sent;
  }

  private long queueRetry(long offset, LogEntry retry, long nowNs) {
    if (held.size() + retries.size() >= BEHIND_MAX) {
      return Long.MAX_VALUE;
    }
    if (counts(offset)) {
      retries.add(offset, retry);
    }
    return nowNs;
  }

  @Override
  public long datagrams() {
    return losses.arrived();
  }

  @Override
  public boolean awaitsLateReply() {
    return registers.isReplaying()
        && counts(sent())
        && unread.isEmpty()
        && replayEndNs() > site.nowNs();
  }

  @Override
  public void countDatagram() {
    losses.countArrival();
  }

  @Override
  public void received(byte[] frame, int ip, int udp, boolean isFed) {
    loan.end();
    // A frame that the link has doubled keeps its identification; some hosts always write 0.
    boolean isCopy = Ipv4.identification(frame, ip) != 0 && Arrays.equals(frame, lastFrame);
    lastFrame = frame;
    if (!isCopy) {
      losses.countArrival();
    }
    if (isCopy || !isFed) {
      site.output.count(Count.WITHHELD_REPLY);
    } else {
      long socket = Request.socket(Ipv4.destination(frame, ip), Udp.destinationPort(frame, udp));
      replied(socket, Ipv4.tos(frame, ip), Udp.payload(frame, udp));
    }
  }

  private void replied(long socket, int tos, byte[] payload) {
    SentRequest sent = matcher.match(socket, payload, log.requests());
    if (sent == null || sent.datagrams > StepReport.DATAGRAMS_MAX) {
      site.output.count(Count.UNASKED_REPLY);
      if (sent == null && matcher.expectsUnknownReplies()) {
        // A late reply has arrived after it was counted as lost, so correct the count of losses.
        losses.writeOff(-1);
      }
      return;
    }
    noteAnswer(sent);
    if (registers.isReplaying() || proof.isOpen()) {
      proof.replied(sent, payload);
    }
    held.add(sent, tos, payload, datagrams());
    advance();
  }

  private void noteAnswer(SentRequest sent) {
    answeredAt = Math.max(answeredAt, sent.request.offset());
    answered = Math.max(answered, sent.request.number());
  }

  /** Counts a reply that the fast path has taken. */
  void countReply(byte[] frame, SentRequest sent) {
    lastFrame = frame;
    losses.countArrival();
    held.verify(datagrams());
    noteAnswer(sent);
    advance();
  }

  @Override
  public void checkSender() {
    if (held.hasUnverified() && site.setup.keeper().stillRuns(host, registers.get(SOCKET))) {
      held.verify(datagrams());
      held.release();
    }
  }

  /** Moves past the requests that are known to be read, and lets their replies go. */
  private void advance() {
    unread.dropRead();
    SentRequest first = unread.first();
    if (first == null) {
      readUpTo(sent(), lastSent());
    } else {
      readUpTo(first.request.offset(), first.request.number() - 1);
    }
    held.release();
    var _ = retries.answerBelow(readAt());
  }

  @Override
  public boolean hasCounted() {
    return super.hasCounted() && !registers.isReplaying();
  }

  @Override
  public @Nullable Failure prove(HostKeeper.Look look, Asked asked) {
    long askedNs = asked.timeNs();
    if (fatalSearch.hasSuspects()) { // A request may need no reply, which living on shows.
      Request first = unfinished();
      boolean livesOn = site.nowNs() - begunNs >= site.lateNs && isIdle();
      fatalSearch.passed(first == null || livesOn ? read() : first.number() - 1);
    }
    if (isIdle() && askedNs >= quietNs() && !registers.isReplaying()) {
      losses.writeOff(losses.recent());
    }
    Failure failure = proof.looked(askedNs);
    if (failure == null) {
      held.verify(asked.datagrams());
      readAtLook = asked.read();
      advance();
      held.keepDigests(askedNs);
    }
    return failure;
  }

  @Override
  public @Nullable Finding looked(HostKeeper.Look look, Asked asked) {
    losses.looked(look.sent(), asked.datagrams(), site.nowNs());
    return switch (unread.looked(look, asked, held.isAnyAhead())) {
      case UNDECIDED -> null;
      case READ -> {
        boolean isDue = loan.openFrom() != Long.MAX_VALUE || matcher.isAnyReplyDue();
        registers.set(UNANSWERED, isDue ? 0 : Long.MAX_VALUE);
        advance();
        yield null;
      }
      case QUEUED ->
          new Finding(
              SILENT, "does not read its socket, where " + unread.describeFirst() + " waits");
      case MISSING -> unreached(look);
      case LOST -> {
        sendAgain();
        yield unreached(look);
      }
      case GAP ->
          new Finding(
              MISSED, "has missed or repeated " + unread.describeFirst() + " or a later one");
    };
  }

  private Finding unreached(HostKeeper.Look look) {
    String cause =
        look.isConnected()
            ? "; its server may have connected its only socket to another client"
            : "";
    return new Finding(SILENT, "has not received request " + (read() + 1) + cause);
  }

  private void sendAgain() {
    loan.end();
    matcher.forgetFrom(readAt());
    proof.forgetFrom(readAt());
    retries.forgetFrom(readAt());
    moveTo(readAt(), read());
    unread.clear();
    port.clear();
  }

  @Override
  public void ignoreTrafficSoFar(HostKeeper.Look look) {
    unread.ignoreTrafficSoFar(look);
  }
}
