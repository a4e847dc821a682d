package io.quorate.paxos.catchup;

import io.quorate.paxos.Limits;
import io.quorate.paxos.machine.PiecewiseStateMachine.Loading;
import io.quorate.paxos.machine.SnapshotBytes;
import io.quorate.paxos.machine.SnapshotReader;
import io.quorate.paxos.message.SnapshotName;
import io.quorate.paxos.state.AppliedState;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/** Installs a downloaded snapshot over many steps. The member keeps its old state until the end. */
final class SnapshotInstallation {

  /**
   * A step reads this many times more than it would write, since a lagging member has little else
   * to do.
   */
  private static final int MORE = 4;

  private final int stepBytes;
  private final SnapshotName name;
  private final SnapshotBytes bytes;
  private final SnapshotReader in;
  private final Loading loading;
  private final CRC32C crc = new CRC32C();
  private int checked;
  private boolean isBroken;
  private @Nullable String refusal;

  SnapshotInstallation(
      SnapshotName name, SnapshotBytes bytes, AppliedState appliedState, Limits limits) {
    this.stepBytes = (int) Math.min(Integer.MAX_VALUE, (long) MORE * limits.stepBytes());
    this.name = name;
    this.bytes = bytes;
    this.in = new SnapshotReader(bytes);
    this.loading = appliedState.load();
  }

  /** The first slot that is not in it. */
  long slot() {
    return name.slot();
  }

  SnapshotBytes bytes() {
    return bytes;
  }

  /** Does one step's work; returns true when finished. */
  boolean proceed() {
    if (checked < bytes.length()) {
      int end = (int) Math.min(bytes.length(), (long) checked + stepBytes);
      bytes.addTo(crc, checked, end);
      checked = end;
    }
    if (checked < bytes.length()) {
      return false;
    }
    isBroken = (int) crc.getValue() != name.checksum();
    return isBroken || read();
  }

  private boolean read() {
    int enough = in.remaining() - stepBytes;
    try {
      while (in.remaining() > enough) {
        if (!loading.load(in)) {
          in.end();
          return true;
        }
      }
      return false;
    } catch (IllegalArgumentException notOurs) {
      isBroken = true;
      refusal = String.valueOf(notOurs.getMessage());
      return true;
    }
  }

  /** True if the snapshot fails its checksum, or is not of this group. */
  boolean isBroken() {
    return isBroken;
  }

  /** Why the snapshot could not be read, though it arrived intact; otherwise null. */
  @Nullable String refusal() {
    return refusal;
  }

  /** The state is that of the snapshot from now on. */
  void finish() {
    assert checked == bytes.length() && !isBroken : name + " is installed before it has passed";
    loading.become();
  }
}
