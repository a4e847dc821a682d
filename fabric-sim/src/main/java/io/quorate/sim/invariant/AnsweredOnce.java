package io.quorate.sim.invariant;

import io.quorate.fabric.breach.Invariant;
import io.quorate.fabric.observe.Observer;
import io.quorate.fabric.observe.ViolationSink;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.fabric.packet.Reassembly;
import io.quorate.fabric.packet.Udp;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.agrona.collections.Long2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The fabric never gives a client more answers to a request than the client has sent packets for
 * it. Counted where the fabric ends: what a client's own link duplicates is not the fabric's doing.
 *
 * <p>Requests are told apart by what their protocol says of them, and by the client's address and
 * port.
 */
public final class AnsweredOnce implements Observer {

  private record Asked(String name, int client, int port) {
    long endpoint() {
      return (long) client << Short.SIZE | port;
    }
  }

  private static final class Count {
    int asked;
    int answered;
  }

  private final ViolationSink report;
  private final Function<byte[], String> naming;

  /** By the client's address and port, then by the request's name. */
  private final Long2ObjectHashMap<Map<String, Count>> counts = new Long2ObjectHashMap<>();

  private final Reassembly reassembly = new Reassembly();

  private long answeredTooOften;

  /**
   * @param naming what the payload of a datagram says of the request that it is, or answers: the
   *     same text for both; empty if it is neither
   */
  public AnsweredOnce(ViolationSink report, Function<byte[], String> naming) {
    this.report = report;
    this.naming = naming;
  }

  @Override
  public void asked(byte[] frame) {
    Asked request = request(frame, true);
    if (request != null) {
      count(request).asked++;
    }
  }

  @Override
  public void answered(byte[] frame) {
    Asked request = request(frame, false);
    if (request == null) {
      return;
    }
    Count count = count(request);
    count.answered++;
    if (count.answered > count.asked) {
      answeredTooOften++;
      report.violation(
          Invariant.ANSWERED_ONCE.broken(excess(request, count)).aboutRequest(request.name()));
    }
  }

  private String excess(Asked request, Count count) {
    String client = Ipv4Address.format(request.client()) + ":" + request.port();
    if (count.asked > 0) {
      return "%s gets answer number %s to request %s, but has sent it only %s"
          .formatted(
              client,
              count.answered,
              request.name(),
              count.asked == 1 ? "once" : count.asked + " times");
    }
    List<String> waiting =
        counts.computeIfAbsent(request.endpoint(), _ -> new LinkedHashMap<>()).entrySet().stream()
            .filter(each -> each.getValue().asked > 0 && each.getValue().answered == 0)
            .map(Map.Entry::getKey)
            .toList();
    return "%s gets the answer to request %s, which it never sent%s"
        .formatted(
            client,
            request.name(),
            waiting.isEmpty()
                ? ""
                : "; it waits for the answer to its own request " + waiting.getLast());
  }

  /** Answers given beyond the number of packets that asked. */
  public long answeredTooOften() {
    return answeredTooOften;
  }

  private Count count(Asked request) {
    return counts
        .computeIfAbsent(request.endpoint(), _ -> new LinkedHashMap<>())
        .computeIfAbsent(request.name(), _ -> new Count());
  }

  /**
   * The request that a frame is, or answers; null if it is neither. Of fragments, the one that
   * completes the packet counts.
   */
  private @Nullable Asked request(byte[] frame, boolean asks) {
    int ip = Ipv4.at(frame);
    if (ip >= 0 && Ipv4.isFragment(frame, ip)) {
      // An observer has no clock; the limit on memory clears away what stays unfinished.
      byte[] whole = reassembly.add(frame, ip, 0);
      return whole == null ? null : request(whole, asks);
    }
    int udp = ip < 0 ? -1 : Udp.at(frame, ip);
    if (udp < 0 || !Udp.isIntact(frame, ip, udp)) {
      return null;
    }
    String name = naming.apply(Udp.payload(frame, udp));
    int client = asks ? Ipv4.source(frame, ip) : Ipv4.destination(frame, ip);
    int port = asks ? Udp.sourcePort(frame, udp) : Udp.destinationPort(frame, udp);
    return name.isEmpty() ? null : new Asked(name, client, port);
  }
}
