package io.quorate.sim.shrink;

import io.quorate.fabric.run.RequestList;
import io.quorate.fabric.run.RunResult;
import io.quorate.fabric.run.Scenario;
import java.util.List;

/**
 * Shrinks one particular run. It lists the run's requests and gives its faults fixed times, so that
 * whatever remains happens as before when something else is removed.
 */
final class ListShrinker {

  /** Limits are lowered only while there are more requests than this. */
  private static final int FEW_REQUESTS = 3;

  private static final int LONG_LIST = 16;

  private final ShrinkSearch search;

  ListShrinker(ShrinkSearch search) {
    this.search = search;
  }

  /** Lists the requests at the times at which they were sent; false if that hides the failure. */
  boolean list() {
    if (search.isOver()) {
      return false;
    }
    Scenario now = search.best();
    return search.acceptWithAnySeed(FewerRequests.with(now, RequestList.of(now, search.result())));
  }

  void shrink() {
    if (search.best().workload().listed() == null && !list()) {
      return;
    }
    search.acceptIfFailing(
        search
            .best()
            .with(FewerFaults.atFixedTimes(search.best().faults(), search.result().moments())));
    repeat(ShrinkSearch::acceptIfFailing);
    // Other seeds multiply the runs, and seldom help a long list that fails with all of them.
    if (requests() <= LONG_LIST || !search.alwaysFails()) {
      repeat(ShrinkSearch::acceptWithAnySeed);
    }
  }

  private void repeat(DeltaDebugging.Acceptance acceptance) {
    int before;
    do {
      before = parts();
      pass(acceptance);
    } while (parts() < before && !search.isOver());
  }

  private int parts() {
    Scenario now = search.best();
    return requests() + now.faults().faults().size() + FewerRequests.clients(now).size();
  }

  private int requests() {
    return FewerRequests.of(search.best()).size();
  }

  private void pass(DeltaDebugging.Acceptance acceptance) {
    // Random latencies would change for every frame after a removed one.
    search.acceptWithAnySeed(search.best().with(SteadyFabric.steady(search.best().fabric())));
    FewerRequests.REMOVAL.roughly(search, acceptance);
    FewerFaults.removal(search).in(search, acceptance);
    lower(SmallerLimits.windows(search.best()));
    lower(SmallerLimits.others(search.best()));
    FewerRequests requests = new FewerRequests(search, acceptance);
    if (requests() > LONG_LIST) {
      simplify(requests); // This makes the many runs that follow cheaper.
    }
    FewerRequests.REMOVAL.in(search, acceptance);
    FewerMarks.REMOVAL.in(search, ShrinkSearch::acceptIfFailing);
    requests.removePair();
    simplify(requests);
  }

  private void simplify(FewerRequests requests) {
    requests.mergeClients();
    IdleTime.close(search);
    SmallerFabric.NODES.in(search, ShrinkSearch::acceptIfFailing);
  }

  /** Keeps a lower limit only if the run then needs fewer requests. */
  private void lower(List<Scenario> candidates) {
    Scenario before = search.best();
    RunResult result = search.result();
    int requests = requests();
    for (Scenario each : candidates) {
      if (requests > FEW_REQUESTS && search.acceptWithAnySeed(each)) {
        FewerRequests.REMOVAL.roughly(search, ShrinkSearch::acceptIfFailing);
        if (requests() < requests) {
          return;
        }
        search.returnTo(before, result);
      }
    }
  }
}
