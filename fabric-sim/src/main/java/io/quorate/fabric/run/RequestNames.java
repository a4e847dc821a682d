package io.quorate.fabric.run;

import io.quorate.fabric.observe.HostAgreement;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.packet.Udp;
import io.quorate.fabric.server.DuplicateRequestCache;
import io.quorate.fabric.switchprogram.PaxosFrame;
import io.quorate.fabric.switchprogram.SessionId;
import io.quorate.fabric.trace.PaxosLabels;
import io.quorate.fabric.trace.TraceEvent;
import io.quorate.fabric.trace.TraceLog;
import io.quorate.hosts.step.JoinedDatagrams;
import io.quorate.hosts.step.Step;
import io.quorate.hosts.stream.Joined;
import io.quorate.hosts.stream.Segment;
import io.quorate.paxos.Value;
import io.quorate.paxos.message.Message;
import io.quorate.paxos.wire.Decoded;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds the client's request that a value holds, by its name in the timeline, such as {@code c1.0
 * 17}. Clients log through it, so it knows which request the next frame of their host carries.
 */
final class RequestNames implements TraceLog {
  /** Older requests are forgotten, and their values are then named by session and sequence. */
  private static final int KEPT_MAX = 1 << 18;

  private static final int RECENT = 1 << 8;

  /** The start of a datagram that identifies it. Its first fragment holds that much. */
  private static final int KEY_BYTES_MAX = 128;

  /** Not in parentheses after a datagram's text, which begins with the name already. */
  private static final Pattern SESSION_AND_SEQUENCE =
      Pattern.compile("(?<!' \\()\\b[0-9a-f]{8,16}:\\d+");

  /** A value as it first appeared. */
  private record Form(long session, long sequence, int bytesHash) {}

  private record Named(Value value, String name) {}

  /** A value is named a dozen times on its way. */
  private final @Nullable Named[] recent = new Named[RECENT];

  private final TraceLog timeline;
  private final LinkedHashMap<String, List<Form>> forms = new LinkedHashMap<>();
  private final Map<String, String> latestOfHost = new LinkedHashMap<>();
  private final LinkedHashMap<String, String> names = new LinkedHashMap<>();

  /** By the session of a connection, the request that its client waits for. */
  private final Map<Long, Supplier<String>> connections = new LinkedHashMap<>();

  /** By edge and number, the session of a connection. Joined segments do not name their senders. */
  private final Map<String, Long> sessions = new LinkedHashMap<>();

  /** True if different requests may have the same bytes, as those of a user's file do. */
  private final boolean namesBySender;

  /** With {@link #namesBySender}: by sender and payload, the latest request that had both. */
  private final Map<String, String> ofSteps = new LinkedHashMap<>();

  /** The same for datagrams that are only sent yet, since a client may have several under way. */
  private final Map<String, String> datagrams = new LinkedHashMap<>();

  RequestNames(TraceLog timeline, boolean namesBySender) {
    this.namesBySender = namesBySender;
    this.timeline = timeline;
  }

  @Override
  public boolean isOn() {
    return timeline.isOn();
  }

  @Override
  public void log(TraceEvent event) {
    if (event.kind() != TraceEvent.Kind.REPLY) {
      String name = event.requestName();
      latestOfHost.put(event.node(), name);
      remember(name, name);
    }
    timeline.log(event);
  }

  /** A client's host sends a frame. */
  void sent(String host, byte[] frame) {
    String latest = latestOfHost.get(host);
    if (latest == null) {
      return;
    }
    if (PaxosFrame.read(frame) instanceof Decoded.Frame read) {
      Value value = PaxosLabels.value(read.envelope().message());
      if (value != null) {
        remember(key(value), latest);
      }
    } else if (namesBySender && Udp.at(frame) >= 0) {
      long session =
          SessionId.ofPacket(
              Ipv4.source(frame, Ipv4.at(frame)), Udp.sourcePort(frame, Udp.at(frame)));
      connected(session, () -> latest);
      datagrams.put(session + key(Udp.payload(frame, Udp.at(frame))), latest);
    } else if (Udp.at(frame) >= 0) {
      remember(key(Udp.payload(frame, Udp.at(frame))), latest);
    }
  }

  /** A client connects. Its segments get the name of what it waits for when they first appear. */
  void connected(long session, Supplier<String> request) {
    if (isOn()) {
      connections.put(session, request);
    }
  }

  private String ofSegment(Value value) {
    JoinedDatagrams joined = JoinedDatagrams.decode(HostAgreement.payload(value));
    if (joined != null) {
      return names.getOrDefault(identity(value), ofJoined(joined));
    }
    long session = SessionId.ofSender(value.session(), value.bytes());
    Supplier<String> request = connections.get(session);
    List<Segment> segments =
        request == null ? List.of() : Joined.segmentsOf(HostAgreement.payload(value));
    if (segments.size() > 1) {
      return names.getOrDefault(identity(value), ofJoined(segments));
    }
    // An explanation orders requests by their first values, and an opening runs no request yet.
    boolean isOpening = !segments.isEmpty() && segments.getFirst().kind() == Segment.Kind.OPEN;
    if (isOpening) {
      sessions.put(connection(segments.getFirst()), session);
    }
    return request == null || (namesBySender && isOpening)
        ? ""
        : names.getOrDefault(
            identity(value), datagrams.getOrDefault(session + key(value), request.get()));
  }

  /** A vote on a reply may have the session and sequence of a later datagram. */
  private String identity(Value value) {
    return Long.toHexString(value.session())
        + ":"
        + value.sequence()
        + (namesBySender ? " " + key(value) : "");
  }

