package io.quorate.fabric.invariant;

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
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * A client gets only datagrams that one server without faults would send it for the ordered
 * requests, and none more often. A retry may get its first reply again.
 */
public final class RightAnswers implements Observer, HostAgreement.Listener {

  /** A datagram that begins like this is random, and not checked. */
  public static final String NONCE = "* nonce";

  private record Answer(long session, String bytes) {
    String text() {
      return bytes.substring(0, Math.min(200, bytes.length()));
    }
  }

  private final UdpService reference;
  private final int address;
  private final ViolationSink report;
  private final Reassembly fragments = new Reassembly();

  /** By the index of its request, each reply's datagrams. */
  private final List<List<byte[]>> replies = new ArrayList<>();

  /** How often each datagram may still be sent. */
  private final Map<Answer, Integer> due = new LinkedHashMap<>();

  /** {@code reference} is an empty instance of the service, which has this IPv4 address. */
  public RightAnswers(UdpService reference, int address, ViolationSink report) {
    this.address = address;
    this.reference = reference;
    this.report = report;
  }

  @Override
  public void request(long session, byte[] payload) {
    byte[] answer = reference.answer(payload);
    replies.add(answer == null ? List.of() : reference.datagrams(answer));
    retry(session, replies.size() - 1);
  }

  @Override
  public void retry(long session, int index) {
    replies.get(index).forEach(each -> due.merge(answer(session, each), 1, Integer::sum));
  }

  private static Answer answer(long session, byte[] payload) {
    return new Answer(session, new String(payload, StandardCharsets.ISO_8859_1));
  }

  @Override
  public void answered(byte[] frame) {
    int ip = Ipv4.at(frame);
    if (ip < 0 || Ipv4.source(frame, ip) != address) {
      return;
    }
    byte[] whole = Ipv4.isFragment(frame, ip) ? fragments.add(frame, ip, 0) : frame;
    int udp = whole == null ? -1 : Udp.at(whole, ip);
    if (whole == null || udp < 0 || !Udp.isIntact(whole, ip, udp)) {
      return;
    }
    int client = Ipv4.destination(whole, ip);
    int port = Udp.destinationPort(whole, udp);
    Answer answer = answer(SessionId.ofPacket(client, port), Udp.payload(whole, udp));
    Integer left = due.remove(answer);
    if (left == null && !answer.bytes().startsWith(NONCE)) {
      String right =
          due.keySet().stream()
              .filter(each -> each.session() == answer.session())
              .reduce((_, later) -> later)
              .map(each -> "; the latest answer that is due to it is '" + each.text() + "'")
              .orElse("; no answer is due to it");
      report.violation(
          Invariant.RIGHT_ANSWERS
              .broken(
                  String.format(
                      Locale.ROOT,
                      "%s:%d got '%s', which a single server would not have sent it, or not so often%s",
                      Ipv4Address.format(client),
                      port,
                      answer.text(),
                      right))
              .aboutRequest(DuplicateRequestCache.request(Udp.payload(whole, udp)))
              .withReply(whole));
    } else if (left != null && left > 1) {
      due.put(answer, left - 1);
    }
  }
}
