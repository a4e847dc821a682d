package io.quorate.operations.service;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.report.Line;
import io.quorate.hosts.supervision.HostStatus;
import io.quorate.operations.OperationFailure;
import io.quorate.operations.plan.ReplayPatience;
import io.quorate.operations.plan.ReplayPatience.Situation;
import io.quorate.ovs.launch.PacketLogs;
import io.quorate.ovs.launch.SwitchProcesses;
import io.quorate.ovs.server.HostOptions;
import io.quorate.ovs.topology.Wait;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Waits while the servers of a restarted fabric replay the packet log. The fabric keeps running
 * even if the replay fails, because the operator's repair commands need a running fabric.
 */
public final class ReplayWait {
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
    Look last = awaitHosts(processes, options.start().timeout(), isUp, logger);
    last.obstacles().forEach(each -> logger.accept("warning: " + each));
    boolean areAllBack = last.isLed() && last.waiting().isEmpty();
    if (!last.isLed() || (!areAllBack && last.obstacles().isEmpty())) {
      logger.accept("warning: the fabric still lacks a leader, or a host is not in step");
      processes.describe().forEach(logger);
    }
    last.lostMembers().forEach(line -> logger.accept("warning: " + line));
    if (!last.canAnswer()) {
      throw new OperationFailure(
          "too few hosts can answer; the fabric stays up with all its files, and `quorate live status` names the cause"
              + (options.ownFiles().holdData()
                  ? ". `quorate live restart` starts the service from the best host's files"
                  : "")
              + " (docs/run/operate.md#when-no-host-comes-back)");
    }
    return areAllBack && last.lostMembers().isEmpty();
  }

  /** Returns the look that has ended the wait. */
  private static Look awaitHosts(
      SwitchProcesses processes,
      Duration startTimeout,
      BooleanSupplier isUp,
      Consumer<String> logger) {
    long begunNs = System.nanoTime();
    long reportedNs = begunNs;
    ReplayPatience patience = new ReplayPatience(startTimeout.toNanos(), begunNs);
    while (isUp.getAsBoolean()) {
      Look look = Look.at(processes, System.nanoTime() - begunNs);
      long nowNs = System.nanoTime();
      look.waiting().forEach(each -> patience.hasRead(each.name(), each.packets(), nowNs));
      if (patience.isOver(look.situation(), nowNs)) {
        return look;
      }
      if (patience.advancedNs() - reportedNs > REPORT_NS) {
        reportedNs = patience.advancedNs();
        long behind = look.waiting().stream().mapToLong(HostStatus::behind).max().orElse(0);
        logger.accept("replaying: " + Line.counted(behind, "step") + " left");
      }
      if (look.situation() != Situation.ANSWERING) {
        Wait.sleep(PAUSE_MS);
      }
    }
    throw new OperationFailure(
        "the fabric was stopped during its replay; run the same command again");
  }

  /**
   * What the members report at one moment.
   *
   * @param isLed all members follow a leader. After a while it suffices that each service has a
   *     leader, because a member that is down or has lost its log would never follow.
   */
  private record Look(List<PacketLogs> services, boolean isLed, boolean canAnswer) {

    static Look at(SwitchProcesses processes, long waitedNs) {
      List<PacketLogs> services = PacketLogs.ofAllServices(processes);
      List<Fabric> fabrics = processes.fabric().perService();
      boolean haveLeaders = services.stream().allMatch(PacketLogs::hasLeader);
      return new Look(
          services,
          processes.isLed() || (waitedNs > REPORT_NS && haveLeaders),
          haveLeaders
              && IntStream.range(0, services.size())
                  .allMatch(at -> services.get(at).canAnswer(fabrics.get(at))));
    }

    List<HostStatus> waiting() {
      return services.stream()
          .flatMap(PacketLogs::hostsOfSoundMembers)
          .filter(each ->
              each.state() != HostStatus.State.IN_STEP
                  && each.state() != HostStatus.State.NOT_SERVED)
          .toList();
    }

    List<String> obstacles() {
      return services.stream().flatMap(each -> each.obstacles().stream()).toList();
    }

    List<String> lostMembers() {
      return services.stream().flatMap(each -> each.lostMembers().stream()).toList();
    }

    boolean isRestarting() {
      return services.stream().anyMatch(PacketLogs::isRestarting);
    }

    Situation situation() {
      if (isLed && !obstacles().isEmpty()) {
        return Situation.BLOCKED;
      }
      if (!isLed
          || isRestarting()
          || waiting().stream().anyMatch(each -> each.state() != HostStatus.State.KEPT_OUT)) {
        return Situation.REPLAYING;
      }
      if (canAnswer) {
        return Situation.ANSWERING;
      }
      return waiting().isEmpty() && lostMembers().isEmpty() ? Situation.SHORT : Situation.BLOCKED;
    }
  }
}
