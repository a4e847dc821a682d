package io.quorate.operations.service;

import io.quorate.hosts.LogStatus;
import io.quorate.hosts.supervision.RestartStatus;
import io.quorate.operations.OperationFailure;
import io.quorate.operations.machine.JoinedFabric;
import io.quorate.operations.machine.MachineRequest;
import io.quorate.operations.machine.SilentMachine;
import io.quorate.operations.plan.LogLimit;
import io.quorate.operations.plan.LogLimit.Need;
import io.quorate.operations.plan.RestartTimer;
import io.quorate.operations.server.ChangedFiles;
import io.quorate.operations.server.ServerFileNotes;
import io.quorate.ovs.launch.PacketLogs;
import io.quorate.ovs.launch.SwitchProcesses;
import io.quorate.ovs.server.HostOptions;
import io.quorate.ovs.server.OwnFiles;
import io.quorate.ovs.switchprocess.InstanceStatus;
import io.quorate.ovs.switchprocess.LaunchOptions;
import io.quorate.ovs.topology.Deployment;
import io.quorate.ovs.topology.LiveFabric;
import io.quorate.ovs.topology.TopologyException;
import io.quorate.ovs.topology.Wait;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Bounds the log of a server whose data is in files: the real driver of {@link LogLimit} and {@link
 * RestartTimer}. Every machine watches, and that of the first member with a host acts.
 */
public final class AutomaticRestart {
  private static final long ROUND_MS = 3_000;

  /** A server may have many files, so they are not measured in every round. */
  private static final int ROUNDS_PER_MEASUREMENT = 20;

  private final RestartTimer timer = new RestartTimer();
  private final Consumer<String> logger;
  private long rounds;
  private long filesBytes;

  private AutomaticRestart(Consumer<String> logger) {
    this.logger = logger;
  }

  /**
   * Starts a thread that lasts as long as the process, if the options call for one.
   *
   * @param service empty while this machine's part is not built
   */
  public static void start(
      HostOptions options, Supplier<Optional<RunningService>> service, Consumer<String> logger) {
    if (options.restartsByItself()) {
      AutomaticRestart restart = new AutomaticRestart(logger);
      Thread.ofPlatform().daemon().name("log limit").start(() -> restart.watch(service));
    }
  }

  /** What the user must know at the start. With images, a restart is only the last resort. */
  public static Optional<String> notice(HostOptions options) {
    return Optional.of(
            "the servers will restart from their files %s or more, and connections break then; see --restart-at (docs/run/operate.md#the-size-of-the-log)"
                .formatted(limit(options, 0).describe()))
        .filter(_ -> options.restartsByItself() && options.criu() == null);
  }

  /** The line for {@code live status}, if any. */
  static List<String> describe(SwitchProcesses switches, Deployment own) {
    HostOptions options = LaunchOptions.of(own).hosts();
    if (!options.restartsByItself()) {
      return List.of();
    }
    LogLimit limit = limit(options, ServerFileNotes.largestFolderBytes(own));
    String line = "next restart: " + limit.describe();
    return switch (limit.need(logs(PacketLogs.ofAllServices(switches).getFirst()))) {
      case NONE -> limit.hasImages() ? List.of() : List.of(line);
      case SOON -> List.of(line + ", which is soon");
      case DUE, OVERDUE, DISK_FULL ->
          List.of(
              "%s; it is due, and failed attempts are in %s"
                  .formatted(
                      line,
                      own.part().isWhole() ? "logs/watchdog.log" : "the output of `live join`"));
    };
  }

  private static LogLimit limit(HostOptions options, long filesBytes) {
    String time = options.ownFiles().restartAt();
    return new LogLimit(
        options.logBytes(),
        filesBytes,
        options.criu() != null,
        time == null ? null : LocalTime.parse(time));
  }

  private static List<LogLimit.Log> logs(PacketLogs members) {
    List<LogLimit.Log> logs = new ArrayList<>();
    for (InstanceStatus each : members.members().values()) {
      LogStatus log = each.packetLog();
      RestartStatus restart = log == null ? null : log.restart();
      Long bytes = log == null ? null : log.bytesSinceRestart();
      if (log != null && restart != null && bytes != null) {
        logs.add(new LogLimit.Log(restart.base(), bytes, each.lacksRoom(), log.savesFail()));
      }
    }
    return logs;
  }

