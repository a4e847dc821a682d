package io.quorate.fabric.run;

import io.quorate.check.history.History;
import io.quorate.check.verdict.Budget;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.Service;
import io.quorate.fabric.app.RealServer;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.breach.Invariant;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.file.BadFile;
import io.quorate.fabric.real.RealCopies;
import io.quorate.fabric.report.Label;
import io.quorate.fabric.report.Line;
import io.quorate.fabric.report.RunOutcome;
import io.quorate.fabric.script.ScriptLine;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Counts what runs with a real server have tested, and keeps those that test nothing from passing.
 */
public final class RealServerRuns {
  private static final long SHORT_NS = 75_000_000;
  private static final int GROWTH = 4;
  private static final long LONG_NS = 5_000_000_000L;

  private static final int REFUSALS_MAX = 100;

  private RealServerRuns() {}

  /**
   * Runs the server for a moment without faults, so that a mistake in the command or the requests
   * does not look like a failure of the fabric.
   *
   * @throws BadFile if the fabric does not suit, or the server does not start, or answers nothing
   */
  public static void requireAnswers(Fabric fabric, Workload workload, RealServer server) {
    requireHosts(fabric);
    RunResult result = calm(fabric, workload, server, SHORT_NS);
    // A refusal comes at once, so a longer run would only repeat it thousands of times.
    for (long ns = GROWTH * SHORT_NS;
        ns <= LONG_NS
            && !answersOrFails(result)
            && result.count(Figure.SERVER_REFUSALS) < REFUSALS_MAX;
        ns *= GROWTH) {
      result = calm(fabric, workload, server, ns);
    }
    if (answersOrFails(result)) {
      return;
    }
    String command = server.program().command();
    if (result.count(Figure.SERVER_REFUSALS) > 0) {
      throw BadFile.whole(
          command,
          "the server does not listen on %s port %d"
              .formatted(server.hasStreams() ? "TCP" : "UDP", fabric.service().udpPort()),
          "make it use $SERVICE_PORT, or "
              + (server.hasStreams() ? "leave out" : "add")
              + " --tcp");
    }
    throw BadFile.whole(
        command,
        "the server has answered none of %s, even without faults"
            .formatted(Line.counted(result.count(Figure.OPERATIONS), "request")),
        "give it requests of its own protocol, and mind their line ends (docs/test/servers.md)");
  }

  /** Throws {@link BadFile} unless each of the fabric's services runs on hosts. */
  public static void requireHosts(Fabric fabric) {
    if (!fabric.hasPaxos()
        || fabric.services().stream()
            .anyMatch(each -> each.service().delivery() != Service.Delivery.PACKETS)) {
      throw BadFile.whole(
          fabric.name(),
          "a real server needs service hosts for each service",
          "use a fabric with `delivery: packets`, such as wan-three");
    }
  }

  private static RunResult calm(
      Fabric fabric, Workload workload, RealServer server, long durationNs) {
    Scenario scenario = new Scenario(fabric, workload, FaultSchedule.NONE, 1, durationNs, server);
    return Run.execute(scenario, Outputs.NONE, Progress.NONE, Budget.of(Duration.ZERO));
  }

  private static boolean answersOrFails(RunResult result) {
    return result.count(Figure.ANSWERED) > 0
        || result.violations().stream()
            .anyMatch(
                each -> !Invariant.named(each.invariant()).isShownBy(Invariant.Evidence.STALL));
  }

  static void addFigures(
      RunContext context, List<ServiceVerdict> verdicts, Map<Figure, Long> figures) {
    for (RealCopies each : context.realServers()) {
      figures.merge(Figure.SERVER_STEPS, each.steps(), Long::sum);
      figures.merge(Figure.SERVER_REFUSALS, each.refusals(), Long::sum);
    }
    if (context.scenario.application() instanceof RealServer server
        && server.script() != null
        && context.scenario.workload().listed() == null) {
      figures.put(Figure.FILE_REQUESTS, (long) server.script().bodies().size());
      figures.put(
          Figure.FILE_REQUESTS_SENT,
          verdicts.stream().flatMap(each -> sentBodies(each.history())).distinct().count());
    }
  }

  private static Stream<String> sentBodies(History history) {
    return IntStream.range(0, history.size())
        .mapToObj(id -> history.operation(id).call())
        .filter(call -> call.f().equals(ScriptLine.SEND))
        .map(call -> ScriptLine.parse(String.valueOf(call.input())).body());
  }

  /**
   * The outcome of one run or many: unknown in place of fine, if a real server has answered
   * nothing.
   */
  public static RunOutcome outcome(RunResult.Outcome checked, Map<Figure, Long> figures) {
    return SimulatedReport.outcome(checked)
        .worse(hasTestedNothing(figures) ? RunOutcome.UNKNOWN : RunOutcome.FINE);
  }

  private static boolean hasTestedNothing(Map<Figure, Long> figures) {
    return figures.containsKey(Figure.SERVER_STEPS)
        && figures.getOrDefault(Figure.ANSWERED, 0L) == 0;
  }

  /** The lines about the real server of one run or many; none for a service in Java. */
  public static List<Line> lines(RunResult.Outcome checked, Map<Figure, Long> figures, long runs) {
    if (!figures.containsKey(Figure.SERVER_STEPS)) {
      return List.of();
    }
    ToLongFunction<Figure> count = figure -> figures.getOrDefault(figure, 0L);
    String text = "2 processes compared in {server-steps step}";
    if (count.applyAsLong(Figure.SERVER_REFUSALS) > 0) {
      text += "; {server-refusals} found no socket";
    }
    if (figures.containsKey(Figure.FILE_REQUESTS)) {
      text +=
          "; %s sent %d of the file's %s"
              .formatted(
                  runs == 1 ? "clients" : "the average run",
                  count.applyAsLong(Figure.FILE_REQUESTS_SENT) / runs,
                  Line.counted(
                      count.applyAsLong(Figure.FILE_REQUESTS) / runs, "different request"));
    }
    return List.of(
        SimulatedReport.line(count, Label.REAL_SERVER, text),
        Line.of(Label.NOT_CHECKED, "the server has answered no request, so the outcome is unknown")
            .when(hasTestedNothing(figures) && checked != RunResult.Outcome.VIOLATION));
  }
}
