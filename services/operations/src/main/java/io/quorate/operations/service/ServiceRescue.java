package io.quorate.operations.service;

import io.quorate.fabric.Fabric;
import io.quorate.hosts.driver.RestartOrder;
import io.quorate.hosts.supervision.HostStatus;
import io.quorate.hosts.supervision.RestartStatus;
import io.quorate.operations.OperationFailure;
import io.quorate.operations.plan.FolderVote;
import io.quorate.operations.plan.Rescue;
import io.quorate.operations.plan.RescueWait;
import io.quorate.operations.plan.RescueWait.Situation;
import io.quorate.operations.server.HeldServers;
import io.quorate.ovs.launch.PacketLogs;
import io.quorate.ovs.launch.SwitchProcesses;
import io.quorate.ovs.server.ServerRequest.ForRestart;
import io.quorate.ovs.switchprocess.InstanceStatus;
import io.quorate.ovs.switchprocess.LaunchOptions;
import io.quorate.ovs.topology.Deployment;
import io.quorate.ovs.topology.TopologyException;
import io.quorate.ovs.topology.Wait;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Restarts a service none of whose servers works, from the files that {@link Rescue} chooses. The
 * log and all files stay until a new server has started.
 */
public final class ServiceRescue {
  private static final long POLL_MS = 200;

  private final RunningService service;
  private final ServiceRestart restart;
  private final Consumer<String> logger;
  private final HostComparison comparison;
  private volatile boolean mustRelease;

  public ServiceRescue(RunningService service, Consumer<String> logger) {
    this.service = service;
    this.restart = new ServiceRestart(service);
    this.logger = logger;
    Set<String> said = new HashSet<>();
    this.comparison =
        new HostComparison(
            service,
            line -> {
              if (said.add(line)) {
                logger.accept(line);
              }
            });
  }

  /** The lines for {@code live status}, if only the operator can bring the service back. */
  static List<String> advice(SwitchProcesses switches, Deployment own) {
    if (!LaunchOptions.of(own).hosts().ownFiles().holdData()) {
      return List.of();
    }
    PacketLogs logs = PacketLogs.ofAllServices(switches).getFirst();
    if (isDiskFull(logs)) {
      return List.of("remedy: `quorate live restart` shortens the log, and has room for that");
    }
    Fabric fabric = switches.fabric();
    return !logs.canAnswer(fabric) && isHopeless(logs, fabric.hostsNeeded())
        ? List.of("remedy: `quorate live restart` starts the service from the best host's files")
        : List.of();
  }

  private static boolean isDiskFull(PacketLogs logs) {
    return logs.members().values().stream().anyMatch(InstanceStatus::lacksRoom);
  }

  private static boolean isHopeless(PacketLogs logs, int hostsNeeded) {
    return logs.failedStart().isPresent()
        || logs.halt().isPresent()
        || logs.hostsOfSoundMembers().filter(ServiceRescue::mayComeBack).count() < hostsNeeded;
  }

  static boolean mayComeBack(HostStatus host) {
    return switch (host.state()) {
      case IN_STEP, CATCHING_UP, SILENT, DOWN, OUT_OF_STEP -> true;
      case KEPT_OUT, GIVEN_UP, NOT_SERVED -> false;
    };
  }

  /** Waits for the replays. False as soon as a host is in step. */
  public boolean isNeeded() {
    long startNs = service.options().hosts().start().timeout().toNanos();
    RescueWait wait = new RescueWait(ServiceRestart.PATIENCE.toNanos(), startNs, System.nanoTime());
    for (boolean hasTold = false; ; Wait.sleep(POLL_MS)) {
      PacketLogs logs = service.logs();
      Situation situation = situation(logs);
      logs.hosts().forEach(each -> wait.hasRead(each.name(), each.packets(), System.nanoTime()));
      if (wait.isOver(situation, System.nanoTime())) {
        return situation == Situation.BLOCKED ? isBeyondHelp(logs) : situation != Situation.SERVING;
      }
      if (!hasTold && situation != Situation.BLOCKED) {
        hasTold = true;
        logger.accept("no host is in step; waiting while a replay advances");
      }
    }
  }

  private Situation situation(PacketLogs logs) {
    if (logs.failedStart().isPresent()) {
      return Situation.FAILED_START;
    } else if (!logs.hasLeader() || isDiskFull(logs)) {
      return Situation.BLOCKED;
    } else if (logs.isRestarting() || isInStep()) {
      return Situation.SERVING;
    } else if (logs.halt().isPresent()) {
      return logs.hosts().anyMatch(HostStatus::halted) ? Situation.HALTED : Situation.HALTING;
    }
    return isHopeless(logs, 1) ? Situation.HOPELESS : Situation.REPLAYING;
  }

  private boolean isInStep() {
    return restart.memberWithHost(HostStatus.State.IN_STEP).isPresent();
  }

  /** The full disk of a minority does not keep the others from a restart. */
  private boolean isBeyondHelp(PacketLogs logs) {
    long withRoom = logs.members().values().stream().filter(each -> !each.lacksRoom()).count();
    if (isDiskFull(logs) && 2 * withRoom <= service.live().fabric().group().members().size()) {
      throw new OperationFailure(
          "the disk is still full, but no data is lost; make room, and run the same command again");
    }
    if (!logs.hasLeader()) {
      throw new OperationFailure(
          "a restart needs a majority of the members; if their logs are lost, see docs/run/operate.md#when-no-host-comes-back");
    }
    return !isInStep();
  }

