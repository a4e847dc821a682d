package io.quorate.cli;

import io.quorate.base.file.BadFile;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.app.Application;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.machines.Part;
import io.quorate.operations.agent.LastingFabric;
import io.quorate.operations.agent.Watchdog;
import io.quorate.operations.data.DataFolder;
import io.quorate.operations.plan.DataPlan;
import io.quorate.operations.server.ChangedFiles;
import io.quorate.operations.service.AutomaticRestart;
import io.quorate.operations.service.LiveFabrics;
import io.quorate.operations.service.ReplayWait;
import io.quorate.ovs.launch.FabricProcesses;
import io.quorate.ovs.launch.MachineLimits;
import io.quorate.ovs.run.LiveNetwork;
import io.quorate.ovs.switchprocess.LaunchOptions;
import io.quorate.ovs.topology.LiveFabric;
import io.quorate.ovs.topology.RunFile;
import io.quorate.ovs.topology.TopologyException;
import io.quorate.ovs.topology.UpOptions;
import io.quorate.paxos.Durability;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "up",
    header = "Builds a fabric on real Open vSwitch and starts everything in it.",
    description = {
      "Creates bridges, namespaces, links, flows, replicas and servers, which stay until `live"
          + " down`.",
      "A --server keeps its data on a disk. The same command starts it again with all its data,"
          + " after `live down`, a crash or a power cut (docs/run/live.md). The exit code is 3 if"
          + " the service answers, but a part of it has not come back."
    },
    footer = {
      "  sudo ./quorate live up fabrics/wan-three.yaml",
      "  sudo ip netns exec q-wan-three-c1 ping -c 3 10.0.0.100"
    })
final class LiveUpVerb implements Callable<Integer> {
  private final Console console;

  private volatile Runnable onSignal = () -> {};
  private int exitCode = ExitCode.FINE;

  @Parameters(index = "0", paramLabel = "FABRIC", description = "Fabric file.")
  private String fabricName = "";

  @Option(
      names = "--data",
      paramLabel = "DIR",
      description =
          "Folder for the fabric's data. Default: /var/lib/quorate/NAME for a --server, unless"
              + " its group is volatile. Other fabrics are in memory, and end with `live down`.")
  private @Nullable Path data;

  @Option(
      names = "--foreground",
      description =
          "Do not return until the fabric is stopped, which Ctrl-C does too. Tell systemd when"
              + " the service answers, and restart a watchdog that ends.")
  private boolean staysInForeground;

  @Mixin private MetricsOption metrics = new MetricsOption();

  @Mixin private BaselineOption baseline = new BaselineOption();
  @Mixin private ListenOption listen = new ListenOption();
  @Mixin private LiveBuildOptions building = new LiveBuildOptions();
  @Mixin private LastingOptions servers = new LastingOptions();

