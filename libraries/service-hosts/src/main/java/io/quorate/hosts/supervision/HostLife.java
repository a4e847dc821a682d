package io.quorate.hosts.supervision;

import static io.quorate.hosts.site.HostRegisters.Field.EPOCH;
import static io.quorate.hosts.site.HostRegisters.Field.PHASE;

import io.quorate.hosts.driver.HostEvent;
import io.quorate.hosts.driver.HostEvent.Kind;
import io.quorate.hosts.driver.HostKeeper;
import io.quorate.hosts.feed.Feed;
import io.quorate.hosts.feed.Phase;
import io.quorate.hosts.site.HostRegisters;
import io.quorate.hosts.site.Note;
import io.quorate.hosts.site.Site;
import io.quorate.hosts.states.Shelf;
import java.util.function.BooleanSupplier;

/** The state machine of one host: its stage, and why its replies are ignored, if they are. */
final class HostLife {

  final Feed feed;
  final KeeperCalls calls;
  final Shelf shelf;
  final StartingFiles starting;
  final ReplayWarnings warnings;
  final FailedTries tries;
  private final Site site;
  private final HostRegisters registers;
  private Phase phase;
  private long phaseNs;

  /** Why the host does not count; empty if it does. */
  private String reason = "";

  /** While it is silent, the last request that it had read; otherwise -1. */
  private long silentAt = -1;

  /** True if the server has counted, and has left service on a mere suspicion. */
  private boolean isSuspected;

  /** The server of a host that is kept out is replaced once this is false. */
  private BooleanSupplier staysKept = () -> true;

  HostLife(Feed feed, ReplayWarnings warnings, Shelf shelf, StartingFiles starting, Runnable wake) {
    this.feed = feed;
    this.site = feed.site;
    this.registers = feed.registers;
    this.calls = new KeeperCalls(site, feed.host, wake);
    this.shelf = shelf;
    this.starting = starting;
    this.warnings = warnings;
    this.tries = new FailedTries(site);
    this.phase = Phase.ofStored(registers.get(PHASE));
    this.phaseNs = site.nowNs();
    boolean hasCounted = !site.isStepped && feed.hasCounted();
    if (phase == Phase.WRONG || (phase == Phase.FED && !feed.resume())) {
      isSuspected = hasCounted;
      endEpoch(); // The former process may have died before it came to that.
      reason = "its state was wrong or unknown when its switch started";
    }
    if (phase == Phase.KEPT) {
      reason = "it was kept out before its switch started";
      tries.refeedFails = true; // That may have been the cause.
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

  /** True if the host needs a new server, and its present one may yet have the right state. */
  boolean isSuspected() {
    return phase == Phase.WRONG && isSuspected;
  }

  /** The server has ended, or may be ended. */
  void giveUpServer() {
    isSuspected = false;
  }

  boolean isSilent() {
    return silentAt >= 0;
  }

  void enter(Phase next) {
    assert phase.mayBecome(next) : feed.host.name() + " is " + phase + ", and cannot be " + next;
    // After a failed load, the server has been unusable since that load began.
    phaseNs = phase == Phase.LOADING && next == Phase.WRONG ? phaseNs : site.nowNs();
    phase = next;
    silentAt = -1;
    registers.set(PHASE, phase.stored);
  }

  /** Takes the feed's progress. */
  void follow() {
    if (feed.port.isFull() && site.nowNs() - feed.progressNs >= site.patienceNs) {
      fallSilent("cannot be sent anything: its port is down or full, or has no flow");
    } else if (isSilent() && feed.confirmedRead() > silentAt) {
      silentAt = -1;
    }
    if (!reason.isEmpty() && !isSilent() && feed.isInStep()) {
      feed.demands.pass();
      tries.back();
      calls.forgetFailure();
      reason = "";
      feed.note(Kind.BACK, "is in step again after request " + feed.read());
    }
  }

  void fallSilent(String why) {
    if (silentAt < 0 && reason.isEmpty()) {
      feed.note(Kind.SILENT, why);
    }
    if (silentAt < 0) {
      silentAt = feed.read();
      reason = why;
    }
  }

  /** The server's state is wrong; nothing more is sent to it, and nothing more of it counts. */
  void spoil(Kind kind, String why) {
    leave(kind, why);
    endEpoch();
  }

  /** The same for a server that has been replaced, or must be, whatever its state. */
  void discard(Kind kind, String why) {
    if (phase == Phase.FED) {
      spoil(kind, why);
    } else if (phase == Phase.KEPT) {
      endEpoch();
    }
  }

  /** As {@link #spoil}, but a server that may not be had again by feeding a new one is kept. */
  void spoilOrKeep(Kind kind, String why, boolean mayRestart) {
    if (mayRestart && (!warnings.failure().isOn() || !feed.hasCounted())) {
      spoil(kind, why);
    } else {
      leave(kind, why);
      keepWhile(
          () -> !mayRestart || warnings.failure().isOn(),
          "it may have writes that no other host has, so it is not restarted");
    }
  }

  /** Says why the host stops counting. */
  void leave(Kind kind, String why) {
    isSuspected =
        !site.isStepped && feed.hasCounted() && (kind == Kind.MISSED || kind == Kind.IN_DOUBT);
    feed.note(kind, why);
    reason = why;
  }

  void keepWhile(BooleanSupplier condition, String advice) {
    enter(Phase.KEPT);
    feed.forget();
    staysKept = condition;
    String text = feed.host.name() + ": " + advice + "; see " + HostEvent.HELP;
    site.output.noted(new HostEvent(Kind.KEPT_OUT, feed.host.name(), text, tries.dump(feed.host)));
  }

  private void endEpoch() {
    enter(Phase.WRONG);
    feed.demands.waive(false); // The operator's `live trust` holds for one server only.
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

  /** Lets a kept host, or a suspected one, go on with the server that it has. */
  void readmit(HostKeeper.Look look) {
    if (feed.voter().isOriginal()) {
      registers.set(EPOCH, registers.get(EPOCH) + Note.Voter.ORIGINAL_EPOCHS);
    } else {
      nextEpoch();
    }
    feed.readmit(look);
    enter(Phase.FED);
  }
}
