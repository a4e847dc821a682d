package io.quorate.hosts.qualify;

import io.quorate.hosts.qualify.Transcript.Request;
import io.quorate.hosts.site.Difference;
import io.quorate.hosts.step.StepReport.Datagram;
import io.quorate.hosts.stream.Segment;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The first datagram in which two copies differ; at least one of them has sent it.
 *
 * @param at the number of the request that it answers, or else follows
 * @param request the one that it answers
 */
record Mismatch(
    int at, @Nullable Request request, @Nullable Datagram first, @Nullable Datagram second) {

  String subject() {
    return request == null
        ? "a datagram after request " + at
        : "the reply to " + request.describe();
  }

  /** Both datagrams, around the first byte that differs. */
  List<String> shown() {
    if (first == null
        || second == null
        || Arrays.equals(Transcript.contentOf(first), Transcript.contentOf(second))) {
      return List.of("first   " + envelope(first), "second  " + envelope(second));
    }
    return Difference.of(Transcript.contentOf(first), Transcript.contentOf(second))
        .dump("first", "second");
  }

  private static String envelope(@Nullable Datagram of) {
    Segment segment = of == null ? null : Transcript.segmentOf(of);
    if (segment != null) {
      return "sent %s%s, and had read %s"
          .formatted(
              Findings.count(segment.bytes().length, "byte"),
              segment.has(Segment.END) ? " and the end" : "",
              Findings.count(segment.offset(), "byte"));
    }
    return of == null
        ? "sent nothing"
        : "sent "
            + Findings.count(Transcript.contentOf(of).length, "byte")
            + (" from port " + of.sourcePort() + " to " + Transcript.socket(of));
  }
}
