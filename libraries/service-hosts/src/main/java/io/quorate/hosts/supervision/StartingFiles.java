package io.quorate.hosts.supervision;

import io.quorate.hosts.log.PacketLog;
import io.quorate.hosts.log.Restart;
import io.quorate.hosts.site.Site;
import io.quorate.hosts.states.ServerFiles;

/** Decides which archive of saved data files a switch's new servers start from, and when. */
public final class StartingFiles {
  /** A restart at the fabric's next start waits so long for the fabric to stop. */
  private static final long HELD_NS = 60_000 * Site.MS;

  final ServerFiles stored;
  private final Site site;
  private final PacketLog log;

  /** The offset at which the packet log ended when this switch's process started. */
  private final long openedAt;

  /** Since when enough members have the files of the restart; the longest until then. */
  private long storedNs = Long.MAX_VALUE;

  public StartingFiles(Site site, PacketLog log, ServerFiles stored) {
    this.site = site;
    this.log = log;
    this.stored = stored;
    this.openedAt = log.end();
  }

  /** Call whenever the log has grown. */
  void follow() {
    Restart restart = log.restart();
    storedNs =
        restart != null && restart.isStored() ? Math.min(storedNs, site.nowNs()) : Long.MAX_VALUE;
  }

  /** The log offset at which the files for new servers were saved; 0 for the initial files. */
  long point() {
    Restart restart = log.restart();
    return restart == null ? log.base() : restart.point();
  }

  /** True if this switch has the new servers' files, and the restart is not held back. */
  boolean areReady() {
    Restart restart = log.restart();
    boolean isHeld =
        restart != null
            && restart.plan().isHeld()
            && restart.point() >= openedAt
            && storedNs > site.nowNs() - HELD_NS;
    return !isHeld && stored.has(point());
  }

  /** True if a server that has started with the files saved at this log offset may keep running. */
  boolean allow(long base) {
    return base == log.base() || base == point();
  }
}