  /**
   * Stops all servers, chooses the files, and waits until the new servers take requests.
   *
   * @param acceptsLoss false to throw if something may be lost
   * @return the host whose files the servers have started from
   */
  public String run(boolean acceptsLoss) {
    Optional<FolderVote> halted = compareHaltedServers();
    mustRelease = true;
    try {
      Rescue rescue = saveBestServer(survey(), halted, acceptsLoss);
      Rescue.Folder chosen =
          rescue.choice().orElseThrow(() -> new OperationFailure("no host that answers has files"));
      Optional<String> failed = service.logs().restarting();
      if (failed.isPresent() && !chosen.mark().isSaved()) {
        throw new OperationFailure(
            "only the files of the stop have all data; remove the cause, and stop and start the fabric, or use `quorate live restart --cancel`");
      }
      rescue.risks().forEach(logger);
      if (!rescue.risks().isEmpty() && !acceptsLoss) {
        throw new OperationFailure(
            "a restart from the files of %s may lose data, so all files and the log stay; add --accept-loss to restart anyway"
                .formatted(chosen.host()));
      }
      if (failed.isPresent() && !restart.cancelAt(failed.get())) {
        throw new OperationFailure("a server has started meanwhile; see `quorate live status`");
      }
      restart.keepFormerLog(service.memberOf(chosen.host()), logger);
      var _ = ask(chosen.host(), ForRestart.Step.CHOOSE);
      order(service.memberOf(chosen.host()));
      return chosen.host();
    } finally {
      giveUp();
    }
  }

  /** The former servers must stay stopped for as long as the restart can succeed. */
  private void order(String source) {
    long base = service.restartAt(source).base();
    mustRelease = false;
    try {
      restart.order(source, RestartOrder.FROM_CHOSEN_FILES);
    } catch (TopologyException e) {
      RestartStatus after = service.restartAt(source);
      mustRelease = after.stage() == RestartStatus.Stage.NONE && after.base() == base;
      throw e;
    }
  }

  /** Lets the servers go on, unless the restart is ordered. Any thread may call. */
  public void giveUp() {
    if (mustRelease) {
      mustRelease = false;
      service.tellAll(ForRestart.Step.RELEASE);
    }
  }

  private HeldServers.Answer ask(String host, ForRestart.Step step) {
    long base =
        service.logs().members().keySet().stream()
            .mapToLong(each -> service.restartAt(each).base())
            .max()
            .orElse(0);
    return service.ask(new ForRestart(host, step, base));
  }

  private Rescue survey() {
    List<HostStatus> statuses = service.logs().hosts().toList();
    List<Rescue.Folder> folders = new ArrayList<>();
    List<String> silent = new ArrayList<>();
    for (String host : service.hosts()) {
      Rescue.Folder best = null;
      try {
        best = ask(host, ForRestart.Step.HOLD).best();
      } catch (TopologyException e) {
        logger.accept("the files of %s are out of reach: %s".formatted(host, e.getMessage()));
      }
      if (best == null) {
        silent.add(host);
      } else if (best.hasServer() && isDoubted(host, statuses)) {
        folders.add(new Rescue.Folder(host, best.mark().doubted(), true));
      } else {
        folders.add(best);
      }
    }
    long ordered =
        service.logs().hosts().mapToLong(each -> each.packets() + each.behind()).max().orElse(0);
    Rescue rescue = new Rescue(folders, silent, ordered);
    return rescue.with(
        rescue.peers().stream().flatMap(each -> comparison.ofBestFolders(each).stream()).toList());
  }

  /** Servers that wait before a fatal request have replayed the log, into folders of their own. */
  private Optional<FolderVote> compareHaltedServers() {
    if (service.logs().hosts().noneMatch(HostStatus::halted)) {
      return Optional.empty();
    }
    comparison.awaitEnoughHosts(Duration.ofDays(1));
    try {
      return Optional.of(comparison.ofServers());
    } catch (TopologyException e) {
      logger.accept("no server can save its data: " + e.getMessage());
      return Optional.empty();
    }
  }

  private static boolean isDoubted(String host, List<HostStatus> statuses) {
    return statuses.stream()
        .filter(each -> each.name().equals(host))
        .anyMatch(each -> each.state() == HostStatus.State.KEPT_OUT || !each.checked());
  }

  /**
   * Has a server save its data, if that server has had as much as the best folder. It may wait
   * before a fatal request, or be kept out.
   */
  private Rescue saveBestServer(Rescue rescue, Optional<FolderVote> halted, boolean acceptsLoss) {
    Rescue.Folder best = rescue.choice().filter(each -> !each.mark().isSaved()).orElse(null);
    if (best == null) {
      return rescue;
    }
    Optional<String> host =
        best.hasServer()
            ? Optional.of(best.host())
            : service
                .logs()
                .hosts()
                .filter(each -> each.halted() && each.packets() >= best.mark().step())
                .map(HostStatus::name)
                .filter(each -> halted.filter(vote -> vote.fit().contains(each)).isPresent())
                .findFirst();
    // Saved files cannot be compared, so a save would hide the doubt from the next command.
    Optional<String> doubt = best.hasServer() ? rescue.doubt() : halted.flatMap(FolderVote::doubt);
    doubt.filter(_ -> !best.hasServer()).ifPresent(logger);
    boolean isDoubted = doubt.isPresent() || (best.hasServer() && best.mark().isDoubted());
    if (host.isEmpty() || (isDoubted && !acceptsLoss)) {
      return rescue;
    }
    try {
      var _ = ask(host.get(), ForRestart.Step.FINISH);
    } catch (TopologyException e) {
      logger.accept("%s cannot save its data: %s".formatted(host.get(), e.getMessage()));
    }
    return survey();
  }
}
