package io.quorate.fabric.run;

import io.quorate.fabric.app.UdpService;
import io.quorate.fabric.observe.ViolationSink;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Checks that copies of a service give equal answers to equal requests, and that each answer fits a
 * packet.
 */
final class EqualAnswers {

  private static final byte[] NONE = {};

  private final int answerBytesMax;
  private final ViolationSink report;

  /** The first answer to each request, and its host. */
  private final List<byte[]> answers = new ArrayList<>();

  private final List<String> hosts = new ArrayList<>();

  /**
   * @param answerBytesMax longest answer that the fabric passes on, with its client's name
   */
  EqualAnswers(int answerBytesMax, ViolationSink report) {
    this.answerBytesMax = answerBytesMax;
    this.report = report;
  }

  /** The copy on a host, whose answers are compared from now on. */
  UdpService compared(String host, UdpService copy) {
    return new UdpService() {
      private int count;

      @Override
      public byte @Nullable [] answer(byte[] request) {
        byte[] answer = copy.answer(request);
        compare(count++, host, request, answer == null ? NONE : answer);
        return answer;
      }

      @Override
      public long stateDigest() {
        return copy.stateDigest();
      }
    };
  }

  private void compare(int index, String host, byte[] request, byte[] answer) {
    if (answer.length > answerBytesMax) {
      report.violation(
          "answers fit a packet",
          "to '%s' %s answered %,d bytes; at most %,d are passed on"
              .formatted(text(request), host, answer.length, answerBytesMax));
      return;
    }
    if (index == answers.size()) {
      answers.add(answer.clone());
      hosts.add(host);
    } else if (!Arrays.equals(answers.get(index), answer)) {
      report.violation(
          "copies answer alike",
          "to '%s' %s answered '%s', %s '%s'"
              .formatted(
                  text(request), hosts.get(index), text(answers.get(index)), host, text(answer)));
    }
  }

  private static String text(byte[] datagram) {
    return new String(datagram, StandardCharsets.UTF_8);
  }
}
