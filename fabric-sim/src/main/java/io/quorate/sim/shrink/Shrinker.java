package io.quorate.sim.shrink;

import io.quorate.check.verdict.Budget;
import io.quorate.fabric.app.OwnService;
import io.quorate.fabric.app.RealServer;
import io.quorate.fabric.breach.Invariant;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.fabric.run.Outputs;
import io.quorate.fabric.run.Progress;
import io.quorate.fabric.run.Run;
import io.quorate.fabric.run.RunResult;
import io.quorate.fabric.run.Scenario;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Shrinks a failed run. It drops faults and time while requests are still generated, and then has
 * {@link ListShrinker} remove single requests. If much remains, it looks for a run that fails more
 * easily and shrinks that too. The result breaks the same property, and has no more faults,
 * requests or time than the original.
 */
public final class Shrinker {

  /** A limit on runs that in practice leaves only the time limit. */
  public static final int RUNS_MAX = Integer.MAX_VALUE;

  /** The limit of a search that is given none. */
  public static final int RUNS_DEFAULT = 5_000;

  /** About the time that a checker works between two readings of its clock. */
  private static final long POLL_NS = 500_000;

  /** A scenario that fails much later than the original is no smaller. */
  private static final long LATER_NS = 500_000_000;

  /** A result with at most so many faults and requests is not worth a second search. */
  private static final int FEW_FAULTS = 2;

  private static final int FEW_REQUESTS = 5;

  /** Seeds with which a run is tried that has one fault less. */
  private static final int SEEDS_MAX = 50;

  private static final Duration HASTY_TIMEOUT = Duration.ofMillis(100);

  private static final Budget NOT_CHECKED = Budget.of(Duration.ZERO);

  private final ShrinkSearch search;
  private final DeltaDebugging<TimedFault> removal;
  private final SimplerTimes times;
  private final ListShrinker listed;

  private Shrinker(ShrinkSearch search) {
    this.search = search;
    this.removal = FewerFaults.removal(search);
    this.times = new SimplerTimes(search);
    this.listed = new ListShrinker(search);
  }

  /**
   * Finds the smallest scenario that fails in the same way. The result is deterministic unless the
   * time limit ends the search.
   *
   * @param result the failed run of {@code original}
   * @param run see {@link #simulator}
   * @param runsMax the limit on runs; one of more than 10,000 events counts as several
   * @param time the time limit; may be cancelled
   * @throws IllegalArgumentException if the original did not fail
   */
  public static Shrunk shrink(
      Scenario original, RunResult result, Runner run, int runsMax, Budget time) {
    Failure failure =
        Failure.of(result).orElseThrow(() -> new IllegalArgumentException("the run did not fail"));
    if (original.application() instanceof RealServer server && isAHang(original, result)) {
      // Each run that hangs costs a whole step timeout. So the search uses a short one, and the
      // full one confirms the result.
      Shrunk hasty =
          search(
              original.with(server.withStepTimeout(HASTY_TIMEOUT)),
              result,
              failure,
              run,
              runsMax,
              time);
      Scenario found = hasty.scenario().with(server);
      RunResult confirmed = run.run(found);
      if (failure.isIn(confirmed)) {
        return new Shrunk(found, confirmed, failure, hasty.odds(), hasty.runs(), hasty.end());
      }
    }
    return search(original, result, failure, run, runsMax, time);
  }

  /** True if the run failed because a real server did not finish a step in time. */
  public static boolean isAHang(Scenario scenario, RunResult result) {
    return scenario.application() instanceof RealServer
        && breaksFirst(result, Invariant.SERVER_DOES_NOT_HANG);
  }

  private static boolean breaksFirst(RunResult result, Invariant invariant) {
    return !result.violations().isEmpty()
        && result.violations().getFirst().invariant().equals(invariant.name());
  }

  private static Shrunk search(
      Scenario original, RunResult result, Failure failure, Runner run, int runsMax, Budget time) {
    ShrinkSearch search = new ShrinkSearch(run, failure, original, result, runsMax, time);
    new Shrinker(search).shrink();
    Shrunk.End end = search.end();
    search.useFreshSeeds();
    Odds odds = search.odds();
    return new Shrunk(
        search.whole(search.best()), search.result(), failure, odds, search.runs(), end);
  }

  /**
   * Runs scenarios as {@code quorate run} does, but only as far as the original's failure can show.
   * A run for a wrong or missing reply ends with its last answer. If the original broke an
   * invariant, runs skip the history check and stop at about twice the time of that violation. The
   * runner is thread-safe.
   *
   * @param result of the original run
   * @param budget for the check of a history, which is counted {@linkplain #inSteps in steps}
   */
  public static Runner simulator(Scenario original, RunResult result, Budget budget) {
    if (result.violations().isEmpty()) {
      return scenario -> Run.untilAnswered(scenario, inSteps(budget), Long.MAX_VALUE);
    }
    long endNs = 2 * result.violations().getFirst().timeNs() + LATER_NS;
    // A timer may call a service after the last answer.
    return breaksFirst(result, Invariant.SERVICE_ANSWERS)
            && !OwnService.isTimed(original.application())
        ? scenario -> Run.untilAnswered(scenario, NOT_CHECKED, endNs)
        : scenario -> Run.execute(scenario, Outputs.NONE, Progress.NONE, NOT_CHECKED, endNs);
  }

