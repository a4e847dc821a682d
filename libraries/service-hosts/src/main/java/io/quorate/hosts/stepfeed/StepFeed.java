package io.quorate.hosts.stepfeed;

import static io.quorate.hosts.site.HostRegisters.FINISHED;
import static io.quorate.hosts.site.HostRegisters.Field.COUNTS_FROM;
import static io.quorate.hosts.site.HostRegisters.Field.READ;
import static io.quorate.hosts.site.HostRegisters.Field.READ_NUMBER;
import static io.quorate.hosts.site.HostRegisters.Field.SENT_NUMBER;
import static io.quorate.hosts.site.HostRegisters.TIMER;

import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.packet.Udp;
import io.quorate.hosts.audit.Seat;
import io.quorate.hosts.driver.HostEvent.Kind;
import io.quorate.hosts.driver.HostKeeper;
import io.quorate.hosts.driver.HostOutput.Count;
import io.quorate.hosts.feed.Feed;
import io.quorate.hosts.feed.Feed.Asked;
import io.quorate.hosts.feed.Feed.Failure;
import io.quorate.hosts.feed.Feed.Readiness;
import io.quorate.hosts.feed.HostPort;
import io.quorate.hosts.log.LogEntry;
import io.quorate.hosts.log.ReplyDigest;
import io.quorate.hosts.log.Request;
import io.quorate.hosts.site.HostRegisters;
import io.quorate.hosts.site.Streams;
import io.quorate.hosts.states.SavedStates;
import io.quorate.hosts.step.Bundle;
import io.quorate.hosts.step.StepReport;
import io.quorate.hosts.stepfeed.OpenSteps.Sent;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Sends the log to a server in deterministic mode, as steps: numbered requests and clock ticks.
 *
 * <p>The server executes steps only in order, so sending a step twice does no harm. Several steps
 * are in flight at once, and the server reports each step that it finishes. If no report comes and
 * the server's socket is empty, all those steps are sent again. A report also confirms all earlier
 * steps, even if their own reports were lost.
 */
public final class StepFeed extends Feed {

  /**
   * A host that is far behind gets more steps in a turn than busy clients add, or it would never
   * catch up.
   */
  public static final int REPLAY_WINDOW = 4 * WINDOW;

  private static final int WINDOW_BYTES = 1 << 16;

  /** A step may take so long before its host is called silent; the edges do not wait for that. */
  private static final int SILENT_PATIENCES = 5;

  private final StepVotes votes;
  private final Signs signs;
  private final StepPort steps;

  private final StepStart start;
  private final JoinNotes joins;
  private final OpenSteps open = new OpenSteps();
  private long next;

  /** The latest step that was sent and has reset all connections; -1 for none. */
  private long cut = -1;

  /** The latest step on which the server has reported. */
  private long reported;

  /** When the open steps were last sent again. */
  private long resentNs;

  /**
   * The log's time when the server last got a request, sent a datagram or was busy; 0 if unknown.
   */
  private long activeNs;

  /** What reports have shown. It stops the feed, and is told at the look that it calls for. */
  private @Nullable Finding finding;

  private @Nullable Failure failure;
  private long foundNs = Long.MAX_VALUE;

  public StepFeed(Seat seat, Signs signs) {
    super(seat);
    this.signs = signs;
    this.steps = new StepPort(site, host, port);
    this.start = new StepStart(site, signs, host, log, steps);
    this.joins = new JoinNotes(site);
    this.votes = new StepVotes(site, signs, host, seat);
    this.next = registers.get(READ);
    this.resentNs = progressNs;
  }

  @Override
  public boolean resume() {
    return next >= log.start() && next <= log.end();
  }

  @Override
  public Readiness prepare(SavedStates.State state, HostKeeper.Look look) {
    return start.prepare(state, look);
  }

  @Override
  public long newsNs() {
    return start.newsNs();
  }

  @Override
  public String awaited() {
    return start.awaited();
  }

  @Override
  public boolean begin(SavedStates.State state, HostKeeper.Look look) {
    // Other hosts' timers fill the log while a slow server starts.
    boolean isFirst = voter().epoch() == 0 && state.offset() == 0 && log.requests() <= BEHIND_MAX;
    // A load may have set timers, which the next tick brings to light.
    registers.set(TIMER, state.offset() == 0 ? start.timerNs() : 0);
    registers.set(READ, state.offset());
    registers.set(READ_NUMBER, state.requests());
    registers.set(SENT_NUMBER, state.requests());
    replayBelow(isFirst ? 0 : log.end());
    fatalSearch.begin(state.requests());
    forget();
    return registers.get(COUNTS_FROM) > 0;
  }

  @Override
  public void readmit(HostKeeper.Look look) {
    registers.set(COUNTS_FROM, log.end());
    forget();
  }

  @Override
  public void serverEnded(HostKeeper.Look look, Asked asked) {
    Request first = unfinished();
    if (first != null) {
      fatalSearch.add(first, lastSent(), false);
    }
  }

  @Override
  public void forget() {
    goBack();
    start.forget();
    demands.fetch.forget();
    votes.forget();
    reported = 0;
    finding = null;
    failure = null;
    foundNs = Long.MAX_VALUE;
    progressNs = site.nowNs();
  }

