package io.quorate.store.machine;

import io.quorate.node.StreamingStateMachine.View;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/**
 * A compaction frees nothing that an older state still refers to, and the store may fill up again
 * meanwhile. This tells those who hold such a state when it no longer fits. Thread-safe.
 */
public final class CompactedHistory {

  private record Frozen(long mark, CompletableFuture<Void> released) {}

  private static final CompletableFuture<Void> AT_ONCE = CompletableFuture.completedFuture(null);

  private final LongSupplier storedBytes;
  private volatile long roomBytes = Long.MAX_VALUE / 2;
  private volatile Frozen frozen = new Frozen(0, AT_ONCE);

  /** All that compactions have dropped so far. Only the machine changes it. */
  private volatile long droppedBytes;

  CompactedHistory(LongSupplier storedBytes) {
    this.storedBytes = storedBytes;
  }

  /** Sets the memory for the present state and all older ones together. */
  public void setRoom(long bytes) {
    roomBytes = bytes;
  }

  @SuppressWarnings("NonAtomicVolatileUpdate") // There is one writer.
  void drop(long bytes) {
    droppedBytes += bytes;
  }

  /** Names the present state. */
  public long mark() {
    return droppedBytes;
  }

  /** Whether there is room for a state that was marked, and so for all later ones. */
  public boolean fits(long mark) {
    return fits(mark, roomBytes);
  }

  private boolean fits(long mark, long room) {
    long since = droppedBytes - mark;
    return since == 0 || storedBytes.getAsLong() + since <= room;
  }

  /** Whether the present state is small enough to stay while a whole other one is loaded. */
  boolean allowsSecondState() {
    return storedBytes.getAsLong() <= roomBytes / 8;
  }

  /** Completes when the store may grow: at once, unless a snapshot must end first. */
  public CompletableFuture<Void> roomToGrow() {
    Frozen now = frozen;
    return now.released().isDone() || fits(now.mark()) ? AT_ONCE : now.released();
  }

  /** Only this member's writes wait for its snapshot, so those of others may make it give up. */
  View guard(View view) {
    Frozen state = new Frozen(mark(), new CompletableFuture<>());
    frozen = state;
    return new View() {
      @Override
      public void writeTo(OutputStream out) throws IOException {
        try {
          view.writeTo(whileItFits(state.mark(), out));
        } finally {
          release();
        }
      }

      @Override
      public void release() {
        state.released().complete(null);
      }
    };
  }

  private OutputStream whileItFits(long mark, OutputStream target) {
    return new FilterOutputStream(target) {
      @Override
      public void write(byte[] bytes, int offset, int length) throws IOException {
        if (!fits(mark, roomBytes + roomBytes / 8)) {
          throw new IOException("new writes need the memory of history that was compacted since");
        }
        out.write(bytes, offset, length);
      }
    };
  }
}
