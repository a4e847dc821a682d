package io.quorate.hosts.audit;

import static io.quorate.hosts.site.HostRegisters.Field.READ;

import io.quorate.hosts.audit.Tally.Outcome;
import io.quorate.hosts.log.LogEntry;
import io.quorate.hosts.log.PacketLog;
import io.quorate.hosts.log.ReplyDigest;
import io.quorate.hosts.log.Request;
import io.quorate.hosts.log.Stretch;
import io.quorate.hosts.log.View;
import io.quorate.hosts.log.Views;
import io.quorate.hosts.site.Note;
import io.quorate.hosts.site.ReplyDigests;
import io.quorate.hosts.site.Site;
import java.util.BitSet;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Compares one server's replies with those of the majority, request by request. The server is
 * <em>checked</em> as far as it has shown them all. The audit runs in the background, in rounds of
 * questions to the members. It hurries only if somebody waits.
 */
public final class Audit {
  private static final int ENTRIES_MAX = 1 << 10;

  /** A stretch of equal replies takes about as long as the tallies of so many entries. */
  private static final int STRETCH_ENTRIES = 64;

  private static final int ROUND_PATIENCES = 5;
  private static final int BACKLOG_BYTES_MAX = 1 << 17;

  /** An edge gets so long to report a differing reply first, because it can quote both replies. */
  private static final int VERDICT_PATIENCES = 2;

  /** A request that stays undecided for so long counts as unshown, until it is decided. */
  private static final int UNDECIDED_PATIENCES = 300;

  /**
   * The server has given another reply than clients may have got.
   *
   * @param isSure false if the reply may belong to another request
   * @param hasOriginal true if most hosts have given the other reply, and among them an original
   *     that still has its data
   */
  public record Verdict(Request request, boolean isSure, boolean hasOriginal) {}

  /** How the audit stands at its next request. */
  private sealed interface State {
    record Moving() implements State {}

    /** The digests so far do not decide it. */
    record Waiting(long sinceNs) implements State {}

    record Differing(long sinceNs, Verdict verdict) implements State {}
  }

  private final AuditMarks marks;

  private final Site site;
  private final int host;
  private final PacketLog log;
  private final Views views;
  private final ReplyDigests digests;
  private final DigestFetch fetch;
  private final Shifts shifts = new Shifts();
  private final BitSet originals = new BitSet();

  /** Somebody waits until the entries below this offset are checked. */
  private long wanted;

  /** The latest round's time and its first and last request, and the request that is next. */
  private long askedNs = Long.MAX_VALUE;

  private long askedFrom;
  private long askedUpTo;
  private long number;
  private boolean hasNews;

  private State state = new State.Moving();

  Audit(Seat seat) {
    this.site = seat.site;
    this.host = seat.host;
    this.log = seat.packets.log;
    this.views = seat.packets.views;
    this.digests = seat.digests;
    this.fetch = new DigestFetch(site, seat.packets, digests);
    this.marks = new AuditMarks(site.setup.files(), host, seat.registers.get(READ), log.requests());
  }

  /** The server's replies below this offset need no check: it begins there, or is trusted. */
  public void begin(long offset) {
    marks.base = offset;
    marks.unshown = 0;
    wanted = 0;
    shifts.clear();
    moveTo(offset);
    marks.store(0);
  }

  private void moveTo(long offset) {
    marks.next = offset;
    state = new State.Moving();
  }

  /** How long the audit has been unable to pass its next request; -1 while it moves. */
  private long stuckForNs(long nowNs) {
    return switch (state) {
      case State.Moving() -> -1;
      case State.Waiting(long sinceNs) -> nowNs - sinceNs;
      case State.Differing(long sinceNs, _) -> nowNs - sinceNs;
    };
  }

  /** The offset of the next entry to check. */
  public long next() {
    return marks.next;
  }

  /** True once the entries below this offset are compared. Otherwise the audit hurries. */
  public boolean hasPassed(long offset) {
    wanted = Math.max(wanted, offset);
    return marks.next >= offset;
  }

