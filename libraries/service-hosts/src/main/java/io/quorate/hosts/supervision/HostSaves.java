package io.quorate.hosts.supervision;

import io.quorate.hosts.driver.HostEvent;
import io.quorate.hosts.driver.HostKeeper.Look;
import io.quorate.hosts.site.Backoff;
import io.quorate.hosts.site.Note.Health;
import io.quorate.hosts.site.Site;
import io.quorate.hosts.states.SaveTimes;
import io.quorate.hosts.states.SaveTurns.Needs;
import io.quorate.hosts.states.SavedStates;
import io.quorate.hosts.states.SavedStates.State;
import org.jspecify.annotations.Nullable;

/**
 * Pauses one host's feed, has its server's state taken, and keeps that once it is durable and
 * checked.
 */
final class HostSaves extends HostPart {

  /** CRIU cannot save some servers at all, and each try pauses a host. */
  private static final long IMAGE_PAUSE_MAX_NS = 3_600_000 * Site.MS;

  private enum Stage {
    NONE,
    /** The feed waits until the server is idle. */
    DRAINING,
    TAKING,
    /** The server goes on, while its file is completed and synced. */
    FINISHING
  }

  private final Backoff backoff;
  private final String draft;

  private Stage stage = Stage.NONE;

  /** A finished state, which is kept once the audit has passed it. */
  private @Nullable State unchecked;

  private boolean isDistrusted;
  private boolean hasFailed;
  private long takenAt;
  private long begunNs;
  private long pausedNs;

  HostSaves(HostLife life) {
    super(life);
    this.backoff = states.areImages() ? new Backoff(site, IMAGE_PAUSE_MAX_NS) : calls.backoff;
    this.draft = SavedStates.draft(host);
  }

  boolean isUnderWay() {
    return stage != Stage.NONE;
  }

  /** True if the latest attempt to save the server's state has failed. */
  boolean hasFailed() {
    return hasFailed;
  }

  /** True while the host must get no new request. */
  boolean isPaused() {
    return stage == Stage.DRAINING || stage == Stage.TAKING;
  }

  /**
   * Call while the host is fed.
   *
   * @param mayBegin false while another local host is saved or loaded
   * @param local how this member's hosts are
   */
  void pump(boolean mayBegin, Health local) {
    boolean isFit =
        mayBegin
            && stage == Stage.NONE
            && states.canSave()
            && isOfPresentServers()
            && !life.isSilent()
            && feed.seat.audit.unshown() == 0
            && backoff.isOver();
    boolean isDue = isFit && shelf.times().isDue(feed.sent());
    if (site.hasStreams && !states.areImages()) {
      saveAtCuts(isFit, isDue);
    } else if (isDue && (!states.areImages() || hasTurn(local))) {
      stage = Stage.DRAINING;
    }
    if (!isOfPresentServers()) {
      cancel();
    }
    if (stage == Stage.DRAINING && feed.isIdle() && !calls.isBusy()) {
      take();
    }
  }

  /**
   * True if the log needs a newer state, no member has supplied one, and only a replay can give
   * this host a server that may be saved. All other hosts are then in step, and the last original
   * is never given up.
   */
  boolean needsReplay(Health local) {
    return feed.seat.audit.unshown() > 0
        && states.canSave()
        && shelf.times().isPressing(feed.sent())
        && local == Health.FINE
        && isOfPresentServers()
        && keeper.canRestart()
        && states.origin() != null
        && !life.warnings.failure().isOn()
        && (!feed.voter().isOriginal() || feed.seat.audit.knowsOtherOriginal())
        && shelf.turns().tryToBegin(Needs.ALL);
  }

  /** False during a restart from files, and until the new server has been sent an entry. */
  private boolean isOfPresentServers() {
    return feed.log.restart() == null && (feed.base() == 0 || feed.sent() > feed.base());
  }

  private boolean hasTurn(Health local) {
    SaveTimes times = shelf.times();
    long offset = feed.sent();
    Needs needs =
        times.isOverdue(offset) ? Needs.NONE : times.isWished(offset) ? Needs.SOME : Needs.ALL;
    // A pause would set a host that is behind back further.
    boolean isReady =
        feed.isInStep()
            || (feed.hasCounted() && (times.isWanted(offset) || times.isFarOverdue(offset)));
    return isReady
        && (needs != Needs.ALL || local == Health.FINE)
        && shelf.turns().tryToBegin(needs);
  }

  /**
   * The user's state cannot hold connections, so the log resets them all first. Every member saves
   * at such a cut, whoever has proposed it, so that clients need not bear one for each.
   */
  private void saveAtCuts(boolean isFit, boolean isDue) {
    if (feed.isAtCut() && shelf.times().reachedCut(feed.sent())) {
      stage = isFit ? Stage.DRAINING : stage;
    } else {
      cancel();
    }
    if (isDue && stage == Stage.NONE && feed.isInStep()) {
      shelf.times().proposeCut();
    }
  }

  /** Gives up a save that has not begun. */
  private void cancel() {
    stage = stage == Stage.DRAINING ? Stage.NONE : stage;
  }

  /** The server was found wrong, and may have been so when its state was taken. */
  void distrust() {
    isDistrusted = true;
  }

  private void take() {
    State state = new State(feed.sent(), feed.read());
    stage = Stage.TAKING;
    takenAt = state.offset();
    isDistrusted = false;
    begunNs = site.nowNs();
    site.setup.files().delete(draft);
    Runnable check = () -> calls.look(look -> taken(state, look));
    keeper.save(host, draft, calls.answer(failure -> after(failure, check)));
  }

  /** The state is good only if it is still the same server's. */
  private void taken(State state, Look look) {
    if (!isFed() || look.socket() != feed.socket()) {
      end();
      return;
    }
    stage = Stage.FINISHING;
    pausedNs = site.nowNs() - begunNs;
    feed.ignoreTrafficSoFar(look);
    Runnable sync = () -> states.sync(draft, () -> unchecked = state);
    keeper.finishSave(host, draft, calls.answerBeside(failure -> after(failure, sync)));
  }

  /** Call before the host can get a new server. A state that no audit will pass is given up. */
  void follow() {
    if (!isFed() || life.isSilent()) {
      cancel();
    }
    isDistrusted |= !isFed() && !feed.seat.audit.hasPassed(takenAt);
    isDistrusted |= feed.seat.audit.unshown() > 0;
  }

  /** Call often. */
  void finish() {
    State state = unchecked;
    if (state != null && (isDistrusted || feed.seat.audit.isChecked(state.offset()))) {
      unchecked = null;
      keep(state);
    }
  }

  private void keep(State state) {
    if (!isDistrusted) {
      String text = "was saved after request " + state.requests();
      if (states.areImages()) {
        text +=
            " (an image of %s bytes in %s ms, with a pause of %s ms)"
                .formatted(
                    site.setup.files().size(draft),
                    (site.nowNs() - begunNs) / Site.MS,
                    pausedNs / Site.MS);
        backoff.forget();
      }
      states.adopt(draft, state);
      shelf.times().saved(begunNs);
      hasFailed = false;
      feed.note(HostEvent.Kind.SAVED, text);
    }
    end();
  }

  private void after(String failure, Runnable next) {
    if (failure.isEmpty()) {
      next.run();
    } else {
      end();
      backoff.extend();
      hasFailed = true;
      calls.report("saved", failure);
    }
  }

  private void end() {
    stage = Stage.NONE;
    site.setup.files().delete(draft);
  }
}
