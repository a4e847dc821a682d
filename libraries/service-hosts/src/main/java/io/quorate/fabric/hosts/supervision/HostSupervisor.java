package io.quorate.fabric.hosts.supervision;

import static io.quorate.fabric.hosts.site.HostRegisters.Field.SOCKET;

import io.quorate.fabric.Host;
import io.quorate.fabric.hosts.driver.FilesKeeper;
import io.quorate.fabric.hosts.driver.HostEvent.Kind;
import io.quorate.fabric.hosts.driver.HostKeeper;
import io.quorate.fabric.hosts.driver.HostKeeper.Look;
import io.quorate.fabric.hosts.feed.FatalStepSearch;
import io.quorate.fabric.hosts.feed.Feed;
import io.quorate.fabric.hosts.feed.Feed.Asked;
import io.quorate.fabric.hosts.log.PacketLog;
import io.quorate.fabric.hosts.log.Request;
import io.quorate.fabric.hosts.site.HostRegisters;
import io.quorate.fabric.hosts.site.HostReport;
import io.quorate.fabric.hosts.site.Note;
import io.quorate.fabric.hosts.site.Note.Health;
import io.quorate.fabric.hosts.site.Site;
import io.quorate.fabric.hosts.states.SavedStates;
import io.quorate.fabric.hosts.states.Shelf;
import io.quorate.fabric.hosts.views.Audit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Supervises one local host: sends it the log, inspects its server and saves the server's state. If
 * the server ends or diverges, the host is taken out of service and normally gets a new server.
 */
public final class HostSupervisor {

  public final Host host;
  public final Feed feed;
  public final FatalStepSearch fatalSearch;
  public final HostRegisters registers;
  public final ReplayPace pace = new ReplayPace();
  public final Shortcut shortcut;
  private final Site site;
  private final HostKeeper keeper;

  private final PacketLog log;
  private final SavedStates states;
  private final LookTimes looks = new LookTimes();
  private final KeeperCalls calls;
  private final HostLife life;
  private final FailedTries tries;
  private final Replacement replacement;
  private final HostSaves saves;
  private final StartingFiles starting;
  private final WrongReplies wrongReplies;
  private final StatusReport statusReport;

  /**
   * The socket ids, which identify servers, of two of this host's servers: the last one that caught
   * up with the log, and the last one whose replayed replies the operator accepted unchecked.
   */
  private long caughtUpSocket;

  private long trustedSocket;

  /** The server of which the keeper has been told that it has caught up. */
  private long toldSocket;

  /** The step whose hang was reported last. */
  private long namedHang;

  /** The latest look. */
  private Look seen = new Look(-1, false, -1, 0, 0, false, false, "");

  public HostSupervisor(
      Feed feed, ReplayWarnings warnings, Shelf shelf, StartingFiles starting, Runnable wake) {
    this.starting = starting;
    this.site = feed.site;
    this.host = feed.host;
    this.feed = feed;
    this.keeper = site.setup.keeper();
    this.registers = feed.registers;
    this.log = feed.log;
    this.fatalSearch = feed.fatalSearch;
    this.states = shelf.states();
    this.calls = new KeeperCalls(site, host, wake);
    this.life = new HostLife(feed, warnings, this::cancelSave);
    this.tries = life.tries;
    this.replacement = new Replacement(site, life, calls, states, starting);
    this.shortcut = new Shortcut(site, warnings, feed, log, shelf, pace);
    this.saves = new HostSaves(site, life, calls, shelf);
    this.wrongReplies = new WrongReplies(life, calls, saves, replacement, states);
    this.statusReport = new StatusReport(life, shelf, starting);
  }

  public boolean isFed() {
    return life.phase() == Phase.FED;
  }

  /** True if its replies vote. */
  public boolean isVoting() {
    return isFed() && feed.isInStep();
  }

  /** True while it reads or writes one of the saved states. */
  public boolean usesStates() {
    return saves.isUnderWay() || life.phase() == Phase.LOADING;
  }

  /** True if it needs a new server, or has one that is not fed yet. */
  public boolean awaitsState() {
    return life.awaitsState();
  }

