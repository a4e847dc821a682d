package io.quorate.hosts.qualify;

import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.hosts.process.LibraryLines;
import io.quorate.hosts.step.Step;
import io.quorate.hosts.step.StepReport.Datagram;
import io.quorate.hosts.stream.Segment;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What one copy of a server has got and sent. In both directions, a datagram's {@code address} and
 * {@code port} are the client's, and its {@code sourcePort} is the server's.
 */
public final class Transcript {

  private static final long BYTES_MAX = 64 << 20;

  /** About what an entry takes beside its payload. */
  private static final int ENTRY_BYTES = 128;

  private static final int EXCERPT_BYTES = 40;

  /** A request, or without one a tick. */
  record Input(long timeNs, @Nullable Request request) {}

  /**
   * @param number counts the requests from 1
   * @param outputsBefore how many datagrams the server had sent when it got this one
   */
  record Request(int number, long timeNs, int outputsBefore, Datagram datagram) {
    String describe() {
      Segment segment = segmentOf(datagram);
      if (segment != null && segment.kind() == Segment.Kind.OPEN) {
        return "a new connection";
      }
      return (segmentOf(datagram) == null ? "request " + number : "the input")
          + " "
          + quoted(datagram, EXCERPT_BYTES);
    }
  }

  /**
   * @param inputs how many the server had got when it sent this
   * @param requests how many of those were requests
   * @param latest the latest request from the socket to which it goes
   * @param sameId the latest of those that begins with the same two bytes
   */
  record Output(
      int inputs,
      int requests,
      @Nullable Request latest,
      @Nullable Request sameId,
      Datagram datagram) {}

  /** A client's socket, with the first two bytes of a datagram or without. */
  record Talk(int address, int port, int id) {
    static Talk of(Datagram datagram, boolean withId) {
      byte[] bytes = datagram.payload();
      int id = withId && bytes.length >= 2 ? (bytes[0] & 0xff) << 8 | (bytes[1] & 0xff) : -1;
      return new Talk(datagram.address(), datagram.port(), id);
    }
  }

  final Conditions conditions;
  final long startNs;
  final List<Input> inputs = new ArrayList<>();
  final List<Request> requests = new ArrayList<>();
  final List<Output> outputs = new ArrayList<>();

  private final Map<Talk, Request> latest = new LinkedHashMap<>();
  private long nowNs;
  private long bytes;
  private int signs;
  private List<String> libraryLines = List.of();

  public Transcript(Conditions conditions, long startNs) {
    this.conditions = conditions;
    this.startNs = startNs;
    this.nowNs = startNs;
  }

  static String socket(Datagram of) {
    return Ipv4Address.format(of.address()) + ":" + of.port();
  }

  /** Null unless the datagram carries a part of a connection. */
  static @Nullable Segment segmentOf(Datagram datagram) {
    return datagram.sourcePort() == Segment.PORT ? Segment.decode(datagram.payload()) : null;
  }

  /** The bytes that the client or the server has written. */
  static byte[] contentOf(Datagram datagram) {
    Segment segment = segmentOf(datagram);
    return segment == null ? datagram.payload() : segment.bytes();
  }

  /** False for a segment that only opens, acknowledges or ends. */
  static boolean hasContent(Datagram datagram) {
    return segmentOf(datagram) == null || contentOf(datagram).length > 0;
  }

  /** False also for a greeting, which the server sends before it has any input. */
  static boolean isReply(Datagram datagram) {
    Segment segment = segmentOf(datagram);
    return segment == null || (segment.bytes().length > 0 && segment.offset() > 0);
  }

  static String quoted(Datagram datagram, int bytesMax) {
    byte[] content = contentOf(datagram);
    int length = Math.min(content.length, bytesMax);
    String text =
        new String(content, 0, length, StandardCharsets.ISO_8859_1).replaceAll("[^ -~]", ".");
    return "'" + text + (length < content.length ? "'..." : "'");
  }

  boolean hasConnections() {
    return requests.stream().anyMatch(each -> segmentOf(each.datagram()) != null);
  }

  /** The lab's servers keep no secrets, and fixed seeds make its experiments repeatable. */
  private Step.Seed seed() {
    return new Step.Seed(conditions.seed(), ~conditions.seed());
  }