  private String ofJoined(List<Segment> segments) {
    return segments.stream()
        .map(each -> sessions.getOrDefault(connection(each), 0L))
        .map(session -> connections.getOrDefault(session, () -> "").get())
        .filter(name -> !name.isEmpty())
        .collect(Collectors.joining(", "));
  }

  private String ofJoined(JoinedDatagrams joined) {
    return joined.parts().stream()
        .map(this::ofDatagram)
        .filter(name -> !name.isEmpty())
        .collect(Collectors.joining(", "));
  }

  /** The request in a plain UDP frame, or that the frame answers; empty for none. */
  String ofDatagram(byte[] frame) {
    int udp = Udp.at(frame);
    if (udp < 0 || Udp.length(frame, udp) < Udp.BYTES) {
      return "";
    }
    String key = key(Udp.payload(frame, udp));
    long session =
        SessionId.ofPacket(Ipv4.source(frame, Ipv4.at(frame)), Udp.sourcePort(frame, udp));
    return datagrams.getOrDefault(session + key, names.getOrDefault(key, ""));
  }

  private String ofDatagram(JoinedDatagrams.Part part) {
    String key = key(part.payload());
    long session = SessionId.ofPacket(part.client(), part.clientPort());
    return datagrams.getOrDefault(session + key, names.getOrDefault(key, ""));
  }

  private static String connection(Segment of) {
    return of.edge() + "/" + of.connection();
  }

  private void remember(String key, String name) {
    if (names.putIfAbsent(key, name) == null && names.size() > KEPT_MAX) {
      names.pollFirstEntry();
    }
  }

  private String key(Value value) {
    byte[] payload = HostAgreement.payload(value);
    return payload.length == 0
        ? Long.toHexString(value.session()) + ":" + value.sequence()
        : key(payload);
  }

  /** Datagrams of text services begin with the request's name; others stand for themselves. */
  private String key(byte[] payload) {
    String name = DuplicateRequestCache.request(payload);
    return name.equals(names.get(name))
        ? name
        : new String(
            payload, 0, Math.min(payload.length, KEY_BYTES_MAX), StandardCharsets.ISO_8859_1);
  }

  /** The request that a real server gets in a step; empty for none. */
  String of(Step step) {
    return ofSteps.getOrDefault(
        SessionId.ofPacket(step.client(), step.clientPort()) + key(step.payload()), "");
  }

  /** The requests that a message carries or answers; empty for none. */
  String of(Message message) {
    Value value = PaxosLabels.value(message);
    return value == null ? "" : of(value);
  }

  /** The requests in a value, separated by commas; empty for none. */
  String of(Value value) {
    List<Value> parts = value.parts();
    if (parts.size() == 1) {
      return name(parts.getFirst());
    }
    return parts.stream()
        .map(this::name)
        .filter(name -> !name.isEmpty())
        .collect(Collectors.joining(", "));
  }

  /** Also notes the name under the session and sequence, by which violations know a value. */
  private String name(Value value) {
    int place = Long.hashCode(31 * value.session() + value.sequence()) & (RECENT - 1);
    Named known = recent[place];
    if (known != null && known.value.equals(value)) {
      return known.name;
    }
    String name = names.getOrDefault(key(value), ofSegment(value));
    if (!name.isEmpty()) {
      recent[place] = new Named(value, name);
      if (namesBySender) {
        remember(identity(value), name);
        ofSteps.put(SessionId.ofSender(value.session(), value.bytes()) + key(value), name);
      }
      remember(Long.toHexString(value.session()) + ":" + value.sequence(), name);
    }
    return name;
  }

  /** The text, with the name of each known request in place of its session and sequence. */
  String withNames(String text) {
    return SESSION_AND_SEQUENCE
        .matcher(text)
        .replaceAll(id -> Matcher.quoteReplacement(names.getOrDefault(id.group(), id.group())));
  }

  /** Names any value. */
  String describe(Value value) {
    if (value.isNoop()) {
      return PaxosLabels.noop(value);
    }
    if (!of(value).isEmpty()) {
      List<Value> parts = value.parts();
      if (parts.size() == 1) {
        return distinctName(parts.getFirst());
      }
      return parts.stream()
          .filter(part -> !name(part).isEmpty())
          .map(this::distinctName)
          .collect(Collectors.joining(" + "));
    }
    return value.isChange()
        ? "a change of the group"
        : Long.toHexString(value.session()) + ":" + value.sequence();
  }

  /** A result has the name of its request. */
  String describeResult(Value result) {
    String request = of(result);
    return request.isEmpty() ? describe(result) : request;
  }

  /** Values that differ get different names, although they hold the same request. */
  private String distinctName(Value value) {
    String name = name(value);
    List<Form> known = forms.computeIfAbsent(name, _ -> new ArrayList<>(1));
    if (forms.size() > KEPT_MAX) {
      forms.pollFirstEntry();
    }
    Form form = new Form(value.session(), value.sequence(), Arrays.hashCode(value.bytes()));
    for (int i = 0; i < known.size(); i++) {
      if (known.get(i).session == form.session && known.get(i).sequence == form.sequence) {
        return name + copy(i) + (known.get(i).bytesHash == form.bytesHash ? "" : " (altered)");
      }
    }
    known.add(form);
    return name + copy(known.size() - 1);
  }

  private static String copy(int index) {
    return index == 0 ? "" : " (copy " + (index + 1) + ")";
  }
}
