package io.quorate.testkit;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.app.ListedRequest;
import io.quorate.fabric.app.RealServer;
import io.quorate.fabric.client.ScriptRequests;
import io.quorate.fabric.run.RequestList;
import io.quorate.fabric.run.Scenario;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** Assigns the requests that a test lists to the clients and times of a run. */
final class GivenRequests {

  /** More clients that wait through one outage would make the history slow to check. */
  private static final int PROCESSES_PER_HOST_MAX = 12;

  private GivenRequests() {}

  /**
   * Spreads the requests evenly over the run. Each gets a client of its own if there can be enough,
   * so that it does not wait behind a request that a fault has delayed.
   */
  static Scenario spread(List<String> requests, Scenario scenario) {
    int hosts = RequestList.clients(withProcesses(1, scenario)).size();
    Scenario sized =
        withProcesses(
            Math.min(PROCESSES_PER_HOST_MAX, Math.ceilDiv(requests.size(), hosts)), scenario);
    List<String> clients = RequestList.clients(sized);
    UnaryOperator<String> text =
        scenario.application() instanceof RealServer server
            ? new ScriptRequests(server, new SeededRandom(scenario.seed()).split("marks"))::marked
            : UnaryOperator.identity();
    // The log drops what comes before its first tick, and a real server's clients do not retry.
    long firstNs = scenario.application() instanceof RealServer ? scenario.durationNs() / 4 : 0;
    long gapNs = (scenario.durationNs() - firstNs) / requests.size();
    List<ListedRequest> listed =
        IntStream.range(0, requests.size())
            .mapToObj(i ->
                new ListedRequest(
                    clients.get(i % clients.size()),
                    firstNs + i * gapNs,
                    text.apply(requests.get(i))))
            .toList();
    return sized.with(sized.workload().listing(listed));
  }

  private static Scenario withProcesses(int processes, Scenario scenario) {
    return scenario.with(scenario.workload().withProcesses(processes));
  }
}
