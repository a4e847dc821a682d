package io.quorate.ovs.record;

import io.quorate.base.program.LogDisk;
import java.util.function.LongSupplier;

/** Records completed syncs and refused appends. For the instance's thread only. */
public final class RecordedDisk implements LogDisk {

  private final LogDisk disk;
  private final InputLogWriter writer;
  private final LongSupplier clockNs;
  private long appends;

  /** Incremented at each restart, which invalidates syncs in progress. */
  private int starts;

  public RecordedDisk(LogDisk disk, InputLogWriter writer, LongSupplier clockNs) {
    this.disk = disk;
    this.writer = writer;
    this.clockNs = clockNs;
  }

  @Override
  public long salt() {
    return disk.salt();
  }

  @Override
  public long start() {
    return disk.start();
  }

  @Override
  public byte[] read() {
    return disk.read();
  }

  @Override
  public long durable() {
    return disk.durable();
  }

  @Override
  public void trim(long below) {
    disk.trim(below);
  }

  @Override
  public boolean hasRoom(long bytes) {
    return disk.hasRoom(bytes);
  }

  @Override
  public void cut(long end) {
    starts++;
    disk.cut(end);
  }

  @Override
  public boolean append(byte[] bytes) {
    appends++;
    boolean taken = disk.append(bytes);
    if (!taken) {
      writer.append(new Input.Refused(clockNs.getAsLong(), Input.Asked.DISK, appends));
    }
    return taken;
  }

  @Override
  public void sync(Runnable done) {
    int of = starts;
    disk.sync(() -> {
      if (of == starts) {
        writer.append(new Input.Synced(clockNs.getAsLong()));
        done.run();
      }
    });
  }
}