  /** True if its server takes requests. */
  public boolean isWorking() {
    return isFed() && !life.isSilent();
  }

  /** True if its server is in step and could be saved. */
  public boolean isFit() {
    return isVoting() && isWorking();
  }

  /**
   * True if it has no say on a fatal step, because it cannot get a server that would try the step.
   * A failure at a step up to {@code finished}, which another server has passed, gives it none.
   */
  boolean isStranded(long finished) {
    boolean lacksState =
        awaitsState()
            && (states.origin() == null || !starting.areReady() || replacement.hasFailedToLoad());
    return (lacksState || life.phase() == Phase.KEPT) && fatalSearch.fatalStep() <= finished;
  }

  public Health health() {
    boolean isFine = isFit() && !saves.isUnderWay();
    return saves.isPaused() ? Health.PAUSED : isFine ? Health.FINE : Health.WEAK;
  }

  /** Does what is due, and returns when to call again. The arguments are for {@link HostSaves}. */
  public long pump(boolean maySave, Health local) {
    calls.runAnswers();
    if (!starting.allow(feed.base())) {
      renew();
    }
    boolean isSafe = feed.detectsRestarts() || looks.isFresh(site.nowNs());
    long dueNs = life.phase() == Phase.FED && isSafe ? feed(maySave, local) : Long.MAX_VALUE;
    dueNs = Math.min(dueNs, audit());
    feed.seat.hold(site.isStepped && caughtUpSocket != registers.get(SOCKET));
    pace.follow(feed.read(), isWorking() && !feed.isIdle(), site.nowNs());
    if (!calls.isBusy() && site.nowNs() >= lookNs()) {
      Asked asked = new Asked(site.nowNs(), feed.read(), feed.datagrams());
      calls.look(look -> looked(look, asked));
    }
    return calls.isBusy() ? dueNs : Math.min(dueNs, lookNs());
  }

  private long audit() {
    Audit audit = feed.seat.audit;
    long checked = audit.next();
    long dueNs =
        isFed()
            ? audit.pump(registers.get(HostRegisters.Field.READ), feed::settled)
            : Long.MAX_VALUE;
    Audit.Verdict verdict = isFed() ? audit.verdict() : null;
    if (verdict != null) {
      wrongReplies.audited(verdict);
    }
    saves.finish();
    return audit.next() == checked ? dueNs : site.nowNs(); // The feed may have waited for it.
  }

  /** What the host's member tells the others. A new server votes on no entry that the log has. */
  public HostReport report(long logEnd, boolean isServed, boolean isRemoved) {
    boolean isUnused = life.phase() == Phase.EMPTY && feed.voter().epoch() == 0;
    long done =
        isFed()
            ? Math.max(
                feed.settled(), Math.min(logEnd, registers.get(HostRegisters.Field.COUNTS_FROM)))
            : isUnused ? 0 : logEnd;
    return feed.seat.report(
        logEnd,
        isRemoved ? Long.MAX_VALUE : done,
        isFed(),
        isServed && isWorking() && feed.hasCounted());
  }

  /** Only a replay can show that this host agrees with what clients have got. */
  public void replayToVote() {
    if (isWorking()
        && keeper.canRestart()
        && states.origin() != null
        && !life.warnings.doesReplayFail()) {
      life.spoil(
          Kind.MISSED,
          "must replay the log, because it cannot show its reply to request "
              + feed.seat.audit.unshown());
    }
  }

  private long lookNs() {
    if (life.phase() != Phase.FED) {
      return looks.nextNs(Math.max(life.phaseNs(), feed.newsNs()), Long.MAX_VALUE);
    }
    if (feed.detectsRestarts() && feed.isInStep()) {
      return looks.nextNs(feed.lookNs(), life.phaseNs()); // The reports show all that matters.
    }
    boolean isIdle = feed.isIdle() && feed.sent() == log.end();
    return looks.nextNs(feed.lookNs(), isIdle ? feed.quietNs() : Long.MAX_VALUE);
  }

  // ---------------------------------------------------------------- while it is fed

