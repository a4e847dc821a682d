package io.quorate.cli;

import io.quorate.base.file.TextFile;
import io.quorate.fabric.campaign.SavedSoak;
import io.quorate.fabric.campaign.SeedRange;
import io.quorate.fabric.campaign.SoakMerge;
import io.quorate.fabric.report.Label;
import io.quorate.fabric.report.Line;
import io.quorate.fabric.report.Report;
import io.quorate.fabric.report.RunLines;
import io.quorate.fabric.report.RunOutcome;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate merge}: one report for the campaigns of several machines. */
@Command(
    name = "merge",
    description = {
      "Prints the report that one campaign over all the seeds would have printed, for each fabric."
          + " Refuses reports that overlap, or that differ in version, files or options. Names the"
          + " seeds that are missing, and then exits with 3; see docs/test/campaigns.md."
    },
    footer = {
      "  ./quorate soak --seeds 0..999 --json > a.json",
      "  ./quorate soak --seeds 1000..1999 --json > b.json",
      "  ./quorate merge a.json b.json"
    })
final class MergeVerb implements Callable<Integer> {
  private final Console console;

  @Parameters(arity = "1..*", paramLabel = "REPORT", description = "The output of soak --json.")
  private List<Path> files = List.of();

  @Option(names = "--json", description = "Print the report as JSON.")
  private boolean json;

  MergeVerb(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() {
    Map<String, List<SoakMerge.Source>> byFabric = new LinkedHashMap<>();
    for (Path file : files) {
      for (SavedSoak soak : SavedSoak.read(TextFile.read(file))) {
        byFabric
            .computeIfAbsent(soak.name(), _ -> new ArrayList<>())
            .add(new SoakMerge.Source(file.toString(), soak));
      }
    }
    List<SoakMerge> merged = byFabric.values().stream().map(SoakMerge::of).toList();
    int exitCode = ExitCode.FINE;
    for (SoakMerge each : merged) {
      exitCode = ExitCode.worse(exitCode, console.print(report(each, merged.size() > 1), json));
    }
    return exitCode;
  }

  /** A report with gaps cannot be merged again, because it does not say which seeds it covers. */
  private Report report(SoakMerge merge, boolean isOneOfSeveral) {
    Report report = SoakVerb.report(console, merge.whole(), isOneOfSeveral);
    if (merge.gaps().isEmpty()) {
      return report.plus(Line.field(SavedSoak.KEY, merge.whole()));
    }
    RunOutcome outcome =
        report.outcome() == RunOutcome.FINE ? RunOutcome.UNKNOWN : report.outcome();
    List<String> gaps = merge.gaps().stream().map(SeedRange::toString).toList();
    return new Report(outcome, true, report.lines())
        .plus(
            RunLines.outcome(outcome),
            Line.of(Label.MISSING, "seeds " + String.join(", ", gaps)).with("missing", gaps));
  }
}
