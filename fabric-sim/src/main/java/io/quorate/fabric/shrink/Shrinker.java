package io.quorate.fabric.shrink;

import io.quorate.check.verdict.Budget;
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
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Shrinks a failed run: faults first, then load and time, then the fabric. The result breaks the
 * same property and needs each of its faults. Among such results the search prefers those that also
 * fail with other seeds.
 */
public final class Shrinker {

  /** A limit on runs that in practice leaves only the time limit. */
  public static final int RUNS_MAX = 100_000;

  /** A scenario that fails much later than the original is no smaller. */
  private static final long LATER_NS = 500_000_000;

  /** At this many faults the search stops trading reliability for fewer. */
  private static final int FEW_FAULTS = 3;

  /** Seeds with which a run is tried that has one fault less. */
  private static final int SEEDS_MAX = 200;

  private static final Budget NOT_CHECKED = Budget.of(Duration.ZERO);

  /** Random neighbours to try for a scenario that does not always fail. */
  private static final int MUTATIONS_MAX = 400;

  private final ShrinkSearch search;
  private final DeltaDebugging<TimedFault> removal;

  private Shrinker(ShrinkSearch search) {
    this.search = search;
    this.removal =
        new DeltaDebugging<>(
            scenario -> scenario.faults().faults(),
            (scenario, kept) ->
                scenario.with(FewerFaults.keeping(kept, search.result().moments())));
  }

  /**
   * Finds the smallest scenario that fails in the same way. The result is deterministic unless the
   * time limit ends the search.
   *
   * @param result the failed run of {@code original}
   * @param run runs a scenario on the calling thread; see {@link #simulator}
   * @param time the time limit; may be cancelled
   * @throws IllegalArgumentException if the original did not fail
   */
  public static Shrunk shrink(
      Scenario original,
      RunResult result,
      Function<Scenario, RunResult> run,
      int runsMax,
      Budget time) {
    Failure failure =
        Failure.of(result).orElseThrow(() -> new IllegalArgumentException("the run did not fail"));
    ShrinkSearch search = new ShrinkSearch(run, failure, original, result, runsMax, time);
    Shrunk found = new Shrinker(search).shrunk(failure, ShrinkSearch::acceptIfFailing);
    if (!found.odds().areHigh() && !search.isOver()) {
      search.restart(original, result);
      Shrunk other = new Shrinker(search).shrunk(failure, ShrinkSearch::acceptIfNearlyAsReliable);
      found = other.isBetterThan(found) ? other : found.after(search.runs(), other.isFinished());
    }
    return found;
  }

  /**
   * Runs scenarios as {@code quorate run} does. If the original broke an invariant, runs skip the
   * history check and stop at about twice the time of that violation.
   *
   * @param result of the original run
   * @param budget for the check of a history
   */
  public static Function<Scenario, RunResult> simulator(RunResult result, Budget budget) {
    if (result.violations().isEmpty()) {
      return scenario -> Run.execute(scenario, Outputs.NONE, Progress.NONE, budget);
    }
    long endNs = 2 * result.violations().getFirst().timeNs() + LATER_NS;
    return scenario -> Run.execute(scenario, Outputs.NONE, Progress.NONE, NOT_CHECKED, endNs);
  }

  /**
   * @param acceptance decides on removing faults; accepting on one failing run is quick, but may
   *     drop a fault that makes the failure likely
   */
  private Shrunk shrunk(Failure failure, DeltaDebugging.Acceptance acceptance) {
    SimplerTimes times = new SimplerTimes(search);
    SmallerFabric.SERVICES.in(search, acceptance);
    times.tryShortRuns(acceptance);
    removal.in(search, acceptance);
    if (search.best().faults().faults().size() > FEW_FAULTS) {
      removal.in(search, ShrinkSearch::acceptIfAnySeedFails);
    }
    times.endWithTheFailure();
    times.startEarlier();
    if (search.failsRarely()) {
      var _ = amplifier().sustained().stream().anyMatch(search::acceptIfMoreReliable);
    }
    int before;
    do {
      before = search.best().faults().faults().size();
      new SmallerWorkload(search).run();
      times.shorter();
      SmallerFabric.NODES.in(search, ShrinkSearch::acceptIfAsReliable);
      search.recount();
      nameMoments();
      search.recount();
      amplify();
      removal.in(search, ShrinkSearch::acceptIfNearlyAsReliable);
    } while (!search.isOver() && search.best().faults().faults().size() < before);
    times.rounder();
    if (!search.isOver()) {
      search.useFreshSeeds();
      amplify();
    }
    dropFaultsWithOtherSeeds();
    mutate();
    makeOneMinimal();
    Odds odds = search.odds();
    return new Shrunk(
        search.best(), search.result(), failure, odds, search.runs(), !search.isOver());
  }

  /** Another seed may need fewer faults, and by now runs are short enough to try many. */
  private void dropFaultsWithOtherSeeds() {
    boolean fewer = true;
    while (fewer && search.best().faults().faults().size() > FEW_FAULTS && !search.isOver()) {
      fewer =
          withoutOne(search.best())
              .flatMap(each -> Perturbations.manySeeds(each, SEEDS_MAX))
              .anyMatch(search::acceptIfFailing);
      if (fewer) {
        nameMoments();
        search.recount();
        amplify();
      }
    }
  }

  /** Picks a seed with which every fault is needed, or else removes the spare ones. */
  private void makeOneMinimal() {
    for (Scenario each : search.seeds()) {
      if (search.fails(each) && withoutOne(each).noneMatch(search::fails)) {
        search.acceptIfFailing(each);
        return;
      }
    }
    removal.in(search, ShrinkSearch::acceptIfFailing);
  }

  private static Stream<Scenario> withoutOne(Scenario scenario) {
    List<TimedFault> faults = scenario.faults().faults();
    return IntStream.range(0, faults.size())
        .mapToObj(
            index -> {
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
  }

  /** Hill climbing over random neighbours; one run screens each before it is measured. */
  private void mutate() {
    Mutations mutations = new Mutations(search.best().seed());
    for (int i = 0; i < MUTATIONS_MAX && !search.isOver() && !search.alwaysFails(); i++) {
      Scenario candidate = mutations.near(search.best());
      if (search.fails(candidate)) {
        search.acceptIfMoreReliable(candidate);
      }
    }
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
