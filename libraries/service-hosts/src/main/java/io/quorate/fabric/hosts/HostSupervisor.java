package io.quorate.fabric.hosts;

import static io.quorate.fabric.hosts.HostRegisters.Field.EPOCH;
import static io.quorate.fabric.hosts.HostRegisters.Field.PHASE;
import static io.quorate.fabric.hosts.HostRegisters.Field.SOCKET;

import io.quorate.base.text.Printable;
import io.quorate.fabric.Host;
import io.quorate.fabric.hosts.Feed.Asked;
import io.quorate.fabric.hosts.HostEvent.Kind;
import io.quorate.fabric.hosts.HostKeeper.Look;
import io.quorate.fabric.hosts.HostStatus.State;
import java.util.ArrayDeque;
import java.util.function.Consumer;

/**
 * Takes one local host through its life. An unmodified server cannot undo a request, so the only
 * way back from a wrong state is an empty server, which is loaded and fed the log.
 *
 * <pre>
 *   EMPTY ──► (load) ──► FED ──► WRONG ──► (restart) ──► EMPTY
 *                        ▲ │       │ ▲
 *                (trust) │ ▼       ▼ │ (resync, or the server ends)
 *                        └─── KEPT ──┘
 * </pre>
 */
@SuppressWarnings("EnumOrdinal") // The phase is kept in a register.
final class HostSupervisor {

  private enum Phase {
    /** The server, once it listens, has had no request. */
    EMPTY,
    FED,
    /** The server's state is wrong or unknown. */
    WRONG,
    /** It is wrong, but a restart would not help, or might lose writes. */
    KEPT
  }

  /** A server that has ended gets this long to be restarted by its own service manager. */
  private static final long RESTART_NS = 1_000 * Site.MS;

  /** A new server has read its files by then. */
  private static final long WATCH_FILES_NS = 10_000 * Site.MS;

  /** The longest that a server may take to listen. */
  private static final long LISTEN_NS = 30_000 * Site.MS;

  final Host host;
  final Feed feed;
  private final Site site;
  private final HostKeeper keeper;
  private final HostRegisters registers;
  private final PacketLog log;
  private final SavedStates states;
  private final LookTimes looks = new LookTimes();
  private final Backoff backoff;
  private final Disagreements disagreements;

  /** The keeper's answers, which wait for {@link #pump}. */
  private final ArrayDeque<Runnable> answers = new ArrayDeque<>();

  private final Runnable wake;
  private Phase phase;
  private long phaseNs;

  /** True from a call to the keeper until its answer has been handled. */
  private boolean isBusy;

  private boolean isSaving;
  private boolean isLoading;

  /** The latest look. */
  private Look seen = new Look(-1, false, -1, 0, 0, false, false, "");

  /** Why the host does not count; empty if it does. */
  private String reason = "";

  /** While it is silent, the last request that it had read; otherwise -1. */
  private long silentAt = -1;

  private String lastFailure = "";

  /** A new server that is fed again gets nothing before this time. */
  private long readyNs = Long.MIN_VALUE;

  /** True if it is kept only until no host fails to be fed again. */
  private boolean isKeptForNow;

  /** Until then a file that the new server has read keeps the host out. */
  private long watchesFilesNs = Long.MIN_VALUE;

  HostSupervisor(
      Site site,
      Host host,
      Feed feed,
      HostRegisters registers,
      PacketLog log,
      SavedStates states,
      Runnable wake) {
    this.site = site;
    this.host = host;
    this.feed = feed;
    this.keeper = site.setup.keeper();
    this.registers = registers;
    this.log = log;
    this.states = states;
    this.wake = wake;
    this.backoff = new Backoff(site);
    this.disagreements = new Disagreements(site, host);
    this.phase = Phase.values()[(int) registers.get(PHASE)];
    this.phaseNs = site.nowNs();
    if (phase == Phase.WRONG || (phase == Phase.FED && !feed.resume())) {
      endEpoch(); // The former process may have died before it came to that.
      reason = "its state was wrong or unknown when its switch started";
    }
    if (phase == Phase.KEPT) {
      reason = "it was kept out before its switch started";
      disagreements.refeedFails(); // That may have been the cause.
    }
    if (registers.get(EPOCH) > 0) {
      feed.distrustReplies();
    }
  }

