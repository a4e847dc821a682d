package io.quorate.hosts.states;

import io.quorate.hosts.driver.HostEvent;
import io.quorate.hosts.driver.Upkeep;
import io.quorate.hosts.log.OrderedPackets;
import io.quorate.hosts.log.PacketLog;
import io.quorate.hosts.log.Restart;
import io.quorate.hosts.site.Site;

/**
 * Decides which entries must stay in a member's packet log although it is full, and warns when the
 * log or its disk has no more room.
 *
 * <p>If servers can be saved, the log reaches back to the second newest saved state. So the member
 * can rebuild a server by itself, even if the newest state is damaged.
 */
public final class Retention {

  private final Site site;
  private final OrderedPackets packets;
  private final PacketLog log;
  private final SavedStates states;
  private final ServerFiles files;
  private final Upkeep upkeep;

  /** True if the log could rebuild no server when it was opened, however long it might grow. */
  private final boolean hadOverflowed;

  private boolean hasWarnedOfFullLog;
  private boolean hasWarnedOfOverflow;
  private boolean wasDiskFull;

  /**
   * After a halt, nothing leaves the log until it has reached this offset, so that the hosts can
   * catch up.
   */
  private long heldUntil;

  public Retention(Site site, OrderedPackets packets, Shelf shelf) {
    this.site = site;
    this.packets = packets;
    this.log = packets.log;
    this.states = shelf.states();
    this.files = shelf.files();
    this.upkeep = site.setup.upkeep();
    this.hadOverflowed = log.start() > log.base() && !SavedStates.existIn(site.setup.files());
    log.keepFrom(neededFrom());
  }

  /**
   * Trims the log, and warns if room is short.
   *
   * @param isHalted true while the servers wait before a fatal request, or for a late reply.
   *     Clients' retries then fill the log
   */
  public void pump(boolean hasHosts, boolean isHalted) {
    heldUntil = isHalted ? log.end() + site.setup.logBytes() : heldUntil;
    long neededFrom = log.end() < heldUntil && states.origin() != null ? 0 : neededFrom();
    log.keepFrom(neededFrom);
    log.dropBelow(Math.min(neededFrom, Math.min(files.provedBase(), derivableFrom())));
    if (hasHosts && !hasWarnedOfOverflow && mayOverflow(neededFrom)) {
      warnOfFullLog();
    }
    if (packets.isDiskFull() && !wasDiskFull) {
      site.note(
          HostEvent.Kind.DISK_FULL,
          "",
          "the disk of %s is full, so its hosts get no requests until it has room; no data is lost"
              .formatted(site.switchName));
    }
    wasDiskFull = packets.isDiskFull();
  }

  /** CRIU may be there, and yet fail to save this server. */
  private boolean mayOverflow(long neededFrom) {
    return states.canSave()
        ? states.areImages()
            && !upkeep.isOnDisk()
            && states.newest().offset() == 0
            && log.end() - log.start() > memoryBytes() / 3 * 2
        : neededFrom > log.base();
  }

  private long memoryBytes() {
    return Math.max(site.setup.logBytes(), site.setup.keeper().memoryLogBytes());
  }

  private long neededFrom() {
    boolean hasOverflowed = hadOverflowed && log.start() > log.base();
    if (!states.canSave() && (upkeep.storage() != Upkeep.Storage.DISK || hasOverflowed)) {
      Restart restart = log.restart();
      return restart == null ? Long.MAX_VALUE : restart.point();
    }
    long fallback = states.canSave() ? states.fallback().offset() : 0;
    long needed = Math.min(Math.max(fallback, files.provedBase()), derivableFrom());
    return upkeep.isOnDisk() ? needed : Math.max(needed, log.end() - memoryBytes());
  }

  /**
   * The oldest log offset that must be kept so that, after a power cut, the switch can still tell
   * clients' retries from new requests.
   */
  private long derivableFrom() {
    return log.synced() - packets.retryReachBytes();
  }

  private void warnOfFullLog() {
    boolean hasOverflowed = log.start() > log.base();
    if (hasOverflowed
        || (!hasWarnedOfFullLog && log.end() - log.base() > site.setup.logBytes() / 3 * 2)) {
      hasWarnedOfFullLog = true;
      hasWarnedOfOverflow = hasOverflowed;
      site.note(
          HostEvent.Kind.LOG_FULL,
          "",
          (hasOverflowed
                  ? "the packet log has overflowed, so"
                  : "the packet log is two thirds full; once it overflows,")
              + " a host that fails cannot come back without --save and --load (docs/run/services.md), images or a disk");
    }
  }
}
