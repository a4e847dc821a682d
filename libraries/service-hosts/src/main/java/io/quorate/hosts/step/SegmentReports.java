package io.quorate.hosts.step;

import io.quorate.hosts.step.StepReport.Datagram;
import io.quorate.hosts.stream.Joined;
import io.quorate.hosts.stream.Segment;
import io.quorate.hosts.stream.ServerStreams;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Makes datagrams of a Java server's segments. The edge of a joined step gets its short segments
 * joined too. Any other step has a datagram for each segment.
 */
final class SegmentReports implements ServerStreams.Output {

  /** As long as a segment with a full parcel, so that the vote fits one frame. */
  private static final int JOINED_BYTES_MAX = 1_324;

  private static final int SHORT_BYTES_MAX = 1_024;

  private record Answers(Step to, int edge, Joined joined) {}

  private final Consumer<Datagram> output;
  private boolean canJoin;

  /**
   * The capability flags set in each outgoing data segment. They tell the client's switch whether
   * the server accepts batched segments, and input longer than a frame.
   */
  private int abilities;

  /** Null unless the present step is joined. */
  private @Nullable Answers answers;

  SegmentReports(Consumer<Datagram> output) {
    this.output = output;
  }

  /** Call for each step that runs. Returns the segments that the log's revision can read. */
  List<Segment> begin(Step step) {
    canJoin |= step.revision() > Revision.FIRST;
    abilities |=
        (canJoin ? Segment.JOINS : 0)
            | (step.revision() >= Revision.LONG_ENTRIES ? Segment.TAKES_LONG : 0);
    answers = null;
    Segment single = step.segment();
    if (single != null) {
      return List.of(single);
    }
    List<Segment> segments = canJoin ? step.segments() : List.of();
    if (!segments.isEmpty()) {
      int edge = segments.getFirst().edge();
      answers = new Answers(step, edge, new Joined(edge, JOINED_BYTES_MAX));
    }
    return segments;
  }

  @Override
  public void send(int address, int port, Segment segment) {
    boolean isData = segment.kind() == Segment.Kind.DATA;
    Segment sent = isData ? segment.with(abilities) : segment;
    Answers open = answers;
    if (open == null
        || !isData
        || sent.edge() != open.edge()
        || sent.has(Segment.MAY_DIFFER)
        || sent.bytes().length > SHORT_BYTES_MAX) {
      flush();
      output.accept(new Datagram(address, port, Segment.PORT, 0, sent.encode()));
    } else if (!open.joined().add(sent)) {
      flush();
      var _ = open.joined().add(sent);
    }
  }

  /** Call at the end of a step. */
  void flush() {
    if (answers != null && !answers.joined().isEmpty()) {
      Step to = answers.to();
      output.accept(
          new Datagram(to.client(), to.clientPort(), Segment.PORT, 0, answers.joined().finish()));
    }
  }
}
