package io.quorate.cli;

import io.quorate.base.file.BadFile;
import io.quorate.check.Engine;
import io.quorate.check.Recognition;
import io.quorate.check.command.CannotCheck;
import io.quorate.check.command.CheckResult;
import io.quorate.check.command.CheckResult.Status;
import io.quorate.check.command.CheckSettings;
import io.quorate.check.command.HistoryCheck;
import io.quorate.check.command.SplitHistories;
import io.quorate.check.history.ClientLog;
import io.quorate.check.history.Declaration;
import io.quorate.check.history.History;
import io.quorate.check.history.HistoryReader;
import io.quorate.check.history.Keying;
import io.quorate.check.history.MalformedHistory;
import io.quorate.check.model.Model;
import io.quorate.fabric.app.Application;
import io.quorate.fabric.cause.SavedRun;
import io.quorate.fabric.report.RunOutcome;
import io.quorate.fabric.run.ScenarioModels;
import io.quorate.fabric.verdict.DeclaredModels;
import io.quorate.fabric.verdict.SecondOpinion;
import io.quorate.testkit.origin.TrialCode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Checks one history file for {@code quorate check}. The model is the one that the options name, or
 * else the one that the file names, or else is guessed from the operations.
 */
final class FileCheck {

  /** Beyond so many operations, histories are read a second time instead of being kept. */
  private static final int KEPT_OPERATIONS_MAX = 1_000_000;

  private final CheckSettings settings;
  private final @Nullable String classPath;

  /** The files that {@link #survey} has read. A supplier throws if its file was malformed. */
  private final Map<Path, Supplier<History>> kept = new HashMap<>();

  private Map<Path, String> parts = Map.of();

  /**
   * Prepares the check of a history file. Throws {@link BadFile} if the command-line options do not
   * fit the chosen model.
   */
  FileCheck(CheckSettings settings, @Nullable String classPath) {
    this.settings = settings;
    this.classPath = classPath;
    try {
      var _ = new HistoryCheck(settings);
    } catch (CannotCheck e) {
      throw badFile(e);
    }
  }

  /** Finds out which of the files to be checked are only parts of a history. */
  void survey(List<Path> files) {
    SplitHistories split = new SplitHistories();
    long operations = 0;
    for (Path file : new LinkedHashSet<>(files)) {
      if (file.equals(HistoryFiles.STANDARD_INPUT) || isOfRun(file)) {
        continue;
      }
      try {
        ClientLog log = HistoryReader.readLog(file, settings.answers(), settings.fields());
        if (Declaration.modelOf(log.history()) == null) {
          split.add(file, log);
        }
        operations += log.history().size();
        if (operations <= KEPT_OPERATIONS_MAX || !Files.isRegularFile(file)) {
          kept.put(file, log::history);
        }
      } catch (MalformedHistory e) {
        kept.put(
            file,
            () -> {
              throw e;
            });
      }
    }
    parts = split.parts();
  }

  CheckResult of(Path file, boolean asksKnossos) {
    return orUnusable(() -> {
      if (parts.containsKey(file)) {
        return CheckResult.unchecked(read(file), parts.get(file));
      }
      CheckResult empty =
          isOfRun(file) && SavedRun.hasNoRequests(file) ? SavedVerdict.of(file) : null;
      return empty == null ? check(file, read(file), asksKnossos) : empty;
    });
  }

  /** Checks the files as one history, which messages call {@code name}. */
  CheckResult ofJoined(Path name, List<Path> files, boolean asksKnossos) {
    return orUnusable(() ->
        check(
            name,
            HistoryReader.readJoined(name.toString(), files, settings.answers(), settings.fields()),
            asksKnossos));
  }

  private static CheckResult orUnusable(Supplier<CheckResult> check) {
    try {
      return check.get();
    } catch (CannotCheck e) {
      return CheckResult.unusable(badFile(e).getMessage());
    } catch (BadFile | MalformedHistory e) {
      return CheckResult.unusable(String.valueOf(e.getMessage()));
    }
  }

