package io.quorate.ovs.launch;

import io.quorate.fabric.hosts.supervision.HostStatus;
import io.quorate.fabric.report.Line;
import io.quorate.ovs.topology.TopologyException;
import io.quorate.ovs.topology.Wait;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Waits while the servers of a restarted fabric replay their log. An obstacle is only a warning,
 * because the operator needs the running fabric to remove it.
 */
public final class ReplayWait {
  private static final long STALL_NS = 60_000_000_000L;
  private static final long REPORT_NS = 10_000_000_000L;
  private static final long PAUSE_MS = 200;

  private ReplayWait() {}

  /** Returns when all hosts are in step, or with a warning when the replay does not advance. */
  public static void await(
      SwitchProcesses processes,
      Duration startTimeout,
      BooleanSupplier isUp,
      Consumer<String> logger) {
    Map<String, Long> furthest = new HashMap<>();
    long advancedNs = System.nanoTime();
    long reportedNs = advancedNs;
    long patienceNs = Math.max(STALL_NS, startTimeout.toNanos());
    for (; System.nanoTime() - advancedNs < patienceNs; Wait.sleep(PAUSE_MS)) {
      if (!isUp.getAsBoolean()) {
        throw new TopologyException(
            "the fabric was stopped during its replay; run the same command again");
      }
      boolean isLed = processes.isLed();
      List<PacketLogs> services = PacketLogs.ofAllServices(processes);
      List<String> obstacles =
          services.stream().flatMap(each -> each.obstacles().stream()).toList();
      List<HostStatus> waiting =
          services.stream()
              .flatMap(PacketLogs::hosts)
              .filter(
                  each ->
                      each.state() != HostStatus.State.IN_STEP
                          && each.state() != HostStatus.State.NOT_SERVED)
              .toList();
      if (isLed && (waiting.isEmpty() || !obstacles.isEmpty())) {
        obstacles.forEach(each -> logger.accept("warning: " + each));
        return;
      }
      for (HostStatus each : waiting) {
        if (each.packets() > furthest.getOrDefault(each.name(), 0L)) {
          furthest.put(each.name(), each.packets());
          patienceNs = STALL_NS;
          advancedNs = System.nanoTime();
        }
      }
      if (advancedNs - reportedNs > REPORT_NS) {
        reportedNs = advancedNs;
        logger.accept(
            "replaying: "
                + Line.counted(
                    waiting.stream().mapToLong(HostStatus::behind).max().orElse(0), "step")
                + " left");
      }
    }
    logger.accept("warning: the fabric still lacks a leader, or a host is not in step");
    processes.describe().forEach(logger);
  }
}
