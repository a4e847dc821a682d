package io.quorate.sim.real;

import io.quorate.hosts.step.Step;
import io.quorate.hosts.step.StepReport;
import io.quorate.hosts.stream.Joined;
import io.quorate.hosts.stream.Segment;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A state of a real server, known by the steps that lead to it. The states of a run form a tree,
 * since a host may run a request that the log then skips.
 */
final class ServerState {
  /** Null after the start. */
  final @Nullable ServerState before;

  final Step step;
  final List<StepReport> reports;

  /** For how many steps in a row the server has computed without sending anything. */
  final int busySteps;

  final List<ServerState> successors = new ArrayList<>(1);

  ServerState(@Nullable ServerState before, Step step, List<StepReport> reports) {
    this.before = before;
    this.step = step;
    this.reports = reports;
    this.busySteps =
        before != null && reports.getLast().has(StepReport.BUSY) && output().findAny().isEmpty()
            ? before.busySteps + 1
            : 0;
  }

  /** True if this state's step is the given one, whichever host has got it. */
  boolean isAfter(Step other) {
    return step.kind() == other.kind()
        && step.timeNs() == other.timeNs()
        && step.seed().equals(other.seed())
        && step.client() == other.client()
        && step.clientPort() == other.clientPort()
        && step.port() == other.port()
        && Arrays.equals(step.payload(), other.payload());
  }

  /** The states from the start to this one. */
  List<ServerState> path() {
    List<ServerState> path = new ArrayList<>();
    for (ServerState each = this; each != null; each = each.before) {
      path.add(each);
    }
    return path.reversed();
  }

  /** What the server itself has sent in the step, without the library's acknowledgements. */
  Stream<StepReport.Datagram> output() {
    return reports.stream()
        .map(StepReport::datagram)
        .filter(Objects::nonNull)
        .filter(each -> {
          List<Segment> segments = each.segments();
          return segments.isEmpty() || segments.stream().anyMatch(Segment::hasContent);
        });
  }

  /** The bytes that clients get from the step. */
  byte[] outputBytes() {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    output()
        .forEach(each -> {
          List<Segment> segments = each.segments();
          bytes.writeBytes(segments.isEmpty() ? each.payload() : Joined.content(segments));
        });
    return bytes.toByteArray();
  }

  /** True if the server has sent a datagram, or new bytes on a connection that has had input. */
  boolean isReply() {
    Segment input = step.segment();
    return (input == null || !input.has(Segment.AGAIN))
        && output()
            .map(ServerState::segment)
            .anyMatch(each -> each == null || (each.bytes().length > 0 && each.offset() > 0));
  }

  /** True if the server had no socket for the step's datagram or connection. */
  boolean isRefusal() {
    StepReport last = reports.getLast();
    return last.has(StepReport.NO_SOCKET)
        || reports.stream()
            .map(each -> segment(each.datagram()))
            .anyMatch(each ->
                each != null && each.kind() == Segment.Kind.CLOSE && each.has(Segment.REFUSED));
  }

  private static @Nullable Segment segment(StepReport.@Nullable Datagram of) {
    return of != null && of.sourcePort() == Segment.PORT ? Segment.decode(of.payload()) : null;
  }
}