  private long feed(boolean maySave, Health local) {
    if (feed.sent() < log.start()) {
      life.spoil(Kind.MISSED, "fell behind by more than the packet log holds");
      return Long.MAX_VALUE;
    }
    if (!saves.isPaused() && shortcut.take()) {
      life.spoil(Kind.MISSED, "leaves its replay for a newer image");
      return Long.MAX_VALUE;
    }
    if (site.nowNs() < replacement.readyNs()) {
      return replacement.readyNs();
    }
    saves.pump(maySave, local);
    long dueNs = saves.isPaused() && !feed.mustGoOn() ? Long.MAX_VALUE : feed.send();
    trustedSocket = feed.demands.isWaived() ? registers.get(SOCKET) : trustedSocket;
    if (life.follow()) {
      calls.forgetFailure();
    }
    if (toldSocket != registers.get(SOCKET) && feed.hasCaughtUp() && hasLeftItsFiles()) {
      tellKeeper(registers.get(SOCKET));
    }
    return dueNs;
  }

  private void tellKeeper(long socket) {
    toldSocket = socket;
    keeper.caughtUp(
        host,
        socket,
        socket != trustedSocket,
        calls.answerBeside(
            failure -> {
              if (toldSocket == socket && failure.isEmpty()) {
                caughtUpSocket = socket;
              } else if (toldSocket == socket) {
                toldSocket = 0;
              }
            }));
  }

  /**
   * True if the server's state is newer than any saved data files that the server started from.
   * False while all servers restart from such files, and until the new server has handled a request
   * or clock tick.
   */
  private boolean hasLeftItsFiles() {
    SavedStates.State first = feed.base() == 0 ? null : states.atFiles(feed.base());
    return log.restart() == null && (first == null || feed.read() > first.requests());
  }

  /** True once the present server has had every request that its host's earlier servers had. */
  public boolean hasCaughtUp() {
    return isFed() && caughtUpSocket == registers.get(SOCKET);
  }

  public boolean hasFailedToSave() {
    return saves.hasFailed();
  }

  private void cancelSave() {
    saves.cancel();
  }

  /** An edge has found the host's reply to this request wrong. */
  public void outvoted(Note.Outvoted verdict, String request) {
    wrongReplies.outvoted(verdict, request);
  }

  /** The host may have had packets that the group, or the switch's registers, no longer know of. */
  public void distrust() {
    life.discard(Kind.MISSED, "gets a new server after a restart of its machine or a rebuild");
  }

  // ---------------------------------------------------------------- looks

  private void looked(Look look, Asked asked) {
    long askedNs = asked.timeNs();
    boolean isSame = look.socket() == registers.get(SOCKET);
    if (isFed() && !isSame) {
      feed.serverEnded(look, asked);
    }
    if (!isSame) {
      life.discard(
          Kind.RESTARTED, look.socket() == 0 ? "has lost its server" : "has restarted its server");
    }
    switch (life.phase()) {
      case FED -> check(look, asked);
      case EMPTY -> {
        if (askedNs >= life.phaseNs()) {
          replacement.start(look);
        }
      }
      case WRONG -> {
        if (askedNs >= life.phaseNs() && tries.confirm(isSame)) {
          life.keep(
              "it has disagreed several times, and is not restarted again: "
                  + site.adviceOnDiffering());
        } else {
          replacement.replace(look, askedNs, seen, looks.seenNs());
        }
      }
      case LOADING -> throw new AssertionError("a load takes its own look");
      case KEPT -> {
        replacement.files.warnOthers(look);
        life.reconsider();
      }
    }
    tries.warnOthers();
    seen = look;
    looks.looked(askedNs, site.nowNs());
  }

  private void check(Look look, Asked asked) {
    if (replacement.files.keepsOut(look, asked.timeNs())) {
      return;
    }
    Feed.Finding finding = feed.looked(look, asked);
    if (finding != null) {
      switch (finding.kind()) {
        case SILENT -> life.fallSilent(finding.why());
        case GAP -> life.spoilOrKeep(Kind.MISSED, finding.why(), true);
        case RESTARTED -> {
          feed.serverEnded(look, asked);
          life.spoil(Kind.RESTARTED, finding.why());
        }
      }
    }
    followUnfinished();
    Feed.Failure failure = life.phase() == Phase.FED ? feed.prove(look, asked) : null;
    if (failure != null) {
      wrongReplies.failed(failure);
    }
  }

