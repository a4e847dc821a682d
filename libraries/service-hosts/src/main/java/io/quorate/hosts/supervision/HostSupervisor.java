package io.quorate.hosts.supervision;

import io.quorate.hosts.audit.Audit;
import io.quorate.hosts.driver.FilesKeeper;
import io.quorate.hosts.driver.HostEvent.Kind;
import io.quorate.hosts.driver.HostKeeper.Look;
import io.quorate.hosts.feed.FatalStepSearch;
import io.quorate.hosts.feed.Feed;
import io.quorate.hosts.feed.Feed.Asked;
import io.quorate.hosts.feed.Phase;
import io.quorate.hosts.log.PacketLog;
import io.quorate.hosts.log.Request;
import io.quorate.hosts.site.HostRegisters;
import io.quorate.hosts.site.HostReport;
import io.quorate.hosts.site.Note.Health;
import io.quorate.hosts.states.SavedStates;
import io.quorate.hosts.states.Shelf;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Supervises one local host: sends it the log, inspects its server and saves the server's state. If
 * the server ends or diverges, the host is taken out of service and normally gets a new server.
 */
public final class HostSupervisor extends HostPart {
  public final Shortcut shortcut;
  public final WrongReplies wrongReplies;
  public final LastServer lastServer;
  final FatalStepSearch fatalSearch;
  final Replacement replacement;
  private final PacketLog log;
  private final LookTimes looks = new LookTimes();
  private final HostSaves saves;

  /** The sockets of the last server that has caught up, and of the last that was trusted. */
  private long caughtUpSocket;

  private long trustedSocket;

  /** The server of which the keeper has been told that it has caught up. */
  private long toldSocket;

  /** The step whose hang was reported last. */
  private long namedHang;

  /** The latest look. */
  private Look seen = new Look(-1, false, -1, 0, 0, false, false, "", 0);

  public HostSupervisor(
      Feed feed, ReplayWarnings warnings, Shelf shelf, StartingFiles starting, Runnable wake) {
    super(new HostLife(feed, warnings, shelf, starting, wake));
    this.log = feed.log;
    this.fatalSearch = feed.fatalSearch;
    this.replacement = new Replacement(life);
    this.lastServer = replacement.last;
    this.shortcut = new Shortcut(life);
    this.saves = new HostSaves(life);
    this.wrongReplies = new WrongReplies(life, saves, replacement);
  }

  /** True if its replies vote. */
  public boolean isVoting() {
    return isFed() && feed.isInStep();
  }

  /** From then on the latest look is too old for the host to get a request. */
  public long freshUntilNs() {
    return looks.staleNs();
  }

  /** True while it reads or writes one of the saved states. */
  public boolean usesStates() {
    return saves.isUnderWay() || life.phase() == Phase.LOADING;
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
            && (states.origin() == null || !starting.areReady() || replacement.hasFailedToLoad);
    return (lacksState || life.phase() == Phase.KEPT) && fatalSearch.fatalStep() <= finished;
  }

  public Health health() {
    boolean isFine = isFit() && !saves.isUnderWay();
    return saves.isPaused() ? Health.PAUSED : isFine ? Health.FINE : Health.WEAK;
  }

  /** Does what is due, and returns when to call again. The arguments are for {@link HostSaves}. */
  public long pump(boolean maySave, Health local) {
    saves.follow();
    calls.runAnswers();
    if (!starting.allow(feed.base())) {
      renew();
    }
    boolean isSafe = site.isStepped || looks.isFresh(site.nowNs());
    long dueNs = isFed() && isSafe ? feed(maySave, local) : Long.MAX_VALUE;
    dueNs = Math.min(dueNs, isFed() ? audit() : Long.MAX_VALUE);
    dueNs = Math.min(dueNs, lastServer.pump());
    saves.finish();
    feed.seat.hold(site.isStepped && caughtUpSocket != feed.socket());
    shortcut.measure();
    if (!calls.isBusy() && site.nowNs() >= lookNs()) {
      Asked asked = new Asked(site.nowNs(), feed.read(), feed.datagrams());
      calls.look(look -> looked(look, asked));
    }
    return calls.isBusy() ? dueNs : Math.min(dueNs, lookNs());
  }

