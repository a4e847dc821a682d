package io.quorate.trunk.log;

import io.quorate.base.text.Printable;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * Counts events of one kind. It logs the first at once, and sums up those that follow in one line a
 * minute. Thread-safe.
 */
public final class ThrottledLog {

  private final String label;
  private final ScheduledExecutorService timer;
  private final Consumer<String> log;
  private final AtomicLong count = new AtomicLong();
  private long logged;
  private boolean muted;
  private String latest = "";

  public ThrottledLog(String label, ScheduledExecutorService timer, Consumer<String> log) {
    this.label = label;
    this.timer = timer;
    this.log = log;
  }

  public synchronized void add(String detail) {
    count.incrementAndGet();
    latest = detail;
    if (!muted) {
      write(detail);
    }
  }

  public long count() {
    return count.get();
  }

  private void write(String text) {
    muted = true;
    logged = count();
    log.accept(Printable.line(label + ": " + text));
    if (!timer.isShutdown()) {
      var _ = timer.schedule(this::summarize, 1, TimeUnit.MINUTES);
    }
  }

  private synchronized void summarize() {
    muted = false;
    if (count() > logged) {
      write((count() - logged) + " more in the last minute; the latest: " + latest);
    }
  }
}
