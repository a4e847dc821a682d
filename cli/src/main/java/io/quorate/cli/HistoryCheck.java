package io.quorate.cli;

import io.quorate.check.Answer;
import io.quorate.check.Assumption;
import io.quorate.check.Checker;
import io.quorate.check.Engine;
import io.quorate.check.Recognition;
import io.quorate.check.history.Answers;
import io.quorate.check.history.CompletionCheck;
import io.quorate.check.history.Edn;
import io.quorate.check.history.FieldNames;
import io.quorate.check.history.History;
import io.quorate.check.history.HistoryReader;
import io.quorate.check.history.Keying;
import io.quorate.check.history.MalformedHistory;
import io.quorate.check.history.TimeOrder;
import io.quorate.check.knossos.Knossos;
import io.quorate.check.knossos.KnossosAbsent;
import io.quorate.check.model.ByKey;
import io.quorate.check.model.FailedTake;
import io.quorate.check.model.Model;
import io.quorate.check.model.ModelMismatch;
import io.quorate.check.model.Models;
import io.quorate.check.model.Reading;
import io.quorate.check.report.FailingStretch;
import io.quorate.check.txn.AnomalyKind;
import io.quorate.check.txn.Judgement;
import io.quorate.check.txn.Ruling;
import io.quorate.check.txn.Terms;
import io.quorate.check.txn.Transactions;
import io.quorate.check.txn.Workload;
import io.quorate.check.txn.WorkloadMismatch;
import io.quorate.check.verdict.Budget;
import io.quorate.check.verdict.Verdict;
import io.quorate.fabric.file.BadFile;
import io.quorate.fabric.file.Nearest;
import io.quorate.fabric.server.ServiceSource;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;

/** The options of {@code check}, and the check of one file under them. */
final class HistoryCheck {

  /** Models that {@code --reading} does not affect. */
  private static final List<String> WITHOUT_READING = List.of("mutex", "counter");

  private @Nullable String modelName;
  private @Nullable Model<?> ownModel;
  private @Nullable String initialText;
  private @Nullable String readingName;
  private final List<String> answerRules = new ArrayList<>();
  private final List<String> fieldRules = new ArrayList<>();
  private final TransactionOptions terms = new TransactionOptions();
  private String engineName = "auto";
  private long budgetNs = 10_000_000_000L;

  void declare(CommandSpec spec) {
    spec.addOption(
            DeclaredOptions.value(
                "--model",
                "NAME",
                String.class,
                "What the history is of: a name from docs/checkers.md, or PATH:CLASS of a"
                    + " ServiceModel. Default: the only model that has all of its calls.",
                given -> modelName = given))
        .addOption(
            DeclaredOptions.value(
                "--initial",
                "V",
                String.class,
                "Value before any call: a whole number, nil, a text or EDN, also a map from keys to"
                    + " values. Default: nil.",
                given -> initialText = given))
        .addOption(
            DeclaredOptions.value(
                "--reading",
                "HOW",
                String.class,
                "What a failed cas, a read of nil and a failed dequeue tell: default (nothing; nil;"
                    + " nothing), knossos (nothing; nothing; nothing), porcupine (another value was"
                    + " seen; nil; nothing) or strict (another value was seen; nil; it was empty)."
                    + " Default: default.",
                given -> readingName = given))
        .addOption(
            DeclaredOptions.repeated(
                "--answers",
                "F=MEANING",
                "What the answers to a function mean, where that is in doubt: ok (done), yes and no,"
                    + " fail (refused), info (nobody knows), or old and new, what there was and is"
                    + " then. Also of single answers: cas=ok:1,no:0. Once for each function.",
                answerRules::add))
        .addOption(
            DeclaredOptions.repeated(
                "--field",
                "NAME=MEANING",
                "What a field of the events holds, where its name does not tell: key, value,"
                    + " process, f, type, time, index, or none, nothing that matters. Such as"
                    + " cell=key; once for each field.",
                fieldRules::add))
        .addOption(
            DeclaredOptions.value(
                "--engine",
                "NAME",
                String.class,
                "Who judges: search, monitor, witness, knossos, or auto, the cheapest that can."
                    + " Knossos is fetched at its first use. Default: auto.",
                given -> engineName = given))
        .addOption(
            DeclaredOptions.time(
                "--budget",
                "Real time for each history. Default: 10s.",
                given -> budgetNs = given));
    terms.declare(spec);
  }

  /** Validates the options before any history is read. */
  void requireUsable() {
    if (engine() == Engine.KNOSSOS && !Knossos.isPresent()) {
      throw new KnossosAbsent();
    }
    terms.terms();
    answers();
    fields();
    if (modelName != null && modelName.contains(File.pathSeparator)) {
      ownModel = ServiceSource.loadModel(modelName);
    } else if (modelName != null && !names().contains(modelName)) {
      throw BadFile.whole(
          "--model " + modelName, "no such model", Nearest.advice(modelName, names(), "there are"));
    }
    reading();
    if (modelName == null) {
      model("kv", null);
    } else {
      requireUsableFor(modelName, "");
    }
  }

