package io.quorate.sim.hosts;

import io.quorate.fabric.app.UdpService;
import io.quorate.fabric.breach.Breach;
import io.quorate.fabric.breach.Invariant;
import io.quorate.fabric.breach.ServiceFailure;
import io.quorate.fabric.observe.ViolationSink;
import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.fabric.server.DuplicateRequestCache;
import io.quorate.fabric.switchprogram.BrokenRule;
import io.quorate.fabric.trace.TraceDigest;
import io.quorate.hosts.step.Step;
import io.quorate.hosts.step.StepReport;
import io.quorate.hosts.step.SteppedServer;
import io.quorate.hosts.stream.Joined;
import io.quorate.hosts.stream.Segment;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.agrona.collections.Long2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Checks that copies of a service give equal answers to equal requests, and that each answer fits a
 * UDP datagram.
 */
final class EqualAnswers {

  private static final byte[] NONE = {};

  private static final int ANSWER_BYTES_MAX = 65_507;

  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  private record First(String host, byte[] answer) {}

  private final ViolationSink report;

  /** By the digest of a copy's requests so far, which a fault of its host may make differ. */
  private final Long2ObjectHashMap<First> firsts = new Long2ObjectHashMap<>();

  EqualAnswers(ViolationSink report) {
    this.report = report;
  }

  /** The copy on a host, whose answers are compared from now on. */
  UdpService compared(String host, UdpService copy) {
    return new UdpService() {
      private final TraceDigest requests = new TraceDigest();

      @Override
      public byte @Nullable [] answer(byte[] request) {
        byte[] answer;
        try {
          answer = copy.answer(request);
        } catch (ServiceFailure e) {
          throw new BrokenRule(
              e.breach().at(host).aboutRequest(DuplicateRequestCache.request(request)));
        }
        requests.add(0, 0, 0, 0, request);
        compare(requests.value(), host, request, answer == null ? NONE : answer);
        return answer;
      }

      @Override
      public long stateDigest() {
        return copy.stateDigest();
      }
    };
  }

  private void compare(long history, String host, byte[] request, byte[] answer) {
    if (answer.length > ANSWER_BYTES_MAX) {
      report.violation(
          Invariant.ANSWERS_FIT_A_PACKET
              .broken(
                  String.format(
                      Locale.ROOT,
                      "to '%s' %s answered %,d bytes; at most %,d are passed on",
                      text(request),
                      host,
                      answer.length,
                      ANSWER_BYTES_MAX))
              .at(host)
              .aboutRequest(DuplicateRequestCache.request(request)));
      return;
    }
    First first = firsts.computeIfAbsent(history, _ -> new First(host, answer.clone()));
    if (!Arrays.equals(first.answer(), answer)) {
      report.violation(
          Invariant.COPIES_ANSWER_ALIKE
              .broken(
                  "to '%s' %s answered '%s', %s '%s'"
                      .formatted(
                          text(request), first.host(), text(first.answer()), host, text(answer)))
              .at(first.host(), host)
              .aboutRequest(DuplicateRequestCache.request(request)));
    }
  }

  /** Compares what a host's copy has done in a step with what the single copy has. */
  static void compare(
      String host,
      Step step,
      List<StepReport> expected,
      List<StepReport> reports,
      ViolationSink report) {
    boolean hasDropped = reports.getLast().has(StepReport.DROPPED_DATAGRAM);
    if (!hasDropped && Arrays.deepEquals(encoded(expected), encoded(reports))) {
      return;
    }
    String cause =
        step.kind() == Step.Kind.REQUEST
            ? "to '" + text(step) + "'"
            : "in step " + step.number() + ", which has no request,";
    Breach breach;
    if (hasDropped) {
      breach =
          Invariant.ANSWERS_FIT_A_PACKET.broken(
              String.format(
                  Locale.ROOT,
                  "%s %s sent too many datagrams, or one of more than %,d bytes",
                  cause,
                  host,
                  StepReport.PAYLOAD_BYTES_MAX));
    } else if (!effects(expected).equals(effects(reports))) {
      breach =
          Invariant.COPIES_ANSWER_ALIKE.broken(
              "%s %s sent %s, another copy %s"
                  .formatted(cause, host, effects(reports), effects(expected)));
    } else {
      return;
    }
    report.violation(about(step, breach.at(host)));
  }

  /** Adds the step's requests to the breach. */
  static Breach about(Step step, Breach breach) {
    step.parts()
        .forEach(each -> breach.aboutRequest(DuplicateRequestCache.request(each.payload())));
    return breach;
  }

  private static String text(Step step) {
    List<Segment> segments = step.segments();
    return segments.isEmpty()
        ? String.join("' and '", step.parts().stream().map(each -> text(each.payload())).toList())
        : text(Joined.content(segments));
  }

  private static Object[] encoded(List<StepReport> reports) {
    return reports.stream().map(StepReport::encode).toArray();
  }

  private static String text(StepReport.Datagram datagram) {
    List<String> segments = datagram.segments().stream().map(EqualAnswers::text).toList();
    return segments.isEmpty()
        ? "'" + text(datagram.payload()) + "'"
        : String.join(" and ", segments);
  }

  private static String text(Segment of) {
    return "'%s' (%s, flags %s, input %s, parcel %s)"
        .formatted(text(of.bytes()), of.kind(), of.flags(), of.offset(), of.parcel());
  }

  private static String effects(List<StepReport> reports) {
    long timerNs = reports.getLast().timerNs();
    return reports.stream()
            .map(StepReport::datagram)
            .filter(Objects::nonNull)
            .map(e -> text(e) + " to " + Ipv4Address.format(e.address()) + ":" + e.port())
            .toList()
        + (timerNs == SteppedServer.NEVER ? "" : " with a timer at " + timerNs / 1_000_000 + " ms");
  }

  private static String text(byte[] datagram) {
    return new String(datagram, StandardCharsets.UTF_8);
  }
}
