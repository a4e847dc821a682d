package io.quorate.paxos.catchup;

import io.quorate.paxos.Value;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The values delivered since a snapshot was taken. Fetching a large snapshot takes so long that the
 * window may have moved past them.
 *
 * <p>The log holds as many bytes as the snapshot, and at least {@value #BYTES_LEAST}, and then
 * drops the oldest. If more accumulates during the transfer, the group orders faster than repair
 * can send, and a longer log would not help.
 */
final class TrailingLog {

  private static final int BYTES_LEAST = 1 << 20;

  /** What a value takes besides its bytes. */
  private static final int OVERHEAD_BYTES = 128;

  private final long bytesMax;
  private final NavigableMap<Long, Value> values = new TreeMap<>();
  private final long snapshotSlot;
  private long nextSlot;
  private long bytes;

  /**
   * @param snapshotSlot the first slot that is not in the snapshot
   * @param snapshotBytes length of the snapshot
   * @param since values that have been delivered from that slot on
   */
  TrailingLog(long snapshotSlot, int snapshotBytes, List<Value> since) {
    this.bytesMax = Math.max(BYTES_LEAST, snapshotBytes);
    this.snapshotSlot = snapshotSlot;
    this.nextSlot = snapshotSlot;
    since.forEach(this::delivered);
  }

  /** The value of the next slot was delivered. */
  void delivered(Value value) {
    values.put(nextSlot, value);
    nextSlot += value.slots();
    bytes += size(value);
    while (bytes > bytesMax) {
      bytes -= size(Objects.requireNonNull(values.remove(values.firstKey())));
    }
  }

  private static long size(Value value) {
    return OVERHEAD_BYTES + (long) value.length();
  }

  /** The value of a slot; null if it is not kept. */
  @Nullable Value value(long slot) {
    return values.get(slot);
  }

  /** True if no value after the snapshot has been dropped. */
  boolean isWhole() {
    return nextSlot == snapshotSlot || values.containsKey(snapshotSlot);
  }
}
