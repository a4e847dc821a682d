package io.quorate.sim.shrink;

import io.quorate.check.verdict.Budget;
import io.quorate.fabric.fault.Disturbances;
import io.quorate.fabric.run.Disturbed;
import io.quorate.fabric.run.Figure;
import io.quorate.fabric.run.RequestList;
import io.quorate.fabric.run.RunResult;
import io.quorate.fabric.run.Scenario;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Holds the best failing scenario so far and the remaining budget. The reliability of a scenario is
 * the number of its {@link Perturbations} that fail in the same way.
 */
final class ShrinkSearch {

  /** The last tenth of the time is reserved for measuring the result. */
  private static final int LAST_PART = 10;

  /** A candidate whose first runs all pass is unlikely to be reliable, and is not run further. */
  private static final int PASSES_TO_REJECT = 3;

  /** A run counts once for so many events, so that a limit on runs also limits the work. */
  private static final int EVENTS_PER_RUN = 10_000;

  private final Runner runner;
  private final Failure failure;
  private final int runsMax;
  private final Budget time;
  private final long beganNs;
  private Perturbations perturbations;

  /** Every scenario that was run, and whether it failed. */
  private final Map<Scenario, Boolean> tried = new LinkedHashMap<>();

  private final Size originalSize;

  /** The result of the search. {@link #best} may be larger, on its way to something smaller. */
  private Scenario smallest;

  private RunResult smallestResult;

  /** Whether runs have the entry {@code disturb}, which the scenarios here leave out. */
  private boolean isDisturbed;

  private Scenario best;
  private RunResult result;

  /** Reliability of the best scenario; -1 until it is measured. */
  private int failureCount = -1;

  private int runs;

  /** The runs so far, with long ones counted several times. */
  private long spent;

  /** True once the clock has changed the course of the search. */
  private boolean isHurried;

  ShrinkSearch(
      Runner runner,
      Failure failure,
      Scenario original,
      RunResult result,
      int runsMax,
      Budget time) {
    this.runner = runner;
    this.failure = failure;
    this.isDisturbed = Disturbances.areIn(original.faults());
    this.best = Disturbed.without(original);
    this.result = result;
    this.smallest = best;
    this.smallestResult = result;
    this.originalSize = Size.of(best, result);
    this.runsMax = runsMax;
    this.time = time;
    this.beganNs = time.clockNs().getAsLong();
    this.perturbations = new Perturbations(original.seed(), Perturbations.FEW);
  }

  Scenario best() {
    return best;
  }

  /** The scenario as it is run. */
  Scenario whole(Scenario scenario) {
    return scenario.with(
        isDisturbed
            ? Disturbances.addTo(scenario.faults())
            : Disturbances.removeFrom(scenario.faults()));
  }

  /** Goes on without disturbances if the best scenario fails without them; true if so. */
  boolean dropDisturbances() {
    if (!isDisturbed || isOver()) {
      return false;
    }
    isDisturbed = false;
    RunResult outcome = result(best);
    if (outcome == null || !Size.of(best, outcome).isWithin(originalSize)) {
      isDisturbed = true;
      tried.put(best, true);
      return false;
    }
    tried.clear();
    smallest = best;
    smallestResult = outcome;
    return take(best, outcome, -1);
  }

  RunResult result() {
    return result;
  }

  boolean alwaysFails() {
    return failureCount() == perturbations.count();
  }

  /** True if the best scenario passes with at least half of the perturbations. */
  boolean failsRarely() {
    return failureCount() * 2 <= perturbations.count();
  }

  private int failureCount() {
    if (failureCount < 0) {
      List<Scenario> all = perturbations.of(best);
      try (var _ = expect(all)) {
        failureCount = (int) all.stream().filter(this::fails).count();
      }
    }
    return failureCount;
  }

  /** Goes back to a scenario that was the best before. */
  void returnTo(Scenario earlier, RunResult itsResult) {
    take(earlier, itsResult, -1);
  }

