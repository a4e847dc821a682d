package io.quorate.sim.shrink;

import io.quorate.fabric.app.Application;
import io.quorate.fabric.app.ListedRequest;
import io.quorate.fabric.run.RequestList;
import io.quorate.fabric.run.Scenario;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Removes listed requests and merges their clients. The other requests keep their times. */
final class FewerRequests {

  static final DeltaDebugging<ListedRequest> REMOVAL =
      new DeltaDebugging<>(FewerRequests::of, FewerRequests::with);

  /** Pairs of requests or of clients are tried only among so few. */
  private static final int PAIRS_AMONG = 12;

  private final ShrinkSearch search;
  private final DeltaDebugging.Acceptance acceptance;

  FewerRequests(ShrinkSearch search, DeltaDebugging.Acceptance acceptance) {
    this.search = search;
    this.acceptance = acceptance;
  }

  /** The listed requests; empty if they are generated. */
  static List<ListedRequest> of(Scenario scenario) {
    return Objects.requireNonNullElse(scenario.workload().listed(), List.of());
  }

  static Scenario with(Scenario scenario, List<ListedRequest> requests) {
    return scenario.with(scenario.workload().listing(requests));
  }

  /** The clients that have a listed request. */
  static List<String> clients(Scenario scenario) {
    return of(scenario).stream().map(ListedRequest::client).distinct().toList();
  }

  /** Removes two requests that cancel each other, such as a lock and its unlock. */
  void removePair() {
    List<ListedRequest> all = of(search.best());
    List<Scenario> candidates = new ArrayList<>();
    for (int second = 1; second < all.size() && all.size() <= PAIRS_AMONG; second++) {
      for (int first = 0; first < second; first++) {
        List<ListedRequest> rest = new ArrayList<>(all);
        rest.remove(second);
        rest.remove(first);
        candidates.add(with(search.best(), rest));
      }
    }
    search.acceptFirstFailing(candidates);
  }

  /** Gives all requests to one client, or else those of one client to another. */
  void mergeClients() {
    List<String> clients = clients(search.best());
    if (clients.isEmpty()
        || moves(_ -> true, RequestList.clients(search.best()).getFirst())
        || clients.size() > PAIRS_AMONG) {
      return;
    }
    for (String from : clients.reversed()) {
      var _ =
          clients(search.best()).stream()
              .anyMatch(to -> !to.equals(from) && moves(from::equals, to));
    }
    List<String> left = clients(search.best());
    if (left.size() == 2) {
      var _ = left.stream().anyMatch(first -> moves(ledBy(first), _ -> true, first));
    }
  }

  /**
   * A request that waits for an earlier reply is sent later than the list says, so try another
   * order.
   */
  private List<ListedRequest> ledBy(String client) {
    List<ListedRequest> all = of(search.best());
    List<ListedRequest> sorted = new ArrayList<>(all);
    sorted.sort(Comparator.comparing(each -> !each.client().equals(client)));
    return IntStream.range(0, all.size())
        .mapToObj(at -> sorted.get(at).moved(sorted.get(at).client(), all.get(at).atNs()))
        .toList();
  }

  private boolean moves(Predicate<String> from, String to) {
    return moves(of(search.best()), from, to);
  }

  private boolean moves(List<ListedRequest> requests, Predicate<String> from, String to) {
    Application spoken = RequestList.spokenBy(search.best(), to);
    if (clients(search.best()).stream()
        .filter(from)
        .anyMatch(each -> !RequestList.spokenBy(search.best(), each).equals(spoken))) {
      return false;
    }
    List<ListedRequest> moved =
        requests.stream()
            .map(each -> from.test(each.client()) ? each.moved(to, each.atNs()) : each)
            .toList();
    Scenario merged = with(search.best(), moved);
    // Requests that overlapped wait for each other, and must still be sent before healing.
    long longerNs = merged.durationNs() + moved.size() * search.result().latency().maxNs();
    return acceptance.accept(search, merged)
        || acceptance.accept(
            search, SimplerTimes.lasting(merged, Math.min(longerNs, search.durationNsMax())));
  }
}
