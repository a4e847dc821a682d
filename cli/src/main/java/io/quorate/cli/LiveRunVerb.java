package io.quorate.cli;

import io.quorate.base.file.BadFile;
import io.quorate.base.file.TextFile;
import io.quorate.base.file.YamlFile;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.app.Application;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.report.Report;
import io.quorate.fabric.run.Disturbed;
import io.quorate.fabric.run.Scenario;
import io.quorate.fabric.scenario.Spared;
import io.quorate.fabric.switchprogram.ProtocolCode;
import io.quorate.operations.machine.JoinedFabric;
import io.quorate.operations.machinerun.MachineRun;
import io.quorate.operations.service.LiveFabrics;
import io.quorate.operations.service.RestartLock;
import io.quorate.ovs.run.LiveRun;
import io.quorate.ovs.run.LiveRunDirectory;
import io.quorate.ovs.run.LiveScenario;
import io.quorate.ovs.run.PlayableFaults;
import io.quorate.ovs.run.RandomFaults;
import io.quorate.ovs.run.RandomRepairs;
import io.quorate.ovs.switchprocess.LaunchOptions;
import io.quorate.ovs.switchprocess.UnusedMark;
import io.quorate.ovs.topology.LinkMode;
import io.quorate.ovs.topology.LiveFabric;
import io.quorate.ovs.topology.UpOptions;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
    name = "run",
    header = "Runs a workload on a live fabric with real faults, and checks the result.",
    description = {
      "Builds the fabric, and removes it afterwards. If the fabric is up already, on one machine or"
          + " on several, the run uses it and erases the data of earlier runs. It refuses a fabric"
          + " that has had any other request.",
      "In a plain network, hosts probe each other and `expect` must hold (docs/run/live.md)."
    },
    footer = {
      "  sudo ./quorate live run fabrics/wan-three.yaml --duration 10s",
      "  sudo ./quorate live run fabrics/campus.yaml",
      "  sudo ./quorate live run fabrics/wan-three.yaml --duration 30s --faults"
          + " faults/leader-dies.yaml"
    })
final class LiveRunVerb implements Callable<Integer>, Checkable {
  private final Console console;

  @Parameters(index = "0", paramLabel = "FABRIC", description = "Fabric file.")
  private String fabricName = "";

  @Option(
      names = "--faults",
      paramLabel = "FILE|random|none",
      description =
          "Faults to inject: a fault file (docs/files/fault-file.md), or random faults from"
              + " the seed. Default: none.")
  private String faultsName = ScenarioOptions.NONE;

  @Option(
      names = "--out",
      paramLabel = "DIR",
      description = "Run directory. Default: runs/live-FABRIC, with a number added if that exists.")
  private @Nullable Path out;

  @Option(names = "--json", description = "Print the summary as JSON, without progress.")
  private boolean json;

  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private ScenarioOptions options = new ScenarioOptions();

  @Mixin private MeasuringOptions measuring = new MeasuringOptions();
  @Mixin private KnossosOption knossos = new KnossosOption();
  @Mixin private LiveBuildOptions building = new LiveBuildOptions();

  LiveRunVerb(Console console) {
    this.console = console;
  }

  @Override
  public void check() {
    LinkMode links = building.options().links();
    var _ = LiveVerb.told(console, () -> live(scenario(), _ -> links));
  }

  private Scenario scenario() {
    Scenario scenario =
        Disturbed.without(
            options.read(console, fabricName, faultsName, false).bySeed().apply(building.seed()));
    knossos.requireUsable(scenario);
    OwnCode.requireLive(scenario.fabric());
    return scenario;
  }

  @Override
  public Integer call() {
    Scenario scenario = scenario();
    return LiveVerb.told(
        console,
        () ->
            JoinedFabric.named(scenario.fabric().name())
                .map(joined -> runOnMachines(joined, scenario))
                .orElseGet(() -> run(live(scenario, this::links))));
  }

  private Integer runOnMachines(JoinedFabric joined, Scenario scenario) {
    OwnCode.requireNone(scenario.fabric(), "on several machines");
    LiveBuildOptions.requireNone(console, spec.commandLine().getParseResult());
    if (!FabricFile.write(joined.fabric()).equals(FabricFile.write(scenario.fabric()))
        || !joined.machines().equals(LiveJoinVerb.machines(console, fabricName))) {
      throw BadFile.whole(
          fabricName,
          "differs from the running fabric",
          "give the file that you passed to `live join`");
    }
    try (MachineRun run = new MachineRun(joined, json ? _ -> {} : console::complain);
        LiveRunDirectory directory = LiveRunDirectory.create(place(scenario.fabric()));
        ShutdownWork exit = abandoning(run, directory)) {
      try {
        return print(
            run.execute(live(scenario, _ -> run.links()), directory, options.budget(), () -> false),
            directory,
            scenario.application());
      } finally {
        exit.pass();
      }
    }
  }

