package io.quorate.sim.invariant;

import io.quorate.fabric.Service;
import io.quorate.fabric.app.UdpService;
import io.quorate.fabric.breach.Invariant;
import io.quorate.fabric.observe.HostAgreement;
import io.quorate.fabric.observe.Observer;
import io.quorate.fabric.observe.ViolationSink;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.fabric.packet.Reassembly;
import io.quorate.fabric.packet.Udp;
import io.quorate.fabric.server.DuplicateRequestCache;
import io.quorate.fabric.switchprogram.SessionId;
import io.quorate.hosts.step.StepReport;
import io.quorate.hosts.stream.Segment;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/**
 * A client gets only datagrams that one server without faults would send it for the ordered
 * requests, and none more often. A retry may get its first reply again.
 */
public final class RightAnswers implements Observer {

  /** A datagram that begins like this is random, and not checked. */
  public static final String NONCE = "* nonce";

  /** One that begins like this was sent by a single host. */
  public static final String STRAY = "* stray";

  private record Answer(long session, int sourcePort, String bytes) {
    String text(Service service) {
      return "'%s'%s"
          .formatted(
              bytes.substring(0, Math.min(200, bytes.length())),
              sourcePort == service.udpPort() ? "" : " from port " + sourcePort);
    }
  }

  private final Service service;

  private final BooleanSupplier hasRefused;
  private final ViolationSink report;
  private final Reassembly fragments = new Reassembly();

  /** By the index of a request, the datagrams that it has caused. */
  private final List<List<Answer>> replies = new ArrayList<>();

  /** By the index of a request that no server has got yet, its retries. */
  private final Map<Integer, Integer> earlyRetries = new TreeMap<>();

  /** How often each datagram may still be sent. */
  private final Map<Answer, Integer> due = new LinkedHashMap<>();

  /**
   * @param hasRefused tells whether a host has refused a write; the history then judges the replies
   */
  public RightAnswers(Service service, BooleanSupplier hasRefused, ViolationSink report) {

    this.hasRefused = hasRefused;
    this.service = service;

    this.report = report;
  }

  /** Gives the ordered requests to an empty instance of the service, and expects its replies. */
  public HostAgreement.Listener expecting(UdpService reference) {
    return new HostAgreement.Listener() {
      @Override
      public void request(long session, byte[] payload) {
        byte[] answer = reference.answer(payload);
        List<byte[]> datagrams = answer == null ? List.of() : reference.datagrams(answer);
        List<Answer> answers = new ArrayList<>(datagrams.size());
        for (byte[] each : datagrams) {
          answers.add(answer(session, service.udpPort(), each));
        }
        expect(answers, true);
      }

      @Override
      public void retry(long session, int index) {
        RightAnswers.this.retry(session, index);
      }
    };
  }

  /** Expects what the single copy has sent in its next step. */
  void sent(List<StepReport> reports, boolean isRequest) {
    List<Answer> answers = new ArrayList<>(reports.size());
    for (StepReport each : reports) {
      StepReport.Datagram sent = each.datagram();
      if (sent != null && sent.sourcePort() != Segment.PORT) {
        long session = SessionId.ofPacket(sent.address(), sent.port());
        answers.add(answer(session, sent.sourcePort(), sent.payload()));
      }
    }
    expect(answers, isRequest);
  }

  private void expect(List<Answer> answers, boolean isRequest) {
    int times = 1 + (isRequest ? earlyRetries.getOrDefault(replies.size(), 0) : 0);
    for (Answer each : answers) {
      due.merge(each, times, Integer::sum);
    }
    if (isRequest) {
      replies.add(answers);
    }
  }

  void retry(long session, int index) {
    if (index >= replies.size()) {
      earlyRetries.merge(index, 1, Integer::sum);
      return;
    }
    replies.get(index).stream()
        .filter(each -> each.session() == session)
        .forEach(each -> due.merge(each, 1, Integer::sum));
  }

  private static Answer answer(long session, int sourcePort, byte[] payload) {
    return new Answer(session, sourcePort, new String(payload, StandardCharsets.ISO_8859_1));
  }

  /** Every datagram must have been sent by now. */
  public void demandAll() {
    if (!due.isEmpty()) {
      report.violation(
          Invariant.NOTHING_LOST.broken(
              "clients never got %s of the servers' datagrams; the first is %s"
                  .formatted(due.size(), due.keySet().iterator().next().text(service))));
    }
  }

  private boolean isExcused(Answer answer) {
    return hasRefused.getAsBoolean() || answer.bytes().startsWith(NONCE);
  }

  @Override
  public void answered(byte[] frame) {
    int ip = Ipv4.at(frame);
    if (ip < 0 || Ipv4.source(frame, ip) != service.ipv4()) {
      return;
    }
    byte[] whole = Ipv4.isFragment(frame, ip) ? fragments.add(frame, ip, 0) : frame;
    int udp = whole == null ? -1 : Udp.at(whole, ip);
    if (whole == null || udp < 0 || !Udp.isIntact(whole, ip, udp)) {
      return;
    }
    int client = Ipv4.destination(whole, ip);
    int port = Udp.destinationPort(whole, udp);
    Answer answer =
        answer(
            SessionId.ofPacket(client, port), Udp.sourcePort(whole, udp), Udp.payload(whole, udp));
    Integer left = due.remove(answer);
    if (left == null && !isExcused(answer)) {
      String right =
          due.keySet().stream()
              .filter(each -> each.session() == answer.session())
              .reduce((_, later) -> later)
              .map(each -> "; the latest answer that is due to it is " + each.text(service))
              .orElse("; no answer is due to it");
      report.violation(
          Invariant.RIGHT_ANSWERS
              .broken(
                  String.format(
                      Locale.ROOT,
                      "%s:%s got %s, which a single server would not have sent it, or not so often%s",
                      Ipv4Address.format(client),
                      port,
                      answer.text(service),
                      right))
              .aboutRequest(DuplicateRequestCache.request(Udp.payload(whole, udp)))
              .withReply(whole));
    } else if (left != null && left > 1) {
      due.put(answer, left - 1);
    }
  }
}
