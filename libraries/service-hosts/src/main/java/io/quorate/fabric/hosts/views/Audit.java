package io.quorate.fabric.hosts.views;

import static io.quorate.fabric.hosts.site.HostRegisters.Field.READ;

import io.quorate.fabric.hosts.log.LogEntry;
import io.quorate.fabric.hosts.log.PacketLog;
import io.quorate.fabric.hosts.log.ReplyDigest;
import io.quorate.fabric.hosts.log.Request;
import io.quorate.fabric.hosts.log.View;
import io.quorate.fabric.hosts.log.Views;
import io.quorate.fabric.hosts.site.Note;
import io.quorate.fabric.hosts.site.ReplyDigests;
import io.quorate.fabric.hosts.site.Site;
import io.quorate.fabric.hosts.views.Tally.Outcome;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Compares one server's replies with what clients may have got, request by request. The audit runs
 * in the background, in rounds of questions to the members. It hurries only if somebody waits.
 */
public final class Audit {
  private static final int ENTRIES_MAX = 1 << 10;
  private static final int ROUND_PATIENCES = 5;
  private static final int BACKLOG_BYTES_MAX = 1 << 17;

  /** An edge gets so long to report a differing reply first, because it can quote both replies. */
  private static final int VERDICT_PATIENCES = 2;

  /** A request that stays undecided for so long counts as unshown, so that saves can go on. */
  private static final int UNDECIDED_PATIENCES = 300;

  /**
   * The server has given another reply than clients may have got.
   *
   * @param isSure false if the reply may belong to another request
   * @param hasOriginal true if most hosts have given the other reply, and among them an original
   *     that still has its data
   */
  public record Verdict(Request request, String others, boolean isSure, boolean hasOriginal) {}

  final AuditMarks marks;

  private final Site site;
  private final int host;
  private final PacketLog log;
  private final Views views;
  private final ReplyDigests digests;
  private final DigestFetch fetch;
  private final Shifts shifts = new Shifts();

  /** Views that have begun below this offset have been followed. */
  private long followed;

  /** Somebody waits until the entries below this offset are checked. */
  private long wanted;

  /** The offset behind the last request for which the server's reply has had a quorum. */
  long answered;

  /** The latest round's time and its first and last request, and the request that is next. */
  private long askedNs = Long.MAX_VALUE;

  private long askedFrom;
  private long askedUpTo;
  private long number;
  private boolean hasNews;

  /** Since when the audit has been unable to pass a request, and what it has found there. */
  private long stuckNs = Long.MAX_VALUE;

  private @Nullable Verdict found;

  /** True if it is stuck because the server lacks a reply that another host has given alone. */
  private boolean isBarred;

  Audit(Seat seat) {
    this.site = seat.site;
    this.host = seat.host;
    this.log = seat.packets.log;
    this.views = seat.packets.views;
    this.digests = seat.digests;
    this.fetch = new DigestFetch(site, seat.packets, digests);
    this.marks = new AuditMarks(site.setup.files(), host, seat.registers.get(READ), log.requests());
    this.followed = marks.next;
  }

  /** The server's replies below this offset need no check: it begins there, or is trusted. */
  public void begin(long offset) {
    marks.base = offset;
    marks.unshown = 0;
    followed = offset;
    wanted = 0;
    shifts.clear();
    moveTo(offset);
    marks.store(0);
  }

  private void moveTo(long offset) {
    marks.next = offset;
    marks.audited = Math.max(marks.audited, offset);
    stuckNs = Long.MAX_VALUE;
    found = null;
    isBarred = false;
  }

  /** The offset of the next entry to check. */
  public long next() {
    return marks.next;
  }

  /** True once the entries below this offset are checked. Otherwise the audit hurries. */
  public boolean hasPassed(long offset) {
    followViews();
    wanted = Math.max(wanted, offset);
    return marks.next >= offset;
  }

  /** A request for which the server cannot show its reply; 0 for none. */
  public long unshown() {
    return isBarred ? Math.max(1, number) : marks.unshown == 0 ? shifts.owed() : marks.unshown;
  }

  /** True if the audit has waited so many reply timeouts at a reply that the server lacks. */
  boolean isBarredFor(int patiences) {
    return isBarred && stuckNs <= site.nowNs() - patiences * site.patienceNs;
  }

  private void bar() {
    stuckNs = isBarred ? stuckNs : site.nowNs();
    isBarred = true;
  }

  void cannotShow(long request) {
    marks.unshown = marks.unshown == 0 ? request : marks.unshown;
  }

  boolean isSound() {
    return found == null;
  }

  /** The request that has held up the audit for a reply timeout or longer; 0 for none. */
  long undecided() {
    return found == null && stuckNs <= site.nowNs() - site.patienceNs ? number : 0;
  }

  public @Nullable Verdict verdict() {
    return stuckNs <= site.nowNs() - VERDICT_PATIENCES * site.patienceNs ? found : null;
  }

  public void received(Note.Digests note) {
    fetch.received(note);
    hasNews = true;
  }

  /** A host that votes alone takes open requests over, so those are checked again. */
  void followViews() {
    if (followed <= views.latest().since() && views.latest().since() > 0) {
      long from = views.takenFrom(followed, host);
      followed = views.latest().since() + 1;
      marks.audited = Math.min(marks.audited, from);
      if (Math.max(from, marks.base) < marks.next) {
        cannotShow(shifts.owed());
        shifts.clear();
        moveTo(Math.max(from, marks.base));
      }
      askedNs = Long.MIN_VALUE / 2;
    }
  }

