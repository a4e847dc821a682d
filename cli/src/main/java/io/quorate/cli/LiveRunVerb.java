package io.quorate.cli;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.Service;
import io.quorate.fabric.app.OwnService;
import io.quorate.fabric.app.Protocol;
import io.quorate.fabric.file.BadFile;
import io.quorate.fabric.run.Scenario;
import io.quorate.ovs.launch.FabricProcesses;
import io.quorate.ovs.run.LiveNetwork;
import io.quorate.ovs.run.LiveNetworkResult;
import io.quorate.ovs.run.LiveResult;
import io.quorate.ovs.run.LiveRun;
import io.quorate.ovs.run.LiveRunDirectory;
import io.quorate.ovs.run.LiveScenario;
import io.quorate.ovs.switchprocess.LaunchOptions;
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
      "Uses the fabric that `live up` built, and restarts replicas that have served requests."
          + " If it is not up, builds it and removes it afterwards.",
      "In a plain network, hosts probe each other and `expect` must hold (docs/live.md)."
    },
    footer = {
      "  sudo ./quorate live run fabrics/wan-three.yaml --duration 10s",
      "  sudo ./quorate live run fabrics/campus.yaml",
      "  sudo ./quorate live run fabrics/wan-three.yaml --duration 30s --faults"
          + " faults/leader-dies.yaml"
    })
final class LiveRunVerb implements Callable<Integer> {
  private final Console console;

  @Parameters(index = "0", paramLabel = "FABRIC", description = "Fabric file.")
  private String fabricName = "";

  @Option(
      names = "--faults",
      paramLabel = "FILE|random|none",
      description =
          "What goes wrong: a fault file (docs/fault-file.md); random is for plain networks."
              + " Default: none.")
  private String faultsName = ScenarioOptions.NONE;

  @Option(
      names = "--out",
      paramLabel = "DIR",
      description = "Directory to leave. Default: runs/live-FABRIC, with a number if taken.")
  private @Nullable Path out;

  @Option(names = "--json", description = "Print the summary as JSON, and no progress.")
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
    if (faultsName.equals(ScenarioOptions.RANDOM) && scenario.fabric().hasPaxos()) {
      throw BadFile.whole(
          "--faults random",
          "a random schedule may take down more members than a Paxos group can lose",
          ShellText.asCalled(
              console,
              "write a fault file; `quorate run --faults random --out DIR` leaves one to begin"
                  + " with"));
    }
    return LiveVerb.told(console, () -> run(live(scenario)));
  }

  private static LiveScenario live(Scenario scenario) {
    return new LiveScenario(
        scenario.fabric(),
        scenario.workload(),
        scenario.faults(),
        scenario.seed(),
        scenario.durationNs(),
        scenario.application());
  }

  private Integer run(LiveScenario scenario) {
    LiveRun.refuseMoments(scenario.faults());
    Path place = UpOptions.defaults().runDirectory(scenario.fabric().name());
    boolean there = LiveFabric.isOne(place);
    if (there) {
      requireSame(LiveFabric.open(place), scenario.fabric());
    }
    if (scenario.fabric().hasPaxos()) {
      requireServer(
          scenario,
          (there ? LaunchOptions.of(LiveFabric.open(place)) : building.launch(service(scenario)))
              .server());
    }
    Path wanted = out == null ? Path.of("runs", "live-" + scenario.fabric().name()) : out;
    try (LiveFabricHold hold = new LiveFabricHold(console, scenario.fabric().name())) {
      LiveFabric live =
          there
              ? hold.take(() -> LiveFabric.open(place))
              : building.up(
                  scenario.fabric(),
                  Path.of(fabricName),
                  scenario.faults(),
                  service(scenario),
                  hold);
      try (LiveFabric.RunLock turn = live.take();
          LiveRunDirectory directory = hold.begin(() -> LiveRunDirectory.create(wanted))) {
        assert turn != null;
        Consumer<String> progress = json ? _ -> {} : hold::say;
        return scenario.fabric().hasPaxos()
            ? runPaxos(scenario, live, directory, progress)
            : runNetwork(scenario, live, directory, progress);
      } finally {
        hold.leave(there);
      }
    }
  }

  private Integer runNetwork(
      LiveScenario scenario,
      LiveFabric live,
      LiveRunDirectory directory,
      Consumer<String> progress) {
    LiveNetworkResult result =
        new LiveNetwork(live, progress)
            .run(scenario.faults(), scenario.durationNs(), directory.draft());
    directory.finish(scenario.faults(), result.text(), result.json());
    print(directory, result.text(), result.json());
    return result.isFine() ? ExitCode.FINE : ExitCode.VIOLATION;
  }

  private void print(LiveRunDirectory directory, String text, String document) {
    console
        .out()
        .print(json ? document + "\n" : text + "run directory  " + directory.place() + "\n");
  }

  private Integer runPaxos(
      LiveScenario scenario,
      LiveFabric live,
      LiveRunDirectory directory,
      Consumer<String> progress) {
    FabricProcesses processes =
        FabricProcesses.sharing(live, LaunchOptions.of(live), scenario.faults());
    if (processes.sharesProcessHitBy(scenario.faults())) {
      progress.accept("all processes start anew: a fault strikes one that serves several switches");
      processes.startAnew(service(scenario));
    } else if (processes.isUsed()) {
      progress.accept("all processes start anew: they know of clients, values or time from before");
      processes.startAnew(service(scenario));
    } else if (!LaunchOptions.of(live).service().equals(service(scenario))) {
      progress.accept("all processes start anew: the service is another one");
      processes.startAnew(service(scenario));
    }
    LiveResult result =
        LiveRun.execute(live, processes, scenario, directory.draft(), options.budget(), progress);
    LiveRunDirectory.Heading heading = LiveRunDirectory.Heading.of(scenario);
    directory.finish(heading, result);
    print(
        directory, LiveRunDirectory.text(heading, result), LiveRunDirectory.json(heading, result));
    return ExitCode.of(result.outcome());
  }

  /** The user's service; empty for the built-in one. */
  private static String service(LiveScenario scenario) {

    if (!(scenario.application() instanceof OwnService own) || own.source() == null) {
      return "";
    }
    if (scenario.fabric().service().delivery() == Service.Delivery.STATE_MACHINE) {
      throw BadFile.whole(
          "--service " + own.source().service(),
          scenario.fabric().name() + " has no service hosts, and live switches run what ships",
          "take a fabric with `delivery: packets`");
    }
    return own.source().fromAnywhere();
  }

  /** Checks that the running fabric is the requested one. */
  private void requireSame(LiveFabric live, Fabric wanted) {
    LiveBuildOptions.requireNone(console, spec.commandLine().getParseResult());
    if (!FabricFile.write(live.fabric()).equals(FabricFile.write(wanted))) {
      throw BadFile.whole(
          fabricName,
          "is not what stands live",
          "take that down first: "
              + ShellText.word(console.command())
              + " live down; a changed pipeline needs only live reload");
    }
  }

  /** Clients and servers must use the same protocol. */
  private static void requireServer(LiveScenario scenario, @Nullable String standing) {
    if (scenario.workload().protocol() == Protocol.MEMCACHED && standing == null) {
      throw BadFile.whole(
          "workload memcached",
          "the servers that stand live are ours and do not speak it",
          "build the fabric with --server 'memcached …' (docs/live.md)");
    }
    if (scenario.application() instanceof OwnService && standing != null) {
      throw BadFile.whole(
          "--service",
          "the service hosts run \"" + standing + "\"",
          "leave --service or --server out");
    }
  }
}
