package io.quorate.cli;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Until it is closed, Ctrl-C interrupts the thread that created it, and the process waits a little
 * for that thread to print how far it came.
 */
final class ReportOnInterrupt implements AutoCloseable {
  private static final int REPORT_S_MAX = 10;

  private final Thread worker = Thread.currentThread();
  private final CountDownLatch printed = new CountDownLatch(1);
  private final ShutdownWork interruption = new ShutdownWork(this::interrupt);

  private void interrupt() {
    worker.interrupt();
    try {
      if (!printed.await(REPORT_S_MAX, TimeUnit.SECONDS)) {
        System.err.println(
            "quorate: interrupted; no report was ready after " + REPORT_S_MAX + " s");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    interruption.close();
    printed.countDown();
  }
}
