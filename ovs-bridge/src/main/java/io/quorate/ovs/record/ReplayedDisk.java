package io.quorate.ovs.record;

import io.quorate.base.program.LogDisk;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Repeats the behaviour of a recorded disk. It discards appends: each start carries its own log.
 */
public final class ReplayedDisk implements LogDisk {

  private long salt;
  private long start;
  private long end;
  private byte[] found = {};
  private long appends;
  private final TreeSet<Long> refusals = new TreeSet<>();
  private @Nullable Runnable sync;

  /** What the disk gives back to the replica that starts now. */
  public void startWith(Input.Started started) {
    salt = started.logSalt();
    start = started.logStart();
    found = started.log();
    end = start + found.length;
    sync = null;
  }

  /** Call before the step in which the refusal occurred. */
  public void refuse(Input.Refused refused) {
    if (refused.by() == Input.Asked.DISK) {
      refusals.add(refused.count());
    }
  }

  /** Completes the pending sync; throws if there is none, which means that the replay diverged. */
  public void synced() {
    Runnable done = sync;
    if (done == null) {
      throw new IllegalStateException(
          "the recording completes a sync that the replay did not start");
    }
    sync = null;
    done.run();
  }

  @Override
  public long salt() {
    return salt;
  }

  @Override
  public long start() {
    return start;
  }

  @Override
  public byte[] read() {
    return found.clone();
  }

  /** Only starts with whole logs are recorded. */
  @Override
  public long durable() {
    return start;
  }

  /** Recorded logs are intact, so cutting anything off means that the replay diverged. */
  @Override
  public void cut(long at) {
    if (at != end) {
      throw new IllegalStateException("the recorded log is intact only up to byte " + at);
    }
  }

  @Override
  public void trim(long below) {
    start = below;
  }

  @Override
  public boolean append(byte[] bytes) {
    appends++;
    if (refusals.remove(appends)) {
      return false;
    }
    end += bytes.length;
    return true;
  }

  @Override
  public void sync(Runnable done) {
    if (sync != null) {
      throw new IllegalStateException("a sync is already running");
    }
    sync = done;
  }

  @Override
  public boolean hasRoom(long bytes) {
    return true;
  }
}
