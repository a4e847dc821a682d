package io.quorate.sim.shrink;

import io.quorate.fabric.app.ListedRequest;
import io.quorate.fabric.app.RealServer;
import io.quorate.fabric.run.RequestList;
import io.quorate.fabric.run.Scenario;
import io.quorate.fabric.script.Mark;
import io.quorate.fabric.script.ScriptLine;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Makes the clients of a real server send their requests plainly, where the failure allows that.
 */
final class FewerMarks {
  /** A mark of the listed request with this index. */
  record Placed(int index, Mark mark) {}

  static final DeltaDebugging<Placed> REMOVAL =
      new DeltaDebugging<>(FewerMarks::of, FewerMarks::keeping);

  private FewerMarks() {}

  private static List<Placed> of(Scenario scenario) {
    List<ListedRequest> requests = FewerRequests.of(scenario);
    return IntStream.range(0, requests.size())
        .filter(index ->
            RequestList.spokenBy(scenario, requests.get(index).client()) instanceof RealServer)
        .boxed()
        .flatMap(index ->
            ScriptLine.parse(requests.get(index).text()).marks().stream()
                .distinct()
                .map(mark -> new Placed(index, mark)))
        .toList();
  }

  private static Scenario keeping(Scenario scenario, List<Placed> kept) {
    List<ListedRequest> requests = new ArrayList<>(FewerRequests.of(scenario));
    Set<Placed> removed = new LinkedHashSet<>(of(scenario));
    kept.forEach(removed::remove);
    for (Placed each : removed) {
      ListedRequest old = requests.get(each.index());
      requests.set(
          each.index(),
          new ListedRequest(
              old.client(),
              old.atNs(),
              ScriptLine.parse(old.text()).without(each.mark()).toString()));
    }
    return FewerRequests.with(scenario, requests);
  }
}