  /** Ctrl-C ends the faults and the clients; the fabric stays. */
  private static ShutdownWork abandoning(MachineRun run, LiveRunDirectory directory) {
    return new ShutdownWork(() -> {
      run.close();
      directory.close();
    });
  }

  private Path place(Fabric fabric) {
    return out == null ? Path.of("runs", "live-" + fabric.name()) : out;
  }

  private LinkMode links(Fabric fabric) {
    Path place = UpOptions.defaults().runDirectory(fabric.name());
    return LiveFabric.isOne(place) ? LiveFabric.open(place).links() : building.options().links();
  }

  private FaultSchedule faults(Scenario scenario, Function<Fabric, LinkMode> links) {
    Fabric fabric = scenario.fabric();
    if (!faultsName.equals(ScenarioOptions.RANDOM)) {
      return PlayableFaults.LIVE.require(scenario.faults());
    }
    if (!fabric.hasPaxos()) {
      return PlayableFaults.LIVE.among(scenario.faults(), console::complain);
    }
    FaultSchedule drawn =
        RandomFaults.draw(
            fabric,
            links.apply(fabric),
            scenario.application().hasStreams(),
            scenario.seed(),
            scenario.durationNs());
    return Spared.DISKS_OF_A_STANDING_FABRIC.when(isStanding(fabric))
        ? drawn
        : ProtocolCode.suiting(
            fabric, RandomRepairs.addTo(drawn, fabric, scenario.seed(), scenario.durationNs()));
  }

  private static boolean isStanding(Fabric fabric) {
    return LiveFabric.isOne(UpOptions.defaults().runDirectory(fabric.name()))
        || JoinedFabric.names().contains(fabric.name());
  }

  private LiveScenario live(Scenario scenario, Function<Fabric, LinkMode> links) {
    return new LiveScenario(
        scenario.fabric(),
        scenario.workload(),
        faults(scenario, links),
        scenario.seed(),
        scenario.durationNs(),
        scenario.application(),
        measuring.read(scenario.fabric(), scenario.durationNs()));
  }

  /** A reload keeps the ports and addresses that the file leaves to defaults. */
  private Fabric asReloaded(Fabric wanted, Fabric running) {
    if (wanted.hasPaxos()) {
      return wanted;
    }
    TextFile file = new ProjectFiles(console.home()).foundFabric(fabricName).text();
    return FabricFile.parseChanged(YamlFile.parse(file), running).with(wanted.pipeline());
  }

  private Integer run(LiveScenario scenario) {
    Path place = UpOptions.defaults().runDirectory(scenario.fabric().name());
    boolean running = LiveFabric.isOne(place);
    if (running) {
      LiveBuildOptions.requireNone(console, spec.commandLine().getParseResult());
      LiveFabric live = LiveFabric.open(place);
      LiveFabrics.requireSame(live, asReloaded(scenario.fabric(), live.fabric()), fabricName);
      if (live.fabric().hasPaxos()) {
        UnusedMark.require(live); // Before the hold, which removes an interrupted fabric.
      }
    }
    if (scenario.fabric().hasPaxos()) {
      LaunchOptions launch =
          running ? LaunchOptions.of(LiveFabric.open(place)) : building.launch(scenario);
      scenario.requireServer(launch.server());
    }
    if (!json) {
      LiveBuildOptions.nameTooFewHosts(scenario.fabric(), console);
    }
    Path wanted = place(scenario.fabric());
    if (!json && !LiveJoinVerb.machines(console, fabricName).all().isEmpty()) {
      console.complain(
          "this machine has not joined "
              + scenario.fabric().name()
              + ", so the whole fabric runs on this machine");
    }
    try (LiveFabricHold hold = new LiveFabricHold(console, scenario.fabric().name())) {
      LiveFabric live =
          running
              ? hold.take(() -> LiveFabric.open(place))
              : building.up(
                  scenario.fabric(),
                  Path.of(fabricName),
                  scenario.faults(),
                  building.launch(scenario),
                  hold);
      try (LiveFabric.RunLock _ = live.take();
          LiveFabric.RunLock _ = new RestartLock(live.runDirectory()).putOff();
          LiveRunDirectory directory = hold.begin(() -> LiveRunDirectory.create(wanted))) {
        Consumer<String> progress = json ? _ -> {} : hold::say;
        progress.accept(LiveFabrics.describeDatapath(live));
        return print(
            LiveRun.execute(live, scenario, directory, options.budget(), progress),
            directory,
            scenario.application());
      } finally {
        hold.leave(running);
      }
    }
  }

  private int print(Report report, LiveRunDirectory directory, Application application) {
    return console.print(
        knossos.addTo(report, directory.place(), application::model, options.budget()), json);
  }
}
