package io.quorate.hosts.process;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.quorate.hosts.step.JoinedDatagrams;
import io.quorate.hosts.step.Revision;
import io.quorate.hosts.step.Step;
import io.quorate.hosts.step.StepReport;
import io.quorate.hosts.step.SteppedServer;
import io.quorate.hosts.stream.Joined;
import io.quorate.hosts.stream.Segment;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Draws steps for a {@link TwinProgram}. Most are what an edge would send after the reports so far.
 * The others come twice or too early, have another seed, or are damaged.
 */
final class DrawnSteps {

  static final Step.Seed SEED = new Step.Seed(1, 2);
  static final long START_NS = 2_000_000_000 * TwinProgram.SECOND_NS;
  static final int CLIENT = 0x0a000001;

  private static final int EDGES = 3;
  private static final byte[] NOTHING = {};

  private final Random random;

  /** Each seed has its own mixture of commands and habits. */
  private final String commands;

  private final boolean hasStreams;
  private final int crowd;
  private final int readPercent;
  private final int leapPercent;

  /** The servers' latest segment for each open connection. */
  private final SortedMap<Long, Segment> open = new TreeMap<>();

  private boolean isStarted;
  private long number;
  private long connections;
  private long nowNs = START_NS;
  private long timerNs;

  DrawnSteps(long seed) {
    random = new Random(new SplittableRandom(seed).nextLong());
    hasStreams = !has(10);
    crowd = has(3) ? Segment.CONNECTIONS_MAX + 2 : oneOf(0, 0, 2, 25);
    String chosen = "1" + drawn("0123456789abnztpgshcr", 1 + random.nextInt(12));
    commands = crowd > Segment.CONNECTIONS_MAX ? chosen.replace("b", "") : chosen;
    readPercent = oneOf(1, 30, 90);
    leapPercent = oneOf(0, 1, 10);
    number = oneOf(0, 1_000);
  }

  int length() {
    return crowd + 400;
  }

  private boolean has(int percent) {
    return random.nextInt(100) < percent;
  }

  private int oneOf(int... choices) {
    return choices[random.nextInt(choices.length)];
  }

  private String drawn(String letters, int count) {
    return random
        .ints(count, 0, letters.length())
        .mapToObj(at -> letters.substring(at, at + 1))
        .collect(Collectors.joining());
  }

  private byte[] request() {
    String padding = has(3) ? ".".repeat(oneOf(1_300, 60_000)) : "";
    String flood = random.nextInt(500) == 0 ? "m" : "";
    return (padding + flood + drawn(commands, oneOf(0, 1, 1, 2, 4))).getBytes(US_ASCII);
  }

  Step next() {
    if (isStarted && hasStreams && connections < crowd) {
      return requestStep(Segment.PORT, opening().encode());
    }
    passTime();
    if (has(isStarted ? 1 : 70)) {
      return Step.start(0, number, nowNs, SEED, hasStreams ? TwinProgram.PORT : 0, Revision.NEWEST);
    }
    if (has(10)) {
      Step.Seed seed = has(10) ? new Step.Seed(1, 3) : SEED;
      return Step.without(Step.Kind.TICK, 0, number + oneOf(0, 1, 1, 1, 2), nowNs, seed);
    }
    if (has(hasStreams ? 10 : 90)) {
      int port = TwinProgram.PORT + (has(10) ? 1 : 0);
      return has(25) ? requestStep(Segment.PORT, datagrams(port)) : requestStep(port, request());
    }
    if (!open.isEmpty() && has(15)) {
      return requestStep(Segment.PORT, joined());
    }
    byte[] segment = segment().encode();
    if (has(3)) {
      segment[oneOf(0, 1, 2, 3, 4, 20, 27, 28, 35, 36, 43)] ^= (byte) oneOf(1, 4, 0x80);
    }
    return requestStep(
        Segment.PORT, has(1) ? Arrays.copyOf(segment, Segment.HEADER_BYTES - 1) : segment);
  }

  private void passTime() {
    if (!has(leapPercent)) {
      nowNs += oneOf(-1_000, 0, 1, 50_000, 4_000_000);
    } else if (has(50) && timerNs > nowNs && timerNs != SteppedServer.NEVER) {
      nowNs = timerNs - oneOf(0, 0, 1);
    } else {
      nowNs += (has(3) ? 11_000 : oneOf(1, 14, 15, 40)) * TwinProgram.SECOND_NS;
    }
  }