  /** A request for which the server cannot show the majority's reply; 0 for none. */
  public long unshown() {
    if (site.isUnchecked) {
      return 0;
    } else if (marks.unshown > 0) {
      return marks.unshown;
    }
    boolean isUndecided = stuckForNs(site.nowNs()) >= UNDECIDED_PATIENCES * site.patienceNs;
    return isUndecided ? Math.max(1, number) : shifts.owed();
  }

  /** True if the audit has waited at one request for longer than any reply may take. */
  public boolean isStalled() {
    return stuckForNs(site.nowNs()) >= site.lateNs;
  }

  /** True if the server's state at this offset may leave its host. Otherwise the audit hurries. */
  public boolean isChecked(long offset) {
    return hasPassed(offset) && unshown() == 0;
  }

  /** True if the server of another host was an original when its member last answered. */
  public boolean knowsOtherOriginal() {
    return originals.stream().anyMatch(each -> each != host);
  }

  void cannotShow(long request) {
    marks.unshown = marks.unshown == 0 ? request : marks.unshown;
  }

  public boolean isSound() {
    return !(state instanceof State.Differing);
  }

  public @Nullable Verdict verdict() {
    boolean isDue = stuckForNs(site.nowNs()) >= VERDICT_PATIENCES * site.patienceNs;
    return isDue && state instanceof State.Differing(_, Verdict found) ? found : null;
  }

  public void received(Note.Digests note) {
    fetch.received(note);
    originals.set(note.report().voter().host(), note.report().isGoodOriginal());
    hasNews = true;
  }

  /**
   * Returns when to call again.
   *
   * @param read the server has read the entries below this offset
   * @param settled gives the offset below which all of the server's replies are recorded
   */
  public long pump(long read, LongSupplier settled) {
    if (site.isUnchecked) {
      marks.next = read; // Any host's reply is good.
    } else if (marks.next < log.start()) {
      cannotShow(Math.max(1, number));
      moveTo(log.start());
    }
    if (marks.next >= read || views.at(marks.next).isSeal()) {
      askedNs = Long.MAX_VALUE;
      return Long.MAX_VALUE;
    }
    askedNs = Math.min(askedNs, site.nowNs());
    boolean isRoundDue = site.nowNs() >= roundNs(read);
    if (hasNews || isRoundDue) {
      hasNews = walk(read, settled.getAsLong());
      marks.store(shifts.owed());
    }
    if (!(state instanceof State.Moving) && site.nowNs() >= roundNs(read)) {
      ask();
    }
    return hasNews ? site.nowNs() : roundNs(read);
  }

  private long roundNs(long read) {
    boolean isWanted = wanted > marks.next || !isSound();
    long lazyNs = ROUND_PATIENCES * site.patienceNs;
    if (!isWanted && read - marks.next < Math.min(BACKLOG_BYTES_MAX, site.setup.logBytes() / 16)) {
      return askedNs + lazyNs;
    }
    if (state instanceof State.Moving || number > askedUpTo) {
      return askedNs;
    }
    return askedNs
        + Math.clamp(stuckForNs(askedNs) / 4, site.patienceNs / (isWanted ? 20 : 4), lazyNs);
  }

  /** A round asks for twice as much as the last one has used, so a stuck audit costs little. */
  private void ask() {
    long span = Math.clamp(2 * (number - askedFrom), ReplyDigests.perNote(site), fetch.ahead);
    askedNs = site.nowNs();
    askedFrom = number;
    askedUpTo = Math.min(log.requests(), number + span - 1);
    fetch.forget();
    fetch.ask(askedFrom, askedUpTo);
  }

  /** Passes the entries that the digests so far decide; true if more of them are ready. */
  private boolean walk(long read, long settled) {
    for (int left = ENTRIES_MAX; left > 0; left--) {
      long offset = marks.next;
      if (offset >= read || views.at(offset).isSeal()) {
        return false;
      }
      LogEntry entry = log.entryAt(offset);
      if (entry != null && entry.isStep() && isEqual(offset, entry.number())) {
        left -= passEqual(offset, entry, read);
        continue;
      }
      if (entry == null || !passes(offset, entry, offset < settled)) {
        state = state instanceof State.Moving ? new State.Waiting(site.nowNs()) : state;
        return false;
      }
      moveTo(offset + entry.length());
    }
    return true;
  }

