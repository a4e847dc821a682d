package io.quorate.cli;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.file.TextFile;
import io.quorate.fabric.file.YamlFile;
import io.quorate.fabric.run.Scenario;
import io.quorate.ovs.run.LiveFabrics;
import io.quorate.ovs.run.LiveRun;
import io.quorate.ovs.run.LiveRunDirectory;
import io.quorate.ovs.run.LiveScenario;
import io.quorate.ovs.run.PlayableFaults;
import io.quorate.ovs.run.RandomFaults;
import io.quorate.ovs.switchprocess.LaunchOptions;
import io.quorate.ovs.topology.LinkMode;
import io.quorate.ovs.topology.LiveFabric;
import io.quorate.ovs.topology.UpOptions;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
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
      "Uses the fabric that `live up` built, and restarts replicas that have served requests. If it is not up, builds it and removes it afterwards.",
      "In a plain network, hosts probe each other and `expect` must hold (docs/live.md)."
    },
    footer = {
      "  sudo ./quorate live run fabrics/wan-three.yaml --duration 10s",
      "  sudo ./quorate live run fabrics/campus.yaml",
      "  sudo ./quorate live run fabrics/wan-three.yaml --duration 30s --faults faults/leader-dies.yaml"
    })
final class LiveRunVerb implements Callable<Integer> {
  private final Console console;

  @Parameters(index = "0", paramLabel = "FABRIC", description = "Fabric file.")
  private String fabricName = "";

  @Option(
      names = "--faults",
      paramLabel = "FILE|random|none",
      description =
          "Faults to inject: a fault file (docs/fault-file.md), or drawn from the seed. Default: none.")
  private String faultsName = ScenarioOptions.NONE;

  @Option(
      names = "--out",
      paramLabel = "DIR",
      description = "Run directory. Default: runs/live-FABRIC, with a number if taken.")
  private @Nullable Path out;

  @Option(names = "--json", description = "Print the summary as JSON, without progress.")
  private boolean json;

  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private ScenarioOptions options = new ScenarioOptions();
  @Mixin private LiveBuildOptions building = new LiveBuildOptions();

  LiveRunVerb(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() {
    Scenario scenario =
        options.read(console, fabricName, faultsName, false).bySeed().apply(building.seed());
    return LiveVerb.told(console, () -> run(live(scenario)));
  }

  private FaultSchedule faults(Scenario scenario) {
    Fabric fabric = scenario.fabric();
    if (!faultsName.equals(ScenarioOptions.RANDOM)) {
      return PlayableFaults.LIVE.require(scenario.faults());
    }
    if (!fabric.hasPaxos()) {
      return PlayableFaults.LIVE.among(scenario.faults(), console::complain);
    }
    Path place = UpOptions.defaults().runDirectory(fabric.name());
    LinkMode links =
        LiveFabric.isOne(place) ? LiveFabric.open(place).links() : building.options().links();
    return RandomFaults.draw(fabric, links, scenario.seed(), scenario.durationNs());
  }

  private LiveScenario live(Scenario scenario) {
    return new LiveScenario(
        scenario.fabric(),
        scenario.workload(),
        faults(scenario),
        scenario.seed(),
        scenario.durationNs(),
        scenario.application());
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
    }
    if (scenario.fabric().hasPaxos()) {
      LaunchOptions launch = running ? LaunchOptions.of(LiveFabric.open(place)) : building.launch();
      scenario.requireServer(launch.server());
    }
    Path wanted = out == null ? Path.of("runs", "live-" + scenario.fabric().name()) : out;
    try (LiveFabricHold hold = new LiveFabricHold(console, scenario.fabric().name())) {
      LiveFabric live =
          running
              ? hold.take(() -> LiveFabric.open(place))
              : building.up(
                  scenario.fabric(),
                  Path.of(fabricName),
                  scenario.faults(),
                  scenario.launch(building.launch()),
                  hold);
      try (LiveFabric.RunLock _ = live.take();
          LiveRunDirectory directory = hold.begin(() -> LiveRunDirectory.create(wanted))) {
        Consumer<String> progress = json ? _ -> {} : hold::say;
        progress.accept(LiveFabrics.describeDatapath(live));
        return console.print(
            LiveRun.execute(live, scenario, directory, options.budget(), progress), json);
      } finally {
        hold.leave(running);
      }
    }
  }
}
