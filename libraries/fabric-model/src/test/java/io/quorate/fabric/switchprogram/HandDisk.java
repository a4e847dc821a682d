package io.quorate.fabric.switchprogram;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.program.LogDisk;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** A disk in memory whose syncs complete when the test says so. */
public final class HandDisk implements LogDisk {
  public byte[] bytes = new byte[0];
  long start;
  public long durable;
  public int room = Integer.MAX_VALUE;
  @Nullable Runnable sync;

  @Override
  public long start() {
    return start;
  }

  @Override
  public byte[] read() {
    return bytes.clone();
  }

  @Override
  public long durable() {
    return durable;
  }

  @Override
  public void cut(long end) {
    bytes = Arrays.copyOf(bytes, (int) (end - start));
  }

  @Override
  public void trim(long below) {
    bytes = Arrays.copyOfRange(bytes, (int) (below - start), bytes.length);
    start = below;
  }

  @Override
  public boolean append(byte[] more) {
    if (!hasRoom(more.length)) {
      return false;
    }
    int before = bytes.length;
    bytes = Arrays.copyOf(bytes, before + more.length);
    System.arraycopy(more, 0, bytes, before, more.length);
    return true;
  }

  @Override
  public void sync(Runnable done) {
    assertThat(sync).as("one at a time").isNull();
    sync = done;
  }

  @Override
  public boolean hasRoom(long more) {
    return bytes.length + more <= room;
  }

  public void done() {
    Runnable now = sync;
    assertThat(now).isNotNull();
    sync = null;
    if (now != null) {
      now.run();
    }
  }
}