  boolean isFed() {
    return phase == Phase.FED;
  }

  /** True if its replies vote. */
  boolean isVoting() {
    return isFed() && feed.isInStep();
  }

  /** True while it reads or writes one of the saved states. */
  boolean usesStates() {
    return isSaving || isLoading;
  }

  private void enter(Phase next) {
    phase = next;
    phaseNs = site.nowNs();
    silentAt = -1;
    registers.set(PHASE, next.ordinal());
  }

  /** Does what is due, and returns when to call again. */
  long pump(boolean maySave) {
    for (Runnable answer = answers.poll(); answer != null; answer = answers.poll()) {
      isBusy = false;
      answer.run();
    }
    // A new server takes no step, so only requests must wait for a look.
    boolean isSafe = site.isStepped || looks.isFresh(site.nowNs());
    long dueNs = phase == Phase.FED && isSafe ? feed(maySave) : Long.MAX_VALUE;
    if (phase != Phase.FED && phase != Phase.KEPT && keeper.canSave() && states.origin() == null) {
      dueNs = states.search();
    }
    if (!isBusy && site.nowNs() >= lookNs()) {
      Asked asked = new Asked(site.nowNs(), feed.read(), feed.datagrams());
      keeper.look(host, answer(look -> looked(look, asked)));
    }
    return isBusy ? dueNs : Math.min(dueNs, lookNs());
  }

  private long lookNs() {
    if (phase != Phase.FED) {
      return looks.nextNs(Math.max(phaseNs, feed.newsNs()), Long.MAX_VALUE);
    }
    boolean isIdle = feed.isIdle() && feed.sent() == log.end();
    return looks.nextNs(feed.lookNs(), isIdle ? feed.quietNs() : Long.MAX_VALUE);
  }

  private <T> Consumer<T> answer(Consumer<T> handler) {
    isBusy = true;
    return result -> {
      answers.add(() -> handler.accept(result));
      wake.run();
    };
  }

  // ---------------------------------------------------------------- while it is fed

  private long feed(boolean maySave) {
    if (feed.sent() < log.start()) {
      spoil(Kind.MISSED, "fell behind by more than the packet log holds");
      return Long.MAX_VALUE;
    }
    if (site.nowNs() < readyNs) {
      return readyNs;
    }
    isSaving |= maySave && isSaveDue();
    if (isSaving && feed.isIdle() && !isBusy) {
      save();
    }
    long dueNs = isSaving && !feed.mustGoOn() ? Long.MAX_VALUE : feed.send();
    if (feed.isCutOff()) {
      fallSilent("cannot be sent anything: its port is down or full, or has no flow");
    } else if (silentAt >= 0 && feed.read() > silentAt) {
      silentAt = -1;
    }
    if (!reason.isEmpty() && silentAt < 0 && feed.isInStep()) {
      feed.waiveProof(false);
      disagreements.back();
      reason = "";
      lastFailure = "";
      site.note(
          Kind.BACK, host.name(), host.name() + " is in step again after request " + feed.read());
    }
    return dueNs;
  }

  private boolean isSaveDue() {
    return keeper.canSave() && silentAt < 0 && backoff.isOver() && states.isDue(feed.sent());
  }

  private void fallSilent(String why) {
    if (silentAt < 0 && reason.isEmpty()) {
      site.note(Kind.SILENT, host.name(), host.name() + " " + why);
    }
    if (silentAt < 0) {
      silentAt = feed.read();
      reason = why;
    }
    isSaving &= isBusy;
  }

  /** The server's state is wrong; nothing more is sent to it, and nothing more of it counts. */
  private void spoil(Kind kind, String why) {
    leave(kind, why, this::endEpoch);
  }

  /**
   * The same for a server that has been replaced, or must be. Its present state does not matter.
   */
  private void discard(Kind kind, String why) {
    if (phase == Phase.FED) {
      spoil(kind, why);
    } else if (phase == Phase.KEPT) {
      endEpoch();
    }
  }

