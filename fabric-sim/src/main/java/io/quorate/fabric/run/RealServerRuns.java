package io.quorate.fabric.run;

import io.quorate.base.file.BadFile;
import io.quorate.base.text.Printable;
import io.quorate.check.history.Call;
import io.quorate.check.history.Outcome;
import io.quorate.check.verdict.Budget;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.Service;
import io.quorate.fabric.app.RealServer;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.breach.Invariant;
import io.quorate.fabric.client.BrokenConnection;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.report.Label;
import io.quorate.fabric.report.Line;
import io.quorate.fabric.script.ScriptLine;
import io.quorate.hosts.process.StartScript;
import io.quorate.sim.real.RealCopies;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

  private static final String WHOLE_REQUESTS =
      "write one whole request of its protocol on each line, with the right line ends (docs/test/servers.md)";

  private RealServerRuns() {}

  /**
   * Runs the server for a moment without faults, so that a mistake in the command or the requests
   * does not look like a failure of the fabric.
   *
   * @throws BadFile if the fabric does not suit, or the server does not start, answers nothing, or
   *     gives all requests the same answer
   */
  public static void requireAnswers(Fabric fabric, Workload workload, RealServer server) {
    requireHosts(fabric);
    String command = server.program().command();
    StartScript.requireUnixLines(command);
    RunResult result = calm(fabric, workload, server, SHORT_NS);
    // A refusal or a greeting comes at once, so a longer run would only repeat it thousands of
    // times.
    for (long ns = GROWTH * SHORT_NS;
        ns <= LONG_NS
            && !fails(result)
            && (hasTestedNothing(result.counts()) || onlyAnswer(result).isPresent())
            && result.count(Figure.SERVER_REFUSALS) + result.count(Figure.ANSWERED) < REFUSALS_MAX;
        ns *= GROWTH) {
      result = calm(fabric, workload, server, ns);
    }
    requireProtocol(server, result);
    if (fails(result)) {
      return;
    }
    if (hasTestedNothing(result.counts())) {
      throw unanswered(fabric, server, result);
    }
    Optional<String> only = onlyAnswer(result);
    if (only.isPresent()) {
      throw BadFile.whole(
          "the server",
          "different requests all got the answer '%s', so a run would test nothing"
              .formatted(Printable.line(only.get())),
          "fix that error, or add a request that reads the server's data");
    }
  }

  /** A wrong answer among right ones is a finding. Nothing but wrong answers is a wrong command. */
  private static void requireProtocol(RealServer server, RunResult result) {
    if (answered(result).anyMatch(each -> !each.f().equals(ScriptLine.SEND))) {
      return;
    }
    for (var each : result.violations()) {
      if (each.what().contains(BrokenConnection.UNEXPECTED)) {
        throw BadFile.whole(
            server.program().command(),
            "even without faults, the client " + each.what(),
            "let the server accept the requests of --workload from other hosts, without a login");
      }
    }
  }

  private static BadFile unanswered(Fabric fabric, RealServer server, RunResult result) {
    String command = server.program().command();
    Call greeted = answered(result).findFirst().orElse(null);
    if (greeted != null) {
      return BadFile.whole(
          command,
          "the server sends '%s' to a new connection, and then answers no request"
              .formatted(Printable.line(String.valueOf(greeted.output()))),
          "let the server accept clients on other hosts, and " + WHOLE_REQUESTS);
    }
    if (result.count(Figure.SERVER_REFUSALS) > 0) {
      return BadFile.whole(
          command,
          "the server does not listen on %s port %s"
              .formatted(server.hasStreams() ? "TCP" : "UDP", fabric.service().udpPort()),
          "make it use $SERVICE_PORT on 0.0.0.0, or "
              + (server.hasStreams() ? "leave out" : "add")
              + " --tcp");
    }
    return BadFile.whole(
        command,
        "the server has answered none of %s, even without faults"
            .formatted(Line.counted(result.count(Figure.OPERATIONS), "request")),
        WHOLE_REQUESTS);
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

  private static Stream<Call> answered(RunResult result) {
    return calls(result.services()).filter(each -> each.outcome() == Outcome.OK);
  }

  /** The answer that several of a user's requests have got, if no request has got another. */
  private static Optional<String> onlyAnswer(RunResult result) {
    if (bodies(answered(result)) < 2) {
      return Optional.empty();
    }
    List<String> answers =
        answered(result).map(each -> String.valueOf(each.output())).distinct().toList();
    // A client that does not wait reads several answers as one, and a history shortens long
    // answers.
    return answers.stream()
        .min(Comparator.comparingInt(String::length))
        .filter(one ->
            answers.stream()
                .allMatch(each ->
                    one.repeat(each.length()).startsWith(each.replaceFirst("[.]{3}$", ""))));
  }

  private static boolean fails(RunResult result) {
    return result.violations().stream()
        .anyMatch(each -> !Invariant.named(each.invariant()).isShownBy(Invariant.Evidence.STALL));
  }

  static void addFigures(
      RunContext context, List<ServiceVerdict> verdicts, Map<Figure, Long> figures) {
    for (RealCopies each : context.realServers()) {
      figures.merge(Figure.SERVER_STEPS, each.steps(), Long::sum);
      figures.merge(Figure.SERVER_REPLIES, each.replies(), Long::sum);
      figures.merge(Figure.SERVER_REFUSALS, each.refusals(), Long::sum);
    }
    if (context.scenario.application() instanceof RealServer server
        && server.script() != null
        && context.scenario.workload().listed() == null) {
      figures.put(Figure.FILE_REQUESTS, (long) server.script().bodies().size());
      figures.put(Figure.FILE_REQUESTS_SENT, bodies(calls(verdicts)));
    }
  }

  private static Stream<Call> calls(List<ServiceVerdict> verdicts) {
    return verdicts.stream()
        .map(ServiceVerdict::history)
        .flatMap(each -> IntStream.range(0, each.size()).mapToObj(id -> each.operation(id).call()));
  }

  /** How many different requests of a user are among the calls. */
  private static long bodies(Stream<Call> calls) {
    return sent(calls).count();
  }

  /**
   * Returns the distinct requests from the user's request file that the run's clients have sent.
   */
  public static List<String> sentBy(RunResult run) {
    return sent(calls(run.services())).toList();
  }

  private static Stream<String> sent(Stream<Call> calls) {
    return calls
        .filter(call -> call.f().equals(ScriptLine.SEND))
        .map(call -> ScriptLine.parse(String.valueOf(call.input())).body())
        .distinct();
  }

  static boolean hasTestedNothing(Map<Figure, Long> figures) {
    return figures.containsKey(Figure.SERVER_STEPS)
        && (figures.getOrDefault(Figure.ANSWERED, 0L) == 0
            || figures.getOrDefault(Figure.SERVER_REPLIES, 0L) == 0);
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
          "; the file has %s, and %s sent %s"
              .formatted(
                  Line.counted(count.applyAsLong(Figure.FILE_REQUESTS) / runs, "distinct request"),
                  runs == 1 ? "clients" : "the average run",
                  count.applyAsLong(Figure.FILE_REQUESTS_SENT) / runs);
    }
    return List.of(
        FigureLines.line(count, Label.REAL_SERVER, text),
        Line.of(
                Label.NOT_CHECKED,
                "the server has answered no request, so the outcome is unknown; run for longer, or "
                    + WHOLE_REQUESTS)
            .when(hasTestedNothing(figures) && checked != RunResult.Outcome.VIOLATION));
  }
}
