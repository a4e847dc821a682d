package io.quorate.cli;

import java.nio.file.Path;
import java.util.Locale;

/** Shows the history being checked and the elapsed time. */
final class CheckProgress implements AutoCloseable {

  private static final long TICK_MS = 200;
  private static final double NS_PER_S = 1e9;

  private final StatusLine line;
  private final int total;
  private final Thread ticker;
  private int done;
  private String file = "";
  private long beganNs;
  private boolean closed;

  CheckProgress(Console console, int total) {
    this.line = new StatusLine(console);
    this.total = total;
    this.ticker = Thread.ofPlatform().daemon().name("check-progress").unstarted(this::tick);
    ticker.start();
  }

  synchronized void begin(Path next) {
    file = next.toString();
    beganNs = System.nanoTime();
    show();
  }

  synchronized void end() {
    done++;
    file = "";
    line.close();
  }

  private synchronized void show() {
    if (total > 0 && !closed && !file.isEmpty() && line.isDue()) {
      String count = total == 1 ? "" : String.format(Locale.ROOT, "%s of %s  ", done + 1, total);
      double seconds = (System.nanoTime() - beganNs) / NS_PER_S;
      line.show(String.format(Locale.ROOT, "%s%s  %.1f s", count, file, seconds));
    }
  }

  private void tick() {
    try {
      while (true) {
        Thread.sleep(TICK_MS);
        show();
      }
    } catch (InterruptedException e) {
      // Closed.
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public synchronized void close() {
    closed = true;
    ticker.interrupt();
    line.close();
  }
}
