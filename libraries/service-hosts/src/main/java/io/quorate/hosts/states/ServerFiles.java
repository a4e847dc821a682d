package io.quorate.hosts.states;

import io.quorate.hosts.driver.HostFiles;
import io.quorate.hosts.log.FileSync;
import io.quorate.hosts.log.NumberedFiles;
import io.quorate.hosts.log.OrderedPackets;
import io.quorate.hosts.log.PacketLog;
import io.quorate.hosts.log.Restart;
import java.util.Iterator;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;

/**
 * A member's archives of one server's data files, made in order to restart all servers from those
 * files. Every later server starts from the archive, so the archive replaces the log up to the
 * offset at which it was made.
 */
public final class ServerFiles {
  private static final String PREFIX = "files1-";

  private final NumberedFiles names;
  private final PacketLog log;
  private final FileSync sync;

  /**
   * The log offsets at which this switch's archives of server files were saved. {@code stored}
   * lists the archives that are also synced to disk.
   */
  private final NavigableSet<Long> present;

  private final Set<Long> stored = new TreeSet<>();

  /**
   * Identifies, by its log offset, an archive of server files that failed to unpack and must be
   * fetched again; 0 for none.
   */
  private long suspect;

  /** The log offset of the newest saved files from which servers are known to work. */
  private long proved;

  ServerFiles(HostFiles files, OrderedPackets packets) {
    this.names = new NumberedFiles(files, PREFIX);
    this.log = packets.log;
    this.sync = packets.sync;
    this.present = new TreeSet<>(names.list());
    present.forEach(this::storeAfterSync);
  }

  /** Deletes the archives of a server's data files that were made at this log offset or later. */
  public static void dropFrom(HostFiles files, long offset) {
    NumberedFiles names = new NumberedFiles(files, PREFIX);
    names.list().tailSet(offset).forEach(names::delete);
  }

  public String file(long point) {
    return names.name(point);
  }

  /**
   * True if the files saved at this log offset would outlast a power cut. The offset 0 stands for
   * the initial files, which are always there.
   */
  public boolean has(long point) {
    return point == 0 || stored.contains(point);
  }

  public long bytes() {
    return present.stream().mapToLong(each -> names.files().size(file(each))).sum();
  }

  /**
   * Installs a synced temporary file as the archive of a server's data files for this log offset.
   */
  public void adopt(String draft, long point) {
    names.files().rename(draft, file(point));
    present.add(point);
    suspect = 0;
    storeAfterSync(point);
  }

  private void storeAfterSync(long point) {
    sync.then(() -> {
      if (present.contains(point)) {
        stored.add(point);
      }
    });
  }

  /**
   * Records whether the archive of a server's data files from this log offset could be unpacked. A
   * bad archive stays on disk until a copy from another switch replaces it.
   */
  public void unpacked(long point, boolean isSuccess) {
    suspect = isSuccess ? 0 : point;
  }

  /**
   * The log offset that identifies the archive of a server's data files which this member lacks and
   * must fetch from another member; 0 if none is missing.
   */
  long lacked() {
    Restart restart = log.restart();
    long point = restart == null ? log.base() : restart.point();
    return present.contains(point) && point != suspect ? 0 : point;
  }

  /**
   * The log offset of the newest archive of data files from which servers have run successfully. No
   * replay needs the log before this offset.
   */
  long provedBase() {
    return proved;
  }

  /**
   * Deletes the archives of servers' data files that are no longer needed: those of cancelled
   * restarts and, once the newly restarted servers work, those of earlier restarts.
   */
  public void deleteUnused(boolean doServersWork) {
    long base = log.base();
    proved = doServersWork && has(base) ? Math.max(proved, base) : proved;
    Restart restart = log.restart();
    // Keep any archive that was saved at an offset beyond the log's present end. A power cut may
    // have cut off the log entries that refer to the archive.
    long decidedBelow = log.clock() == null ? 0 : restart == null ? log.end() : restart.point();
    for (Iterator<Long> all = present.iterator(); all.hasNext(); ) {
      long point = all.next();
      if (point < proved || (point > base && point < decidedBelow)) {
        names.delete(point);
        stored.remove(point);
        all.remove();
      }
    }
  }
}
