package io.quorate.fabric.traffic;

import io.quorate.check.history.History;
import io.quorate.check.model.Model;
import io.quorate.fabric.app.OwnService;
import io.quorate.fabric.app.Protocol;
import io.quorate.fabric.server.DnsMessage;
import io.quorate.fabric.server.DuplicateRequestCache;
import io.quorate.fabric.traffic.Transcript.Invocation;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What clients sent and got, as a history.
 *
 * @param protocol {@code kv}, {@code memcached}, {@code dns} or {@code other}
 * @param unknown operations that have no reply of their own
 * @param model what the history must satisfy; null if it cannot be checked
 * @param violations replies that are wrong in any order of operations
 * @param unchecked what the history and its model do not cover, each with the reason
 */
public record ObservedTraffic(
    String protocol,
    History history,
    long unknown,
    @Nullable Model<?> model,
    List<String> violations,
    List<String> unchecked) {

  public ObservedTraffic {
    violations = List.copyOf(violations);
    unchecked = List.copyOf(unchecked);
  }

  /** Reads a capture without gaps, in whichever built-in protocol its requests are written. */
  public static ObservedTraffic recognise(List<Datagram> datagrams) {
    KeyValueTraffic keyValue = new KeyValueTraffic(datagrams);
    if (keyValue.isRecognised()) {
      return keyValue.read();
    }
    if (MemcachedTraffic.isRecognised(datagrams)) {
      return MemcachedTraffic.read(datagrams);
    }
    return unchecked(
        datagrams,
        datagrams.isEmpty()
            ? "no client sent a datagram"
            : "the protocol is neither kv nor memcached; describe it with --model PATH:CLASS");
  }

  /** Reads a capture of a built-in protocol. */
  public static ObservedTraffic of(List<Datagram> datagrams, Protocol protocol) {
    return switch (protocol) {
      case KEY_VALUE -> new KeyValueTraffic(datagrams).read();
      case MEMCACHED, MEMCACHED_RETRY -> MemcachedTraffic.read(datagrams);
      case REDIS -> unchecked(datagrams, "a capture of datagrams has nothing of TCP");
      case DNS ->
          of(datagrams.stream().map(ObservedTraffic::dns).toList(), "dns", protocol.model());
    };
  }

  /** The message as text, with a socket of its own for each id. */
  private static Datagram dns(Datagram each) {
    DnsMessage message = DnsMessage.read(each.bytes());
    String socket = each.socket() + " " + Protocol.DNS.request(each.bytes());
    String text = message == null ? DnsMessage.MALFORMED : message.text();
    return new Datagram(each.request(), socket, each.timeNs(), text);
  }

  /** Reads each datagram as a request or reply of a user's model, paired by socket. */
  public static ObservedTraffic of(List<Datagram> datagrams, Model<?> model) {
    return of(datagrams, "other", model);
  }

  /** Reads the datagrams of a user's service, which begin with a client's name and a request id. */
  public static ObservedTraffic of(List<Datagram> datagrams, OwnService service) {
    Set<String> asked = new LinkedHashSet<>();
    List<Datagram> bare = new ArrayList<>();
    for (Datagram each : datagrams) {
      String id = service.request(each.bytes());
      String text = id.isEmpty() ? "" : each.payload().substring(id.length() + 1);
      if (!id.isEmpty()
          && (each.request() ? asked.add(id) : !text.equals(DuplicateRequestCache.STALE_TEXT))) {
        bare.add(new Datagram(each.request(), id, each.timeNs(), text));
      }
    }
    return of(bare, service.model());
  }

  private static ObservedTraffic of(List<Datagram> datagrams, String protocol, Model<?> model) {
    Transcript transcript = new Transcript();
    record(
        Exchange.pair(
            datagrams,
            Datagram::socket,
            _ -> transcript.skip("to a socket with several unanswered requests"),
            (first, second) ->
                transcript.differentReplies(
                    first.request().text(),
                    Objects.requireNonNull(first.reply()).text(),
                    second.text())),
        transcript);
    return transcript.finish(protocol, model);
  }

  /** Records the exchanges without any claim about them. */
  public static ObservedTraffic unchecked(List<Datagram> datagrams, String reason) {
    Transcript transcript = new Transcript();
    transcript.abandon(reason);
    record(Exchange.pair(datagrams, Datagram::socket, _ -> {}, (_, _) -> {}), transcript);
    return transcript.finish("other", null);
  }

  private static void record(List<Exchange> exchanges, Transcript transcript) {
    for (Exchange each : exchanges) {
      Invocation call = Invocation.opaque(each.request().text());
      if (each.reply() == null) {
        transcript.unknown(each.request(), call);
      } else {
        transcript.ok(each, call, each.reply().text());
      }
    }
  }
}
