package io.quorate.fabric.hosts.supervision;

import io.quorate.fabric.hosts.driver.HostKeeper.Look;
import io.quorate.fabric.hosts.feed.Feed;
import io.quorate.fabric.hosts.site.Site;
import io.quorate.fabric.hosts.states.Shelf;
import io.quorate.fabric.hosts.supervision.HostStatus.State;

/** Builds a host's status for the operator, with the reason if the host's replies are ignored. */
final class StatusReport {

  /** The advice in the status of a host that is kept out of service, outside deterministic mode. */
  private static final String REMEDY =
      "; use --deterministic or --request-id, or accept the host with `quorate live trust`";

  private final HostLife life;
  private final Feed feed;
  private final Site site;
  private final Shelf shelf;
  private final StartingFiles starting;

  StatusReport(HostLife life, Shelf shelf, StartingFiles starting) {
    this.life = life;
    this.feed = life.feed;
    this.site = feed.site;
    this.shelf = shelf;
    this.starting = starting;
  }

  /**
   * Builds the host's status from {@code seen}, the latest inspection of its server. {@code hasGap}
   * is true while the switch's packet log has missing entries.
   */
  HostStatus of(Look seen, boolean isServed, boolean hasGap) {
    long read = life.phase() == Phase.FED ? feed.read() : 0;
    long behind = Math.max(0, feed.log.requests() - read);
    State state = isServed ? state(seen, hasGap) : State.NOT_SERVED;
    String awaited = awaited();
    String why =
        switch (state) {
          case IN_STEP -> "";
          case NOT_SERVED -> "its switch is not a learner";
          case DOWN -> "no server listens on port " + site.fabric.service().udpPort();
          case GIVEN_UP ->
              "the packet log no longer reaches back to its first request, and no state is saved";
          case OUT_OF_STEP ->
              life.reason()
                  + (site.setup.keeper().canRestart() ? "" : "; restart its server, empty");
          case SILENT -> life.reason();
          case KEPT_OUT -> life.reason() + (site.isStepped ? "" : REMEDY);
          case CATCHING_UP ->
              hasGap ? "its switch lacks packets" : awaited.isEmpty() ? life.reason() : awaited;
        };
    boolean isHalted =
        life.phase() == Phase.FED && feed.isIdle() && feed.fatalSearch.fatalStep() == read + 1;
    return new HostStatus(life.host.name(), state, read, behind, why, 0, isHalted);
  }

  private String awaited() {
    if (feed.seat.heldAt() >= 0) {
      return "it must first show that it agrees with the host that has voted alone";
    }
    if (life.awaitsState() && !starting.areReady()) {
      return "it waits for the files of a restart";
    }
    return life.phase() == Phase.EMPTY ? feed.awaited() : "";
  }

  private State state(Look seen, boolean hasGap) {
    if (life.phase() == Phase.FED) {
      boolean isBehind = hasGap || !feed.isInStep();
      return life.isSilent() ? State.SILENT : isBehind ? State.CATCHING_UP : State.IN_STEP;
    }
    if (life.phase() == Phase.KEPT) {
      return State.KEPT_OUT;
    }
    if (!starting.areReady() || feed.log.restart() != null) {
      return State.CATCHING_UP;
    }
    if (seen.socket() == 0) {
      return State.DOWN;
    }
    if (shelf.states().origin() == null
        && (!shelf.states().canSave() || shelf.copy().isSearchLong())) {
      return State.GIVEN_UP;
    }
    // The next look may keep the host out, so the user must not be asked for a restart before it.
    boolean needsRestart = life.phase() == Phase.WRONG && !life.tries.awaitsLook();
    return needsRestart ? State.OUT_OF_STEP : State.CATCHING_UP;
  }
}
