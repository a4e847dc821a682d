package io.quorate.operations.agent;

import io.quorate.base.disk.UncheckedIo;
import io.quorate.base.file.BadFile;
import io.quorate.fabric.Fabric;
import io.quorate.hosts.driver.RestartOrder;
import io.quorate.operations.OperationFailure;
import io.quorate.operations.data.DataFolder;
import io.quorate.operations.data.WatchdogProcess;
import io.quorate.operations.plan.DataPlan;
import io.quorate.operations.server.FirstFiles;
import io.quorate.operations.server.PreparedRestart;
import io.quorate.operations.service.LiveFabrics;
import io.quorate.operations.service.RestartLock;
import io.quorate.operations.service.RunningService;
import io.quorate.operations.service.ServiceRestart;
import io.quorate.ovs.launch.FabricProcesses;
import io.quorate.ovs.launch.PacketLogs;
import io.quorate.ovs.switchprocess.LaunchOptions;
import io.quorate.ovs.topology.LiveFabric;
import io.quorate.ovs.topology.RunFile;
import io.quorate.ovs.topology.RunningFabric;
import io.quorate.ovs.topology.TopologyException;
import io.quorate.ovs.topology.UpOptions;
import io.quorate.paxos.Durability;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Starts and stops a fabric that lives in a {@link DataFolder}. The caller holds the folder's lock.
 */
public record LastingFabric(DataFolder data) {

  /** The fabric is stopped, but the servers' files have not replaced its log. */
  public static final class FilesNotStored extends OperationFailure {
    private static final long serialVersionUID = 1;

    FilesNotStored(String message) {
      super(message);
    }
  }

  /**
   * Decides how the fabric starts from this folder, or throws. Removes what a killed fabric has
   * left.
   */
  public DataPlan.Start makeWay(Fabric fabric, UpOptions up, LaunchOptions launch) {
    if (!fabric.hasPaxos()
        || fabric.services().stream()
            .anyMatch(each -> each.group().durability() != Durability.DURABLE)) {
      throw BadFile.whole(
          data.path().toString(),
          fabric.name()
              + (fabric.hasPaxos()
                  ? " has a volatile group, which keeps nothing on disk"
                  : " has no group, and so no data"),
          fabric.hasPaxos()
              ? "write \"durability: durable\" under \"paxos\" in the fabric file"
              : "leave out --data");
    }
    Path directory = up.runDirectory(fabric.name());
    Path root = DataFolder.named(up.root()).path();
    if (!data.equals(DataFolder.byDefault(fabric.name()))
        && (data.path().startsWith(root) || root.startsWith(data.path()))) {
      throw BadFile.whole(
          "--data " + data.path(),
          "overlaps the run directories in " + root,
          "choose another folder");
    }
    Optional<Path> former = data.runDirectory();
    if (former.filter(each -> new WatchdogProcess(each).isRunning()).isPresent()) {
      throw new OperationFailure(
          "%s is in use by the fabric in %s; `quorate live down --data %s` stops that fabric"
              .formatted(data.path(), former.orElseThrow(), data.path()));
    }
    DataPlan.Start start = data.plan(fabric, ReplayOptions.of(launch).words(), launch.hosts());
    FirstFiles files = new FirstFiles(data.path(), launch.hosts().files());
    if (start.origin() == DataPlan.Origin.NEW) {
      var _ = files.digest();
    } else {
      files.requireSameAsKept();
    }
    former.ifPresent(each -> end(each, PacketLogs::requireReplay));
    if (LiveFabric.isOne(directory)) {
      throw new OperationFailure(
          "another live fabric is called "
              + fabric.name()
              + "; `quorate live status` shows that fabric");
    }
    return start;
  }

  /** Builds the fabric and starts its processes. After a failure, call {@link #abandon}. */
  public LiveFabric start(
      DataPlan.Start start,
      Fabric fabric,
      Path file,
      UpOptions up,
      LaunchOptions launch,
      Consumer<String> logger) {
    if (start.origin() == DataPlan.Origin.NEW) {
      data.begin(start, fabric, ReplayOptions.of(launch).words());
    }
    Keeper.warnOf(start, logger);
    data.attach(up.runDirectory(fabric.name()));
    data.update(fabric, ReplayOptions.of(launch).words(), launch.hosts().ownFiles().holdData());
    LiveFabric live = LiveFabric.up(fabric, file, up);
    LiveFabrics.startFrom(data, live, launch, logger);
    return live;
  }

  /** Removes what a start has built, and keeps the data. */
  public void abandon() {
    data.runDirectory().ifPresent(LastingFabric::remove);
  }

  /**
   * Removes a fabric's processes, namespaces and run directory. Returns whether there was anything.
   */
  public static boolean remove(Path runDirectory) {
    new WatchdogProcess(runDirectory).end();
    return LiveFabric.down(runDirectory);
  }

  /**
   * Lets the members close their logs first. Throws if the folder could not bring the servers back.
   *
   * @throws FilesNotStored after the fabric has been stopped
   */
  public void stop(Path runDirectory, Consumer<String> logger) {
    List<String> failures = new ArrayList<>();
    end(
        runDirectory,
        processes -> {
          LiveFabric live = LiveFabric.open(runDirectory);
          boolean holdData = LaunchOptions.of(live).hosts().ownFiles().holdData();
          if (holdData) {
            storeFiles(live, processes, logger).ifPresent(failures::add);
          }
          if (!holdData || !failures.isEmpty()) {
            PacketLogs.requireReplay(processes);
          }
        });
    if (!failures.isEmpty()) {
      throw new FilesNotStored(
          "%s is stopped, and keeps its data in its log, because its files could not be stored: %s"
              .formatted(runDirectory.getFileName(), failures.getFirst()));
    }
  }

  private static Optional<String> storeFiles(
      LiveFabric live, FabricProcesses processes, Consumer<String> logger) {
    LaunchOptions launch = LaunchOptions.of(live);
    ServiceRestart restart = new ServiceRestart(new RunningService(live, processes, launch));
    try (LiveFabric.RunLock _ = new RestartLock(live.runDirectory()).await()) {
      restart.setRoomFree(true);
      restart.order(RestartOrder.AT_NEXT_START, false, logger);
      UncheckedIo.run(
          () -> PreparedRestart.mark(live.runDirectory(), String.valueOf(launch.server())));
      return Optional.empty();
    } catch (TopologyException e) {
      restart.setRoomFree(false);
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  private static void end(Path runDirectory, Consumer<FabricProcesses> preparation) {
    if (RunningFabric.isReady(runDirectory)
        && Files.exists(RunFile.LAUNCH_OPTIONS.in(runDirectory))) {
      LiveFabric live = LiveFabric.open(runDirectory);
      FabricProcesses processes = new FabricProcesses(live, LaunchOptions.of(live));
      preparation.accept(processes);
      new WatchdogProcess(runDirectory).end();
      // After a reboot nobody answers, and other processes may have the listed ids.
      if (!processes.answering().isEmpty()) {
        processes.endSwitches();
      }
    }
    var _ = remove(runDirectory);
  }
}
