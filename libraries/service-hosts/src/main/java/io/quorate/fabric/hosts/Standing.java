package io.quorate.fabric.hosts;

import static io.quorate.fabric.hosts.HostRegisters.Field.EPOCH;
import static io.quorate.fabric.hosts.HostRegisters.Field.PHASE;

import io.quorate.fabric.Host;
import io.quorate.fabric.hosts.HostEvent.Kind;
import java.util.function.LongSupplier;

/**
 * Whether one local host counts, and why not. An unmodified server cannot undo a request, so the
 * only way back from a wrong state is an empty server, which is loaded and fed the log.
 *
 * <pre>
 *   EMPTY ──► (load) ──► FED ──► WRONG ──► (restart) ──► EMPTY
 *                        ▲ │       │ ▲
 *                (trust) │ ▼       ▼ │ (resync, or the server ends)
 *                        └─── KEPT ──┘
 * </pre>
 */
@SuppressWarnings("EnumOrdinal") // The phase is kept in a register.
final class Standing {

  enum Phase {
    /** The server, once it listens, has had no request. */
    EMPTY,
    FED,
    /** The server's state is wrong or unknown. */
    WRONG,
    /** It is wrong, but a restart would not help, or might lose writes. */
    KEPT
  }

  final Host host;
  final Feed feed;
  final HostRegisters registers;
  final Disagreements disagreements;
  private final Site site;
  private final Runnable setback;
  private Phase phase;
  private long phaseNs;

  /** Why the host does not count; empty if it does. */
  private String reason = "";

  /** While it is silent, the last request that it had read; otherwise -1. */
  private long silentAt = -1;

  /** When a host that is kept may be restarted. */
  private LongSupplier keptUntilNs = () -> Long.MAX_VALUE;

  /** {@code setback} is called when the host falls silent or stops counting. */
  Standing(Site site, Host host, Feed feed, HostRegisters registers, Runnable setback) {
    this.site = site;
    this.host = host;
    this.feed = feed;
    this.registers = registers;
    this.setback = setback;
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

  boolean isSilent() {
    return silentAt >= 0;
  }

  void enter(Phase next) {
    phase = next;
    phaseNs = site.nowNs();
    silentAt = -1;
    registers.set(PHASE, next.ordinal());
  }

  /**
   * A failed proof is judged at the next look. A switch that restarts sooner must not forget it.
   */
  static void storeFailure(Feed feed) {
    feed.registers.set(PHASE, (feed.voter().isOriginal() ? Phase.KEPT : Phase.WRONG).ordinal());
  }

  /** Takes the feed's progress; true if the host has just come back. */
  boolean follow() {
    if (feed.isCutOff()) {
      fallSilent("cannot be sent anything: its port is down or full, or has no flow");
    } else if (isSilent() && feed.read() > silentAt) {
      silentAt = -1;
    }
    if (reason.isEmpty() || isSilent() || !feed.isInStep()) {
      return false;
    }
    feed.range.waive(false);
    disagreements.back();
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
    if (mayRestart && (site.nowNs() >= site.refeedFailsUntilNs || !feed.hasCounted())) {
      spoil(kind, why);
    } else {
      leave(
          kind,
          why,
          () ->
              keepUntil(
                  () -> mayRestart ? site.refeedFailsUntilNs : Long.MAX_VALUE,
                  "it may have writes that no other host has, so it is not restarted"));
    }
  }

  /** The edges hear of it last, since a process that dies earlier goes on with the same voter. */
  void leave(Kind kind, String why, Runnable nextPhase) {
    site.note(kind, host.name(), host.name() + " " + why);
    Note withdrawn = new Note.Withdrawn(feed.voter());
    nextPhase.run();
    site.toAllEdges(withdrawn);
    reason = why;
    setback.run();
  }

  void keep(String advice) {
    keepUntil(() -> Long.MAX_VALUE, advice);
  }

  void keepUntil(LongSupplier untilNs, String advice) {
    enter(Phase.KEPT);
    feed.forget();
    keptUntilNs = untilNs;
    String text = host.name() + ": " + advice + "; see " + HostEvent.HELP;
    site.output.noted(new HostEvent(Kind.KEPT_OUT, host.name(), text, disagreements.dump()));
  }

  private void endEpoch() {
    enter(Phase.WRONG);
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
    if (site.nowNs() >= keptUntilNs.getAsLong()) {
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
    enter(Phase.FED);
  }
}