  private long audit() {
    Audit audit = feed.seat.audit;
    long checked = audit.next();
    if (log.restart() != null) {
      var _ = audit.hasPassed(log.end()); // Clients wait, so the audit must hurry.
    }
    long dueNs = audit.pump(feed.readAt(), feed::settled);
    Audit.Verdict verdict = audit.verdict();
    if (verdict != null) {
      wrongReplies.audited(verdict);
    }
    return audit.next() == checked ? dueNs : site.nowNs(); // A restart may have waited for it.
  }

  /** What the host's member tells the others. A new server votes on no entry that the log has. */
  public HostReport report(boolean isRemoved) {
    boolean isUnused = life.phase() == Phase.EMPTY && feed.voter().epoch() == 0;
    long replayEnd = Math.min(log.end(), registers.get(HostRegisters.Field.COUNTS_FROM));
    long settled = isFed() ? feed.settled() : 0;
    long done = isFed() ? Math.max(settled, replayEnd) : isUnused ? 0 : log.end();
    return new HostReport(
        feed.voter(),
        settled,
        isRemoved ? Long.MAX_VALUE : done,
        isFed(),
        feed.seat.audit.isSound(),
        life.isSuspected());
  }

  /** Why the server's state must not leave its host, and what to do; empty if it may. */
  public String doubt() {
    long request = isFed() ? feed.seat.audit.unshown() : 0;
    return request == 0
        ? ""
        : "%1$s cannot show the majority's reply to request %2$s, so its data is not copied. Replay the log with `quorate live resync %1$s`, or accept the data with `quorate live trust %1$s`"
            .formatted(host.name(), request);
  }

