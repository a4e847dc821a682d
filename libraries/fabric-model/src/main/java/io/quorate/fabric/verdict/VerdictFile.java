package io.quorate.fabric.verdict;

import io.quorate.base.disk.AtomicFile;
import io.quorate.base.disk.FileErrors;
import io.quorate.base.file.BadFile;
import io.quorate.base.json.JsonObject;
import io.quorate.base.json.JsonRecords;
import io.quorate.base.json.JsonText;
import io.quorate.check.Recognition;
import io.quorate.check.history.Declaration;
import io.quorate.check.history.History;
import io.quorate.check.judge.HistoryJudge;
import io.quorate.check.model.Model;
import io.quorate.check.model.Models;
import io.quorate.check.report.FailingStretch;
import io.quorate.check.report.Findings;
import io.quorate.check.verdict.Budget;
import io.quorate.check.verdict.Verdict;
import io.quorate.fabric.report.RunLines;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;

/**
 * Saves and loads {@code verdict.json}, the result of checking a run's history. The file is needed
 * because a user's model is not available when a saved run is opened. A history without this file
 * is checked again, with the model that the history names.
 */
public final class VerdictFile {

  private static final int FORMAT = 1;
  private static final Duration RECHECK = Duration.ofSeconds(60);

  private static final Duration STRETCH = Duration.ofSeconds(10);

  private record Saved(int format, Findings findings) {}

  private VerdictFile() {}

  /** Saves the result of checking a history as a JSON file in the history file's folder. */
  static void write(Path historyFile, Findings findings) {
    String text = JsonText.write(new Saved(FORMAT, findings));
    if (text.length() < JsonText.CHARS_MAX) {
      AtomicFile.write(beside(historyFile), out -> out.append(text).append('\n'));
    }
  }

  /**
   * Reads the saved result of checking a history. If no result was saved, checks the history again.
   *
   * @param recorded the verdict in the run's summary, or empty
   */
  public static Findings findings(Path historyFile, History history, String recorded) {
    String word = recorded.toLowerCase(Locale.ROOT);
    if (word.startsWith(RunLines.NOT_CHECKED)
        || Declaration.NO_MODEL.equals(Declaration.modelOf(history))) {
      return Findings.bare("unknown", RunLines.NOT_CHECKED + "\nThe run's summary says why.");
    }
    Path file = beside(historyFile);
    return Files.exists(file) ? read(file, history) : recheck(history, word);
  }

  private static Path beside(Path historyFile) {
    String name = String.valueOf(historyFile.getFileName());
    return historyFile.resolveSibling(name.replaceFirst("^history(.*)\\.edn$", "verdict$1.json"));
  }

  private static Findings read(Path file, History history) {
    String advice = "remove it to see the run without the model's order";
    try {
      JsonObject saved = JsonText.read(file);
      if (saved.number("format") != FORMAT) {
        throw BadFile.whole(
            file.toString(), "has unknown format " + saved.number("format"), advice);
      }
      Findings findings = JsonRecords.of(Findings.class, saved.object("findings"));
      if (!findings.fits(history)) {
        throw BadFile.whole(
            file.toString(), "names operations that the history does not have", advice);
      }
      return findings;
    } catch (IOException e) {
      throw BadFile.whole(file.toString(), "cannot be read: " + FileErrors.of(file, e), advice);
    } catch (IllegalArgumentException e) {
      throw BadFile.whole(file.toString(), String.valueOf(e.getMessage()), advice);
    }
  }

  private static Findings recheck(History history, String word) {
    String expected =
        word.startsWith("not") ? "invalid" : word.startsWith("linearizable") ? "valid" : "unknown";
    Model<?> declared = DeclaredModels.of(history);
    if (declared != null) {
      // Keep the verdict of the run's summary if the original check or this new check has run out
      // of time or memory.
      Findings found = word.startsWith("unknown") ? null : check(history, declared);
      return found == null || (found.verdict().equals("unknown") && !word.isEmpty())
          ? Findings.bare(expected, word.replace('-', ' '))
          : found;
    }
    for (String name : Recognition.of(history)) {
      if (Models.names().contains(name)) {
        Findings found = check(history, Models.named(name));
        if (word.isEmpty() || found.isInvalid() || found.verdict().equals(expected)) {
          return found;
        }
      }
    }
    return Findings.bare(
        expected,
        (word.isEmpty() ? "unknown" : word.replace('-', ' '))
            + "\nNo order is shown: the run did not save one, and no built-in model gives its verdict.");
  }

  private static Findings check(History history, Model<?> model) {
    Verdict verdict = HistoryJudge.verdict(history, model, Budget.of(RECHECK));
    FailingStretch stretch =
        verdict instanceof Verdict.Invalid invalid
            ? FailingStretch.of(history, model, invalid, Budget.of(STRETCH))
            : null;
    return Findings.of(verdict, stretch, model);
  }
}