  // ---------------------------------------------------------------- fatal requests

  private void followUnfinished() {
    Request hung = hangsAt();
    if (hung != null && hung.number() != namedHang) {
      namedHang = hung.number();
      site.note(Kind.FATAL, "", describeHang(hung));
    }
    if (isFed()) {
      feed.survived(life.phaseNs());
    }
  }

  /** The reports on the steps before the one that hangs may wait in the server. */
  public String describeHang(Request first) {
    return fatalSearch.describe(first, true)
        + (lastSent() > first.number() ? ", or at a request soon after it" : "");
  }

  long lastSent() {
    return feed.lastSent();
  }

  /** The first unfinished step of a server that has exceeded the timeout; otherwise null. */
  public @Nullable Request hangsAt() {
    return isFed() && feed.stalledNs() >= site.setup.upkeep().stepTimeoutNs()
        ? feed.unfinished()
        : null;
  }

  boolean hangs() {
    return fatalSearch.hasHung() || hangsAt() != null;
  }

  /** Gives up a server that hangs, if a new one can be had. */
  void endHang(Request first) {
    if (states.origin() != null) {
      fatalSearch.add(first, lastSent(), true);
      life.spoil(Kind.SILENT, "hangs at " + first.describe());
    }
  }

  boolean mayYetFinish(long step) {
    return isWorking() && fatalSearch.fatalStep() != step;
  }

  /** The log has ruled that no server gets this step's request. */
  void skipped(long step) {
    fatalSearch.tryAgain();
    if (lastSent() >= step) {
      saves.distrust();
      life.discard(Kind.MISSED, "may have had request " + step + ", which is skipped");
    }
    if (registers.get(HostRegisters.FINISHED) >= step) {
      states.dropWith(step); // The operator has skipped the step while this member was away.
    }
  }

  // ---------------------------------------------------------------- restarts from files

  /**
   * Starts to archive the server's files. Returns false, and does nothing, while the server is busy
   * or has not handled the whole log.
   */
  boolean tryToSaveFiles(FilesKeeper filesKeeper, String file, Consumer<String> done) {
    boolean isReady =
        feed.isIdle()
            && feed.read() == log.requests()
            && !calls.isBusy()
            && !saves.isPaused()
            && feed.seat.audit.hasPassed(starting.point())
            && feed.seat.audit.missed() == 0;
    if (isReady) {
      filesKeeper.saveFiles(
          host, registers.get(SOCKET), starting.point(), file, calls.answer(done));
    }
    return isReady;
  }

  /** Has the host's server replaced if the server did not start from the newest saved files. */
  void renew() {
    if (feed.base() != starting.point() && !awaitsState()) {
      life.discard(Kind.RENEWED, "gets a new server, because of a restart from files");
      tries.forgive();
      calls.backoff.end();
    }
  }

  String startFailure() {
    return replacement.startFailure();
  }

  // ---------------------------------------------------------------- commands

  /**
   * The operator's command: restarts the server or, if that is the user's job, takes it for empty.
   */
  public void resync() {
    life.discard(Kind.MISSED, "is fed anew on request");
    fatalSearch.tryAgain();
    tries.forgive();
    replacement.files.forgive();
    calls.backoff.end();
    if (!keeper.canRestart() && life.phase() != Phase.LOADING) {
      life.take(Transition.NEW_SERVER);
    }
  }

  /** The operator's command: the host counts as it is, or as the log leaves it, without a proof. */
  public void trust() {
    tries.forgive();
    calls.backoff.end();
    feed.demands.waive(!life.reason().isEmpty());
    feed.seat.audit.begin(log.end());
    replacement.files.allow();
    if (life.phase() == Phase.KEPT) {
      life.readmit(seen);
    }
  }

  public HostStatus status(boolean isServed, boolean hasGap) {
    return statusReport.of(seen, isServed, hasGap);
  }
}
