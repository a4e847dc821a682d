package io.quorate.hosts.log;

/**
 * Lets the replica of a fabric on disks install a snapshot only once the packet log has synced the
 * slots that the snapshot skips.
 *
 * <p>A snapshot holds no packets, and yet a replica that has installed one counts as a copy of
 * those slots. Other members then give up their votes for the slots. Without the gate, the sender
 * could have the only copy of answered requests, and one lost disk would end the service.
 */
public final class SnapshotGate {

  private final OrderedPackets packets;

  /** The first slot after the newest snapshot that was offered. */
  private long offered;

  private long syncingBelow;
  private long syncedBelow;

  public SnapshotGate(OrderedPackets packets) {
    this.packets = packets;
  }

  /**
   * True if the packet log has synced all slots below this one, so the replica may install a
   * snapshot up to there. Otherwise the missing packets are first fetched from other switches.
   */
  public boolean allows(long slot) {
    offered = Math.max(offered, slot);
    packets.reached(new LogEntry.Position(slot, 0));
    return slot <= syncedBelow;
  }

  public void pump() {
    if (syncingBelow < offered && packets.log.next().slot() >= offered) {
      long logged = packets.log.next().slot();
      syncingBelow = logged;
      packets.secure(() -> syncedBelow = logged);
    }
  }
}
