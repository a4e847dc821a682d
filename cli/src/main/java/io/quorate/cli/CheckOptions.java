package io.quorate.cli;

import io.quorate.base.file.BadFile;
import io.quorate.base.file.Nearest;
import io.quorate.check.Engine;
import io.quorate.check.command.CheckSettings;
import io.quorate.check.command.HistoryCheck;
import io.quorate.check.history.Answers;
import io.quorate.check.history.FieldNames;
import io.quorate.check.knossos.Knossos;
import io.quorate.check.knossos.KnossosAbsent;
import io.quorate.check.model.FailedTake;
import io.quorate.check.model.Model;
import io.quorate.check.model.Reading;
import io.quorate.check.txn.Terms;
import io.quorate.fabric.server.UserClasses;
import java.io.File;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;

/** The options of {@code check} that say how to check a history. */
final class CheckOptions {

  private @Nullable String modelName;

  private @Nullable String initialText;
  private @Nullable String readingName;
  private final List<String> answerRules = new ArrayList<>();
  private final List<String> fieldRules = new ArrayList<>();
  private final TransactionOptions transactions = new TransactionOptions();
  private String engineName = "auto";
  private long budgetNs = 10_000_000_000L;

  void declare(CommandSpec spec) {
    spec.addOption(
            DeclaredOptions.value(
                "--model",
                "NAME",
                String.class,
                "Model to check against: a name from docs/test/checkers.md, or PATH:CLASS of a"
                    + " ServiceModel. Default: the only model that supports all calls.",
                given -> modelName = given))
        .addOption(
            DeclaredOptions.value(
                "--initial",
                "V",
                String.class,
                "Initial value: a whole number, nil, text, or EDN such as a map from keys to"
                    + " values. Default: nil.",
                given -> initialText = given))
        .addOption(
            DeclaredOptions.value(
                "--reading",
                "HOW",
                String.class,
                "How to interpret inconclusive results. default: ignore a failed cas or dequeue;"
                    + " knossos: also ignore reads of nil; porcupine: a failed cas saw another"
                    + " value; strict: in addition, a failed dequeue found the queue empty."
                    + " Default: default.",
                given -> readingName = given))
        .addOption(
            DeclaredOptions.repeated(
                "--answers",
                "F=MEANING",
                "Define the replies to a function: ok (succeeded), yes or no (its condition held,"
                    + " or not), fail (rejected), info (outcome unknown), old or new (the value"
                    + " before or after). For single replies, write cas=ok:1,no:0. Repeat for"
                    + " each function.",
                answerRules::add))
        .addOption(
            DeclaredOptions.repeated(
                "--field",
                "NAME=MEANING",
                "Define an event field, as in cell=key: key, value, process, f, type, time,"
                    + " index, or none to ignore it. Repeat for each field.",
                fieldRules::add))
        .addOption(
            DeclaredOptions.value(
                "--engine",
                "NAME",
                String.class,
                "Engine to use: search, monitor, witness, knossos, or auto for the cheapest one"
                    + " that applies. Knossos is downloaded on first use. Default: auto.",
                given -> engineName = given))
        .addOption(
            DeclaredOptions.time(
                "--budget",
                "Time limit for each history. Default: 10s.",
                given -> budgetNs = given));
    transactions.declare(spec);
  }

  /** Throws {@link BadFile} for an option that is wrong whatever the history. */
  CheckSettings settings() {
    Engine engine = engine();
    if (engine == Engine.KNOSSOS && !Knossos.isPresent()) {
      throw new KnossosAbsent();
    }
    Terms terms = transactions.terms();
    Answers answers = answers();
    FieldNames fields = fields();
    Model<?> ownModel = ownModel();
    List<String> modelOptions = new ArrayList<>(transactions.given());
    if (readingName != null) {
      modelOptions.add("--reading " + readingName);
    }
    return new CheckSettings(
        modelName,
        ownModel,
        initialText,
        reading(),
        answers,
        fields,
        engine,
        Duration.ofNanos(budgetNs),
        terms,
        modelOptions);
  }

  /** Loads the class that {@code --model} names; returns null for a built-in model or none. */
  private @Nullable Model<?> ownModel() {
    List<String> names = HistoryCheck.names();
    if (modelName == null || names.contains(modelName)) {
      return null;
    }
    if (modelName.contains(File.pathSeparator)) {
      return UserClasses.model(modelName);
    }
    throw BadFile.whole(
        "--model " + modelName, "no such model", Nearest.advice(modelName, names, "choose one of"));
  }

  private @Nullable Reading reading() {
    return switch (readingName) {
      case null -> null;
      case "default" -> Reading.DEFAULT;
      case "knossos" -> Reading.KNOSSOS;
      case "porcupine" -> Reading.PORCUPINE;
      case "strict" -> Reading.PORCUPINE.withFailedTake(FailedTake.SAW_EMPTY);
      default ->
          throw BadFile.whole(
              "--reading " + readingName,
              "no such reading",
              "write default, knossos, porcupine or strict");
    };
  }

  private Answers answers() {
    try {
      return Answers.of(answerRules);
    } catch (IllegalArgumentException e) {
      throw BadFile.whole(
          "--answers " + String.join(" --answers ", answerRules),
          String.valueOf(e.getMessage()),
          "for example, pass --answers cas=ok:1,no:0 or --answers increment=new");
    }
  }

  private FieldNames fields() {
    try {
      return FieldNames.of(fieldRules);
    } catch (IllegalArgumentException e) {
      throw BadFile.whole(
          "--field " + String.join(" --field ", fieldRules),
          String.valueOf(e.getMessage()),
          "for example, pass --field cell=key or --field region=none");
    }
  }

  private Engine engine() {
    List<String> names = Stream.of(Engine.values()).map(CheckOptions::word).toList();
    return Stream.of(Engine.values())
        .filter(engine -> word(engine).equals(engineName))
        .findFirst()
        .orElseThrow(() ->
            BadFile.whole(
                "--engine " + engineName,
                "no such engine",
                Nearest.advice(engineName, names, "there are")));
  }

  private static String word(Engine engine) {
    return engine.name().toLowerCase(Locale.ROOT);
  }
}
