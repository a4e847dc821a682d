package io.quorate.check;

import io.quorate.check.history.History;
import io.quorate.check.history.Interpretations;
import io.quorate.check.knossos.Knossos;
import io.quorate.check.knossos.KnossosAbsent;
import io.quorate.check.knossos.Opinion;
import io.quorate.check.model.Model;
import io.quorate.check.model.ModelMismatch;
import io.quorate.check.monitor.Monitors;
import io.quorate.check.search.Search;
import io.quorate.check.search.UnreadWrites;
import io.quorate.check.search.Witness;
import io.quorate.check.verdict.Budget;
import io.quorate.check.verdict.Effort;
import io.quorate.check.verdict.Exhaustion;
import io.quorate.check.verdict.Verdict;
import org.jspecify.annotations.Nullable;

/**
 * Checks whether a history is linearizable: whether its operations have a total order that the
 * model accepts, with each operation between its invocation and its return (Herlihy and Wing,
 * "Linearizability: a correctness condition for concurrent objects", 1990).
 *
 * <p>Methods block until there is a verdict or the budget runs out. Verdicts are deterministic,
 * apart from timeouts and cancellation. All methods throw {@link ModelMismatch} if the model does
 * not support one of the calls.
 */
public final class Checker {
  private Checker() {}

  /** Checks the history with {@link Engine#AUTO}. */
  public static <S> Verdict check(History history, Model<S> model, Budget budget) {
    return check(history, model, Engine.AUTO, budget);
  }

  /** Checks the history with the given engine. */
  public static <S> Verdict check(History history, Model<S> model, Engine engine, Budget budget) {
    return judge(history, model, engine, budget).verdict();
  }

  /**
   * Checks the history and reports which engine decided. The verdict is unknown with {@link
   * Exhaustion#UNSUITED} if the requested engine does not apply, or if the verdict depends on an
   * ambiguous reply; the remark gives the reason.
   *
   * @throws KnossosAbsent if Knossos was requested but is not on the class path, or cannot be
   *     loaded
   */
  public static <S> Answer judge(History history, Model<S> model, Engine engine, Budget budget) {
    if (Interpretations.isUnambiguous(history)) {
      return checkUnambiguous(history, model, engine, budget);
    }
    long beganNs = budget.clockNs().getAsLong();
    return Interpretations.check(
        history,
        new Interpretations.Judge<>(
            each -> checkUnambiguous(each, model, engine, budget.since(beganNs)),
            Checker::validity,
            (last, why) -> unsuited(last.verdict().effort(), last.engine(), why)));
  }

  private static @Nullable Boolean validity(Answer answer) {
    Verdict verdict = answer.verdict();
    return verdict instanceof Verdict.Unknown ? null : verdict instanceof Verdict.Valid;
  }

  private static <S> Answer checkUnambiguous(
      History history, Model<S> model, Engine engine, Budget budget) {
    long beganNs = budget.clockNs().getAsLong();
    Answer answer = by(engine, history, model, budget);
    if (!(answer.verdict() instanceof Verdict.Valid valid)
        || OrderedDrains.isRespected(history, valid)) {
      return answer;
    }
    if (engine == Engine.KNOSSOS) {
      return knossos(history, new OrderedDrains<>(model), budget.since(beganNs));
    }
    return engine == Engine.AUTO || engine == Engine.SEARCH
        ? search(history, new OrderedDrains<>(model), budget.since(beganNs))
        : orUnsuited(
            null, history, engine, "it does not check the order in which a drain took values");
  }

  private static <S> Answer by(Engine engine, History history, Model<S> model, Budget budget) {
    return switch (engine) {
      case AUTO -> auto(history, model, budget);
      case SEARCH -> search(history, model, budget);
      case MONITOR ->
          orUnsuited(
              monitor(history, model, budget),
              history,
              engine,
              "no monitor supports this model and history");
      case WITNESS ->
          orUnsuited(
              witness(history, model, budget),
              history,
              engine,
              "the history has no positions, or their order is not a linearization");
      case KNOSSOS -> knossos(history, model, budget);
    };
  }

  private static <S> Answer auto(History history, Model<S> model, Budget budget) {
    long beganNs = budget.clockNs().getAsLong();
    Answer answer = witness(history, model, budget);
    if (answer == null) {
      answer = monitor(history, model, budget.since(beganNs));
    }
    if (answer == null) {
      answer = by(Engine.SEARCH, UnreadWrites.check(history, model, budget.since(beganNs)));
    }
    return answer == null ? search(history, model, budget.since(beganNs)) : answer;
  }

  private static <S> Answer search(History history, Model<S> model, Budget budget) {
    return new Answer(Search.check(history, model, budget), Engine.SEARCH);
  }

  private static <S> @Nullable Answer monitor(History history, Model<S> model, Budget budget) {
    return by(Engine.MONITOR, Monitors.check(history, model, budget));
  }

  private static <S> @Nullable Answer witness(History history, Model<S> model, Budget budget) {
    return by(Engine.WITNESS, Witness.check(history, model, budget));
  }

  private static <S> Answer knossos(History history, Model<S> model, Budget budget) {
    Opinion opinion = Knossos.check(history, model, budget);
    return new Answer(opinion.verdict(), Engine.KNOSSOS, opinion.remark());
  }

  private static @Nullable Answer by(Engine engine, @Nullable Verdict verdict) {
    return verdict == null ? null : new Answer(verdict, engine);
  }

  private static Answer orUnsuited(
      @Nullable Answer answer, History history, Engine engine, String why) {
    if (answer != null) {
      return answer;
    }
    return unsuited(new Effort(0, history.size(), 0, 0, 0), engine, why + "; try another engine");
  }

  private static Answer unsuited(Effort effort, Engine engine, String why) {
    return new Answer(new Verdict.Unknown(Exhaustion.UNSUITED, null, effort), engine, why);
  }
}
