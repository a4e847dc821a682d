package io.quorate.check.judge;

import io.quorate.check.engine.Partitions;
import io.quorate.check.history.Event;
import io.quorate.check.history.History;
import io.quorate.check.history.Outcome;
import io.quorate.check.model.Model;
import io.quorate.check.verdict.DeadEnd;
import io.quorate.check.verdict.Order;
import io.quorate.check.verdict.Stuck;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the first wrong reply by running the operations through the model in the order of the
 * replicated log. A linearizability search may reorder the operations, and then blame a later,
 * correct reply.
 */
final class FirstRefusal {

  private FirstRefusal() {}

  /**
   * Runs the operations through the model in log order, and returns the first whose reply is wrong.
   * Returns null if all replies are right, or if the log position of a successful operation is
   * unknown.
   */
  static <S> @Nullable DeadEnd in(History history, Model<S> model) {
    Partitions partitions = new Partitions(history, model);
    List<Integer> placed = new ArrayList<>();
    for (int id = 0; id < history.size(); id++) {
      if (partitions.partOf(id) == Partitions.LEFT_OUT) {
        continue;
      }
      if (history.positionOf(id) != Event.NO_POSITION) {
        placed.add(id);
      } else if (history.call(id).outcome() == Outcome.OK) {
        return null;
      }
    }
    placed.sort(Comparator.comparingLong(history::positionOf));
    Map<Integer, S> states = new HashMap<>();
    for (int id : placed) {
      int part = partitions.partOf(id);
      S state = states.computeIfAbsent(part, _ -> model.init());
      S next = model.step(state, history.call(id));
      if (next == null) {
        int[] all =
            placed.stream()
                .filter(each -> partitions.partOf(each) == part)
                .mapToInt(each -> each)
                .toArray();
        int[] before = IntStream.of(all).takeWhile(each -> each != id).toArray();
        Stuck refused =
            new Stuck(history.operation(id), true, model.refusal(state, history.call(id)));
        return new DeadEnd(
            partitions.name(part),
            before.length,
            all.length,
            Order.recorded(history, before),
            model.describe(state),
            List.of(refused));
      }
      states.put(part, next);
    }
    return null;
  }
}