  private void goBack() {
    open.clear();
    port.clear();
    next = registers.get(READ);
    resentNs = site.nowNs();
  }

  // ---------------------------------------------------------------- steps

  @Override
  public long send() {
    extendReplayOverGap();
    long nowNs = site.nowNs();
    if (isIdle()) {
      progressNs = nowNs;
    }
    long dueNs = steps.flush() ? offerEntries(nowNs) : Long.MAX_VALUE;
    return !port.isFull() && steps.flush() ? dueNs : nowNs + HostPort.RETRY_NS;
  }

  private long offerEntries(long nowNs) {
    for (int left = ENTRIES_MAX; left > 0; left--) {
      LogEntry entry = foundNs == Long.MAX_VALUE ? log.writtenAt(next) : null;
      if (entry == null) {
        return Long.MAX_VALUE;
      }
      long untilNs = offer(entry);
      if (untilNs > nowNs) {
        return untilNs;
      }
      next += entry.length();
      advance();
      if (site.hasStreams && isCut(entry)) {
        cut = entry.number();
        return nowNs; // The server may be saved here.
      }
    }
    return nowNs;
  }

  /** Only a member sends from the service's address, and it sends no other request. */
  private boolean isCut(LogEntry entry) {
    return entry.kind() == LogEntry.Kind.REQUEST
        && Ipv4.source(entry.packet(), 0) == site.fabric.service().ipv4();
  }

  /** Returns the present time if the entry is dealt with, and otherwise when to try again. */
  private long offer(LogEntry entry) {
    if (entry.kind() == LogEntry.Kind.RETRY && counts(next)) {
      if (open.retries() >= BEHIND_MAX) {
        return Long.MAX_VALUE;
      }
      open.addRetry(next, entry);
      answerRetries();
    } else if (entry.isStep() && entry.number() > read()) {
      long untilNs = allowsNs(entry);
      if (untilNs > site.nowNs()) {
        return untilNs;
      }
      registers.set(SENT_NUMBER, Math.max(lastSent(), entry.number()));
      LogEntry given = entry;
      if (packets.rulings.skips(entry)) {
        given = Streams.substitute(site, entry);
        joins.skipped(entry, registers.get(FINISHED));
      }
      assert entry.number() == read() + open.size() + 1 : "steps are sent without a gap";
      Request replayed = counts(next) ? null : Request.of(next, given);
      ReplyDigest demanded =
          replayed != null && demands.checks(replayed) ? demands.of(replayed) : ReplyDigest.NONE;
      open.add(new Sent(next, given, demanded));
      steps.add(given.step(host.ipv4()), Objects.requireNonNull(given.clock()).revision());
    }
    return site.nowNs();
  }

  /** Returns the present time if this step may be sent, and otherwise when to ask again. */
  private long allowsNs(LogEntry step) {
    long number = step.number();
    boolean goesAlone =
        fatalSearch.isSuspect(number)
            || fatalSearch.isSuspect(number - 1)
            || (demands.isSlowAt(number) && !hasCounted());
    int window = log.requests() - read() > BEHIND_MAX / 2 ? REPLAY_WINDOW : WINDOW;
    boolean isFull =
        open.size() >= window
            || (!open.isEmpty() && (goesAlone || open.bytes() + step.length() > WINDOW_BYTES));
    return isFull || FinishedSteps.mayLackRuling(registers, number)
        ? Long.MAX_VALUE
        : Math.max(
            counts(next) ? site.nowNs() : demands.knownNs(Request.of(next, step)),
            fatalSearch.allowsNs(number));
  }

  private void answerRetries() {
    open.releaseRetries(retry -> votes.repeat(retry.offset(), retry.entry()));
  }

  private void advance() {
    readUpTo(open.isEmpty() ? next : open.oldest().offset(), read());
  }

  /** Lost steps are found by their missing reports. */
  @Override
  public void doubt() {}

  // ---------------------------------------------------------------- reports

  @Override
  public void received(byte[] frame, int ip, int udp, boolean isFed) {
    for (byte[] part : Bundle.split(Udp.payload(frame, udp))) {
      received(StepReport.decode(part), isFed);
    }
  }

  private void received(@Nullable StepReport report, boolean isFed) {
    if (report == null || report.index() >= StepReport.DATAGRAMS_MAX) {
      site.output.count(Count.BAD_REPLY);
    } else if (!isFed || foundNs != Long.MAX_VALUE) {
      start.take(report);
    } else if (report.state() == StepReport.State.NOT_STARTED) {
      found(Kind.RESTARTED, "has restarted its server");
    } else if (report.state() == StepReport.State.FOREIGN) {
      found(Kind.MISSED, "has a server that another fabric has started");
    } else if (report.number() > lastSent()) {
      found(Kind.MISSED, "has had steps that its switch has not sent");
    } else if (report.number() > read() && !packets.consents.holdsBack(report)) {
      take(report);
    }
  }

  private void found(Kind kind, String why) {
    finding = new Finding(kind, why);
    foundNs = site.nowNs();
  }

