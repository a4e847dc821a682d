package io.quorate.sim.real;

import io.quorate.base.file.BadFile;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.breach.Invariant;
import io.quorate.fabric.script.ScriptLine;
import io.quorate.fabric.switchprogram.BrokenRule;
import io.quorate.hosts.process.LibraryLines;
import io.quorate.hosts.process.ServerFailure;
import io.quorate.hosts.process.ServerProcess;
import io.quorate.hosts.process.ServerProgram;
import io.quorate.hosts.step.Step;
import io.quorate.hosts.step.StepReport;
import io.quorate.hosts.stream.Segment;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Two processes of a real server, on different hosts, which take the same steps. */
final class ServerPair implements AutoCloseable {
  private static final int EXCERPT_BYTES = 80;

  /** These signs depend on the machine, so they must not reach the digest. */
  private static final int LOCAL_SIGNS = StepReport.OUTSIDE_INPUT;

  private final ServerProgram program;
  private final Fabric fabric;
  private final List<ServerProcess> processes = new ArrayList<>();

  /** Where the processes are; null if none runs. */
  private @Nullable ServerState state;

  private int signs;
  private String output = "";

  ServerPair(ServerProgram program, Fabric fabric) {
    this.program = program;
    this.fabric = fabric;
  }

  /**
   * Takes a step from any state. Processes that are in another state are started again.
   *
   * @param from null for a start
   * @throws BrokenRule if a copy crashes or hangs, or if the copies differ
   * @throws BadFile if the server cannot be started
   */
  ServerState take(@Nullable ServerState from, Step step) {
    try {
      if (from == null || !from.equals(state)) {
        launch();
        for (ServerState each : from == null ? List.<ServerState>of() : from.path()) {
          requireAlike(each, run(each.before, each.step));
        }
      }
      state = run(from, step);
      return state;
    } catch (ServerFailure failure) {
      close();
      throw switch (failure.kind()) {
        case CRASH -> broken(Invariant.SERVER_DOES_NOT_CRASH, step, failure.getMessage());
        case HANG -> broken(Invariant.SERVER_DOES_NOT_HANG, step, failure.getMessage());
        case NO_START, UNAVAILABLE ->
            BadFile.whole(
                program.command(),
                String.valueOf(failure.getMessage()),
                "see docs/test/servers.md");
      };
    }
  }

  private void launch() {
    close();
    List<Host> hosts = fabric.hosts().stream().filter(fabric::serves).toList();
    for (Host each : List.of(hosts.getFirst(), hosts.getLast())) {
      processes.add(program.launch(fabric.service(), each.name(), each.ipv4()));
    }
  }

  private ServerState run(@Nullable ServerState from, Step step) {
    processes.forEach(each -> each.send(step));
    ServerState first = new ServerState(from, step, reports(processes.getFirst()));
    requireAlike(first, new ServerState(from, step, reports(processes.getLast())));
    if (first.reports.getLast().has(StepReport.CRASHED_PROCESS)) {
      close();
      throw broken(Invariant.SERVER_DOES_NOT_CRASH, step, "one of the server's processes crashed");
    }
    if (from == null) {
      program.started(processes.getFirst());
    }
    return first;
  }

  private List<StepReport> reports(ServerProcess of) {
    List<StepReport> reports = new ArrayList<>(of.receive());
    StepReport last = reports.removeLast();
    signs |= last.signs();
    reports.add(
        new StepReport(
            last.state(),
            last.index(),
            last.signs() & ~LOCAL_SIGNS,
            last.number(),
            last.timerNs(),
            last.datagram()));
    return reports;
  }

  private void requireAlike(ServerState one, ServerState other) {
    boolean areAlike = one.reports.size() == other.reports.size();
    for (int at = 0; areAlike && at < one.reports.size(); at++) {
      areAlike = Arrays.equals(one.reports.get(at).encode(), other.reports.get(at).encode());
    }
    if (!areAlike) {
      close();
      throw broken(Invariant.COPIES_ANSWER_ALIKE, one.step, difference(one, other) + likelyCause());
    }
  }

  private static String difference(ServerState one, ServerState other) {
    byte[] first = one.outputBytes();
    byte[] second = other.outputBytes();
    int at = Arrays.mismatch(first, second);
    if (at < 0) {
      return one.reports.getLast().timerNs() == other.reports.getLast().timerNs()
          ? "the copies sent the same bytes, but differ in their recipients, connections or system calls"
          : "the copies set different timers";
    }
    int from = Math.max(0, at - EXCERPT_BYTES / 2);
    return "one copy sent %s, and another %s"
        .formatted(excerpt(first, from), excerpt(second, from));
  }

  private String likelyCause() {
    Optional<String> random =
        LibraryLines.in(output.lines())
            .filter(each -> each.startsWith(LibraryLines.RANDOM_ADDRESSES))
            .findFirst();
    if (random.isPresent()) {
      return "; " + random.orElseThrow();
    }
    if (hasSign(StepReport.OUTSIDE_INPUT)) {
      return "; a connection or a signal from outside has reached the server";
    }
    return hasSign(StepReport.HOST_COUNTERS) ? "; the server has read its host's own counters" : "";
  }

  private static String excerpt(byte[] bytes, int from) {
    return (from > 0 ? "'..." : "'")
        + ScriptLine.escaped(Arrays.copyOfRange(bytes, from, bytes.length), EXCERPT_BYTES)
        + "'";
  }

  private static BrokenRule broken(Invariant invariant, Step step, @Nullable String what) {
    return new BrokenRule(invariant.broken("at " + occasion(step) + ", " + what));
  }

  private static String occasion(Step step) {
    List<Segment> segments = step.segments();
    if (segments.isEmpty()) {
      return switch (step.kind()) {
        case START -> "its start";
        case TICK -> "a timer";
        case REQUEST ->
            String.join(
                " together with ",
                step.parts().stream().map(each -> excerpt(each.payload(), 0)).toList());
      };
    }
    return String.join(
        " together with ", segments.stream().map(ServerPair::occasion).distinct().toList());
  }

  private static String occasion(Segment segment) {
    return switch (segment.kind()) {
      case OPEN -> "a new connection";
      case CLOSE, CUT -> "the reset of a connection";
      case BEAT -> "a timer";
      case DATA ->
          segment.bytes().length > 0
              ? excerpt(segment.bytes(), 0)
              : segment.has(Segment.END) ? "the end of a client's input" : "a client's reading";
    };
  }

  /** True if any report has had this sign. */
  boolean hasSign(int sign) {
    return (signs & sign) != 0;
  }

  /** The end of what the first copy has printed. */
  String output() {
    return processes.isEmpty() ? output : processes.getFirst().output();
  }

  /** Ends the processes. A further step would start new ones. */
  @Override
  public void close() {
    processes.forEach(ServerProcess::close);
    output = output();
    processes.clear();
    state = null;
  }
}
