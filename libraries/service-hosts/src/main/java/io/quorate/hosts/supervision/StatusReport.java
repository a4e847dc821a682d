package io.quorate.hosts.supervision;

import io.quorate.hosts.audit.Audit;
import io.quorate.hosts.driver.HostKeeper.Look;
import io.quorate.hosts.feed.Phase;
import io.quorate.hosts.log.LogEntry;
import io.quorate.hosts.supervision.HostStatus.State;

/** Builds a host's status for the operator, with the reason if the host's replies are ignored. */
final class StatusReport extends HostPart {

  /** The advice in the status of a host that is kept out of service, outside deterministic mode. */
  private static final String REMEDY =
      "; use --deterministic or --request-id, or accept the host with `quorate live trust`";

  private static final String STAYS = "; its server stays until another host has the data";

  private final boolean mustStay;

  StatusReport(HostLife life, boolean mustStay) {
    super(life);
    this.mustStay = mustStay;
  }

  /** {@code seen} is the latest look. {@code conflict} says why the log cannot be fed, if so. */
  HostStatus of(Look seen, boolean isServed, String conflict) {
    if (!conflict.isEmpty()) {
      return status(State.KEPT_OUT, 0, "its switch cannot feed it: " + conflict, false);
    }
    long read = isFed() ? feed.read() : 0;
    State state = isServed ? state(seen) : State.NOT_SERVED;
    String why =
        switch (state) {
          case IN_STEP -> "";
          case NOT_SERVED -> "its switch is not a learner";
          case DOWN -> "no server listens on port " + site.fabric.service().udpPort();
          case GIVEN_UP ->
              "the packet log no longer reaches back to its first request, and no state is saved";
          case OUT_OF_STEP ->
              life.reason() + (keeper.canRestart() ? "" : "; restart its server, empty");
          case SILENT -> life.reason();
          case KEPT_OUT -> life.reason() + (site.isStepped ? "" : REMEDY);
          case CATCHING_UP -> awaited();
        };
    return status(
        state, read, why, isFed() && feed.isIdle() && feed.fatalSearch.fatalStep() == read + 1);
  }

  private HostStatus status(State state, long read, String why, boolean isHalted) {
    long behind = Math.max(0, feed.log.requests() - read);
    LogEntry.Clock clock = feed.log.clock();
    int revision = clock == null ? 0 : clock.revision();
    Audit audit = feed.seat.audit;
    boolean isChecked = isFed() && audit.unshown() == 0 && audit.next() >= feed.readAt();
    return new HostStatus(host.name(), state, read, behind, why, revision, isHalted, isChecked);
  }

  private String awaited() {
    if (feed.packets.hasGap()) {
      return "its switch lacks packets";
    } else if (awaitsState() && !starting.areReady()) {
      return "it waits for the files of a restart";
    }
    return life.phase() == Phase.EMPTY && !feed.awaited().isEmpty()
        ? feed.awaited()
        : life.reason() + (mustStay ? STAYS : "");
  }

  private State state(Look seen) {
    if (isFed()) {
      boolean isBehind = feed.packets.hasGap() || !feed.isInStep();
      return life.isSilent() ? State.SILENT : isBehind ? State.CATCHING_UP : State.IN_STEP;
    } else if (life.phase() == Phase.KEPT) {
      return State.KEPT_OUT;
    } else if (!starting.areReady() || feed.log.restart() != null) {
      return State.CATCHING_UP;
    } else if (seen.socket() == 0) {
      return State.DOWN;
    } else if (states.origin() == null && (!states.canSave() || shelf.copy().isSearchLong())) {
      return State.GIVEN_UP;
    }
    // The next look may keep the host out, so the user must not be asked for a restart before it.
    boolean needsRestart = life.phase() == Phase.WRONG && !life.tries.awaitsLook() && !mustStay;
    return needsRestart ? State.OUT_OF_STEP : State.CATCHING_UP;
  }
}
