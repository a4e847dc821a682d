package io.quorate.cli;

import io.quorate.fabric.cause.CauseText;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate explain}: why a run failed. */
@Command(
    name = "explain",
    description = {
      "Prints the rule that was broken, the faults that the failure needs, and the step"
          + " at which the run went wrong. A few earlier steps show why. Shrink the run first"
          + " for the clearest story; see docs/test/explain.md."
    },
    footer = {"  ./quorate explain runs/wan-three-1"})
final class ExplainVerb implements Callable<Integer> {
  private final Console console;

  @Parameters(index = "0", paramLabel = "RUN", description = "The run directory.")
  private Path run = Path.of("");

  @Option(names = "--json", description = "Print the outcome and the cause as JSON.")
  private boolean json;

  @Option(
      names = "--story",
      description = "Describe everything that led to the failure, in at most 40 sentences.")
  private boolean story;

  @Option(
      names = "--steps",
      description = "Like --story, but with a sentence for each routine step.")
  private boolean steps;

  ExplainVerb(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() {
    CauseText explanation = CauseText.of(ExplainedRuns.open(run));
    List<String> sentences =
        steps ? explanation.steps() : story ? explanation.story() : explanation.lines();
    console
        .out()
        .print(json ? explanation.json() + "\n" : CauseText.wrapped(sentences, console.columns()));
    return ExitCode.FINE;
  }
}
