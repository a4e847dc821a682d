package io.quorate.check.search;

import io.quorate.check.engine.Partitions;
import io.quorate.check.history.History;
import io.quorate.check.model.Model;
import io.quorate.check.model.ModelMismatch;
import io.quorate.check.verdict.Budget;
import io.quorate.check.verdict.DeadEnd;
import io.quorate.check.verdict.Effort;
import io.quorate.check.verdict.Exhaustion;
import io.quorate.check.verdict.Verdict;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Checks any model by searching each partition ({@link DepthFirst}). Partitions advance in parallel
 * rounds of growing length, so that a hard one cannot hide an invalid one. The result always equals
 * that of one thread; if memory pressure could change it, the search is repeated on one thread.
 */
public final class Search<S> {
  private static final long FIRST_QUOTA = 10_000;
  private static final int QUOTA_GROWTH = 4;

  /** Smaller histories are checked faster than a thread starts. */
  private static final int OPERATIONS_WORTH_THREADS = 4_000;

  private final History history;
  private final SharedBudget shared;
  private final int operations;
  private final int threads;
  private final List<PartitionSearch<S>> parts = new ArrayList<>();
  private int found;
  private long configurations;

  /** The first partition that ran out of memory. */
  private @Nullable DeadEnd givenUp;

  private Search(
      History history,
      Model<S> model,
      SharedBudget shared,
      Partitions partitions,
      Map<Integer, Integer> standIns,
      int threads) {
    this.history = history;
    this.shared = shared;

    this.threads = threads;
    int[][] grouped = partitions.operations();
    this.operations = Arrays.stream(grouped).mapToInt(ids -> ids.length).sum();
    for (int[] ids : grouped) {
      Object name = partitions.name(parts.size());
      Function<Reservation, DepthFirst<S>> start =
          memory ->
              new DepthFirst<>(
                  new PartitionLayout(history, name, partitions, ids, standIns), model, memory);
      parts.add(new PartitionSearch<>(history, shared, start));
    }
  }

  /** Checks the history and joins all its threads. May throw {@link ModelMismatch}. */
  public static <S> Verdict check(History history, Model<S> model, Budget budget) {
    return check(history, model, budget, Map.of());
  }

  /**
   * As above, but {@code standIns} replaces some calls by others, which it names by their numbers.
   */
  static <S> Verdict check(
      History history, Model<S> model, Budget budget, Map<Integer, Integer> standIns) {
    boolean worth = history.size() >= OPERATIONS_WORTH_THREADS;
    return check(
        history, model, budget, standIns, worth ? Runtime.getRuntime().availableProcessors() : 1);
  }

  static <S> Verdict check(History history, Model<S> model, Budget budget, int threads) {
    return check(history, model, budget, Map.of(), threads);
  }

  private static <S> Verdict check(
      History history, Model<S> model, Budget budget, Map<Integer, Integer> standIns, int threads) {
    SharedBudget shared = new SharedBudget(budget);
    long layoutBytes = PartitionLayout.BYTES_PER_OPERATION * history.size();
    if (!shared.reserve(layoutBytes)) {
      return new Verdict.Unknown(Exhaustion.MEMORY, null, new Effort(0, 0, 0, 0, 0));
    }
    Partitions partitions = new Partitions(history, model);
    if (threads > 1 && partitions.count() > 1) {
      Verdict verdict = new Search<>(history, model, shared, partitions, standIns, threads).judge();
      if (verdict != null) {
        return verdict;
      }
      shared = shared.withoutReservations();
      shared.reserve(layoutBytes);
    }
    return Objects.requireNonNull(
        new Search<>(history, model, shared, partitions, standIns, 1).judge());
  }

  /** Returns null if the verdict might differ from that of a single thread. */
  private @Nullable Verdict judge() {
    List<PartitionSearch<S>> undecided = parts;
    for (long quota = FIRST_QUOTA; !undecided.isEmpty(); quota *= QUOTA_GROWTH) {
      Round<S> round = new Round<>(undecided, quota);
      long leftBytes = shared.leftBytes();
      round.run(threads);
      if (threads > 1 && !round.fitsOneByOne(leftBytes)) {
        return null;
      }
      undecided = new ArrayList<>();
      for (PartitionSearch<S> part : round.results()) {
        Verdict verdict = take(part, undecided);
        if (verdict != null) {
          return verdict;
        }
      }
    }
    return givenUp == null
        ? new Verdict.Valid(parts.stream().map(PartitionSearch::order).toList(), effort(0))
        : new Verdict.Unknown(Exhaustion.MEMORY, givenUp, effort(0));
  }

  /** Records a partition's progress; returns a verdict if it decides the whole history. */
  private @Nullable Verdict take(PartitionSearch<S> part, List<PartitionSearch<S>> undecided) {
    configurations += part.configurations();
    return switch (part.status()) {
      case RUNNING -> {
        undecided.add(part);
        yield null;
      }
      case FOUND -> {
        found++;
        yield null;
      }
      case OUT_OF_MEMORY -> {
        givenUp = givenUp == null ? part.deadEnd() : givenUp;
        yield null;
      }
      case NONE -> new Verdict.Invalid(part.deadEnd(), effort(1));
      case OUT_OF_TIME -> new Verdict.Unknown(Exhaustion.TIME, part.deadEnd(), effort(0));
      case CANCELLED -> new Verdict.Unknown(Exhaustion.CANCELLED, part.deadEnd(), effort(0));
    };
  }

  private Effort effort(int refuted) {

    int leftOut = history.size() - operations;
    return new Effort(operations, leftOut, parts.size(), found + refuted, configurations);
  }
}