  /** As {@link #spoil}, but a server that may not be had again by feeding a new one is kept. */
  private void spoilOrKeep(Kind kind, String why, boolean mayRestart) {
    if (mayRestart && (site.nowNs() >= site.refeedFailsUntilNs || !feed.hasCounted())) {
      spoil(kind, why);
    } else {
      leave(
          kind,
          why,
          () -> keep("it may have writes that no other host has, so it is not restarted"));
      isKeptForNow = mayRestart;
    }
  }

  /** The edges hear of it last, since a process that dies earlier goes on with the same voter. */
  private void leave(Kind kind, String why, Runnable nextPhase) {
    site.note(kind, host.name(), host.name() + " " + why);
    Note withdrawn = new Note.Withdrawn(feed.voter());
    nextPhase.run();
    site.toAllEdges(withdrawn);
    reason = why;
    isSaving &= isBusy;
  }

  private void keep(String advice) {
    enter(Phase.KEPT);
    feed.forget();
    isKeptForNow = false;
    String text = host.name() + ": " + advice + "; see " + HostEvent.HELP;
    site.output.noted(new HostEvent(Kind.KEPT_OUT, host.name(), text, disagreements.dump()));
  }

  private void endEpoch() {
    enter(Phase.WRONG);
    nextEpoch();
    feed.forget();
  }

  /** The next epoch of a host that is no original. */
  private void nextEpoch() {
    do {
      registers.set(EPOCH, registers.get(EPOCH) + 1);
    } while (feed.voter().isOriginal());
  }

  /** An edge has found the host's reply to this request wrong. */
  void outvoted(Note.Outvoted verdict, String request) {
    if (phase != Phase.FED || !feed.voter().equals(verdict.voter())) {
      disagreements.show(verdict.request(), verdict.replies());
      return;
    }
    disagreements.add(verdict.request(), verdict.replies());
    String replies = verdict.replies().text(verdict.isMajority() ? "a majority" : "other hosts");
    spoilOrKeep(
        Kind.CONTRADICTED,
        "answered " + request + " with " + replies + site.signs.likelyCause(host),
        verdict.mayRestart());
    if (phase == Phase.WRONG) {
      backoff.extend();
      states.discard();
    }
  }

  private void failed(Proof.Failure failure) {
    Note.Voter voter = feed.voter();
    boolean hasCounted = feed.hasCounted();
    disagreements.add(voter, failure);
    String cause =
        site.isStepped ? site.signs.likelyCause(host) : ", as if its server were not deterministic";
    spoilOrKeep(Kind.UNPROVEN, failure.describe() + cause, !voter.isOriginal());
    if (phase == Phase.WRONG) {
      backoff.extend();
    }
    if (!hasCounted) {
      states.setAside();
    }
  }

  /** The host has had packets that the group no longer knows of. */
  void distrust() {
    discard(Kind.MISSED, "may have had packets that the group has lost");
  }

  // ---------------------------------------------------------------- looks

  private void looked(Look look, Asked asked) {
    long askedNs = asked.timeNs();
    boolean isSame = look.socket() == registers.get(SOCKET);
    if (phase == Phase.FED && look.socket() == 0) {
      feed.serverEnded();
    }
    if (!isSame) {
      discard(
          Kind.RESTARTED, look.socket() == 0 ? "has lost its server" : "has restarted its server");
    }
    switch (phase) {
      case FED -> check(look, asked);
      case EMPTY -> {
        if (askedNs >= phaseNs) {
          start(look);
        }
      }
      case WRONG -> {
        if (askedNs >= phaseNs && disagreements.confirm(isSame)) {
          keep(
              "it has disagreed several times, and is not restarted again: "
                  + site.adviceOnDiffering());
        } else {
          replace(look);
        }
      }
      case KEPT -> {
        if (isKeptForNow && site.nowNs() >= site.refeedFailsUntilNs) {
          endEpoch();
        }
      }
    }
    disagreements.warnOthers();
    seen = look;
    looks.looked(askedNs, site.nowNs());
  }

