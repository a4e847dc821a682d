package io.quorate.fabric.run;

import io.quorate.fabric.app.UdpService;
import io.quorate.fabric.breach.Invariant;
import io.quorate.fabric.breach.ServiceFailure;
import io.quorate.fabric.index.LongMap;
import io.quorate.fabric.observe.ViolationSink;
import io.quorate.fabric.server.DuplicateRequestCache;
import io.quorate.fabric.switchprogram.BrokenRule;
import io.quorate.fabric.trace.TraceDigest;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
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
  private final LongMap<First> firsts = new LongMap<>();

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
                  "to '%s' %s answered %,d bytes; at most %,d are passed on"
                      .formatted(text(request), host, answer.length, ANSWER_BYTES_MAX))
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

  private static String text(byte[] datagram) {
    return new String(datagram, StandardCharsets.UTF_8);
  }
}
