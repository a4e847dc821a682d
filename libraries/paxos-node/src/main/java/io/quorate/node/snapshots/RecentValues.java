package io.quorate.node.snapshots;

import io.quorate.node.engine.ByteQueue;
import io.quorate.node.engine.NodeContext;
import io.quorate.paxos.Value;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The values of the latest applied slots, for members that lag. All groups of a node share one
 * budget; a group may exceed its share while the others leave room.
 */
public final class RecentValues {

  private static final int OVERHEAD_BYTES = 96;

  /** Shorter values stay as they are, so that a quiet group needs no chunk. */
  private static final int PACKED_BYTES_MIN = 4 << 10;

  private sealed interface Kept {}

  private record Whole(Value value) implements Kept {}

  /** A value whose bytes are in the queue. */
  private record Packed(long session, long sequence, long position, int length) implements Kept {}

  /** A slot that the range in an earlier slot fills. */
  private record InRange() implements Kept {}

  private static final Kept DROPPED = new Whole(Value.NOOP);

  private final ByteQueue packed = new ByteQueue();
  private final NodeContext node;
  private final long budget;

  /** The entries before {@code head} have been dropped. */
  private List<Kept> values = new ArrayList<>();

  private int head;
  private long firstSlot;
  private long bytes;
  private long reservedBytes;
  private long reservedUntilTick;

  public RecentValues(NodeContext node) {
    this.node = node;
    this.budget = Math.min(node.config().snapshotAfterBytes() / 2, node.config().bufferBytes());
  }

  /** Roughly what a value takes, in memory and in the log. */
  static int size(Value value) {
    return OVERHEAD_BYTES + value.bytes().length;
  }

  long firstSlot() {
    return firstSlot;
  }

  @Nullable Value get(long slot) {
    long offset = slot - firstSlot;
    if (offset < 0 || offset >= values.size() - head) {
      return null;
    }
    return switch (values.get(head + (int) offset)) {
      case Whole(Value value) -> value;
      case InRange _ -> null;
      case Packed(long session, long sequence, long position, int length) ->
          Value.of(session, sequence, packed.get(position, length));
    };
  }

  /** Adds the value of the next slot. */
  public void add(Value value) {
    values.add(
        value.length() < PACKED_BYTES_MIN || value.isChange() || value.isBatch()
            ? new Whole(value)
            : new Packed(
                value.session(), value.sequence(), packed.add(value.bytes()), value.length()));
    for (int slot = 1; slot < value.slots(); slot++) {
      values.add(new InRange());
    }
    int added = size(value) + (value.slots() - 1) * OVERHEAD_BYTES;
    bytes += added;
    node.recentBytes += added;
    if (node.recentBytes > budget) {
      shrinkTo(Math.max(budget / node.groups, bytes - (node.recentBytes - budget)));
    }
  }

  /** Keeps this much regardless of the budget, for a member that is fetching a snapshot. */
  void reserve(long wantedBytes, long untilTick) {
    reservedBytes = Math.min(wantedBytes, node.config().bufferBytes());
    reservedUntilTick = untilTick;
  }

  void shrinkTo(long wantedBytes) {
    long limit =
        node.ticks < reservedUntilTick ? Math.max(wantedBytes, reservedBytes) : wantedBytes;
    while (bytes > limit) {
      int size = drop(values.set(head++, DROPPED));
      bytes -= size;
      node.recentBytes -= size;
      firstSlot++;
    }
    if (head > values.size() / 2) {
      values = new ArrayList<>(values.subList(head, values.size()));
      head = 0;
    }
  }

  /** Returns the size that the value had. */
  private int drop(Kept oldest) {
    return switch (oldest) {
      case Whole(Value value) -> size(value);
      case InRange _ -> OVERHEAD_BYTES;
      case Packed(long _, long _, long position, int length) -> {
        packed.dropBelow(position + length);
        yield OVERHEAD_BYTES + length;
      }
    };
  }

  /** Drops all values; the next one added is that of this slot. */
  public void restartAt(long slot) {
    reservedUntilTick = 0;
    shrinkTo(0);
    firstSlot = slot;
  }
}
