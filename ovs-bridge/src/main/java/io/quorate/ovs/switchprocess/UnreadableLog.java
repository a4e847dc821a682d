package io.quorate.ovs.switchprocess;

import io.quorate.base.program.LogDisk;

/**
 * Stands in for a log that could not be opened. It looks truncated, so no replica starts from it.
 */
final class UnreadableLog implements LogDisk {

  @Override
  public long start() {
    return 0;
  }

  @Override
  public byte[] read() {
    return new byte[0];
  }

  @Override
  public long durable() {
    return 1;
  }

  @Override
  public void cut(long end) {
    throw new IllegalStateException("the log is unreadable");
  }

  @Override
  public void trim(long below) {
    throw new IllegalStateException("the log is unreadable");
  }

  @Override
  public boolean append(byte[] bytes) {
    return false;
  }

  @Override
  public void sync(Runnable done) {
    throw new IllegalStateException("the log is unreadable");
  }

  @Override
  public boolean hasRoom(long bytes) {
    return false;
  }
}
