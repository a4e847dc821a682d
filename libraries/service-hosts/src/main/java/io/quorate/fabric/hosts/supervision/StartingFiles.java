package io.quorate.fabric.hosts.supervision;

import io.quorate.fabric.hosts.log.PacketLog;
import io.quorate.fabric.hosts.log.Restart;
import io.quorate.fabric.hosts.site.Site;
import io.quorate.fabric.hosts.states.ServerFiles;

/** Says with which files a member's new servers start. */
public final class StartingFiles {
  /** How long a restart waits for the fabric to stop. After that, the new servers start anyway. */
  private static final long HELD_NS = 60_000 * Site.MS;

  final ServerFiles stored;
  private final Site site;
  private final PacketLog log;

  /** The log's end when this process began. */
  private final long openedAt;

  /** Since when the present restart has had enough copies of its files. */
  private long storedNs = Long.MAX_VALUE;

  public StartingFiles(Site site, PacketLog log, ServerFiles stored) {
    this.site = site;
    this.log = log;
    this.stored = stored;
    this.openedAt = log.end();
  }

  /** Notes when enough members have stored a restart's files. Call after the log has grown. */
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

  /** False while new servers must wait for the files, or for the fabric's next start. */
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