  /** True if the request needs no tally. An equal reply may still end a shift of its socket. */
  private boolean isEqual(long offset, long request) {
    return shifts.isEmpty() && digests.equal.has(views.at(offset), host, request);
  }

  /** Passes a step that {@link #isEqual}, and more such steps; returns their cost in entries. */
  private int passEqual(long offset, LogEntry step, long read) {
    View view = views.latest();
    Stretch more = offset < view.from() ? null : digests.equal.from(view, host, offset, step, read);
    number = more == null ? step.number() : more.number();
    moveTo(more == null ? offset + step.length() : more.to());
    return more == null ? 0 : STRETCH_ENTRIES;
  }

  private boolean passes(long offset, LogEntry entry, boolean isSettled) {
    boolean isRetry = entry.kind() == LogEntry.Kind.RETRY;
    boolean hasFirst = isRetry && entry.original() >= Math.max(marks.base, log.start());
    LogEntry step = hasFirst ? log.entryAt(entry.original()) : entry;
    if (step == null || !step.isStep()) {
      return step != null; // A damaged original must be repaired first.
    }
    Request request = Request.of(offset, step);
    if (site.mayDiffer(request)) {
      return true;
    }
    number = request.number();
    return passes(request, isRetry, isSettled);
  }

  private boolean passes(Request request, boolean isRetry, boolean isSettled) {
    long offset = request.offset();
    long differsNs = site.nowNs();
    if (state instanceof State.Differing(long sinceNs, _)) {
      differsNs = sinceNs;
      state = new State.Waiting(sinceNs);
    }
    Tally tally = fetch.tally(views.at(offset), number, host, report -> report.hasRun(offset));
    ReplyDigest own = digests.of(number, host);
    ReplyDigest chosen = tally.chosen();
    Outcome outcome = tally.judge(own);
    if (outcome != Outcome.AGREES && (!isSettled || outcome == Outcome.UNDECIDED)) {
      return false;
    }
    boolean isSure = site.isStepped || (own.isBinding() && chosen.isBinding());
    // Links may have lost different datagrams of a longer reply.
    boolean mayBePart = !site.isStepped && digests.merged(number).datagrams() > own.datagrams();
    if (outcome == Outcome.DIFFERS && !mayBePart && (isSure || !mayBeShifted(request))) {
      boolean hasOriginal = views.at(offset).isAll() && hasOriginal(chosen);
      state = new State.Differing(differsNs, new Verdict(request, isSure, hasOriginal));
      return false;
    }
    // A replay may yet give a majority to another host's reply, which a retry would then get.
    boolean isOwed =
        outcome != Outcome.AGREES || (site.setup.requestId() != null && tally.lacksReplies());
    boolean isFollowed = !site.isStepped && !isRetry && follow(request, own, chosen, isOwed);
    cannotShow(isOwed && !isFollowed ? number : 0);
    return true;
  }

  private boolean hasOriginal(ReplyDigest reply) {
    return hostsWith(reply)
        .mapToObj(other -> fetch.report(other, number))
        .anyMatch(report -> report != null && report.isGoodOriginal());
  }

  private IntStream hostsWith(ReplyDigest reply) {
    return IntStream.range(0, site.hosts.size())
        .filter(each -> digests.of(number, each).isSameReply(reply));
  }

  /** True if a late reply may explain why the server's reply is not the chosen one. */
  private boolean mayBeShifted(Request request) {
    // A restart of the switch forgets which socket is owed a reply, but not that one is.
    return marks.unshown > 0 || shifts.mayExplain(request.socket());
  }

  /** False if there is no room to follow a reply that may be shifted. */
  private boolean follow(Request request, ReplyDigest own, ReplyDigest chosen, boolean isOwed) {
    if (!own.isSameReply(chosen) || (!own.hasReply() && digests.merged(number).hasReply())) {
      return shifts.add(request, own, chosen, isOwed);
    }
    if (own.isBinding() && chosen.isBinding()) {
      shifts.realigned(request.socket());
    }
    return true;
  }
}