  /** Goes back to the smallest scenario so far that exceeds the original in no respect. */
  void returnToSmallest() {
    if (!smallest.equals(best)) {
      take(smallest, smallestResult, -1);
    }
  }

  void useFreshSeeds() {
    perturbations = perturbations.others();
    failureCount = -1;
  }

  long durationNsMax() {
    return originalSize.durationNs();
  }

  int runs() {
    return runs;
  }

  /** True once only the reserve for measuring the result is left. */
  boolean isOver() {
    return isSpent() || leftNs() <= time.timeNs() / LAST_PART || time.cancelled().getAsBoolean();
  }

  private boolean isSpent() {
    return spent >= runsMax - Perturbations.MANY;
  }

  boolean isHalfOver() {
    if (isOver() || spent >= runsMax / 2) {
      return true;
    }
    isHurried |= leftNs() <= time.timeNs() / 2;
    return isHurried;
  }

  Shrunk.End end() {
    if (time.cancelled().getAsBoolean()) {
      return Shrunk.End.INTERRUPTED;
    }
    if (isHurried || (isOver() && !isSpent())) {
      return Shrunk.End.OUT_OF_TIME;
    }
    return isSpent() ? Shrunk.End.OUT_OF_RUNS : Shrunk.End.FINISHED;
  }

  /** Announces those of the scenarios that have not been run. */
  private Runner.Expected expect(List<Scenario> next) {
    return runner.expect(
        runner.lookahead() == 1 || isOver()
            ? List.of()
            : next.stream().filter(each -> !tried.containsKey(each)).map(this::whole).toList());
  }

  /**
   * Offers candidates in their order until one is accepted, and returns its index, or -1.
   *
   * @param candidates gives null for one that is invalid; may be asked for more than are offered
   */
  int acceptFirst(
      int count, IntFunction<@Nullable Scenario> candidates, DeltaDebugging.Acceptance acceptance) {
    NavigableMap<Integer, Scenario> next = new TreeMap<>();
    int made = 0;
    while (!isOver() && (made < count || !next.isEmpty())) {
      for (; made < count && next.size() < runner.lookahead(); made++) {
        Scenario candidate = candidates.apply(made);
        if (candidate != null) {
          next.put(made, candidate);
        }
      }
      Map.Entry<Integer, Scenario> first = next.pollFirstEntry();
      try (var _ = expect(List.copyOf(next.values()))) {
        if (first != null && acceptance.accept(this, first.getValue())) {
          return first.getKey();
        }
      }
    }
    return -1;
  }

  /** Accepts the first candidate that fails. */
  boolean acceptFirstFailing(List<Scenario> candidates) {
    return acceptFirst(candidates.size(), candidates::get, ShrinkSearch::acceptIfFailing) >= 0;
  }

  private long leftNs() {
    return time.since(beganNs).timeNs();
  }

  /** Measures the best scenario with as many perturbations as there is time for. */
  Odds odds() {
    List<Scenario> all = perturbations.of(best);
    try (var _ = expect(all)) {
      return oddsAmong(all);
    }
  }

  private Odds oddsAmong(List<Scenario> all) {
    int failing = 0;
    int asked = 0;
    for (Scenario each : all) {
      Boolean known = tried.get(each);
      if (known == null && (leftNs() == 0 || time.cancelled().getAsBoolean())) {
        continue;
      }
      asked++;
      failing += Boolean.TRUE.equals(known) || (known == null && result(each) != null) ? 1 : 0;
    }
    return new Odds(failing, asked);
  }

  boolean acceptIfFailing(Scenario candidate) {
    if (candidate.equals(best)) {
      return true;
    }
    RunResult outcome = failed(candidate);
    return outcome != null && take(candidate, outcome, -1);
  }

