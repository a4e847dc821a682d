package io.quorate.check.report;

import io.quorate.check.history.Edn;
import io.quorate.check.history.History;
import io.quorate.check.history.Interpretations;
import io.quorate.check.history.Operation;
import io.quorate.check.model.Model;
import io.quorate.check.verdict.Budget;
import io.quorate.check.verdict.DeadEnd;
import io.quorate.check.verdict.Verdict;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A short window of one partition's events that is not linearizable, whatever preceded it.
 *
 * <p>Operations entirely inside the window must take effect in it; those that cross its ends may.
 * The window fails if no order works from any state that the partition's calls can reach. It ends
 * no later than the verdict's dead end, and no shorter window inside it was found to fail.
 *
 * @param partition the partition's key, or null if there is only one
 * @param within the operations entirely inside, by invocation
 * @param around the operations pending at either end
 * @param states the number of start states tried
 * @param fromStart whether it starts at the first event, so that only the initial state was tried
 */
public record FailingStretch(
    @Nullable Object partition,
    int firstEvent,
    int lastEvent,
    List<Operation> within,
    List<Operation> around,
    int states,
    boolean fromStart) {

  private static final int SHOWN_MAX = 12;

  public FailingStretch {
    within = List.copyOf(within);
    around = List.copyOf(around);
  }

  /** Searches on the calling thread; returns null if no window is found within the budget. */
  public static <S> @Nullable FailingStretch of(
      History history, Model<S> model, Verdict.Invalid verdict, Budget budget) {
    DeadEnd end = verdict.deadEnd();
    if (end.stuck().isEmpty() || end.prefix().isRecorded()) {
      return null;
    }
    int last = end.stuck().getFirst().operation().returnedAt();
    History read = Interpretations.withoutSentinels(history);
    return new WindowFinder<>(read, model, end.partition(), last, budget).find();
  }

  /** Describes the window in several lines, without a trailing newline. */
  public String explanation() {
    StringBuilder text = new StringBuilder("the shortest stretch that fails by itself");
    text.append(partition == null ? "" : " (key " + Edn.print(partition) + ")");
    text.append(String.format(": events %s to %s. ", firstEvent, lastEvent));
    text.append(
        fromStart
            ? "From the initial state"
            : states == 1
                ? "From the only possible state"
                : "From any of the " + states + " possible states");
    text.append(", no order places");
    lines(text, within);
    if (!around.isEmpty()) {
      text.append("\nwith or without the operations that are pending at its ends");
      lines(text, around);
    }
    return text.toString();
  }

  private static void lines(StringBuilder text, List<Operation> operations) {
    for (Operation operation : operations.subList(0, Math.min(SHOWN_MAX, operations.size()))) {
      text.append('\n').append(operation.row());
    }
    if (operations.size() > SHOWN_MAX) {
      text.append("\n  and ").append(operations.size() - SHOWN_MAX).append(" more");
    }
  }
}