  LiveUpVerb(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() {
    Fabric fabric = baseline.applyTo(KeptTables.fabric(console, fabricName));
    if (metrics.address() != null && !fabric.hasPaxos()) {
      throw BadFile.whole(
          fabric.name(), "is a plain network, which has no metrics", "leave out --metrics");
    }
    if (data != null || building.server() != null) {
      OwnCode.requireNone(fabric, "with --server or --data");
    }
    OwnCode.requireLive(fabric);
    DataFolder folder = data == null ? defaultFolder(fabric) : DataFolder.named(data);
    if (staysInForeground && folder == null) {
      throw BadFile.whole(
          "--foreground", "needs a fabric on disk", "give --data, or leave the option out");
    }
    try (ShutdownWork _ = new ShutdownWork(() -> onSignal.run())) {
      return LiveVerb.told(console, () -> run(fabric, folder));
    }
  }

  /** A server's data is in memory only if the user has asked for volatile groups. */
  private @Nullable DataFolder defaultFolder(Fabric fabric) {
    boolean lasts =
        building.server() != null
            && fabric.hasPaxos()
            && fabric.services().stream()
                .anyMatch(each -> each.group().durability() == Durability.DURABLE);
    return lasts ? DataFolder.byDefault(fabric.name()) : null;
  }

  private LaunchOptions launch(Fabric fabric, @Nullable DataFolder folder) {
    if (folder != null) {
      building.recordNothing();
    }
    LaunchOptions built =
        building.launch(
            folder != null && LiveFabrics.hasServiceHosts(fabric),
            folder != null && folder.hasPlainLog());
    if (fabric.ownService() != null) {
      built = built.withHosts(built.hosts().forClients(Application.of(fabric, Workload.DEFAULT)));
    }
    return listen.addTo(servers.addTo(built, fabric), fabric, Part.WHOLE, metrics);
  }

  private int run(Fabric fabric, @Nullable DataFolder folder) {
    LaunchOptions launch = launch(fabric, folder);
    LiveFabric live = folder == null ? up(fabric, launch) : up(fabric, launch, folder);
    String end =
        folder == null
            ? "quorate live down removes it"
            : "quorate live down keeps its data in " + folder.path();
    if (fabric.hasNetwork() && !new LiveNetwork(live, _ -> {}).hostsWithoutLease().isEmpty()) {
      exitCode = ExitCode.worse(exitCode, ExitCode.UNKNOWN);
    }
    console.complain(LiveFabrics.describeDatapath(live));
    LiveBuildOptions.nameIgnored(fabric, live.links(), launch, console);
    LiveBuildOptions.nameTooFewHosts(fabric, console);
    AutomaticRestart.notice(launch.hosts()).ifPresent(console::complain);
    console
        .out()
        .print(
            "live: %s is running in %s; %s%n"
                .formatted(fabric.name(), live.runDirectory(), ShellText.asCalled(console, end)));
    if (staysInForeground && folder != null && exitCode != ExitCode.BAD_INPUT) {
      SystemdNotifier.sayReady(console);
      Watchdog.keepRunning(
          folder, building.standingOptions(fabric), metrics.address(), console::complain);
    }
    return exitCode;
  }

  private LiveFabric up(Fabric fabric, LaunchOptions launch) {
    if (DataFolder.of(building.options().runDirectory(fabric.name())).isPresent()) {
      throw BadFile.whole(
          fabric.name(), "is running with its data on a disk", "run `live down` first");
    }
    UpOptions options = building.standingOptions(fabric);
    Watchdog.requireFree(metrics.address());
    ListenOption.check(launch, options.runDirectory(fabric.name()));
    try (LiveFabricHold hold = new LiveFabricHold(console, fabric.name())) {
      LiveFabric live = building.up(fabric, Path.of(fabricName), null, launch, hold);
      if (metrics.address() != null) {
        Watchdog.start(live, options, metrics.address());
      }
      return live;
    }
  }

  private LiveFabric up(Fabric fabric, LaunchOptions launch, DataFolder folder) {
    LiveFabrics.requireSupported(fabric, launch);
    new MachineLimits(fabric, Part.WHOLE, launch.hosts()).requireMemory();
    LastingFabric lasting = new LastingFabric(folder);
    LiveFabric live;
    ChangedFiles changes = ChangedFiles.NONE;
    try (LiveFabric.RunLock _ = folder.lock()) {
      DataPlan.Start plan = lasting.makeWay(fabric, building.options(), launch);
      if (plan.origin() == DataPlan.Origin.REPLAY || plan.origin() == DataPlan.Origin.LAST_FILES) {
        servers.requireSameEnvironment(
            folder.path(),
            launch,
            "If the data is in files, the start after the next `live down` applies it");
      }
      if (plan.origin() == DataPlan.Origin.REPLAY) {
        changes = servers.changes(folder.path(), launch, console::complain);
        if (!changes.isEmpty() && !launch.hosts().ownFiles().holdData()) {
          throw changes.refusal();
        }
      }
      Watchdog.requireFree(metrics.address());
      ListenOption.check(launch, folder.path());
      live = start(lasting, plan, fabric, launch);
    }
    if (staysInForeground) {
      onSignal = () -> stop(lasting);
    }
    // Wait for the restarted servers to replay the packet log. The wait fails if another command
    // stops the fabric. Without --foreground, Ctrl-C ends only the wait.
    boolean areAllBack =
        ReplayWait.await(
            new FabricProcesses(live, launch),
            launch.hosts(),
            () -> folder.runDirectory().isPresent(),
            console::complain);
    if (!areAllBack) {
      exitCode = ExitCode.UNKNOWN;
    }
    if (!changes.isEmpty()) {
      apply(changes.names(), fabric);
    }
    return live;
  }

  private void keepSpareFiles(DataFolder folder) {
    try {
      folder.keepSpareFiles();
    } catch (TopologyException e) {
      console.complain("some files have no spare copy: " + e.getMessage());
      exitCode = ExitCode.UNKNOWN;
    }
  }

  /** A server that starts alone reads today's files, and so must the replicated one. */
  private void apply(String changedFiles, Fabric fabric) {
    console.complain("restarting the servers, to apply the changes of " + changedFiles);
    int code = CommandLine.populateCommand(new LiveRestartVerb(console), fabric.name()).call();
    exitCode = ExitCode.worse(exitCode, code);
  }

  /** Runs in the shutdown hook, where only a halt can replace the signal's exit code. */
  private void stop(LastingFabric lasting) {
    try (LiveFabric.RunLock _ = lasting.data().lock()) {
      lasting.data().runDirectory().ifPresent(each -> lasting.stop(each, console::complain));
    } catch (TopologyException e) {
      console.complain(
          (e instanceof LastingFabric.FilesNotStored ? "" : "the fabric is not stopped: ")
              + e.getMessage());
      Runtime.getRuntime().halt(ExitCode.BAD_INPUT);
    }
  }

  private LiveFabric start(
      LastingFabric lasting, DataPlan.Start plan, Fabric fabric, LaunchOptions launch) {
    UpOptions options = building.standingOptions(fabric);
    boolean isNew = plan.origin() == DataPlan.Origin.NEW;
    boolean hasStarted = false;
    ShutdownWork interruption = new ShutdownWork(lasting::abandon);
    try {
      LiveFabric live =
          interruption.notDuring(() ->
              lasting.start(plan, fabric, Path.of(fabricName), options, launch, console::complain));
      interruption.notDuring(() -> keepSpareFiles(lasting.data()));
      if (isNew) {
        new FabricProcesses(live, launch).awaitFirstStart();
      }
      interruption.notDuring(() -> Watchdog.start(live, options, metrics.address()));
      hasStarted = true;
      return live;
    } finally {
      interruption.pass();
      if (!hasStarted && lasting.data().runDirectory().isPresent()) {
        lasting.abandon();
        if (isNew) {
          lasting.data().forgetIfUnused(fabric);
        }
        console.complain(
            "the start has failed; the logs are in " + RunFile.LOGS.in(lasting.data().path()));
      }
    }
  }
}
