package io.quorate.cli;

import io.quorate.base.file.BadFile;
import io.quorate.check.history.Declaration;
import io.quorate.check.knossos.Knossos;
import io.quorate.check.model.Model;
import io.quorate.check.verdict.Budget;
import io.quorate.fabric.cause.SavedRun;
import io.quorate.fabric.report.Report;
import io.quorate.fabric.run.ProvidedController;
import io.quorate.fabric.run.RunResult;
import io.quorate.fabric.run.Scenario;
import io.quorate.fabric.run.ScenarioModels;
import io.quorate.fabric.verdict.DeclaredModels;
import io.quorate.fabric.verdict.SecondOpinion;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import picocli.CommandLine.Option;

/** The option {@code --knossos}, which has Jepsen's checker Knossos check a run's history again. */
final class KnossosOption {

  static final String NAME = "--knossos";
  static final String DESCRIPTION =
      "Ask Knossos for a second opinion on the history. Exits with 4 if Knossos disagrees, and"
          + " with 3 if it has no verdict. Knossos is downloaded on first use.";

  @Option(names = NAME, description = DESCRIPTION)
  private boolean isAsked;

  /**
   * Rejects {@code --knossos} before the run begins, if Knossos is missing or the run has no model.
   */
  void requireUsable(boolean hasModel) {
    if (!isAsked) {
      return;
    }
    if (!hasModel) {
      throw BadFile.whole(NAME, "this run has no history that a model checks", "leave it out");
    }
    Knossos.load();
  }

  void requireUsable(Scenario scenario) {
    requireUsable(
        scenario.fabric().hasPaxos()
            && !ProvidedController.isIn(scenario.fabric())
            && scenario.application().hasModel());
  }

  Report addTo(Report report, Scenario scenario, RunResult result, Budget budget) {
    return isAsked
        ? SecondOpinion.addTo(
            report,
            result.services().stream()
                .map(each -> SecondOpinion.on(ScenarioModels.judged(scenario, each), budget))
                .toList())
        : report;
  }

  /**
   * Adds Knossos's verdict to the report of a live run. Knossos reads the run after the run has
   * been saved, so a hang or crash in Knossos cannot lose the run's files.
   *
   * @param ownModel supplies the user's model; called only if a history needs that model
   */
  Report addTo(Report report, Path run, Supplier<Model<?>> ownModel, Budget budget) {
    if (!isAsked) {
      return report;
    }
    List<SecondOpinion> opinions = new ArrayList<>();
    for (SavedRun.CheckedHistory each : SavedRun.open(run).histories()) {
      boolean isOwn = Declaration.OWN_MODEL.equals(Declaration.modelOf(each.history()));
      Model<?> model = isOwn ? ownModel.get() : DeclaredModels.of(each.history());
      opinions.add(SecondOpinion.on(each.history(), model, each.outcome(), budget));
    }
    return SecondOpinion.addTo(report, opinions);
  }
}
