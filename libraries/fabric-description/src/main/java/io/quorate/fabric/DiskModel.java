package io.quorate.fabric;

import io.quorate.base.file.Entry;
import io.quorate.base.file.Fields;
import io.quorate.base.file.Units;
import io.quorate.paxos.Durability;
import java.util.List;

/**
 * The disk that each member of a durable group has.
 *
 * @param sync how long it takes to make durable what was written
 * @param capacityBytes room for the log and one checkpoint more
 */
public record DiskModel(Latency sync, long capacityBytes) {

  public DiskModel {
    Checks.within("disk capacity in bytes", capacityBytes, 1, Long.MAX_VALUE);
  }

  /**
   * A solid-state disk: 50 to 200 microseconds per sync, and 512 MiB, which holds three checkpoints
   * of a full window of packets.
   */
  public static final DiskModel DEFAULT =
      new DiskModel(new Latency.Uniform(50_000, 200_000), 1L << 29);

  private static final long CAPACITY_MIN = 1 << 16;
  private static final long CAPACITY_MAX = 1L << 30;

  /** Reads {@code disk:} in the {@code paxos:} table of a fabric file. */
  static DiskModel read(Fields group, Durability durability) {
    Entry given = group.get("disk");
    if (given == null) {
      return DEFAULT;
    }
    if (durability == Durability.VOLATILE) {
      throw given.bad(
          "volatile members have no disks", "remove it, or write \"durability: durable\"");
    }
    Fields fields = given.fields("a disk", List.of("sync", "capacity"));
    Entry sync = fields.get("sync");
    Entry capacity = fields.get("capacity");
    return new DiskModel(
        sync == null ? DEFAULT.sync : LinkFields.latency(sync),
        capacity == null
            ? DEFAULT.capacityBytes
            : Units.bytes(capacity, CAPACITY_MIN, CAPACITY_MAX));
  }
}