  private Step requestStep(int port, byte[] bytes) {
    return new Step(
        Step.Kind.REQUEST,
        0,
        number + 1,
        nowNs,
        SEED,
        CLIENT + random.nextInt(3),
        4_000 + random.nextInt(9),
        port,
        bytes);
  }

  private Segment plain(Segment.Kind kind, long connection) {
    return new Segment(kind, 0, (int) (connection % EDGES), nowNs, connection, 0, 0, 0, NOTHING);
  }

  private Segment opening() {
    return plain(Segment.Kind.OPEN, ++connections);
  }

  private Segment segment() {
    if (open.isEmpty() || has(5)) {
      return opening();
    }
    if (has(8)) {
      Segment.Kind kind =
          List.of(Segment.Kind.OPEN, Segment.Kind.CLOSE, Segment.Kind.BEAT).get(random.nextInt(3));
      return has(3)
          ? Segment.cut(nowNs)
          : plain(kind, random.nextLong(has(50) ? EDGES : connections + 2));
    }
    return dataAfter(List.copyOf(open.values()).get(has(50) ? 0 : random.nextInt(open.size())));
  }

  /** The segments come in the order of their openings, in which the twin in C reads its sockets. */
  private byte[] joined() {
    int edge = List.copyOf(open.values()).get(random.nextInt(open.size())).edge();
    Joined joined = new Joined(edge, oneOf(100, 1_400));
    for (Segment last :
        open.values().stream()
            .sorted(Comparator.comparingLong(Segment::token))
            .limit(100)
            .toList()) {
      if (last.edge() == edge && has(70)) {
        var _ = joined.add(dataAfter(last));
      }
    }
    byte[] datagram = joined.finish();
    if (has(3)) {
      datagram[random.nextInt(3)] ^= (byte) oneOf(1, 4, 0x80);
    }
    return has(5) ? Arrays.copyOf(datagram, random.nextInt(datagram.length + 2)) : datagram;
  }

  private byte[] datagrams(int port) {
    List<JoinedDatagrams.Part> parts = new ArrayList<>();
    for (int left = oneOf(1, 2, 5, 32); left > 0; left--) {
      byte[] payload = drawn(commands, oneOf(0, 1, 1, 2)).getBytes(US_ASCII);
      parts.add(new JoinedDatagrams.Part(CLIENT + random.nextInt(3), 4_000 + left, payload));
    }
    byte[] joined = new JoinedDatagrams(number, port, parts).encode();
    return has(10) ? Arrays.copyOf(joined, random.nextInt(joined.length + 2)) : joined;
  }

  private Segment dataAfter(Segment last) {
    int flags =
        (has(4) ? Segment.END : 0)
            | (has(5) ? Segment.AGAIN : 0)
            | (has(15) ? Segment.MAY_DIFFER : 0);
    return new Segment(
        Segment.Kind.DATA,
        flags,
        last.edge(),
        has(5) ? 0 : nowNs,
        last.connection(),
        last.token(),
        last.offset() + (has(10) ? oneOf(-2, -1, 1) : 0),
        has(readPercent) ? Math.max(0, last.parcel() - oneOf(-1, 0, 0, 0, 1, 30)) : 0,
        (flags & Segment.END) != 0 && has(70) ? NOTHING : request());
  }

  void learn(StepReport report) {
    if (report.state() == StepReport.State.AT_REST) {
      isStarted = true;
      number = report.number();
      timerNs = report.timerNs();
    }
    segmentsOf(report).forEach(this::learn);
  }

  private void learn(Segment segment) {
    if (segment.kind() == Segment.Kind.BEAT) {
      return;
    }
    if (segment.kind() == Segment.Kind.CLOSE || (segment.has(Segment.CLOSED) && has(80))) {
      open.remove(segment.connection());
    } else {
      open.put(segment.connection(), segment);
    }
  }

  static List<Segment> segmentsOf(StepReport report) {
    StepReport.Datagram sent = report.datagram();
    return sent == null ? List.of() : sent.segments();
  }
}