  /**
   * Returns when to call again.
   *
   * @param read the server has read the entries below this offset
   * @param settled gives the offset below which all of the server's replies are recorded
   */
  public long pump(long read, LongSupplier settled) {
    followViews();
    if (site.isUnchecked) {
      marks.next = read; // Any host's reply is good.
    } else if (marks.next < log.start()) {
      if (views.aloneIn(marks.next, log.start()).anyMatch(each -> each.host() != host)) {
        bar();
        return Long.MAX_VALUE;
      }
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
    if (stuckNs != Long.MAX_VALUE && site.nowNs() >= roundNs(read)) {
      ask();
    }
    return hasNews ? site.nowNs() : roundNs(read);
  }

  private long roundNs(long read) {
    boolean isWanted = wanted > marks.next || found != null;
    long lazyNs = ROUND_PATIENCES * site.patienceNs;
    if (!isWanted && read - marks.next < Math.min(BACKLOG_BYTES_MAX, site.setup.logBytes() / 16)) {
      return askedNs + lazyNs;
    }
    if (stuckNs == Long.MAX_VALUE || number > askedUpTo) {
      return askedNs;
    }
    return askedNs
        + Math.clamp((askedNs - stuckNs) / 4, site.patienceNs / (isWanted ? 20 : 4), lazyNs);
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
      if (entry == null || !passes(offset, entry, offset < settled)) {
        stuckNs = Math.min(stuckNs, site.nowNs());
        return false;
      }
      moveTo(offset + entry.length());
    }
    return true;
  }

  private boolean passes(long offset, LogEntry entry, boolean isSettled) {
    boolean isRetry = entry.kind() == LogEntry.Kind.RETRY;
    boolean hasOriginal = isRetry && entry.original() >= Math.max(marks.base, log.start());
    LogEntry step = hasOriginal ? log.entryAt(entry.original()) : entry;
    if (views.at(offset).host() == host) {
      answered = offset + entry.length();
      return true;
    }
    if (step == null || !step.isStep()) {
      return step != null; // A damaged original must be repaired first.
    }
    Request request = Request.of(offset, step);
    if (site.mayDiffer(request)) {
      return true;
    }
    number = request.number();
    boolean wasFound = found != null;
    found = null;
    Tally tally = fetch.tally(offset, number, host);
    ReplyDigest own = digests.of(number, host);
    ReplyDigest chosen = tally.chosen();
    Outcome outcome = tally.judge(own);
    if (outcome != Outcome.AGREES && (!isSettled || (outcome == Outcome.UNDECIDED && !givesUp()))) {
      return false;
    }
    boolean isSure = site.isStepped || (own.isBinding() && chosen.isBinding());
    // Links may have lost different datagrams of a longer reply.
    boolean mayBePart = !site.isStepped && digests.merged(number).datagrams() > own.datagrams();
    if (outcome == Outcome.DIFFERS && !mayBePart && (isSure || !mayBeShifted(request, chosen))) {
      found = verdictOn(request, chosen, isSure);
      stuckNs = wasFound ? stuckNs : site.nowNs();
      return false;
    }
    boolean isOwed = outcome != Outcome.AGREES;
    if (isOwed && views.at(offset).isAlone() && !doHalfShow(chosen)) {
      bar();
      return false;
    }
    answered = !isOwed && !isRetry && chosen.hasReply() ? offset + entry.length() : answered;
    boolean isFollowed =
        !site.isStepped
            && !isRetry
            && outcome != Outcome.UNDECIDED
            && follow(request, own, chosen, isOwed);
    cannotShow(isOwed && !isFollowed ? number : 0);
    return true;
  }

  /** Otherwise the servers that lack this reply of a lone host could outvote that host. */
  private boolean doHalfShow(ReplyDigest reply) {
    View view = views.latest();
    return view.isAll()
        && 2 * hostsWith(reply).filter(each -> site.isIn(view, each)).count() >= site.sizeOf(view);
  }

  private IntStream hostsWith(ReplyDigest reply) {
    return IntStream.range(0, site.hosts.size())
        .filter(each -> digests.of(number, each).isSameReply(reply));
  }

  /**
   * True if a late reply may explain why the server's reply is not the chosen one. After a host has
   * voted alone, agreement lets the server vote again, so there the digests must also show which
   * reply was late.
   */
  private boolean mayBeShifted(Request request, ReplyDigest chosen) {
    // A restart of the switch forgets which socket is owed a reply, but not that one is.
    return (marks.unshown > 0 || shifts.mayExplain(request.socket()))
        && (views.at(request.offset()).isAll()
            || digests.mayBeLate(number, host)
            || hostsWith(chosen).anyMatch(each -> digests.mayBeLate(number, each)));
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

  /**
   * True if an undecided request counts as unshown. While all hosts vote, that only bars the server
   * from voting alone. What one host has answered alone is never passed unchecked.
   */
  private boolean givesUp() {
    long waitNs =
        site.patienceNs * (views.endOfAlone(wanted) > marks.next ? 2 : UNDECIDED_PATIENCES);
    boolean wasAsked =
        number >= askedFrom && number <= askedUpTo && site.nowNs() - askedNs >= site.patienceNs / 4;
    return views.at(marks.next).isAll()
        && wasAsked
        && (marks.unshown > 0 || stuckNs <= askedNs - waitNs);
  }

  private Verdict verdictOn(Request request, ReplyDigest chosen, boolean isSure) {
    View view = views.at(request.offset());
    if (view.isAlone()) {
      String alone = site.hosts.get(view.host()).name();
      return new Verdict(request, alone + ", which voted alone", isSure, false);
    }
    boolean hasOriginal =
        hostsWith(chosen)
            .mapToObj(other -> fetch.report(other, number))
            .anyMatch(report -> report != null && report.isGoodOriginal());
    return new Verdict(request, "a majority", isSure, hasOriginal);
  }
}
