package io.quorate.bench.control;

import io.quorate.base.disk.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** What some processes use of the machine. */
final class DaemonUsage {

  private static final Duration STEP = Duration.ofMillis(250);
  private static final long QUIET_NS = 5_000_000;

  private final List<Long> pids;

  /** For each thread, its processor time when it was last seen; threads may end. */
  private final Map<Path, Long> threadNs = new LinkedHashMap<>();

  DaemonUsage(List<Long> pids) {
    this.pids = pids;
  }

  long processorNs() throws IOException {
    for (long pid : pids) {
      for (Path thread : FileTrees.list(Path.of("/proc/" + pid + "/task"))) {
        try {
          String figures = Files.readString(thread.resolve("schedstat"));
          threadNs.put(thread, Long.parseLong(figures.substring(0, figures.indexOf(' '))));
        } catch (IOException _) {
          // It has ended.
        }
      }
    }
    return threadNs.values().stream().mapToLong(Long::longValue).sum();
  }

  /** Waits until they have almost stopped working, and gives their processor time so far. */
  long quietNs() throws IOException, InterruptedException {
    for (long before = processorNs(); ; ) {
      Thread.sleep(STEP);
      long now = processorNs();
      if (now - before < QUIET_NS) {
        return now;
      }
      before = now;
    }
  }

  double residentMegabytes() throws IOException {
    long kilobytes = 0;
    for (long pid : pids) {
      for (String line : Files.readAllLines(Path.of("/proc/" + pid + "/status"))) {
        kilobytes += line.startsWith("VmRSS:") ? Long.parseLong(line.replaceAll("\\D", "")) : 0;
      }
    }
    return kilobytes / 1024.0;
  }
}
