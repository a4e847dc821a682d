package io.quorate.sim.shrink;

import io.quorate.base.file.Units;
import io.quorate.base.text.Printable;
import io.quorate.check.history.History;
import io.quorate.fabric.app.ListedRequest;
import io.quorate.fabric.app.OwnMachine;
import io.quorate.fabric.fault.Disturbances;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.fabric.run.Figure;
import io.quorate.fabric.run.RequestList;
import io.quorate.fabric.run.RunResult;
import io.quorate.fabric.run.Scenario;
import io.quorate.fabric.run.ServiceVerdict;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/**
 * The result of shrinking.
 *
 * @param scenario the smallest failing scenario found
 * @param result its run
 * @param failure the property that both it and the original break
 * @param odds how reliably it fails
 * @param runs how many runs the search took
 * @param end why the search ended
 */
public record Shrunk(
    Scenario scenario, RunResult result, Failure failure, Odds odds, int runs, End end) {

  public enum End {
    FINISHED,
    OUT_OF_RUNS,
    OUT_OF_TIME,
    INTERRUPTED;

    /** True if the search has the same result on every machine. */
    public boolean isRepeatable() {
      return this == FINISHED || this == OUT_OF_RUNS;
    }
  }

  /** A longer list of requests is left to the scenario file. */
  private static final int REQUESTS_SHOWN = 10;

  public boolean isFinished() {
    return end == End.FINISHED;
  }

  /** A line of figures, then one line for each fault and, if they are few, each request. */
  public String describe() {
    List<TimedFault> faults = Disturbances.others(scenario.faults());
    StringBuilder text = new StringBuilder();
    text.append(
        "%s, %s by %s, %s, %s of load"
            .formatted(
                faults.isEmpty() ? "no fault" : counted(faults.size(), "fault"),
                counted(result.count(Figure.OPERATIONS), "request"),
                counted(result.services().stream().mapToLong(Shrunk::clients).sum(), "client"),
                counted(scenario.fabric().switches().size(), "switch"),
                Units.time(scenario.durationNs())));
    for (TimedFault each : faults) {
      text.append("\n  ").append(each.isTimed() ? "at " : "").append(each.describe());
    }
    List<ListedRequest> requests = requests();
    if (requests.size() <= REQUESTS_SHOWN) {
      requests.forEach(each -> text.append("\n  ").append(describe(each)));
    }
    return text.append('\n').toString();
  }

  /** A client sends a request later than listed if the answer to its former request is late. */
  private List<ListedRequest> requests() {
    List<ListedRequest> listed = FewerRequests.of(scenario);
    return listed.isEmpty() || scenario.application() instanceof OwnMachine
        ? listed
        : RequestList.of(scenario, result);
  }

  private static String describe(ListedRequest request) {
    return String.format(
        Locale.ROOT,
        "at %.6f s client %s sends %s%s",
        request.atNs() / 1e9,
        request.client(),
        Printable.visible(Printable.quoted(request.text())),
        request.node().isEmpty() ? "" : " to " + request.node());
  }

  private static long clients(ServiceVerdict service) {
    History history = service.history();
    return IntStream.range(0, history.size()).map(history::processOf).distinct().count();
  }

  private static String counted(long number, String thing) {
    String many = thing.endsWith("h") ? thing + "es" : thing + "s";
    return number + " " + (number == 1 ? thing : many);
  }
}