  private void take(StepReport report) {
    reported = Math.max(reported, report.number());
    while (foundNs == Long.MAX_VALUE
        && !open.isEmpty()
        && open.oldest().entry().number() < reported) {
      close();
    }
    if (foundNs != Long.MAX_VALUE
        || open.isEmpty()
        || open.oldest().entry().number() != report.number()) {
      return; // The step will be sent again, and the report repeated.
    }
    if (votes.add(report)) {
      progressNs = site.nowNs();
    }
    if (report.state() == StepReport.State.AT_REST) {
      registers.set(TIMER, report.timerNs());
      close();
    }
  }

  /** The oldest open step is done, and no more of its reports will come. */
  private void close() {
    Sent step = open.removeOldest();
    LogEntry entry = step.entry();
    assert entry.number() == read() + 1 : "steps finish in their order";
    progressNs = site.nowNs();
    StepVotes.Outcome outcome = votes.close(step.offset(), entry);
    long timeNs = Objects.requireNonNull(entry.clock()).timeNs();
    activeNs = outcome.isActivity() ? timeNs : activeNs;
    fatalSearch.finished(
        entry.number(), outcome::servesClient, packets.rulings.on(entry.number()), timeNs);
    registers.set(FINISHED, Math.max(registers.get(FINISHED), entry.number()));
    failure = StepProof.check(outcome, step.demanded());
    if (failure != null) {
      storeFailure();
    } else if (!counts(step.offset()) && demands.checks(outcome.request())) {
      seat.replayed(
          entry.number(), step.demanded().hasReply() ? step.demanded() : outcome.digest());
    }
    registers.set(READ_NUMBER, entry.number());
    site.output.finished(host, entry.number());
    if (failure == null) {
      advance();
    } else {
      foundNs = site.nowNs();
    }
    boolean counts = counts(step.offset());
    assert failure == null || !counts : "only a replayed step has a proof, and none of those votes";
    votes.cast(outcome, counts);
    // Only a step of its own shows whose request a datagram to another address answers.
    if (counts && !votes.hasSentElsewhere()) {
      joins.answered(outcome.request(), entry.clock().revision(), !open.isEmpty());
    }
    if (failure == null) {
      answerRetries();
    }
  }

  // ---------------------------------------------------------------- looks

  @Override
  public long lookNs() {
    if (foundNs != Long.MAX_VALUE || open.isEmpty()) {
      return foundNs;
    }
    long waitNs = Math.clamp(resentNs - progressNs, SUSPECT_NS, site.patienceNs);
    return Math.max(resentNs, progressNs) + waitNs;
  }

  @Override
  public @Nullable Finding looked(HostKeeper.Look look, Asked asked) {
    if (foundNs != Long.MAX_VALUE || asked.timeNs() < lookNs()) {
      return finding;
    }
    Sent oldest = open.oldest();
    if (!look.hasQueue() && !port.isFull()) {
      goBack();
    }
    if (asked.timeNs() - progressNs < SILENT_PATIENCES * site.patienceNs) {
      return null;
    }
    String step = Request.of(oldest.offset(), oldest.entry()).describe();
    return new Finding(
        Kind.SILENT,
        look.hasQueue()
            ? "does not come to rest, or was stopped, at " + step
            : "does not come to rest, or cannot be reached, at " + step);
  }

  @Override
  public @Nullable Failure prove(HostKeeper.Look look, Asked asked) {
    return failure;
  }

  // ---------------------------------------------------------------- its state

  /** As {@link Ticker#dueNs}; the longest unless the server has had the whole log. */
  public long tickNs() {
    LogEntry.Clock clock = log.clock();
    if (clock == null || !isIdle() || next != log.end()) {
      return Long.MAX_VALUE;
    }
    activeNs = activeNs == 0 ? clock.timeNs() : activeNs;
    return Ticker.dueNs(clock.timeNs(), registers.get(TIMER), activeNs);
  }

  @Override
  public long sent() {
    return next;
  }

  @Override
  public @Nullable Request unfinished() {
    return read() < lastSent() ? log.stepAfter(registers.get(READ), read()) : null;
  }

  @Override
  public long stalledNs() {
    return isIdle() || port.isFull() ? 0 : site.nowNs() - progressNs;
  }

  @Override
  public boolean isIdle() {
    return read() >= lastSent() && foundNs == Long.MAX_VALUE;
  }

  @Override
  public boolean isInStep() {
    return super.isInStep() && fatalSearch.fatalStep() == 0 && foundNs == Long.MAX_VALUE;
  }

  @Override
  public long base() {
    return registers.get(HostRegisters.BASE);
  }

  @Override
  public boolean hasCaughtUp() {
    return super.hasCaughtUp()
        && read()
            >= Math.max(registers.get(FINISHED), registers.get(HostRegisters.PERHAPS_FINISHED));
  }

  @Override
  public boolean isAtCut() {
    return cut == lastSent();
  }

  @Override
  public boolean mustGoOn() {
    return port.isFull() || (open.isEmpty() && !isIdle());
  }

  @Override
  public String likelyCause() {
    return signs.likelyCause(host);
  }
}
