package io.quorate.paxos.catchup;

import io.quorate.paxos.Value;
import io.quorate.paxos.machine.PiecewiseStateMachine.Saving;
import io.quorate.paxos.machine.SnapshotBytes;
import io.quorate.paxos.machine.SnapshotWriter;
import io.quorate.paxos.state.AppliedState;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The state as it was before one slot, written a little in every step while slots go on being
 * delivered.
 */
public final class StateCopy {

  /** Checksumming is faster than writing, so a step does this many times more of it. */
  private static final int CHECKED_MORE = 16;

  private final long slot;
  private final int stepBytes;
  private final Saving saving;
  private final SnapshotWriter out = new SnapshotWriter();
  private final List<Value> since = new ArrayList<>();
  private final CRC32C crc = new CRC32C();
  private @Nullable SnapshotBytes written;
  private int checked;
  private boolean isTooLarge;

  /**
   * @param slot the next to be delivered
   * @param stepBytes to be written in one step
   */
  StateCopy(long slot, AppliedState appliedState, int stepBytes) {
    this.slot = slot;
    this.stepBytes = stepBytes;
    this.saving = appliedState.save();
  }

  /** The first slot that is not in it. */
  public long slot() {
    return slot;
  }

  /** The value of the next slot was delivered. */
  void delivered(Value value) {
    since.add(value);
  }

  /** The slot that follows the values in {@link #since}. */
  public long nextSlot() {
    return slot + since.stream().mapToLong(Value::slots).sum();
  }

  /** The values delivered since it was begun, from its slot on. */
  public List<Value> since() {
    return since;
  }

  /** Does one step's work. */
  public void proceed() {
    try {
      SnapshotBytes bytes = written == null ? write() : written;
      if (bytes != null && checked < bytes.length()) {
        int end = (int) Math.min(bytes.length(), checked + (long) CHECKED_MORE * stepBytes);
        bytes.addTo(crc, checked, end);
        checked = end;
      }
    } catch (SnapshotWriter.TooLargeException _) {
      isTooLarge = true;
    }
  }

  private @Nullable SnapshotBytes write() {
    long enough = (long) out.end() + stepBytes;
    while (out.end() < enough) {
      if (!saving.save(out)) {
        written = out.toSnapshot();
        return written;
      }
    }
    return null;
  }

  /** True if the copy is finished or abandoned. */
  public boolean isOver() {
    SnapshotBytes bytes = written;
    return isTooLarge || (bytes != null && checked == bytes.length());
  }

  /** Marks the copy as too large: it fits an array, but its checkpoint does not. */
  public void refuse() {
    isTooLarge = true;
  }

  /** True if it was abandoned because no array could hold it. */
  public boolean isTooLarge() {
    return isTooLarge;
  }

  /** The bytes of the finished copy. */
  public SnapshotBytes bytes() {
    SnapshotBytes bytes = written;
    if (bytes == null) {
      throw new AssertionError("the state before slot " + slot + " is not written yet");
    }
    return bytes;
  }

  int checksum() {
    return (int) crc.getValue();
  }
}
