package io.quorate.fabric.planted;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.disk.FileTrees;
import io.quorate.base.disk.UncheckedIo;
import io.quorate.check.history.History;
import io.quorate.check.history.HistoryReader;
import io.quorate.check.judge.HistoryJudge;
import io.quorate.check.verdict.Budget;
import io.quorate.check.verdict.Verdict;
import io.quorate.fabric.cause.CauseText;
import io.quorate.fabric.cause.SavedRun;
import io.quorate.fabric.run.Outputs;
import io.quorate.fabric.run.Progress;
import io.quorate.fabric.run.Run;
import io.quorate.fabric.run.RunDirectory;
import io.quorate.fabric.run.RunResult;
import io.quorate.fabric.run.Scenario;
import io.quorate.fabric.run.SimulatedReport;
import io.quorate.fabric.verdict.DeclaredModels;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;

/** Checks that all readers of a saved run find its history wrong, and name the same request. */
public final class OneVerdict {

  private static final Budget BUDGET = Budget.unlimitedTime();

  private OneVerdict() {}

  /** With {@code -Dquorate.keep=DIR}, the runs stay in that folder. */
  public static void require(Scenario scenario, Verdict.Invalid found) {
    String kept = System.getProperty("quorate.keep");
    UncheckedIo.run(() -> {
      Path folder =
          kept == null
              ? Files.createTempDirectory("verdict")
              : Files.createTempDirectory(Path.of(kept), "verdict");
      require(scenario, found.deadEnd().stuck().getFirst().operation().id(), folder.resolve("run"));
      if (kept == null) {
        FileTrees.delete(folder);
      }
    });
  }

  private static void require(Scenario scenario, int operation, Path place) throws IOException {
    try (RunDirectory directory = RunDirectory.create(place, scenario)) {
      directory.finish(Run.execute(scenario, directory.outputs(), Progress.NONE, BUDGET));
    }
    RunDirectory.Recorded recorded = RunDirectory.read(place);
    // A saved run would load the store without its planted bug.
    Scenario again = recorded.scenario().with(scenario.application());
    RunResult replayed = Run.execute(again, Outputs.NONE, Progress.NONE, BUDGET);
    SavedRun saved = SavedRun.open(place);
    SavedRun.CheckedHistory wrong =
        saved.histories().stream()
            .filter(each -> each.findings().isInvalid())
            .findFirst()
            .orElseThrow();
    Map<String, String> texts =
        Map.of(
            "run", Files.readString(place.resolve("summary.txt")),
            "replay", SimulatedReport.ofReplay(recorded, replayed).text(),
            "check of EDN", checked(place.resolve(wrong.file())),
            "check of JSON", checked(place.resolve(wrong.file().replace(".edn", ".jsonl"))),
            "explain", String.join("\n", CauseText.of(saved).lines()),
            "the kit", String.join("\n", CauseText.of(saved).brief(1)),
            "view", wrong.findings().explanation());
    texts.forEach((reader, text) ->
        assertThat(text)
            .as("%s of %s", reader, place)
            .containsPattern("\\(operation " + operation + "[,)]"));
  }

  private static String checked(Path file) {
    History history = HistoryReader.read(file);
    return HistoryJudge.verdict(history, Objects.requireNonNull(DeclaredModels.of(history)), BUDGET)
        .explanation();
  }
}