  private void requireUsableFor(String model, String why) {
    Workload named = Workload.named(model);
    boolean object = named == null && ownModel == null;
    if (object || (named != null && named.acceptsInitial())) {
      model(object ? model : "kv", null);
    } else if (!initial().equals("nil")) {
      throw BadFile.whole(
          "--initial " + initial(), "a " + model + " has none" + why, "leave it out");
    }
    List<String> idle = new ArrayList<>(terms.idle(model));
    if (readingName != null && (!object || WITHOUT_READING.contains(model))) {
      idle.add("--reading " + readingName);
    }
    if (!idle.isEmpty()) {
      throw BadFile.whole(idle.getFirst(), "means nothing for a " + model + why, "leave it out");
    }
  }

  static List<String> names() {
    return Stream.of(Models.names(), Workload.names()).flatMap(List::stream).toList();
  }

  /** Judges a file, or standard input. */
  CheckResult judge(Path file) {
    try {
      History history =
          file.equals(HistoryFiles.STANDARD_INPUT)
              ? HistoryReader.read(file.toString(), System.in, Keying.DETECT, answers(), fields())
              : HistoryReader.read(file, Keying.DETECT, answers(), fields());
      String name = modelName;
      if (name == null) {
        name = recognised(file, history);
        requireUsableFor(name, ", which " + file + " is of");
      }
      CheckResult finding = judgeInBothOrders(file, history, name);
      requireLocks(file, history, name, finding);
      if (finding.exitCode() == ExitCode.FINE) {
        CompletionCheck.requireReads(history, answers(), file.toString());
      }
      return finding;
    } catch (MalformedHistory | BadFile e) {
      return CheckResult.unusable(String.valueOf(e.getMessage()));
    } catch (ModelMismatch | WorkloadMismatch e) {
      return CheckResult.unusable(file + ": " + e.getMessage());
    }
  }

  /** Rejects a history whose verdict differs between line order and timestamp order. */
  private CheckResult judgeInBothOrders(Path file, History history, String name) {
    CheckResult finding = judge(history, name);
    TimeOrder order = TimeOrder.of(history);
    if (order == null || finding.exitCode() == ExitCode.UNKNOWN) {
      return finding;
    }
    CheckResult other = judge(order.history(), name);
    if (other.exitCode() != finding.exitCode() && !other.outOfBudget()) {
      throw BadFile.whole(
          file.toString(),
          String.format(
              "event %d is earlier than the one before it, and the verdict hinges on that: %s in the"
                  + " order of the file, %s in that of the times",
              order.stepBack(), finding.verdict(), other.verdict()),
          "number the events by :index as they happened, or leave out the times if they err");
    }
    return other.outOfBudget() ? other : finding;
  }

  /** Rejects a mutex history whose arguments may name either locks or their holders. */
  private void requireLocks(Path file, History history, String name, CheckResult finding) {
    if (name.equals("mutex")
        && finding.exitCode() == ExitCode.VIOLATION
        && usesSeveralNames(history)
        && ModelHint.areLocks(history, budget())) {
      throw BadFile.whole(
          file.toString(),
          "the verdict hinges on whether the arguments are names of locks",
          "write the name of a lock as the event's :key, and leave out any other");
    }
  }

  private static boolean usesSeveralNames(History history) {
    Map<Integer, Object> names = new HashMap<>();
    for (int id = 0; id < history.size(); id++) {
      Object name = history.operation(id).call().input();
      Object before = name == null ? null : names.put(history.processOf(id), name);
      if (before != null && !before.equals(name)) {
        return true;
      }
    }
    return false;
  }

  private CheckResult judge(History history, String name) {
    Workload workload = Workload.named(name);
    return workload == null ? judgeObject(history, name) : judge(history, workload);
  }

  private CheckResult judgeObject(History history, String name) {
    Model<?> model = ownModel == null ? model(name, history) : ownModel;
    Budget budget = budget();
    long beganNs = budget.clockNs().getAsLong();
    Answer answer = Checker.judge(history, model, engine(), budget);
    if (!(answer.verdict() instanceof Verdict.Invalid invalid)) {
      return CheckResult.ofModel(history, name, answer, null, ModelHint.ofIgnored(history, name));
    }
    String hint = ownModel != null ? null : hint(history, name, half(budget.since(beganNs)));
    FailingStretch stretch = FailingStretch.of(history, model, invalid, budget.since(beganNs));
    return CheckResult.ofModel(history, name, answer, stretch, hint);
  }