  private void watch(Supplier<Optional<RunningService>> service) {
    for (String lastFailure = ""; ; Wait.sleep(ROUND_MS)) {
      try {
        service.get().ifPresent(this::round);
        lastFailure = "";
      } catch (RuntimeException e) { // Nothing else bounds the log, so this thread must go on.
        if (!lastFailure.equals(e.getMessage())) {
          logger.accept("cannot watch the size of the log: " + e.getMessage());
        }
        lastFailure = String.valueOf(e.getMessage());
      }
    }
  }

  private void round(RunningService service) {
    if (rounds++ % ROUNDS_PER_MEASUREMENT == 0) {
      filesBytes = ServerFileNotes.largestFolderBytes(service.live());
    }
    LogLimit limit = limit(service.options().hosts(), filesBytes);
    PacketLogs members = service.logs();
    Need need = limit.need(logs(members));
    boolean isReady =
        isInCharge(service, members)
            && members.hasLeader()
            && members.halt().isEmpty()
            && !members.isRestarting()
            && (need == Need.DISK_FULL || members.canAnswer(service.live().fabric()));
    LocalTime now = LocalTime.now(ZoneId.systemDefault());
    switch (timer.next(limit, need, isReady, now, System.nanoTime())) {
      case WAIT -> {}
      case ANNOUNCE ->
          logger.accept(
              "the servers will soon restart from their files, %s; connections break then"
                  .formatted(
                      need == Need.DISK_FULL ? "because the disk is full" : limit.describe()));
      case RESTART ->
          new RestartLock(service.live().runDirectory())
              .attempt()
              .ifPresent(lock -> attempt(service, need, lock));
    }
  }

  private static boolean isInCharge(RunningService service, PacketLogs members) {
    return members.members().entrySet().stream()
        .filter(each -> !each.getValue().lacksLog() && !each.getValue().hosts().isEmpty())
        .map(Map.Entry::getKey)
        .limit(1)
        .anyMatch(service.live().part()::has);
  }

  private void attempt(RunningService service, Need need, LiveFabric.RunLock lock) {
    long begunNs = System.nanoTime();
    try (lock) {
      restart(service, need);
      timer.succeeded();
      rounds = 0;
      double seconds = (System.nanoTime() - begunNs) / 1e9;
      logger.accept(
          String.format(
              Locale.ROOT, "the servers have restarted from their files in %.1f s", seconds));
    } catch (RuntimeException e) {
      Duration pause = timer.failed(System.nanoTime());
      logger.accept(
          "warning: the log keeps growing, and the next restart is tried in %s min or later: %s"
              .formatted(pause.toMinutes(), e.getMessage()));
    }
  }

  private void restart(RunningService service, Need need) {
    if (service.switches() instanceof JoinedFabric joined
        && !LogLimit.areAlike(checksums(joined, need), joined.machines().all().size(), need)) {
      throw new OperationFailure(
          "the servers' programs or settings differ between the machines; `quorate live status` lists each machine's changes");
    }
    OwnFiles own = service.options().hosts().ownFiles();
    boolean isUnproved = own.flush() == null && own.shutDown() == null;
    boolean isUpgrade = !ChangedFiles.in(service.live().runDirectory()).isEmpty();
    ServiceRestart restart = new ServiceRestart(service);
    logger.accept("restarting the servers, to shorten the log");
    try {
      restart.setRoomFree(true);
      if (new ServiceRescue(service, logger).isNeeded()) {
        throw new OperationFailure("no host is in step; see `quorate live status`");
      }
      // A way back doubles the folder, so it is kept only if something may go wrong.
      restart.shortenLog(isUnproved || isUpgrade, logger);
    } finally {
      restart.setRoomFree(false);
    }
  }

  private static List<Long> checksums(JoinedFabric joined, Need need) {
    List<Long> checksums = new ArrayList<>();
    for (String machine : joined.machines().names()) {
      try {
        checksums.add(
            joined
                .request(
                    machine, new MachineRequest.Versions(), MachineRequest.Versions.Answer.class)
                .answer()
                .checksum());
      } catch (SilentMachine _) {
        // A majority is enough.
      } catch (TopologyException refused) {
        if (need != Need.DISK_FULL) {
          throw new OperationFailure(machine + " must be upgraded first", refused);
        }
      }
    }
    return checksums;
  }
}
