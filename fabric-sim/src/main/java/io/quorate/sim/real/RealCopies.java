package io.quorate.sim.real;

import io.quorate.base.file.BadFile;
import io.quorate.base.text.Printable;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.app.RealServer;
import io.quorate.fabric.breach.Breach;
import io.quorate.fabric.script.RequestScript;
import io.quorate.fabric.switchprogram.BrokenRule;
import io.quorate.hosts.process.LibraryLines;
import io.quorate.hosts.step.Step;
import io.quorate.hosts.step.StepReport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The real server of one service in a run. Only the first host that gets a step makes the processes
 * run it. All other hosts, and all replays, get the reports from memory.
 */
public final class RealCopies implements AutoCloseable {
  /** Begins a finding that is a line of the server's output. */
  public static final String PRINTED = "the server printed: ";

  /** A step in which the server is busy counts as this much of the step timeout. */
  private static final Duration BUSY_STEP = Duration.ofMillis(100);

  private static final int OUTPUT_LINES = 5;

  private final RealServer server;
  private final Fabric fabric;
  private final ServerPair pair;
  private final Function<Step, String> requestNames;
  private final List<ServerState> starts = new ArrayList<>();
  private @Nullable ServerState latest;
  private long steps;
  private long refusals;
  private long replies;
  private long busyStepsMax;
  private @Nullable BadFile unusable;

  /** What the server had printed when it failed. */
  private String lastWords = "";

  /** {@code requestNames} gives the timeline's name for the request of a step, or an empty one. */
  public RealCopies(RealServer server, Fabric fabric, Function<Step, String> requestNames) {
    this.server = server;
    this.fabric = fabric;
    this.pair = new ServerPair(server.program(), fabric);
    this.requestNames = requestNames;
    this.busyStepsMax = server.program().stepTimeout().dividedBy(BUSY_STEP);
  }

  /** The state after a step; {@code from} is null for the start. */
  ServerState after(@Nullable ServerState from, Step step) {
    List<ServerState> known = from == null ? starts : from.successors;
    for (ServerState each : known) {
      if (each.isAfter(step)) {
        return each;
      }
    }
    ServerState next = run(from, step);
    known.add(next);
    latest = next;
    replies += next.isReply() ? 1 : 0;
    refusals += next.isRefusal() ? 1 : 0;
    if (next.busySteps > busyStepsMax) {
      busyStepsMax = 2L * next.busySteps;
      requireService();
    }
    return next;
  }

  private ServerState run(@Nullable ServerState from, Step step) {
    try {
      steps++;
      return pair.take(from, step);
    } catch (BrokenRule failure) {
      lastWords = pair.output();
      Breach breach = failure.breach();
      Stream.of(requestNames.apply(step).split(", ", -1)).forEach(breach::aboutRequest);
      throw new BrokenRule(breach);
    } catch (BadFile cannotStart) {
      unusable = cannotStart;
      throw cannotStart;
    }
  }

  /** Throws {@link BrokenRule} if the server has stopped serving. */
  public void requireService() {
    if (latest == null) {
      return;
    }
    Host client =
        fabric.hosts().stream()
            .filter(each -> each.role() == Host.Role.CLIENT)
            .findFirst()
            .orElseThrow();
    lastWords = pair.output();
    new HangProbe(
            pair,
            client.ipv4(),
            fabric.service().udpPort(),
            server.hasStreams() ? Stream.empty() : datagrams(latest))
        .check(latest);
    lastWords = "";
  }

  /** A request that the server has answered in this run, and then the user's requests. */
  private Stream<byte[]> datagrams(ServerState state) {
    RequestScript script = server.script();
    return Stream.concat(
        state.path().stream()
            .filter(each ->
                each.step.kind() == Step.Kind.REQUEST && each.output().findAny().isPresent())
            .limit(1)
            .flatMap(each -> each.step.parts().stream().map(Step::payload)),
        script == null
            ? Stream.empty()
            : script.sessions().stream().flatMap(List::stream).map(server::bytes));
  }

  /** Throws {@link BadFile} if the server could not be started, which is no verdict on a run. */
  public void requireStarted() {
    if (unusable != null) {
      throw unusable;
    }
  }

  /** The steps that the processes have run for the hosts. */
  public long steps() {
    return steps;
  }

  /** The steps in which the server has replied. The greeting on a new connection is no reply. */
  public long replies() {
    return replies;
  }

  /** The connections and datagrams for which the server had no socket. */
  public long refusals() {
    return refusals;
  }

  /** What the user should know beside the verdict, a sentence each. */
  public List<String> findings() {
    List<String> findings = new ArrayList<>();
    if (pair.hasSign(StepReport.UNCOVERED_CALL)) {
      findings.add("the server has made a call that deterministic mode does not cover");
    }
    if (pair.hasSign(StepReport.DROPPED_DATAGRAM)) {
      findings.add(
          "a datagram of the server was dropped, since it came between steps or beyond a step's limit");
    }
    List<String> lines =
        (lastWords.isEmpty() && !findings.isEmpty() ? pair.output() : lastWords)
            .lines()
            .filter(each -> !each.isBlank())
            .toList();
    lines.stream()
        .skip(Math.max(0, lines.size() - OUTPUT_LINES))
        .forEach(each -> findings.add(PRINTED + Printable.line(each)));
    LibraryLines.in(pair.output().lines())
        .filter(each ->
            each.startsWith(LibraryLines.PRIVATE_CHANGE)
                || each.startsWith(LibraryLines.REFUSED_WRITE))
        .forEach(findings::add);
    return findings;
  }

  @Override
  public void close() {
    pair.close();
  }
}
