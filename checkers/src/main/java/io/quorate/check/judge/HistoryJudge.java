package io.quorate.check.judge;

import io.quorate.check.Answer;
import io.quorate.check.Checker;
import io.quorate.check.Engine;
import io.quorate.check.history.Call;
import io.quorate.check.history.Declaration;
import io.quorate.check.history.History;
import io.quorate.check.history.Operation;
import io.quorate.check.history.Outcome;
import io.quorate.check.history.ReplyClaims;
import io.quorate.check.model.Model;
import io.quorate.check.model.Role;
import io.quorate.check.verdict.Budget;
import io.quorate.check.verdict.DeadEnd;
import io.quorate.check.verdict.Exhaustion;
import io.quorate.check.verdict.Order;
import io.quorate.check.verdict.Verdict;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Checks a history for linearizability and gives the final verdict. A history in which no reply was
 * checked does not pass. For a user's service, a failing verdict names the first wrong reply in the
 * order of the replicated log.
 */
public final class HistoryJudge {

  private HistoryJudge() {}

  /** Checks the history for linearizability with the cheapest algorithm that applies. */
  public static Verdict verdict(History history, Model<?> model, Budget budget) {
    return judge(history, model, Engine.AUTO, budget).verdict();
  }

  /**
   * Checks the history for linearizability with the given algorithm. The verdict is unknown if the
   * history has no reply that could have been wrong.
   */
  public static <S> Answer judge(History history, Model<S> model, Engine engine, Budget budget) {
    Answer answer = Checker.judge(history, model, engine, budget);
    if (answer.verdict() instanceof Verdict.Valid valid) {
      String why = whyEmpty(history, model, valid, budget);
      Verdict unknown = new Verdict.Unknown(Exhaustion.UNSUITED, null, valid.effort());
      return why == null
          ? answer
          : new Answer(unknown, answer.engine(), why + ", so there is nothing to check");
    }
    boolean isOfService = Declaration.OWN_MODEL.equals(Declaration.modelOf(history));
    DeadEnd first =
        isOfService && answer.verdict() instanceof Verdict.Invalid
            ? FirstRefusal.in(history, model)
            : null;
    return first == null
        ? answer
        : new Answer(new Verdict.Invalid(first, answer.verdict().effort()), answer.engine());
  }

  /** True if the verdict on a history is "unknown" because the history has no reply to check. */
  public static boolean hasCheckedNothing(@Nullable Verdict verdict) {
    return verdict instanceof Verdict.Unknown unknown && unknown.why() == Exhaustion.UNSUITED;
  }

  /**
   * Returns the reason why a history is only trivially linearizable, such as "no operation
   * succeeded". Null if some reply was really checked.
   */
  private static <S> @Nullable String whyEmpty(
      History history, Model<S> model, Verdict.Valid valid, Budget budget) {
    if (history.calls().stream().noneMatch(HistoryJudge::hasResult)) {
      return "no operation succeeded";
    }
    if (history.calls().stream()
        .noneMatch(call -> hasResult(call) && model.role(call) != Role.IGNORED)) {
      return "the model ignores every operation that succeeded";
    }
    if (Declaration.modelOf(history) != null && hasLostAllReads(history, model)) {
      return "only writes succeeded, and every state allows a write";
    }
    if (!(model instanceof PartialModel<S> partial)) {
      return null;
    }
    // The next check needs a valid order of the operations. Knossos does not report the order that
    // it found, so after Knossos, Quorate's own checker searches for one.
    Verdict ordered = valid.orders().isEmpty() ? Checker.check(history, model, budget) : valid;
    return ordered instanceof Verdict.Valid found
            && found.orders().stream().noneMatch(order -> checksReply(partial, order))
        ? "the model accepts any reply to these requests"
        : null;
  }

  /**
   * True if only unconditional writes got results, while other operations, such as reads, failed or
   * timed out. Such a history is always linearizable, so it proves nothing.
   */
  private static boolean hasLostAllReads(History history, Model<?> model) {
    return history.calls().stream()
            .filter(HistoryJudge::hasResult)
            .allMatch(call -> model.role(call) == Role.OVERWRITE)
        && history.calls().stream().anyMatch(call -> model.role(call) == Role.IGNORED);
  }

  private static boolean hasResult(Call call) {
    return call.outcome() == Outcome.OK || ReplyClaims.isClaim(call.output());
  }

  private static <S> boolean checksReply(PartialModel<S> model, Order order) {
    S state = model.init();
    for (Operation each : order) {
      if (hasResult(each.call()) && model.checksReply(state, each.call())) {
        return true;
      }
      state = Objects.requireNonNull(model.step(state, each.call()));
    }
    return false;
  }
}