  private static Budget half(Budget left) {
    return new Budget(left.timeNs() / 2, left.memoryBytes(), left.clockNs(), left.cancelled());
  }

  /** Suggests options that would make the history valid. */
  private @Nullable String hint(History history, String name, Budget budget) {
    long beganNs = budget.clockNs().getAsLong();
    Assumption other =
        Assumption.find(
            history,
            name,
            initialFor(name, history),
            initialText != null,
            reading(),
            readingName != null,
            budget);
    return other != null
        ? OptionHint.of(other)
        : ModelHint.of(
            history, name, model(name, history), modelName == null, budget.since(beganNs));
  }

  private String initial() {
    return initialText == null ? "nil" : initialText;
  }

  private CheckResult judge(History history, Workload workload) {
    if (engine() != Engine.AUTO) {
      throw BadFile.whole("--engine " + engineName, "judges no " + workload.word(), "leave it out");
    }
    Object initial = before(history);
    // An empty map states that every key starts as nil; null would let the checker infer it.
    Terms asked =
        terms.terms().withInitial(initial == null && initialText != null ? Map.of() : initial);
    Budget budget = budget();
    long beganNs = budget.clockNs().getAsLong();
    Judgement judgement = Transactions.check(history, workload, asked, budget);
    Object other =
        judgement.ruling() == Ruling.INVALID
            ? Transactions.suggestInitial(history, workload, asked, budget.since(beganNs))
            : null;
    String hint = other == null ? null : OptionHint.ofTransactions(other);
    if (judgement.why() == null
        && judgement.counts().keySet().equals(Set.of(AnomalyKind.NEGATIVE_BALANCE))) {
      hint = "all totals are right; if balances may be negative, pass --overdraft";
    }
    return CheckResult.ofWorkload(history, judgement, hint);
  }

  private Budget budget() {
    return Budget.of(Duration.ofNanos(budgetNs));
  }

  private static String recognised(Path file, History history) {
    List<String> names = Recognition.of(history);
    if (names.size() == 1) {
      return names.getFirst();
    }
    throw names.isEmpty()
        ? BadFile.whole(
            file.toString(), "no model has all of its calls", "see docs/checkers.md for models")
        : BadFile.whole(
            file.toString(),
            "its calls are those of " + String.join(", ", names),
            "say by --model of which");
  }

  private Model<?> model(String name, @Nullable History history) {
    try {
      return Models.named(name, initialFor(name, history), reading());
    } catch (IllegalArgumentException e) {
      throw BadFile.whole(
          "--initial " + initial(), String.valueOf(e.getMessage()), "leave it out, or mend it");
    }
  }

  /** Returns the initial value; for keyed registers, a map gives one value per key. */
  private @Nullable Object initialFor(String model, @Nullable History history) {
    Object value = before(history);
    boolean byKey =
        value instanceof Map<?, ?> values
            && !model.equals("multi-register")
            && history != null
            && history.calls().stream().anyMatch(call -> values.containsKey(call.key()));
    return byKey && value instanceof Map<?, ?> values ? new ByKey(values) : value;
  }

  private @Nullable Object before(@Nullable History history) {
    Object value = value(initial());
    return value == null || history == null ? value : history.spelled(value);
  }

  /** Parses the text as EDN if it looks like EDN; otherwise it is a string. */
  private static @Nullable Object value(String text) {
    if (!text.matches("(nil|true|false|-?\\d+(\\.\\d+)?|[\\[{(#:\"].*)")) {
      return text;
    }
    try {
      return Edn.parse(text);
    } catch (IllegalArgumentException e) {
      throw BadFile.whole(
          "--initial " + text, String.valueOf(e.getMessage()), "write it as EDN, or as a text");
    }
  }

  private Reading reading() {
    return switch (readingName) {
      case null -> Reading.DEFAULT;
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
          "write such as --answers cas=ok:1,no:0 or --answers increment=new");
    }
  }

  private FieldNames fields() {
    try {
      return FieldNames.of(fieldRules);
    } catch (IllegalArgumentException e) {
      throw BadFile.whole(
          "--field " + String.join(" --field ", fieldRules),
          String.valueOf(e.getMessage()),
          "write such as --field cell=key or --field region=none");
    }
  }

  private Engine engine() {
    List<String> names = Stream.of(Engine.values()).map(HistoryCheck::word).toList();
    return Stream.of(Engine.values())
        .filter(engine -> word(engine).equals(engineName))
        .findFirst()
        .orElseThrow(
            () ->
                BadFile.whole(
                    "--engine " + engineName,
                    "no such engine",
                    Nearest.advice(engineName, names, "there are")));
  }

  private static String word(Engine engine) {
    return engine.name().toLowerCase(Locale.ROOT);
  }
}
