package io.quorate.operations.service;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.report.Line;
import io.quorate.hosts.supervision.HostStatus;
import io.quorate.operations.OperationFailure;
import io.quorate.ovs.launch.PacketLogs;
import io.quorate.ovs.launch.SwitchProcesses;
import io.quorate.ovs.server.HostOptions;
import io.quorate.ovs.topology.Wait;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Waits while the servers of a restarted fabric replay the packet log. The fabric keeps running
 * even if the replay fails, because the operator's repair commands need a running fabric.
 */
public final class ReplayWait {
  private static final long STALL_NS = 60_000_000_000L;
  private static final long REPORT_NS = 10_000_000_000L;
  private static final long PAUSE_MS = 200;

  private ReplayWait() {}

  /**
   * Waits until all hosts have replayed the log. Returns false if a host or member is missing.
   * Throws if too few hosts can answer requests.
   */
  public static boolean await(
      SwitchProcesses processes,
      HostOptions options,
      BooleanSupplier isUp,
      Consumer<String> logger) {
    boolean areAllBack = awaitHosts(processes, options.start().timeout(), isUp, logger);
    List<PacketLogs> services = PacketLogs.ofAllServices(processes);
    services.forEach(each -> each.lostMembers().forEach(line -> logger.accept("warning: " + line)));
    List<Fabric> fabrics = processes.fabric().perService();
    if (!IntStream.range(0, services.size())
        .allMatch(
            at -> services.get(at).hasLeader() && services.get(at).canAnswer(fabrics.get(at)))) {
      throw new OperationFailure(
          "too few hosts can answer; the fabric stays up with all its files, and `quorate live status` names the cause"
              + (options.ownFiles().holdData()
                  ? ". `quorate live restart` starts the service from the best host's files"
                  : "")
              + " (docs/run/operate.md#when-no-host-comes-back)");
    }
    return areAllBack && services.stream().allMatch(each -> each.lostMembers().isEmpty());
  }

  /**
   * True if all members follow a leader. After a while it suffices that each service has a leader,
   * because a member that is down or has lost its log would never follow.
   */
  private static boolean isLed(
      SwitchProcesses processes, List<PacketLogs> services, long waitedNs) {
    return processes.isLed()
        || (waitedNs > REPORT_NS && services.stream().allMatch(PacketLogs::hasLeader));
  }

  /** Returns true if all replays have finished, and otherwise says what is wrong. */
  private static boolean awaitHosts(
      SwitchProcesses processes,
      Duration startTimeout,
      BooleanSupplier isUp,
      Consumer<String> logger) {
    Map<String, Long> furthest = new HashMap<>();
    long advancedNs = System.nanoTime();
    long reportedNs = advancedNs;
    long begunNs = advancedNs;
    long patienceNs = Math.max(STALL_NS, startTimeout.toNanos());
    for (; System.nanoTime() - advancedNs < patienceNs; Wait.sleep(PAUSE_MS)) {
      if (!isUp.getAsBoolean()) {
        throw new OperationFailure(
            "the fabric was stopped during its replay; run the same command again");
      }
      List<PacketLogs> services = PacketLogs.ofAllServices(processes);
      boolean isLed = isLed(processes, services, System.nanoTime() - begunNs);
      List<String> obstacles =
          services.stream().flatMap(each -> each.obstacles().stream()).toList();
      List<HostStatus> waiting =
          services.stream()
              .flatMap(PacketLogs::hostsOfSoundMembers)
              .filter(each ->
                  each.state() != HostStatus.State.IN_STEP
                      && each.state() != HostStatus.State.NOT_SERVED)
              .toList();
      boolean isOver =
          waiting.stream().allMatch(each -> each.state() == HostStatus.State.KEPT_OUT)
              && services.stream().noneMatch(PacketLogs::isRestarting);
      if (isLed && (isOver || !obstacles.isEmpty())) {
        obstacles.forEach(each -> logger.accept("warning: " + each));
        if (waiting.isEmpty() || !obstacles.isEmpty()) {
          return waiting.isEmpty();
        }
        break;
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
    return false;
  }
}