  private void check(Look look, Asked asked) {
    if (!look.keptFile().isEmpty() && asked.timeNs() < watchesFilesNs) {
      disagreements.refeedFails();
      leave(
          Kind.UNPROVEN,
          "has not started empty: its server has read %s, which the one before it wrote"
              .formatted(Printable.line(look.keptFile())),
          () ->
              keep("its server must keep its files in $SERVER_DIR, or delete them when it starts"));
      return;
    }
    Feed.Finding finding = feed.looked(look, asked);
    if (finding != null) {
      switch (finding.kind()) {
        case SILENT -> fallSilent(finding.why());
        case GAP -> spoilOrKeep(Kind.MISSED, finding.why(), true);
        case RESTARTED -> spoil(Kind.RESTARTED, finding.why());
      }
    }
    Proof.Failure failure = phase == Phase.FED ? feed.prove(look, asked) : null;
    if (failure != null) {
      failed(failure);
    }
  }

  /** Waits for a new server that has had no request, and starts one where that is possible. */
  private void replace(Look look) {
    long nowNs = site.nowNs();
    if (look.isRemnant()) {
      registers.set(SOCKET, look.socket());
    } else if (look.socket() != 0 && look.socket() != registers.get(SOCKET)) {
      boolean isUnread = look.received() == seen.received() && !look.hasQueue();
      boolean wasQuiet = looks.seenNs() >= feed.quietNs();
      if (!wasQuiet && isUnread && nowNs < feed.quietNs()) {
        return;
      }
      // A socket may outlive its server, and the next one then reads what waits in it.
      if (site.isStepped || isUnread || (wasQuiet && !seen.hasQueue() && !look.hasQueue())) {
        enter(Phase.EMPTY);
        return;
      }
      registers.set(SOCKET, look.socket());
    }
    if (look.socket() == 0 ? nowNs - phaseNs >= RESTART_NS : states.origin() != null) {
      restart();
    }
  }

  private void restart() {
    if (keeper.canRestart() && backoff.isOver() && site.nowNs() >= feed.quietNs()) {
      keeper.restart(
          host, answer(failure -> after("restarted", failure, () -> enter(Phase.EMPTY))));
    }
  }

  private void start(Look look) {
    SavedStates.State origin = states.origin();
    if (look.socket() == 0 && site.nowNs() - phaseNs >= LISTEN_NS) {
      restart();
    }
    if (look.socket() == 0 || origin == null) {
      return;
    }
    if (look.socket() != registers.get(SOCKET) && site.isStepped) {
      feed.forget(); // Another server may have answered the start.
    }
    registers.set(SOCKET, look.socket());
    switch (feed.prepare(origin, look)) {
      case READY -> load(origin, look);
      case STARTING -> {}
      case NOT_EMPTY -> spoil(Kind.MISSED, "has a server that was started before");
    }
  }

  private void load(SavedStates.State origin, Look look) {
    if (origin.offset() == 0) {
      begin(origin, look);
      return;
    }
    enter(Phase.WRONG); // Until the load has succeeded.
    isLoading = true;
    keeper.load(host, origin.file(), answer(failure -> loaded(origin, failure)));
  }

  private void loaded(SavedStates.State origin, String failure) {
    // Until the next look the status must not ask the user for a restart, which that look might
    // miss.
    isLoading = failure.isEmpty();
    after(
        "loaded", failure, () -> keeper.look(host, answer(look -> beginIfUnchanged(origin, look))));
  }

  /** A server that has restarted since the load began would be empty. */
  private void beginIfUnchanged(SavedStates.State origin, Look look) {
    isLoading = false;
    if (look.socket() == registers.get(SOCKET)) {
      begin(origin, look);
    } else if (look.socket() != 0) {
      registers.set(SOCKET, look.socket());
      after("loaded", "its server restarted meanwhile", () -> {});
    }
  }

  private void begin(SavedStates.State origin, Look look) {
    if (feed.begin(origin, look)) {
      readyNs = site.nowNs() + disagreements.startNs();
      watchesFilesNs = readyNs + WATCH_FILES_NS;
      if (feed.voter().isOriginal()) {
        nextEpoch();
      }
    }
    enter(Phase.FED);
  }

