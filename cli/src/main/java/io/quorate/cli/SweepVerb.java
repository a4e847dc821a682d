package io.quorate.cli;

import io.quorate.base.file.BadFile;
import io.quorate.cli.sweep.Experiment;
import io.quorate.cli.sweep.PlannedRun;
import io.quorate.cli.sweep.PointCommands;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.run.ProvidedController;
import io.quorate.fabric.scenario.ProgramVersion;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

/** {@code quorate sweep}: an experiment of many runs, with its tables and plots. */
@Command(
    name = "sweep",
    description = {
      "Runs every combination of the varied values, for each baseline and seed, and checks every"
          + " run. Writes CSV files, SVG plots and a page (docs/test/experiments.md).",
      "An option that is given twice has its last value."
    },
    footer = {
      "  ./quorate sweep examples/experiments/pod.yaml",
      "  ./quorate sweep my-fabric.yaml --vary links.loss=0%%,0.1%%,1%% --workload kv:clients=16",
      "  sudo ./quorate sweep my-fabric.yaml --live --vary rate=100,200,400",
      "  sudo ./quorate sweep --mininet --vary clients=1,4 -- --switches s1,s2,s3"
    })
final class SweepVerb implements Callable<Integer> {

  static final String RESUME = "--resume";

  private static final int JOBS_MAX = 1_024;

  private final Console console;

  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private SweepOptions options = new SweepOptions();

  @Option(
      names = "--jobs",
      paramLabel = "N",
      description = "Number of parallel simulated runs. Default: the number of processors.")
  private int jobs = Runtime.getRuntime().availableProcessors();

  @Option(
      names = "--out",
      paramLabel = "DIR",
      description = "Directory to create; must not exist. Default: runs/sweep-FABRIC.")
  private @Nullable Path out;

  @Option(
      names = RESUME,
      paramLabel = "DIR",
      description =
          "Make the runs that this sweep's directory lacks, and write its tables and plots anew.")
  private @Nullable Path resumed;

  @Option(names = "--json", description = "Print the points as JSON.")
  private boolean json;

  SweepVerb(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() {
    if (jobs < 1 || jobs > JOBS_MAX) {
      throw BadFile.whole("--jobs " + jobs, "is out of range", "write 1 to " + JOBS_MAX);
    }
    try {
      return resumed == null ? begin() : resume(resumed);
    } catch (SweepRuns.NoRun e) {
      console.complain(String.valueOf(e.getMessage()));
      return ExitCode.BAD_INPUT;
    }
  }

  private int begin() {
    List<String> warnings = new ArrayList<>();
    Experiment experiment = options.experiment(warnings::add, this::fabric);
    List<PlannedRun> runs = new PointCommands(experiment).measuring();
    String file = experiment.fabric();
    String name = file == null ? "mininet" : fabric(file).name();
    SweepRuns.check(console, runs);
    warnings.forEach(each -> console.complain("warning: " + each));
    List<String> arguments = spec.root().commandLine().getParseResult().expandedArgs();
    ProjectFiles files = new ProjectFiles(console.home());
    try (SweepDirectory directory =
        SweepDirectory.create(
            out == null ? Path.of("runs", "sweep-" + name) : out,
            out == null,
            draft ->
                new SweepPlan(
                    ProgramVersion.current(), arguments, InputCopier.copy(files, runs, draft)))) {
      try {
        return new SweepSession(console, experiment, directory, json).run(jobs);
      } catch (SweepRuns.NoRun e) {
        directory.removeIfEmpty();
        throw e;
      }
    }
  }

  private int resume(Path place) {
    ParseResult given = spec.commandLine().getParseResult();
    if (!given.matchedPositionals().isEmpty()
        || !given.matchedOptions().stream()
            .allMatch(each -> List.of(RESUME, "--jobs", "--json").contains(each.longestName()))) {
      throw BadFile.whole(
          RESUME, "takes the sweep's options from its directory", "add only --jobs or --json");
    }
    try (SweepDirectory directory = SweepDirectory.open(place)) {
      directory.plan().inputs().requireSameCopies(place);
      return new SweepSession(console, recorded(directory), directory, json).run(jobs);
    }
  }

  private Experiment recorded(SweepDirectory directory) {
    String[] arguments = directory.plan().arguments().toArray(String[]::new);
    String problem = "has no arguments of a sweep";
    try {
      ParseResult parsed = CommandTree.forCall(console, arguments).parseArgs(arguments);
      if (parsed.asCommandLineList().getLast().getCommand() instanceof SweepVerb first) {
        return first.options.experiment(
            _ -> {},
            name ->
                fabric(
                    directory
                        .plan()
                        .inputs()
                        .copy(SweepInputs.Kind.FABRIC, name, directory.place())));
      }
    } catch (ParameterException e) {
      problem = UsageError.line(e);
    }
    throw BadFile.whole(
        directory.place().resolve(SweepPlan.FILE).toString(), problem, "start a new sweep");
  }

  private Fabric fabric(String file) {
    Fabric fabric = KeptTables.fabric(console, file);
    if (!fabric.hasPaxos() || ProvidedController.isIn(fabric)) {
      throw BadFile.whole(
          file,
          "has no clients whose requests could be measured",
          "start from examples/experiments/pod.yaml");
    }
    return fabric;
  }
}