  private long lookNs() {
    if (!isFed()) {
      return looks.nextNs(Math.max(life.phaseNs(), feed.newsNs()), Long.MAX_VALUE);
    }
    if (site.isStepped && feed.isInStep()) {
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
    if (saves.needsReplay(local)) {
      String why = "must replay the log, because it cannot show its reply to request ";
      life.spoil(Kind.MISSED, why + feed.seat.audit.unshown());
      return Long.MAX_VALUE;
    }
    if (site.nowNs() < replacement.readyNs) {
      return replacement.readyNs;
    }
    saves.pump(maySave, local);
    long dueNs = saves.isPaused() && !feed.mustGoOn() ? Long.MAX_VALUE : feed.send();
    trustedSocket = feed.demands.isWaived() ? feed.socket() : trustedSocket;
    life.follow();
    if (toldSocket != feed.socket() && feed.hasCaughtUp() && hasLeftItsFiles()) {
      tellKeeper(feed.socket());
    }
    return dueNs;
  }

  private void tellKeeper(long socket) {
    toldSocket = socket;
    Consumer<String> told =
        failure -> {
          if (toldSocket == socket && failure.isEmpty()) {
            caughtUpSocket = socket;
          } else if (toldSocket == socket) {
            toldSocket = 0;
          }
        };
    keeper.caughtUp(host, socket, socket != trustedSocket, calls.answerBeside(told));
  }

  /** False during a restart from files, and until the new server has finished a step. */
  private boolean hasLeftItsFiles() {
    SavedStates.State first = feed.base() == 0 ? null : states.atFiles(feed.base());
    return log.restart() == null && (first == null || feed.read() > first.requests());
  }

  /** True once the present server has had every request that its host's earlier servers had. */
  public boolean hasCaughtUp() {
    return isFed() && caughtUpSocket == feed.socket();
  }

  public boolean hasFailedToSave() {
    return saves.hasFailed();
  }

  /** The host may have had packets that the group, or the switch's registers, no longer know of. */
  public void distrust() {
    life.discard(Kind.MISSED, "may have had requests that its switch's log lacks");
  }

  // ---------------------------------------------------------------- looks

  private void looked(Look look, Asked asked) {
    long askedNs = asked.timeNs();
    boolean isSame = look.socket() == feed.socket();
    if (!isSame) {
      if (isFed()) {
        feed.serverEnded(look, asked);
      }
      life.discard(
          Kind.RESTARTED, look.socket() == 0 ? "has lost its server" : "has restarted its server");
      life.giveUpServer();
    }
    switch (life.phase()) {
      case FED -> check(look, asked);
      case EMPTY -> {
        if (askedNs >= life.phaseNs()) {
          replacement.start(look);
        }
      }
      case WRONG -> {
        if (askedNs >= life.phaseNs() && life.tries.confirm(isSame)) {
          String advice = "it has disagreed several times, and is not restarted again: ";
          life.keepWhile(() -> true, advice + site.adviceOnDiffering());
        } else {
          replacement.replace(look, askedNs, seen, looks.seenNs());
        }
      }
      case LOADING -> throw new AssertionError("a load takes its own look");
      case KEPT -> {
        if (!look.keptFile().isEmpty()) {
          life.warnings.keptFiles().repeat();
        }
        life.reconsider();
      }
    }
    if (life.tries.refeedFails) {
      life.warnings.failure().repeat(); // No member restarts a host that could not come back.
    }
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
        case RESTARTED -> {
          feed.serverEnded(look, asked);
          life.spoil(Kind.RESTARTED, finding.why());
        }
        default -> life.spoilOrKeep(finding.kind(), finding.why(), true);
      }
    }
    Request hung = hangsAt();
    if (hung != null && hung.number() != namedHang) {
      namedHang = hung.number();
      site.note(Kind.FATAL, "", describeHang(hung));
    }
    Feed.Failure failure = isFed() ? feed.prove(look, asked) : null;
    if (failure != null) {
      wrongReplies.failed(failure);
    }
  }

  // ---------------------------------------------------------------- fatal requests

  /** The reports on the steps before the one that hangs may wait in the server. */
  public String describeHang(Request first) {
    return fatalSearch.describe(first, true)
        + (feed.lastSent() > first.number() ? ", or at a request soon after it" : "");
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
      fatalSearch.add(first, feed.lastSent(), true);
      life.spoil(Kind.SILENT, "hangs at " + first.describe());
    }
  }

  boolean mayYetFinish(long step) {
    return isWorking() && fatalSearch.fatalStep() != step;
  }

  /** The log has ruled that no server gets this step's request. */
  void skipped(long step) {
    fatalSearch.tryAgain();
    if (feed.lastSent() >= step) {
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
   * or is not checked for the whole log.
   */
  boolean tryToSaveFiles(FilesKeeper filesKeeper, String file, Consumer<String> done) {
    boolean isReady =
        feed.isIdle()
            && feed.read() == log.requests()
            && !calls.isBusy()
            && !saves.isPaused()
            && feed.seat.audit.isChecked(starting.point());
    if (isReady) {
      filesKeeper.saveFiles(host, feed.socket(), starting.point(), file, calls.answer(done));
    }
    return isReady;
  }

  /** Has the host's server replaced if the server did not start from the newest saved files. */
  void renew() {
    if (feed.base() != starting.point() && !awaitsState()) {
      life.discard(Kind.RENEWED, "gets a new server, because of a restart from files");
      forgive();
    }
  }

  private void forgive() {
    life.tries.forgive();
    calls.backoff.end();
  }

  // ---------------------------------------------------------------- commands

  /** The operator's command: restarts the server, or takes it for empty if the user does that. */
  public void resync() {
    life.discard(Kind.MISSED, "is fed anew on request");
    life.giveUpServer();
    fatalSearch.tryAgain();
    forgive();
    life.warnings.keptFiles().forget(); // Hosts that are still kept out repeat the warning.
    if (!keeper.canRestart() && life.phase() != Phase.LOADING) {
      life.enter(Phase.EMPTY);
    }
  }

  /** The operator's command: the host counts as it is, or as the log leaves it, without a proof. */
  public void trust() {
    feed.note(Kind.UNCHECKED, "is accepted without a check, by `quorate live trust`");
    forgive();
    feed.demands.waive(!life.reason().isEmpty());
    feed.seat.audit.begin(log.end());
    replacement.files.allow();
    if (life.phase() == Phase.KEPT || (life.isSuspected() && seen.socket() == feed.socket())) {
      life.readmit(seen);
    }
  }

  public HostStatus status(boolean isServed, String conflict) {
    return new StatusReport(life, lastServer.mustStay()).of(seen, isServed, conflict);
  }
}
