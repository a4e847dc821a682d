package io.quorate.hosts.process;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Ends a server whose step takes too long. The limit is one of processor time, so that a busy
 * machine causes no false alarm. A server that blocks uses no processor, and gets a much longer
 * real time.
 */
final class HangWatch {

  private static final Duration LOOK = Duration.ofMillis(100);
  private static final Duration REAL_TIME_MIN = Duration.ofSeconds(40);
  private static final int REAL_TIME_FACTOR = 4;

  private static final ScheduledExecutorService LOOKS =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().name("quorate-hang-watch").daemon().factory());

  private final Process process;
  private final OutputTail output;
  private final Future<?> looking;

  /** The processor time of each process at the latest look in this step. */
  private final Map<Long, Duration> seen = new HashMap<>();

  /** Null between steps. */
  private @Nullable Duration limit;

  private Duration used = Duration.ZERO;

  /** Looks measure the real time, so the time in which this JVM was suspended does not count. */
  private int looks;

  private boolean hangs;

  HangWatch(Process process, OutputTail output) {
    this.process = process;
    this.output = output;
    this.looking =
        LOOKS.scheduleWithFixedDelay(
            this::look, LOOK.toNanos(), LOOK.toNanos(), TimeUnit.NANOSECONDS);
  }

  synchronized void begin(Duration processorTime) {
    limit = processorTime;
    used = Duration.ZERO;
    looks = 0;
    seen.clear();
  }

  /** False if the server was ended for a hang. */
  synchronized boolean finish() {
    limit = null;
    return !hangs;
  }

  private synchronized void look() {
    output.limit();
    Duration allowed = limit;
    // Finding the processes is costly, and nearly every step ends before its second look.
    if (allowed == null || ++looks == 1) {
      return;
    }
    for (ProcessHandle each : process.descendants().toList()) {
      Duration now = each.info().totalCpuDuration().orElse(null);
      if (now != null) {
        used = used.plus(now).minus(seen.getOrDefault(each.pid(), now));
        seen.put(each.pid(), now);
      }
    }
    Duration realLimit = REAL_TIME_MIN.plus(allowed.multipliedBy(REAL_TIME_FACTOR));
    if (used.compareTo(allowed) > 0 || LOOK.multipliedBy(looks).compareTo(realLimit) > 0) {
      hangs = true;
      endServer();
    }
  }

  /** Closes the pipe of steps, upon which the library ends all the server's processes. */
  void endServer() {
    looking.cancel(false);
    try {
      process.getOutputStream().close();
    } catch (IOException ended) {
      // The pipe is closed even so.
    }
  }
}
