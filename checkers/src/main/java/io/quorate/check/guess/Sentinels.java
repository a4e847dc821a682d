package io.quorate.check.guess;

import io.quorate.check.history.Ambiguous;
import io.quorate.check.history.Call;
import io.quorate.check.history.History;
import io.quorate.check.history.Outcome;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Handles words such as "none" or "timeout" that are read but never written. Each may mean absence
 * or failure, or be a corrupt value.
 */
public final class Sentinels {

  /** These are certainly sentinels if all real values have another type. */
  private static final Set<ReplyKind> SURE =
      EnumSet.of(ReplyKind.NOTHING, ReplyKind.ABSENT, ReplyKind.INDETERMINATE);

  private Sentinels() {}

  /** Returns null for an ordinary word. {@code mayBeValue}: real values have the same type. */
  static @Nullable Call read(Call call, Object word, boolean mayBeValue) {
    Call meant = meant(call, word);
    boolean isSure = SURE.contains(ReplyKind.of(word)) && !mayBeValue;
    return meant == null || isSure || Spelling.isErrorMessage(EventSink.word(word).strip())
        ? meant
        : Meanings.answered(call, new Ambiguous(word));
  }

  /** Rewrites the call assuming that the word is a sentinel; null if it cannot be one. */
  static @Nullable Call meant(Call call, Object word) {
    return switch (ReplyKind.of(word)) {
      case NOTHING, ABSENT -> Meanings.answered(call, null);
      case INDETERMINATE -> Meanings.ended(call, Outcome.INFO);
      case YES, NO, MISMATCH, AMBIGUOUS ->
          StatusFields.isFailure(word) ? Meanings.ended(call, Outcome.INFO) : null;
    };
  }

  static boolean isAmbiguous(Call call) {
    return call.outcome() == Outcome.OK
        && call.output() instanceof Ambiguous
        && Functions.returnsValue(call.f());
  }

  /** Three interpretations: no sentinel is a value, those for absence are, or all are. */
  static List<UnaryOperator<Call>> readings() {
    return List.of(
        call -> read(call, false, false),
        call -> read(call, true, false),
        call -> read(call, true, true));
  }

  private static Call read(Call call, boolean nothingIsValue, boolean failureIsValue) {
    if (!isAmbiguous(call) || !(call.output() instanceof Ambiguous(Object word))) {
      return call;
    }
    Call meant = meant(call, word);
    boolean failed = meant != null && meant.outcome() != Outcome.OK;
    return meant == null || (failed ? failureIsValue : nothingIsValue)
        ? Meanings.answered(call, word)
        : meant;
  }

  /** Treats no sentinel, such as "timeout", as a value. */
  public static History without(History history) {
    return history.calls().stream().noneMatch(Sentinels::isAmbiguous)
        ? history
        : history.rewritten(readings().getFirst());
  }
}
