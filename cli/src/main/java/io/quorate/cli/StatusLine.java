package io.quorate.cli;

import io.quorate.base.text.Printable;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Progress on standard error. A terminal gets one line that is rewritten; a log gets a line after
 * ten seconds, then at doubling intervals.
 */
final class StatusLine implements AutoCloseable {

  private static final long REWRITE_NS = 100_000_000;
  private static final long SPARSE_NS = 10_000_000_000L;
  private static final String CLEAR = "\r\u001b[K";

  private final Console console;
  private final LongSupplier clockNs;
  private long intervalNs;
  private long shownNs;
  private boolean standing;

  StatusLine(Console console) {
    this(console, System::nanoTime);
  }

  StatusLine(Console console, LongSupplier clockNs) {
    this.console = console;
    this.clockNs = clockNs;
    this.intervalNs = console.rewrites() ? REWRITE_NS : SPARSE_NS;
    this.shownNs = clockNs.getAsLong() - (console.rewrites() ? REWRITE_NS : 0);
  }

  /** True when a line would be shown; asked before the line is made. */
  boolean isDue() {
    return clockNs.getAsLong() - shownNs >= intervalNs;
  }

  void offer(Supplier<String> status) {
    if (isDue()) {
      show(status.get());
    }
  }

  void show(String status) {
    // It may contain file names.
    String text = Printable.ofWords(status.replaceAll("[\\r\\n\\t]", " "), console.err().charset());
    shownNs = clockNs.getAsLong();
    if (console.rewrites()) {
      int room = Math.max(1, console.columns() - 1);
      console.err().print(CLEAR + (text.length() <= room ? text : text.substring(0, room)));
      standing = true;
    } else {
      console.err().println(text);
      intervalNs *= 2;
    }
    console.err().flush();
  }

  /** Erases the line. */
  @Override
  public void close() {
    if (standing) {
      console.err().print(CLEAR);
      console.err().flush();
      standing = false;
    }
  }
}