  private History read(Path file) {
    Supplier<History> surveyed = kept.remove(file);
    if (surveyed != null) {
      return surveyed.get();
    }
    if (file.equals(HistoryFiles.STANDARD_INPUT)) {
      return HistoryReader.read(
          file.toString(), System.in, Keying.DETECT, settings.answers(), settings.fields());
    }
    History history =
        HistoryReader.read(file, Keying.DETECT, settings.answers(), settings.fields());
    return isOfRun(file) ? DeclaredModels.upgraded(history) : history;
  }

  private static boolean isOfRun(Path file) {
    return !file.equals(HistoryFiles.STANDARD_INPUT)
        && HistoryFiles.isRun(HistoryFiles.directoryOf(file));
  }

  private CheckResult check(Path file, History history, boolean asksKnossos) {
    CheckSettings chosen = settingsFor(file, history);
    if (chosen == null) {
      return withoutModel(file, history, asksKnossos || settings.engine() == Engine.KNOSSOS);
    }
    CheckResult result = new HistoryCheck(chosen).check(file.toString(), history);
    if (!asksKnossos || !result.isChecked()) {
      return result;
    }
    try {
      return compared(
          result,
          new HistoryCheck(chosen.withEngine(Engine.KNOSSOS)).check(file.toString(), history));
    } catch (CannotCheck e) {
      return compared(result, CheckResult.unusable(e.problem()));
    }
  }

  /**
   * Chooses the model for a history, and returns the settings with that model. Null if the history
   * comes from a Quorate run whose model is not available.
   */
  private @Nullable CheckSettings settingsFor(Path file, History history) {
    if (classPath != null) {
      return settings.withModel(
          Declaration.OWN_MODEL, ofTrial(HistoryFiles.directoryOf(file), classPath));
    }
    if (settings.model() != null) {
      return settings;
    }
    String name = Declaration.modelOf(history);
    if (name == null) {
      return isOfRun(file) && Recognition.of(history).isEmpty() ? null : settings;
    }
    // The options --initial and --reading work only with the history checker's own key-value model,
    // so either option selects that model.
    boolean hasOptions = settings.initial() != null || settings.reading() != null;
    if (hasOptions || (name.equals("kv") && !DeclaredModels.hasFileRequests(history))) {
      return settings.withModel("kv", null);
    }
    Model<?> declared = DeclaredModels.of(history);
    return declared == null ? null : settings.withModel(name, declared);
  }

  private static @Nullable Model<?> ofTrial(Path run, String classPath) {
    TrialCode code = TrialClasses.code(run, classPath);
    Application application = code.application();
    return ScenarioModels.needsReplay(application)
        ? ScenarioModels.of(code.read(run).scenario())
        : application.model();
  }

  /**
   * Returns the verdict that a run has saved, for a history whose model is not available for a new
   * check. Throws if no verdict was saved, or if the user has asked for a check by Knossos.
   */
  private static CheckResult withoutModel(Path file, History history, boolean needsModel) {
    CheckResult saved = needsModel ? null : SavedVerdict.of(file);
    if (saved != null) {
      return saved;
    }
    throw Declaration.NO_MODEL.equals(Declaration.modelOf(history))
        ? BadFile.whole(
            file.toString(), "its run had no model for this history", "name one with --model")
        : BadFile.whole(
            file.toString(),
            "its model is not built in",
            "pass --model PATH:CLASS, or " + TrialClasses.OPTION + " for the run of a trial");
  }

  private static CheckResult compared(CheckResult own, CheckResult knossos) {
    SecondOpinion opinion =
        new SecondOpinion(
            outcome(own), outcome(knossos), knossos.explanation().lines().findFirst().orElse(""));
    Status status =
        switch (outcome(own).worse(opinion.outcome())) {
          case FINE -> Status.VALID;
          case UNKNOWN -> Status.UNKNOWN;
          case VIOLATION -> Status.INVALID;
          case BUG -> Status.DISPUTED;
        };
    return own.with(status, "Knossos " + opinion.text(), "knossos", opinion.word());
  }

  private static RunOutcome outcome(CheckResult result) {
    return switch (result.status()) {
      case VALID -> RunOutcome.FINE;
      case INVALID -> RunOutcome.VIOLATION;
      case UNKNOWN, UNUSABLE, DISPUTED -> RunOutcome.UNKNOWN;
    };
  }

  private static BadFile badFile(CannotCheck e) {
    return BadFile.whole(e.subject(), e.problem(), e.remedy());
  }
}
