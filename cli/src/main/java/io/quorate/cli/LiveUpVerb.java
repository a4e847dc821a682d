package io.quorate.cli;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.file.BadFile;
import io.quorate.fabric.machines.Part;
import io.quorate.operations.agent.LastingFabric;
import io.quorate.operations.agent.Watchdog;
import io.quorate.operations.data.DataFolder;
import io.quorate.operations.plan.DataPlan;
import io.quorate.operations.service.LiveFabrics;
import io.quorate.operations.service.ReplayWait;
import io.quorate.ovs.launch.FabricProcesses;
import io.quorate.ovs.switchprocess.LaunchOptions;
import io.quorate.ovs.topology.LiveFabric;
import io.quorate.ovs.topology.RunFile;
import io.quorate.ovs.topology.TopologyException;
import io.quorate.ovs.topology.UpOptions;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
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
      "With --data, the same command starts the fabric again with all its data, after `live stop`,"
          + " a crash or a power cut (docs/run/live.md)."
    },
    footer = {
      "  sudo ./quorate live up fabrics/wan-three.yaml",
      "  sudo ip netns exec q-wan-three-c1 ping -c 3 10.0.0.100"
    })
final class LiveUpVerb implements Callable<Integer> {
  private final Console console;

  private volatile Runnable onSignal = () -> {};

  @Parameters(index = "0", paramLabel = "FABRIC", description = "Fabric file.")
  private String fabricName = "";

  @Option(
      names = "--data",
      paramLabel = "DIR",
      description =
          "Keep the fabric's data in this folder, restart processes that end, and record no"
              + " inputs. Default: none; the data is lost when the fabric stops.")
  private @Nullable Path data;

  @Option(
      names = "--foreground",
      description =
          "With --data, do not return until the fabric is stopped, which Ctrl-C does too. Tell systemd when"
              + " the service answers, and restart a watchdog that ends.")
  private boolean staysInForeground;

  @Mixin private MetricsOption metrics = new MetricsOption();

  @Mixin private BaselineOption baseline = new BaselineOption();
  @Mixin private ListenOption listen = new ListenOption();
  @Mixin private LiveBuildOptions building = new LiveBuildOptions();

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
    if (staysInForeground && data == null) {
      throw BadFile.whole("--foreground", "needs --data", "name a folder, or leave the option out");
    }
    DataFolder folder = data == null ? null : DataFolder.named(data);
    try (ShutdownWork _ = new ShutdownWork(() -> onSignal.run())) {
      return run(fabric, folder);
    }
  }

  private int run(Fabric fabric, @Nullable DataFolder folder) {
    LiveFabric live =
        LiveVerb.told(console, () -> folder == null ? up(fabric) : up(fabric, folder));
    String end =
        folder == null
            ? "quorate live down removes it"
            : "quorate live stop keeps its data in " + folder.path();
    console.complain(LiveFabrics.describeDatapath(live));
    building.nameIgnored(fabric, live.links(), console);
    console
        .out()
        .print(
            "live: %s is running in %s; %s%n"
                .formatted(fabric.name(), live.runDirectory(), ShellText.asCalled(console, end)));
    if (staysInForeground && folder != null) {
      SystemdNotifier.sayReady(console);
      Watchdog.keepRunning(
          folder, building.standingOptions(fabric), metrics.address(), console::complain);
    }
    return ExitCode.FINE;
  }

  private LiveFabric up(Fabric fabric) {
    if (DataFolder.of(building.options().runDirectory(fabric.name())).isPresent()) {
      throw BadFile.whole(
          fabric.name(),
          "was started with --data",
          "give the same --data, or run `live stop` first");
    }
    UpOptions options = building.standingOptions(fabric);
    Watchdog.requireFree(metrics.address());
    LaunchOptions launch = listen.addTo(building.launch(), fabric, Part.WHOLE, metrics);
    ListenOption.check(launch, console);
    try (LiveFabricHold hold = new LiveFabricHold(console, fabric.name())) {
      LiveFabric live = building.up(fabric, Path.of(fabricName), null, launch, hold);
      if (metrics.address() != null) {
        Watchdog.start(live, options, metrics.address());
      }
      return live;
    }
  }

  private LiveFabric up(Fabric fabric, DataFolder folder) {
    LaunchOptions launch =
        listen.addTo(building.launchWithData(fabric), fabric, Part.WHOLE, metrics);
    LiveFabrics.requireSupported(fabric, launch);
    LastingFabric lasting = new LastingFabric(folder);
    LiveFabric live;
    try (LiveFabric.RunLock _ = folder.lock()) {
      DataPlan.Start plan = lasting.makeWay(fabric, building.options(), launch);
      Watchdog.requireFree(metrics.address());
      ListenOption.check(launch, console);
      live = start(lasting, plan, fabric, launch);
    }
    if (staysInForeground) {
      onSignal = () -> stop(lasting);
    }
    // Wait for the restarted servers to replay the packet log. The wait fails if another command
    // stops the fabric. Without --foreground, Ctrl-C ends only the wait.
    ReplayWait.await(
        new FabricProcesses(live, launch),
        launch.hosts(),
        () -> folder.runDirectory().isPresent(),
        console::complain);
    return live;
  }

  private void stop(LastingFabric lasting) {
    try (LiveFabric.RunLock _ = lasting.data().lock()) {
      lasting.data().runDirectory().ifPresent(each -> lasting.stop(each, console::complain));
    } catch (TopologyException e) {
      console.complain("the fabric is not stopped: " + e.getMessage());
    }
  }

  private LiveFabric start(
      LastingFabric lasting, DataPlan.Start plan, Fabric fabric, LaunchOptions launch) {
    UpOptions options = building.standingOptions(fabric);
    boolean isNew = plan.origin() == DataPlan.Origin.NEW;
    if (!isNew && launch.hosts().files() != null) {
      console.complain(
          "warning: --files is not read, because "
              + lasting.data().path()
              + " has data already; to restore a backup, give --data a new folder");
    }
    boolean hasStarted = false;
    ShutdownWork interruption = new ShutdownWork(lasting::abandon);
    try {
      LiveFabric live =
          interruption.notDuring(
              () ->
                  lasting.start(
                      plan, fabric, Path.of(fabricName), options, launch, console::complain));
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
        console.complain(
            "the start has failed; the logs are in " + RunFile.LOGS.in(lasting.data().path()));
      }
    }
  }
}