  /** About the same budget, but in steps of the checker, so a busy machine gets as far. */
  public static Budget inSteps(Budget budget) {
    long[] nowNs = {0};
    return budget.withClock(() -> nowNs[0] += POLL_NS);
  }

  private void shrink() {
    FewerFaults.nameMembers(search);
    if (search.best().workload().listed() == null) {
      SingleTactics.tryIn(search);
      dropFaultsAndTime();
      Scenario generated = search.best();
      RunResult itsResult = search.result();
      listed.shrink();
      Size size = Size.of(search.best(), search.result());
      if (size.faults() > FEW_FAULTS || (size.requests() > FEW_REQUESTS && !search.alwaysFails())) {
        search.returnTo(generated, itsResult);
        findAnEasierRun();
        listed.shrink();
      }
      search.returnToSmallest();
    }
    listed.shrink();
    dropFaultsWithOtherSeeds();
    search.returnToSmallest();
    makeReliable();
    search.returnToSmallest();
    FewerFrames.name(search);
    search.dropDisturbances();
    finish();
    search.returnToSmallest();
    if (search.dropDisturbances()) {
      finish();
      search.returnToSmallest();
    }
  }

  private void dropFaultsAndTime() {
    SmallerFabric.SERVICES.in(search, ShrinkSearch::acceptIfFailing);
    times.tryShortRuns();
    removal.in(search, ShrinkSearch::acceptIfFailing);
    times.endWithTheFailure();
    SmallerFabric.dropSpareHosts(search);
  }

  /** A run that fails with many seeds tends to survive the removal of more faults and requests. */
  private void findAnEasierRun() {
    removal.in(search, ShrinkSearch::acceptIfAnySeedFails);
    times.startEarlier();
    var _ = SmallerLimits.windows(search.best()).stream().anyMatch(search::acceptWithAnySeed);
    if (search.failsRarely()) {
      var _ = amplifier().sustained().stream().anyMatch(search::acceptIfMoreReliable);
    }
    int before;
    do {
      before = search.best().faults().faults().size();
      new SmallerWorkload(search).run();
      times.shorter();
      search.recount();
      nameMoments();
      amplify();
      removal.in(search, ShrinkSearch::acceptIfNearlyAsReliable);
    } while (!search.isOver() && search.best().faults().faults().size() < before);
  }

  /** Helps the result to survive a change to the code, which acts like another seed. */
  private void makeReliable() {
    amplify();
    times.rounder();
    times.roundRequests();
  }

  /** Leaves only faults and requests that are needed with the final seed. */
  private void finish() {
    Scenario before;
    do {
      before = search.best();
      removal.in(search, ShrinkSearch::acceptIfFailing);
      FewerRequests.REMOVAL.singly(search);
    } while (!search.best().equals(before));
    listed.list();
  }

  /** Another seed may need fewer faults, and by now runs are short enough to try many. */
  private void dropFaultsWithOtherSeeds() {
    boolean fewer = true;
    while (fewer && search.best().faults().faults().size() > FEW_FAULTS && !search.isOver()) {
      fewer =
          withoutOne(search.best())
              .anyMatch(
                  each -> search.acceptFirstFailing(Perturbations.manySeeds(each, SEEDS_MAX)));
    }
  }

  private static Stream<Scenario> withoutOne(Scenario scenario) {
    List<TimedFault> faults = scenario.faults().faults();
    return IntStream.range(0, faults.size())
        .mapToObj(index -> {
          List<TimedFault> others = new ArrayList<>(faults);
          others.remove(index);
          return scenario.with(FaultSchedule.keeping(others));
        });
  }

  /** Makes latencies constant and ties faults to events. */
  private void nameMoments() {
    search.acceptIfAsReliable(amplifier().steady());
    for (int index = 0; index < search.best().faults().faults().size(); index++) {
      var _ = amplifier().begins(index).stream().anyMatch(search::acceptIfAsReliable);
      var _ = amplifier().ends(index).stream().anyMatch(search::acceptIfAsReliable);
    }
    search.recount();
  }

  private Amplifier amplifier() {
    return new Amplifier(search.best(), search.result());
  }

  /** Raises the reliability until the scenario always fails or no candidate helps. */
  private void amplify() {
    boolean improved = true;
    while (improved && !search.alwaysFails() && !search.isOver()) {
      improved = amplifier().all().stream().anyMatch(search::acceptIfMoreReliable);
    }
  }
}
