package io.quorate.check.knossos;

import clojure.lang.ILookup;
import io.quorate.check.history.EventType;
import io.quorate.check.history.History;
import io.quorate.check.verdict.DeadEnd;
import io.quorate.check.verdict.Order;
import io.quorate.check.verdict.Stuck;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Converts Knossos' analysis of an invalid partition into a {@link DeadEnd}. */
final class AnalysisReader {
  private static final String NOT_TOLD = "not reported by Knossos";

  private final History history;
  private final Query query;
  private final List<KnossosOp> lines;

  AnalysisReader(History history, Query query) {
    this.history = history;
    this.query = query;
    this.lines = query.lines();
  }

  /** One of Knossos' final paths: its last operations and the resulting state. */
  private record FinalPath(List<Integer> placed, String state) {
    int[] ids() {
      return placed.stream().mapToInt(Integer::intValue).toArray();
    }

    boolean comesBefore(FinalPath other) {
      int size = placed.size();
      return size == other.placed.size()
          ? Arrays.compare(ids(), other.ids()) < 0
          : size > other.placed.size();
    }
  }

  DeadEnd deadEnd(ILookup analysis) {
    int refusedAt = indexOf(Interop.field(analysis, "op"));
    int placed = 0;
    for (int index = 0; index < refusedAt; index++) {
      placed += lines.get(index).type() == EventType.OK ? 1 : 0;
    }
    FinalPath finalPath = longestPath(Interop.field(analysis, "final-paths"));
    // Nothing came before, so nothing changed.
    String state =
        placed == 0 && finalPath.placed().isEmpty() ? "the initial one" : finalPath.state();
    return new DeadEnd(
        query.partition(),
        placed,
        query.completed(),
        new Order(history, finalPath.ids()),
        state,
        List.of(new Stuck(history.operation(lines.get(refusedAt).operation()), true)));
  }

  private static int indexOf(@Nullable Object operation) {
    if (operation != null && Interop.field(operation, "index") instanceof Number index) {
      return index.intValue();
    }
    throw new IllegalStateException("Knossos did not report where it stopped");
  }

  /** Knossos' paths are unordered, so ties are broken by operation id. */
  private FinalPath longestPath(@Nullable Object paths) {
    FinalPath longest = new FinalPath(List.of(), NOT_TOLD);
    if (paths instanceof Collection<?> all) {
      for (Object path : all) {
        FinalPath finalPath = finalPath((List<?>) path);
        longest = finalPath.comesBefore(longest) ? finalPath : longest;
      }
    }
    return longest;
  }

  /** A path is a list of maps of an operation and a state; the last state is inconsistent. */
  private FinalPath finalPath(List<?> path) {
    List<Integer> placed = new ArrayList<>();
    String state = NOT_TOLD;
    for (Object step : path.subList(0, Math.max(0, path.size() - 1))) {
      placed.add(lines.get(indexOf(Interop.field(step, "op"))).operation());
      state = Interop.describe(Interop.field(step, "model"));
    }
    return new FinalPath(placed, state);
  }
}
