package io.quorate.store.http;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Memory for one purpose, which all connections of a server share. Thread-safe. */
final class Allowance {

  private static final long SHORTAGE_NS = TimeUnit.SECONDS.toNanos(5);

  private final long bytesMax;
  private final AtomicLong usedBytes = new AtomicLong();
  private volatile long shortUntilNs = System.nanoTime();

  Allowance(long bytesMax) {
    this.bytesMax = bytesMax;
  }

  long bytesMax() {
    return bytesMax;
  }

  long usedBytes() {
    return usedBytes.get();
  }

  /** Returns false, and takes nothing, if the bytes do not fit. */
  boolean take(long bytes) {
    return takeUpTo(bytesMax, bytes);
  }

  /** For what stays long: it leaves a quarter to what comes and goes. */
  boolean takeForLong(long bytes) {
    return takeUpTo(bytesMax / 4 * 3, bytes);
  }

  /** For what exists already, and may be larger than the whole: it takes any rest there is. */
  boolean takeIfAnyLeft(long bytes) {
    return takeUpTo(bytesMax + bytes - 1, bytes);
  }

  private boolean takeUpTo(long limit, long bytes) {
    if (bytes == 0 || usedBytes.addAndGet(bytes) <= limit || bytes < 0) {
      return true;
    }
    usedBytes.addAndGet(-bytes);
    noteShortage();
    return false;
  }

  /** Takes or, with a negative number, returns bytes without asking. */
  void add(long bytes) {
    usedBytes.addAndGet(bytes);
  }

  boolean hasRoomFor(long bytes) {
    return usedBytes.get() + bytes <= bytesMax;
  }

  private void noteShortage() {
    shortUntilNs = System.nanoTime() + SHORTAGE_NS;
  }

  /** True if somebody was refused in the last few seconds. */
  boolean isShort() {
    return System.nanoTime() - shortUntilNs < 0;
  }
}
