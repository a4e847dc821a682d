package io.quorate.cli;

import io.quorate.base.file.BadFile;
import io.quorate.cli.sweep.Experiment;
import io.quorate.cli.sweep.Grid;
import io.quorate.cli.sweep.Results;
import io.quorate.cli.sweep.Sample;
import io.quorate.cli.sweep.SweepFiles;
import io.quorate.cli.sweep.SweepSummary;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.report.Columns;
import io.quorate.fabric.report.Line;
import io.quorate.fabric.run.ProvidedController;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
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
      return sweep(options.experiment());
    } catch (SweepRuns.NoRun e) {
      console.complain(String.valueOf(e.getMessage()));
      return ExitCode.BAD_INPUT;
    }
  }

  private int sweep(Experiment experiment) {
    SweepRuns runs = new SweepRuns(console, experiment);
    String file = experiment.fabric();
    Fabric fabric = file == null ? null : fabric(file);
    runs.check();
    String name = fabric == null ? "mininet" : fabric.name();
    SweepDirectory directory =
        SweepDirectory.create(
            console,
            out == null ? Path.of("runs", "sweep-" + name) : out,
            out == null,
            experiment.grid());
    List<Sample> samples;
    try (directory) {
      samples = runs.execute(directory, jobs);
    } catch (SweepRuns.NoRun e) {
      directory.removeIfEmpty();
      throw e;
    }
    Results results = new Results(experiment.grid(), experiment.driver(), samples, fabric);
    SweepFiles.of(results, experiment.heading(name, load(experiment), command()))
        .forEach(directory::write);
    SweepSummary summary = new SweepSummary(results, directory.place());
    if (json) {
      console.out().printJson(summary.json());
    } else {
      console.out().print(Columns.rightAligned(summary.table()) + "\n" + summary.text());
    }
    return PointRun.exitCode(results.verdict());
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

  /** The load of the first point, as a sentence. */
  private static String load(Experiment experiment) {
    Grid.Point first = experiment.grid().points().getFirst();
    Workload workload = Workload.parse(experiment.workloads().text().apply(first));
    return workload.rate() > 0
        ? "Clients offer " + workload.rate() + " requests a second."
        : "Each client host has " + Line.counted(workload.processesPerClient(), "client") + ".";
  }

  private String command() {
    return Stream.concat(
            Stream.of(console.command()),
            spec.root().commandLine().getParseResult().originalArgs().stream())
        .map(ShellText::word)
        .collect(Collectors.joining(" "));
  }
}