  /** Accepts the candidate with its own seed, or else with another. */
  boolean acceptWithAnySeed(Scenario candidate) {
    List<Scenario> all = new ArrayList<>(perturbations.plain(candidate));
    all.addFirst(candidate);
    return candidate.equals(best) || acceptFirstFailing(all);
  }

  /** Accepts the candidate with the first seed that fails. */
  boolean acceptIfAnySeedFails(Scenario candidate) {
    return acceptFirstFailing(perturbations.plain(candidate));
  }

  /**
   * Accepts a candidate that fails at least as often as the best. While the best fails rarely, one
   * failing run is enough: small scenarios are cheaper to amplify.
   */
  boolean acceptIfAsReliable(Scenario candidate) {
    if (!failsRarely()) {
      return accept(candidate, failureCount());
    }
    int lucky = failureCount();
    boolean taken = !candidate.equals(best) && acceptIfFailing(candidate);
    failureCount = lucky;
    return taken;
  }

  /** Discards the reliability, which is stale after candidates were accepted on one run. */
  void recount() {
    failureCount = -1;
  }

  boolean acceptIfNearlyAsReliable(Scenario candidate) {
    return accept(candidate, Math.max(1, failureCount() * 3 / 4));
  }

  boolean acceptIfMoreReliable(Scenario candidate) {
    return accept(candidate, failureCount() + 1);
  }

  private boolean accept(Scenario candidate, int least) {
    if (candidate.equals(best)) {
      return false;
    }
    List<Scenario> all = perturbations.of(candidate);
    try (var _ = expect(all)) {
      return acceptAmong(all, least);
    }
  }

  private boolean acceptAmong(List<Scenario> all, int least) {
    Scenario chosen = null;
    RunResult outcome = null;
    int failing = 0;
    for (int i = 0; i < all.size() && failing + all.size() - i >= least; i++) {
      if (i == PASSES_TO_REJECT && failing == 0) {
        return false;
      }
      Scenario each = all.get(i);
      boolean asked = chosen == null && perturbations.isPlain(i);
      RunResult now = asked ? failed(each) : null;
      if (asked ? now != null : fails(each)) {
        failing++;
        chosen = asked ? each : chosen;
        outcome = asked ? now : outcome;
      }
    }
    return failing >= least && chosen != null && outcome != null && take(chosen, outcome, failing);
  }

  private boolean take(Scenario taken, RunResult outcome, int failing) {
    Size size = Size.of(taken, outcome);
    // Checking a longer history could take all the time that is left.
    if (outcome.violations().isEmpty() && size.requests() > originalSize.requests()) {
      return false;
    }
    if (size.isWithin(originalSize)
        && size.weight() <= Size.of(smallest, smallestResult).weight()
        && RequestList.fitsAFile(FewerRequests.of(taken))) {
      smallest = taken;
      smallestResult = outcome;
    }
    best = taken;
    result = outcome;
    failureCount = failing;
    return true;
  }

  /** True if a scenario fails in the same way. */
  private boolean fails(Scenario scenario) {
    Boolean known = tried.get(scenario);
    return known == null ? failed(scenario) != null : known;
  }

  /** Runs a scenario; null if it does not fail in the same way or the budget is spent. */
  private @Nullable RunResult failed(Scenario scenario) {
    return isOver() || Boolean.FALSE.equals(tried.get(scenario)) ? null : result(scenario);
  }

  private @Nullable RunResult result(Scenario scenario) {
    runs++;
    RunResult outcome = null;
    try {
      outcome = runner.run(whole(scenario));
    } catch (RuntimeException | AssertionError unfit) {
      // An invalid candidate, or one on which a user's model throws, must not hide the failure.
    }
    long events = outcome == null ? 0 : outcome.count(Figure.EVENTS);
    spent += Math.max(1, Math.ceilDiv(events, EVENTS_PER_RUN));
    boolean failed = outcome != null && failure.isIn(outcome);
    tried.put(scenario, failed);
    runner.progressed(runs, Size.of(smallest, smallestResult));
    return failed ? outcome : null;
  }
}
