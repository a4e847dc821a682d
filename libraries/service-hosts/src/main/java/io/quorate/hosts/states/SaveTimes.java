package io.quorate.hosts.states;

import io.quorate.hosts.driver.Upkeep;
import io.quorate.hosts.log.LogEntry;
import io.quorate.hosts.log.PacketLog;
import io.quorate.hosts.site.Site;
import io.quorate.hosts.site.Streams;
import io.quorate.hosts.states.SavedStates.State;

/** Decides when a member needs a new saved state. */
public final class SaveTimes {

  /**
   * Images are at most so many times as large as the log between them, unless the user limits that.
   */
  private static final int IMAGE_BYTES_PER_LOG_BYTE = 4;

  /** An idle server's log hardly grows, but a replay must fire all its timers again. */
  private static final long IMAGE_INTERVAL_NS = 3_600_000 * Site.MS;

  /** A cut that has led to no state after so long is proposed again. */
  private static final int CUT_PATIENCES = 5;

  private static final int OVERDUE_RESTS = 2;

  private final Site site;
  private final PacketLog log;
  private final SavedStates states;

  /** Some host, here or elsewhere, waits for a state at this offset or later. */
  private long least;

  /** Another member could use a state at this offset or later, but can do without. */
  private long wished;

  /**
   * The offset behind the latest cut. One whose save has failed counts too: clients pay for each.
   */
  private long cut;

  /** No further cut is proposed before this time. */
  private long cutNs = Long.MIN_VALUE;

  /** When the last save ended, and how long all members need for one such save each. */
  private long savedNs;

  private long restNs;

  /** The newest image, its size, and the log's time at it or 0. */
  private State image = State.EMPTY;

  private long imageBytes;
  private long imageNs;

  SaveTimes(Site site, PacketLog log, SavedStates states) {
    this.site = site;
    this.log = log;
    this.states = states;
  }

  void wish(long offset) {
    wished = Math.max(wished, offset);
  }

  public boolean isWished(long offset) {
    return Math.max(states.newest().offset(), log.base()) < wished && offset >= wished;
  }

  /** About how long it takes to save, copy and load a server's image of the latest size. */
  public long tripNs() {
    return site.setup.keeper().imageTripNs(imageBytes);
  }

  void want(long offset) {
    least = Math.max(least, offset);
  }

  /** True if a host that has got the log up to this offset should be saved. */
  public boolean isDue(long offset) {
    return (intervals(offset) >= 1 && isRested(1)) || isWanted(offset) || isWished(offset);
  }

  /**
   * True if an image should be taken even though some host is not healthy. Healthy ones have had
   * their turns by then.
   */
  public boolean isOverdue(long offset) {
    return (intervals(offset) >= 2 && isRested(OVERDUE_RESTS)) || isWanted(offset);
  }

  /** A save that began at this time has ended. */
  public void saved(long begunNs) {
    savedNs = site.nowNs();
    restNs = states.areImages() ? site.members * (savedNs - begunNs) : 0;
  }

  private boolean isRested(int rests) {
    return restNs == 0 || site.nowNs() - savedNs >= rests * restNs;
  }

  /** True if the log exceeds its size for lack of a newer state. */
  public boolean isFarOverdue(long offset) {
    return offset - states.newest().offset() >= site.setup.logBytes() && intervals(offset) >= 2;
  }

  public boolean isWanted(long offset) {
    return states.newest().offset() < least && offset >= least;
  }

  /** How many intervals between saves have passed since the newest state. */
  private long intervals(long offset) {
    long bytes = offset - Math.max(states.newest().offset(), Math.max(cut, log.base()));
    if (!states.areImages()) {
      // Members differ in how full they let the log get, so that they do not all pause a host at
      // once.
      return bytes / (site.setup.logBytes() / 16 * (5 + site.node % 4));
    }
    measureNewestImage();
    long intervalBytes =
        Math.max(site.setup.keeper().imageIntervalBytes(), imageBytes / IMAGE_BYTES_PER_LOG_BYTE);
    if (site.setup.upkeep().storage() != Upkeep.Storage.DISK) {
      intervalBytes = Math.min(intervalBytes, site.setup.logBytes() / 3);
    }
    LogEntry.Clock now = log.clock();
    long ageNs = now == null || imageNs == 0 || bytes <= 0 ? 0 : now.timeNs() - imageNs;
    return Math.max(bytes / intervalBytes, ageNs / IMAGE_INTERVAL_NS);
  }

  private void measureNewestImage() {
    if (image.offset() != states.newest().offset()) {
      image = states.newest();
      imageBytes = site.setup.files().size(states.file(image));
      imageNs = 0;
    }
    LogEntry.Clock then = imageNs == 0 ? log.clockAt(Math.max(image.offset(), log.base())) : null;
    imageNs = then == null ? imageNs : then.timeNs();
  }

  /** Asks for a place in the log at which no connection is open, unless it has just done so. */
  public void proposeCut() {
    LogEntry.Clock clock = log.clock();
    if (clock != null && site.nowNs() >= cutNs) {
      cutNs = site.nowNs() + CUT_PATIENCES * site.patienceNs;
      Streams.proposeCut(site, clock, log.end());
    }
  }

  /** A host has come to a cut before this offset; true if its state there would be the newest. */
  public boolean reachedCut(long offset) {
    cut = Math.max(cut, offset);
    return offset > states.newest().offset();
  }

  /** True if a save is due, and the log since the last state will soon exceed its limit. */
  public boolean isPressing(long offset) {
    long bytes = offset - Math.max(states.newest().offset(), log.base());
    return bytes >= site.setup.logBytes() / 4 * 3 && intervals(offset) >= 1;
  }
}
