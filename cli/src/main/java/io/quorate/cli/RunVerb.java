package io.quorate.cli;

import io.quorate.base.file.BadFile;
import io.quorate.fabric.Sampling;
import io.quorate.fabric.measure.MeasureOptions;
import io.quorate.fabric.report.Report;
import io.quorate.fabric.run.ProvidedController;
import io.quorate.fabric.run.RunResult;
import io.quorate.fabric.run.Scenario;
import io.quorate.fabric.run.SimulatedReport;
import io.quorate.ovs.sampling.ExportSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate run}: one scenario. */
@Command(
    name = "run",
    description = {
      "Clients send requests while faults are injected. Then all faults are healed, and every"
          + " request must be answered. The same fabric, options and seed give exactly the same"
          + " run.",
      "In a plain network, hosts probe each other and `expect` must hold (docs/files/networks.md)."
    },
    footer = {
      "  ./quorate run fabrics/wan-three.yaml",
      "  ./quorate run fabrics/wan-three.yaml --faults faults/leader-dies.yaml --out my-run",
      "  ./quorate run fabrics/leaf-spine-five.yaml --seed 7 --faults random --duration 20s",
      "  ./quorate run fabrics/campus.yaml --faults random",
      "  ./quorate run my-fabric.yaml --workload kv:clients=8,keys=2 --no-out --json"
    })
final class RunVerb implements Callable<Integer>, Checkable {

  private final Console console;

  @Parameters(
      index = "0",
      paramLabel = "FABRIC",
      description = "Fabric file (docs/files/fabric-file.md).")
  private String fabricName = "";

  @Option(
      names = "--seed",
      paramLabel = "N",
      description = "Seed of all random choices. Default: 1.")
  private long seed = 1;

  @Option(
      names = "--faults",
      paramLabel = "FILE|random|none",
      description =
          "Faults to inject: a fault file (docs/files/fault-file.md), random ones from the seed, or"
              + " none. Default: none.")
  private String faultsName = ScenarioOptions.NONE;

  @Option(
      names = "--knobs",
      description =
          "Also randomize the group's settings, the load and the duration, as soak does. Requires"
              + " --faults random.")
  private boolean knobs;

  @Option(
      names = "--disturb",
      description = "Add the simulator's own random delays, as soak and --faults random do.")
  private boolean disturb;

  @Mixin private SimulatorOptions options = new SimulatorOptions();

  @Mixin private MeasuringOptions measuring = new MeasuringOptions();

  @Mixin private KnossosOption knossos = new KnossosOption();

  @ArgGroup private Place where = new Place();

  @Option(
      names = "--pcap",
      description =
          "Write every frame to trace.pcapng in the run directory. Default: only if the run fails.")
  private boolean pcap;

  @Option(names = "--json", description = "Print the summary as JSON, without progress.")
  private boolean json;

  /** A directory, or none. */
  static final class Place {
    @Option(
        names = "--out",
        paramLabel = "DIR",
        description = "Run directory to create; must not exist. Default: runs/FABRIC-SEED.")
    @Nullable Path out;

    @Option(names = "--no-out", description = "Do not write a run directory.")
    boolean none;
  }

  RunVerb(Console console) {
    this.console = console;
  }

  @Override
  public void check() {
    Scenario scenario = scenarios().bySeed().apply(seed);
    knossos.requireUsable(scenario);
    var _ = measuring.read(scenario.fabric(), scenario.durationNs());
  }

  private Scenarios scenarios() {
    if (pcap && where.none) {
      throw BadFile.whole("--pcap", "needs a run directory", "leave out --no-out");
    }
    if (knobs && !faultsName.equals(ScenarioOptions.RANDOM)) {
      throw BadFile.whole(
          "--knobs",
          "randomizes the duration, which fixed faults may not fit",
          "add --faults random");
    }
    Scenarios written = options.read(console, fabricName, faultsName, knobs);
    Scenarios scenarios = disturb ? written.disturbed() : written;
    if (knobs && !scenarios.fabric().hasPaxos()) {
      throw BadFile.whole(
          "--knobs",
          fabricName + " is a plain network, with no Paxos settings to randomize",
          "leave it out");
    }
    if (knobs && ProvidedController.isIn(scenarios.fabric())) {
      throw BadFile.whole(
          "--knobs", "a run of the controller has no settings to randomize", "leave it out");
    }
    return scenarios;
  }

  @Override
  public Integer call() {
    Scenarios scenarios = scenarios();
    Scenario scenario = scenarios.bySeed().apply(seed);
    knossos.requireUsable(scenario);
    MeasureOptions measured = measuring.read(scenario.fabric(), scenario.durationNs());
    Sampling sampling = scenario.fabric().sampling();
    List<String> unsent = new ArrayList<>();
    try (ExportSocket collector =
        new ExportSocket(sampling == null ? null : sampling.collector(), unsent::add)) {
      int code =
          run(
              scenarios.command(console, seed) + measured.arguments(),
              scenario,
              new SimulatedRuns(console, options.budget(), collector, measured)
                  .keepingFrames(pcap));
      unsent.forEach(console::complain);
      return unsent.isEmpty() ? code : ExitCode.worse(code, ExitCode.UNKNOWN);
    }
  }

  private int run(String command, Scenario scenario, SimulatedRuns runs) {
    if (where.none) {
      Report report = report(scenario, runs.run(scenario, !json));
      return console.print(report.plus(SimulatedRuns.runItAgain(command)), json);
    }
    SimulatedRuns.Saved saved =
        where.out == null
            ? runs.runNumbered(scenario, !json)
            : runs.run(scenario, where.out, !json);
    return console.print(
        report(scenario, saved.result()).plus(runs.footer(saved, options.server.asArguments())),
        json);
  }

  private Report report(Scenario scenario, RunResult result) {
    return knossos.addTo(SimulatedReport.of(scenario, result), scenario, result, options.budget());
  }
}