  // ---------------------------------------------------------------- commands

  private void save() {
    SavedStates.State state = new SavedStates.State(feed.sent(), feed.read());
    site.setup.files().delete(SavedStates.draft(host));
    keeper.save(
        host,
        SavedStates.draft(host),
        answer(
            failure -> {
              isSaving = failure.isEmpty();
              after("saved", failure, () -> keeper.look(host, answer(look -> saved(state, look))));
            }));
  }

  /** The state is good only if it is still the same server's. */
  private void saved(SavedStates.State state, Look look) {
    isSaving = false;
    if (phase == Phase.FED && look.socket() == registers.get(SOCKET)) {
      feed.ignoreTrafficSoFar(look);
      states.saved(host, state);
      site.note(
          Kind.SAVED, host.name(), host.name() + " was saved after request " + state.requests());
    }
  }

  private void after(String done, String failure, Runnable next) {
    if (failure.isEmpty()) {
      next.run();
      return;
    }
    backoff.extend();
    if (!failure.equals(lastFailure)) {
      lastFailure = failure;
      site.note(Kind.NEEDS_HELP, host.name(), host.name() + " cannot be " + done + ": " + failure);
    }
  }

  /**
   * The operator's command: restarts the server or, if that is the user's job, takes it for empty.
   */
  void resync() {
    discard(Kind.MISSED, "is fed anew on request");
    disagreements.forgive();
    backoff.end();
    if (!keeper.canRestart() && !isLoading) {
      enter(Phase.EMPTY);
    }
  }

  /** The operator's command: the host counts as it is, or as the log leaves it, without a proof. */
  void trust() {
    disagreements.forgive();
    backoff.end();
    feed.waiveProof(!reason.isEmpty());
    watchesFilesNs = Long.MIN_VALUE;
    if (phase == Phase.KEPT) {
      if (feed.voter().isOriginal()) {
        registers.set(EPOCH, registers.get(EPOCH) + Note.Voter.ORIGINAL_EPOCHS);
      } else {
        nextEpoch();
      }
      feed.readmit(seen);
      enter(Phase.FED);
    }
  }

  HostStatus status(boolean isServed, boolean hasGap) {
    long read = phase == Phase.FED ? feed.read() : 0;
    long behind = Math.max(0, log.requests() - read);
    State state = isServed ? state(hasGap) : State.NOT_SERVED;
    String awaited = phase == Phase.EMPTY ? feed.awaited() : "";
    String why =
        switch (state) {
          case IN_STEP -> "";
          case NOT_SERVED -> "its switch is not a learner";
          case DOWN -> "no server listens on port " + site.fabric.service().udpPort();
          case GIVEN_UP ->
              "the packet log no longer reaches back to its first request, and no state is saved";
          case OUT_OF_STEP -> reason + (keeper.canRestart() ? "" : "; restart its server, empty");
          case SILENT, KEPT_OUT -> reason;
          case CATCHING_UP ->
              hasGap ? "its switch lacks packets" : awaited.isEmpty() ? reason : awaited;
        };
    return new HostStatus(host.name(), state, read, behind, why);
  }

  private State state(boolean hasGap) {
    if (phase == Phase.FED) {
      boolean isBehind = hasGap || !feed.isInStep();
      return silentAt >= 0 ? State.SILENT : isBehind ? State.CATCHING_UP : State.IN_STEP;
    }
    if (phase == Phase.KEPT) {
      return State.KEPT_OUT;
    }
    if (seen.socket() == 0) {
      return State.DOWN;
    }
    if (states.origin() == null && (!keeper.canSave() || states.isSearchLong())) {
      return State.GIVEN_UP;
    }
    // The next look may keep the host out, so the user must not be asked for a restart before it.
    boolean needsRestart = phase == Phase.WRONG && !isLoading && !disagreements.awaitsLook();
    return needsRestart ? State.OUT_OF_STEP : State.CATCHING_UP;
  }
}
