package io.quorate.fabric.hosts.supervision;

import static io.quorate.fabric.hosts.site.HostRegisters.Field.EPOCH;
import static io.quorate.fabric.hosts.site.HostRegisters.Field.PHASE;

import io.quorate.fabric.Host;
import io.quorate.fabric.hosts.driver.HostEvent;
import io.quorate.fabric.hosts.driver.HostEvent.Kind;
import io.quorate.fabric.hosts.driver.HostKeeper;
import io.quorate.fabric.hosts.feed.Feed;
import io.quorate.fabric.hosts.site.HostRegisters;
import io.quorate.fabric.hosts.site.Note;
import io.quorate.fabric.hosts.site.Site;
import java.util.function.BooleanSupplier;

/**
 * The state machine of one service host: which stage its server is in (such as starting, receiving
 * the log or needing replacement), and why the host's replies are ignored, if they are.
 */
final class HostLife {

  final Host host;
  final Feed feed;
  final HostRegisters registers;
  final FailedTries tries;
  final ReplayWarnings warnings;
  private final Site site;
  private final Runnable setback;
  private Phase phase;
  private long phaseNs;

  /** Why the host does not count; empty if it does. */
  private String reason = "";

  /** While it is silent, the last request that it had read; otherwise -1. */
  private long silentAt = -1;

  /**
   * The condition for leaving an out-of-service host's server untouched. Once the condition is
   * false, the server is replaced.
   */
  private BooleanSupplier staysKept = () -> true;

  /** {@code setback} is called when the host falls silent or stops counting. */
  HostLife(Feed feed, ReplayWarnings warnings, Runnable setback) {
    this.site = feed.site;
    this.host = feed.host;
    this.warnings = warnings;
    this.feed = feed;
    this.registers = feed.registers;
    this.setback = setback;
    this.tries = new FailedTries(site, host);
    this.phase = Phase.ofRegister(registers.get(PHASE));
    this.phaseNs = site.nowNs();
    feed.storeFailuresBy(this::storeFailure);
    if (phase == Phase.WRONG || (phase == Phase.FED && !feed.resume())) {
      endEpoch(); // The former process may have died before it came to that.
      reason = "its state was wrong or unknown when its switch started";
    }
    if (phase == Phase.KEPT) {
      reason = "it was kept out before its switch started";
      tries.refeedFails(); // That may have been the cause.
    }
    if (registers.get(EPOCH) > 0) {
      feed.distrustReplies();
    }
  }

  Phase phase() {
    return phase;
  }

  /** When the present phase began. */
  long phaseNs() {
    return phaseNs;
  }

  String reason() {
    return reason;
  }

  /**
   * True if the host needs a new server, or has a new server that is not yet being sent the log.
   */
  boolean awaitsState() {
    return phase != Phase.FED && phase != Phase.KEPT;
  }

  boolean isSilent() {
    return silentAt >= 0;
  }

  void take(Transition transition) {
    assert transition.mayLeave(phase) : host.name() + " is " + phase + ", and cannot " + transition;
    phase = transition.to;
    // A failed load of a server snapshot does not reset the time at which the host's present stage
    // began, because the server has been unusable since the load started.
    phaseNs = transition == Transition.LOAD_FAILS ? phaseNs : site.nowNs();
    silentAt = -1;
    registers.set(PHASE, phase.stored);
  }

  /**
   * Persists that the host is out of service, as soon as its replay fails. The switch may restart
   * before it handles the failure.
   */
  private void storeFailure() {
    registers.set(PHASE, (feed.voter().isOriginal() ? Phase.KEPT : Phase.WRONG).stored);
  }

  /** Takes the feed's progress; true if the host has just come back. */
  boolean follow() {
    if (feed.isCutOff()) {
      fallSilent("cannot be sent anything: its port is down or full, or has no flow");
    } else if (isSilent() && feed.confirmedRead() > silentAt) {
      silentAt = -1;
    }
    if (reason.isEmpty() || isSilent() || !feed.isInStep()) {
      return false;
    }
    feed.demands.pass();
    tries.back();
    reason = "";
    site.note(
        Kind.BACK, host.name(), host.name() + " is in step again after request " + feed.read());
    return true;
  }

  void fallSilent(String why) {
    if (silentAt < 0 && reason.isEmpty()) {
      site.note(Kind.SILENT, host.name(), host.name() + " " + why);
    }
    if (silentAt < 0) {
      silentAt = feed.read();
      reason = why;
    }
    setback.run();
  }

  /** The server's state is wrong; nothing more is sent to it, and nothing more of it counts. */
  void spoil(Kind kind, String why) {
    leave(kind, why, this::endEpoch);
  }

  /**
   * The same for a server that has been replaced, or must be. Its present state does not matter.
   */
  void discard(Kind kind, String why) {
    if (phase == Phase.FED) {
      spoil(kind, why);
    } else if (phase == Phase.KEPT) {
      endEpoch();
    }
  }

  /** As {@link #spoil}, but a server that may not be had again by feeding a new one is kept. */
  void spoilOrKeep(Kind kind, String why, boolean mayRestart) {
    if (mayRestart && (!warnings.doesReplayFail() || !feed.hasCounted())) {
      spoil(kind, why);
    } else {
      leave(
          kind,
          why,
          () ->
              keepWhile(
                  () -> !mayRestart || warnings.doesReplayFail(),
                  "it may have writes that no other host has, so it is not restarted"));
    }
  }

  void leave(Kind kind, String why, Runnable nextPhase) {
    site.note(kind, host.name(), host.name() + " " + why);
    nextPhase.run();
    reason = why;
    setback.run();
  }

  void keep(String advice) {
    keepWhile(() -> true, advice);
  }

  void keepWhile(BooleanSupplier condition, String advice) {
    take(Transition.KEEP_OUT);
    feed.forget();
    staysKept = condition;
    String text = host.name() + ": " + advice + "; see " + HostEvent.HELP;
    site.output.noted(new HostEvent(Kind.KEPT_OUT, host.name(), text, tries.dump()));
  }

  private void endEpoch() {
    take(Transition.DISCARD);
    // The operator's `live trust` turns off the check of replayed replies for one server only, so
    // turn the check on again for the host's next server.
    feed.demands.waive(false);
    nextEpoch();
    feed.forget();
  }

  /** The next epoch of a host that is no original. */
  void nextEpoch() {
    do {
      registers.set(EPOCH, registers.get(EPOCH) + 1);
    } while (feed.voter().isOriginal());
  }

  /** Gives up a kept server whose restart can do no harm any more. */
  void reconsider() {
    if (!staysKept.getAsBoolean()) {
      endEpoch();
    }
  }

  /** Lets a kept host go on with the server that it has. */
  void readmit(HostKeeper.Look look) {
    if (feed.voter().isOriginal()) {
      registers.set(EPOCH, registers.get(EPOCH) + Note.Voter.ORIGINAL_EPOCHS);
    } else {
      nextEpoch();
    }
    feed.readmit(look);
    take(Transition.TRUST);
  }
}