  /** The first step of a copy under the library. */
  public Step start(int host, int tcpPort, int revision) {
    return Step.start(host, 0, startNs, seed(), tcpPort, revision);
  }

  /** As {@link #got}, and returns the step for a copy under the library. */
  public Step nextStep(int host, long timeNs, @Nullable Datagram request) {
    if (request != null && request.payload().length > Step.PAYLOAD_BYTES_MAX) {
      throw new LabFailure(
          LabFailure.Kind.UNFINISHED,
          "in deterministic mode a request has at most " + Step.PAYLOAD_BYTES_MAX + " bytes");
    }
    got(timeNs, request);
    return request == null
        ? Step.without(Step.Kind.TICK, host, inputs.size(), nowNs, seed())
        : new Step(
            Step.Kind.REQUEST,
            host,
            inputs.size(),
            nowNs,
            seed(),
            request.address(),
            request.port(),
            request.sourcePort(),
            request.payload());
  }

  /** The server's time at its latest input. */
  public long nowNs() {
    return nowNs;
  }

  /** Adds a request, or without one a tick, which only a server under the library notices. */
  public void got(long timeNs, @Nullable Datagram datagram) {
    nowNs = Math.max(nowNs, timeNs);
    if (datagram != null) {
      count(datagram.payload().length);
      Request request = new Request(requests.size() + 1, nowNs, outputs.size(), datagram);
      requests.add(request);
      inputs.add(new Input(nowNs, request));
      if (hasContent(datagram) || !latest.containsKey(Talk.of(datagram, false))) {
        latest.put(Talk.of(datagram, false), request);
        latest.put(Talk.of(datagram, true), request);
      }
    } else if (conditions.underLibrary()) {
      count(0);
      inputs.add(new Input(nowNs, null));
    }
  }

  public void sent(Datagram datagram) {
    count(datagram.payload().length);
    outputs.add(
        new Output(
            inputs.size(),
            requests.size(),
            latest.get(Talk.of(datagram, false)),
            latest.get(Talk.of(datagram, true)),
            datagram));
  }

  /** What the server has sent, but for the first so many datagrams. */
  public List<Datagram> sentAfter(int count) {
    return outputs.subList(count, outputs.size()).stream().map(Output::datagram).toList();
  }

  /** Adds signs, as a {@code StepReport} has them. */
  public void showed(int more) {
    signs |= more;
  }

  int signs() {
    return signs;
  }

  boolean hasShown(int sign) {
    return (signs & sign) != 0;
  }

  /** Keeps what the library has printed about this copy. */
  public void warned(List<String> lines) {
    libraryLines = List.copyOf(lines);
  }

  /**
   * The first warning in the server's output, printed by deterministic mode, that copies of the
   * server may diverge even though their replies are equal. Empty if there is none.
   */
  String warning() {
    return libraryLines.stream().filter(each -> !isNote(each)).findFirst().orElse("");
  }

  /** The harmless messages that deterministic mode has printed into the server's output. */
  List<String> notes() {
    return libraryLines.stream().filter(Transcript::isNote).toList();
  }

  private static boolean isNote(String line) {
    return LibraryLines.isAlikeOnAllHosts(line)
        || line.startsWith(LibraryLines.RANDOM_ADDRESSES)
        || line.startsWith(LibraryLines.SLOW_START);
  }

  /** Under the library, the request in whose step a datagram was sent; null for a tick. */
  @Nullable Request causeOf(Output output) {
    return output.inputs() == 0 ? null : inputs.get(output.inputs() - 1).request();
  }

  /** True if every reply begins like one of its socket's requests, as in DNS. */
  boolean hasIds() {
    return !hasConnections()
        && outputs.stream().allMatch(each -> each.latest() == null || each.sameId() != null);
  }

  private void count(int payloadBytes) {
    bytes += ENTRY_BYTES + payloadBytes;
    if (bytes > BYTES_MAX) {
      throw new LabFailure(
          LabFailure.Kind.UNFINISHED,
          "one copy's datagrams exceed " + (BYTES_MAX >> 20) + " MiB; let the client do less");
    }
  }
}
