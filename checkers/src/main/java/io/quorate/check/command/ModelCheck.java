package io.quorate.check.command;

import io.quorate.check.Answer;
import io.quorate.check.Assumption;
import io.quorate.check.Checker;
import io.quorate.check.Engine;
import io.quorate.check.history.Call;
import io.quorate.check.history.Declaration;
import io.quorate.check.history.History;
import io.quorate.check.history.Interpretations;
import io.quorate.check.history.Outcome;
import io.quorate.check.judge.HistoryJudge;
import io.quorate.check.model.Model;
import io.quorate.check.model.Models;
import io.quorate.check.report.FailingStretch;
import io.quorate.check.txn.AnomalyKind;
import io.quorate.check.txn.Judgement;
import io.quorate.check.txn.Ruling;
import io.quorate.check.txn.Terms;
import io.quorate.check.txn.Transactions;
import io.quorate.check.txn.Workload;
import io.quorate.check.verdict.Budget;
import io.quorate.check.verdict.Exhaustion;
import io.quorate.check.verdict.Verdict;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Checks a history against one model or workload, and explains a violation within the budget. */
final class ModelCheck {
  private static final String NO_SUCCESS = "no operation succeeded, so there is nothing to check";

  private final CheckSettings settings;
  private final ModelChoice models;

  ModelCheck(CheckSettings settings, ModelChoice models) {
    this.settings = settings;
    this.models = models;
  }

  CheckResult check(History history, String name) {
    Workload workload = Workload.named(name);
    return workload == null
        ? checkObject(history, name)
        : checkWorkload(Maelstrom.prepared(history, settings.model()), workload);
  }

  private CheckResult checkObject(History history, String name) {
    Model<?> model = models.model(name, history);
    Budget budget = Budget.of(settings.budget());
    long beganNs = budget.clockNs().getAsLong();
    Answer answer = HistoryJudge.judge(history, model, settings.engine(), budget);
    if (!(answer.verdict() instanceof Verdict.Invalid invalid)) {
      return CheckResult.ofModel(history, name, model, answer, null, null);
    }
    CheckResult other = withLikelyStart(history, name, budget.since(beganNs));
    if (other != null) {
      return other;
    }
    String hint =
        settings.ownModel() != null
            ? null
            : hint(history, name, model, half(budget.since(beganNs)));
    FailingStretch stretch = FailingStretch.of(history, model, invalid, budget.since(beganNs));
    return CheckResult.ofModel(history, name, model, answer, stretch, hint);
  }

  /**
   * Checks a history that fails if it starts as nil with the initial values that it suggests.
   * Returns null if the first violation stands. The keys of Quorate's own runs do start as nil.
   */
  private @Nullable CheckResult withLikelyStart(History history, String name, Budget budget) {
    if (settings.initial() != null
        || settings.ownModel() != null
        || Declaration.modelOf(history) != null) {
      return null;
    }
    long beganNs = budget.clockNs().getAsLong();
    Supplier<@Nullable CheckResult> violation = () -> null;
    for (Object initial : LikelyStarts.of(Interpretations.withoutSentinels(history), name)) {
      Model<?> model = Models.named(name, initial, settings.readingOrDefault());
      Answer assumed = Checker.judge(history, model, settings.engine(), budget.since(beganNs));
      if (!(assumed.verdict() instanceof Verdict.Invalid invalid)) {
        return CheckResult.ofModel(history, name, model, unknown(assumed, initial), null, null);
      }
      // With nil, the explanation would blame the first read of "", and not the real fault.
      if (initial.equals("") && history.calls().stream().noneMatch(ModelCheck::readsNil)) {
        Answer answer =
            new Answer(invalid, assumed.engine(), "it fails whether it began with \"\" or nil");
        violation =
            () -> {
              var stretch = FailingStretch.of(history, model, invalid, budget.since(beganNs));
              return CheckResult.ofModel(history, name, model, answer, stretch, null);
            };
      }
    }
    return violation.get();
  }

  private static Answer unknown(Answer assumed, Object initial) {
    return assumed.verdict() instanceof Verdict.Valid valid
        ? new Answer(
            new Verdict.Unknown(Exhaustion.UNSUITED, null, valid.effort()),
            assumed.engine(),
            OptionHint.of(new Assumption(initial, false)))
        : new Answer(assumed.verdict(), assumed.engine(), OptionHint.ofUndecided(initial));
  }

  private static boolean readsNil(Call call) {
    return call.outcome() == Outcome.OK
        && call.output() == null
        && (call.f().equals("get") || call.f().equals("read"));
  }

  /** Every model accepts such a history, so a system that answers nothing would pass. */
  private static boolean hasNoSuccess(History history) {
    return history.calls().stream().noneMatch(call -> call.outcome() == Outcome.OK);
  }

  private static Judgement undecided(Judgement judgement, String remark) {
    return new Judgement(
        judgement.workload(),
        Ruling.UNKNOWN,
        judgement.level(),
        List.of(),
        Map.of(),
        Set.of(),
        List.of(remark),
        false,
        null,
        judgement.judged(),
        judgement.dependencies());
  }

  private static Budget half(Budget left) {
    return new Budget(left.timeNs() / 2, left.memoryBytes(), left.clockNs(), left.cancelled());
  }

  /** Suggests options that would make the history valid. */
  private @Nullable String hint(History history, String name, Model<?> model, Budget budget) {
    long beganNs = budget.clockNs().getAsLong();
    Assumption other =
        Assumption.find(
            history,
            name,
            models.initialFor(name, history),
            settings.initial() != null,
            settings.readingOrDefault(),
            settings.reading() != null,
            budget);
    return other != null
        ? OptionHint.of(other)
        : ModelHint.of(history, name, model, settings.model() == null, budget.since(beganNs));
  }

  private CheckResult checkWorkload(History history, Workload workload) {
    if (settings.engine() != Engine.AUTO) {
      String engine = settings.engine().name().toLowerCase(Locale.ROOT);
      throw new CannotCheck(
          "--engine " + engine, "cannot check " + workload.word(), "leave it out");
    }
    Terms terms = models.terms(history);
    Budget budget = Budget.of(settings.budget());
    long beganNs = budget.clockNs().getAsLong();
    Judgement judgement = Transactions.check(history, workload, terms, budget);
    if (judgement.ruling() != Ruling.INVALID && judgement.why() == null && hasNoSuccess(history)) {
      judgement = undecided(judgement, NO_SUCCESS);
    } else if (judgement.why() == null
        && judgement.judged() == 0
        && Maelstrom.isCounter(settings.model())) {
      judgement = undecided(judgement, "no final read succeeded");
    }

    Object other =
        judgement.ruling() != Ruling.VALID && judgement.why() == null
            ? Transactions.suggestInitial(history, workload, terms, budget.since(beganNs))
            : null;
    String hint = other == null ? null : OptionHint.ofTransactions(other);
    if (judgement.why() == null
        && judgement.counts().keySet().equals(Set.of(AnomalyKind.NEGATIVE_BALANCE))) {
      hint = "all totals are right; if balances may be negative, pass --overdraft";
    }
    return CheckResult.ofWorkload(history, judgement, hint);
  }
}
