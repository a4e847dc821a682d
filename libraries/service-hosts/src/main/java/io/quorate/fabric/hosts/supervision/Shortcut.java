package io.quorate.fabric.hosts.supervision;

import io.quorate.fabric.hosts.feed.Feed;
import io.quorate.fabric.hosts.log.PacketLog;
import io.quorate.fabric.hosts.site.Site;
import io.quorate.fabric.hosts.states.Shelf;

/**
 * Decides when a host gives up a long replay for a new image of another host. Busy clients add
 * steps nearly as fast as a replay takes them, so the image is often the quicker way back.
 */
public final class Shortcut {

  /** Loading is about this part of an image's trip. */
  private static final int LOAD_PARTS = 3;

  private final Site site;
  private final ReplayWarnings warnings;
  private final Feed feed;
  private final PacketLog log;
  private final Shelf shelf;
  private final ReplayPace pace;

  /** The shortcuts since the host was last in step. Each quadruples what the next one must save. */
  private int taken;

  Shortcut(
      Site site, ReplayWarnings warnings, Feed feed, PacketLog log, Shelf shelf, ReplayPace pace) {
    this.site = site;
    this.warnings = warnings;
    this.feed = feed;
    this.log = log;
    this.shelf = shelf;
    this.pace = pace;
  }

  /** True if a new image would be here before the replay ends. */
  public boolean isWanted() {
    return savedNs(log.requests()) > shelf.times().tripNs();
  }

  /** True if the host should begin again with the member's newest image. */
  boolean take() {
    boolean pays =
        savedNs(shelf.states().newest().requests()) > shelf.times().tripNs() / LOAD_PARTS;
    taken = pays ? taken + 1 : feed.isInStep() ? 0 : taken;
    return pays;
  }

  /** The time of the replay up to this step; 0 for a server that must not be replaced. */
  private long savedNs(long step) {
    boolean mayRestart =
        shelf.states().areImages()
            && shelf.states().canSave()
            && !feed.isInStep()
            && !feed.voter().isOriginal()
            && site.setup.keeper().canRestart()
            && !warnings.doesReplayFail();
    return mayRestart ? ((step - feed.read()) * pace.requestNs()) >> (2 * taken) : 0;
  }
}
