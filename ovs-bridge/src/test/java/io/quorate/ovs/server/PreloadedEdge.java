package io.quorate.ovs.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.quorate.hosts.step.StepReport;
import io.quorate.hosts.stream.ClientSocket;
import io.quorate.hosts.stream.Joined;
import io.quorate.hosts.stream.Segment;
import io.quorate.hosts.stream.StreamEdge;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.function.BooleanSupplier;

/** A real edge in virtual time, with clients in memory, before some {@link PreloadedServer}s. */
public final class PreloadedEdge implements StreamEdge.Output {

  static final long SECOND_NS = 1_000_000_000;

  /** A server that takes steps. The times count from its start. */
  public interface Stepped {
    List<StepReport> datagram(byte[] bytes, int from, int to, long afterNs) throws IOException;

    List<StepReport> tick(long afterNs) throws IOException;

    default List<StepReport> segment(Segment segment, int from, long afterNs) throws IOException {
      return datagram(segment.encode(), from, Segment.PORT, afterNs);
    }
  }

  private record Ordered(int port, Segment segment) {}

  final List<StreamEdge.Trouble> troubles = new ArrayList<>();

  /** What the servers have sent by UDP. */
  final List<StepReport.Datagram> datagrams = new ArrayList<>();

  /** So many of 100 segments are lost, and so many come late or twice. */
  int harmPercent;

  boolean isCutOff;

  private final List<Stepped> servers;
  private final List<Ordered> log = new ArrayList<>();
  private final Random random = new Random(1);
  private StreamEdge edge;
  private long nowNs;
  private long timerNs;
  private int port = 4_000;

  /** All servers must give the same reports. */
  public PreloadedEdge(Stepped... servers) {
    this.servers = List.of(servers);
    this.edge = start(false);
  }

  private StreamEdge start(boolean isRestarted) {
    return new StreamEdge(
        new StreamEdge.Setup(
            0, PreloadedServer.CLIENT, 1 + nowNs, isRestarted, 1_300, SECOND_NS / 10, _ -> false),
        this,
        Long.MAX_VALUE,
        0,
        32_000);
  }

  void restart() {
    edge = start(true);
  }

  public Client connect(String first) {
    Client client = new Client(++port);
    client.changed = edge.accept(client);
    client.send(first);
    return client;
  }

  /** Gives the servers a datagram from a client's port, and returns the step's last report. */
  StepReport post(int from, int to, String text) throws IOException {
    return run(server -> server.datagram(text.getBytes(ISO_8859_1), from, to, nowNs));
  }

  /** Runs until this holds, which it must within ten minutes of the log's time. */
  public void until(BooleanSupplier holds) throws IOException {
    until(holds, 600 * SECOND_NS);
  }

  void until(BooleanSupplier holds, long limitNs) throws IOException {
    for (long endNs = nowNs + limitNs; !holds.getAsBoolean(); ) {
      if (nowNs >= endNs) {
        throw new AssertionError("it does not happen; the edge has counted " + troubles);
      }
      step(endNs);
    }
  }

  void pass(long spanNs) throws IOException {
    for (long endNs = nowNs + spanNs; nowNs < endNs; ) {
      step(endNs);
    }
  }

  private void step(long endNs) throws IOException {
    edge.pump();
    if (log.isEmpty()) {
      nowNs = Math.clamp(Math.min(edge.dueNs(), timerNs), nowNs + 1, endNs);
      if (nowNs >= timerNs) {
        run(server -> server.tick(nowNs));
      }
      return;
    }
    nowNs += 10_000;
    Ordered next = log.remove(isHarmed() ? random.nextInt(log.size()) : 0);
    if (isHarmed()) {
      log.add(next);
    }
    if (!isHarmed()) {
      run(server -> server.segment(next.segment(), next.port(), nowNs));
    }
  }

  private boolean isHarmed() {
    return random.nextInt(100) < harmPercent;
  }

  private interface StepOf {
    List<StepReport> run(Stepped server) throws IOException;
  }

  private StepReport run(StepOf step) throws IOException {
    List<StepReport> first = step.run(servers.getFirst());
    for (Stepped other : servers.subList(1, servers.size())) {
      List<StepReport> reports = step.run(other);
      if (!Arrays.deepEquals(encoded(first), encoded(reports))) {
        throw new AssertionError(
            "the servers differ: " + Differences.between(lines(first), lines(reports)));
      }
    }
    timerNs = first.getLast().timerNs() - PreloadedServer.START_NS;
    for (StepReport each : first) {
      StepReport.Datagram sent = each.datagram();
      if (sent != null && sent.sourcePort() != Segment.PORT) {
        datagrams.add(sent);
      } else if (sent != null && !isHarmed()) {
        edge.take(Objects.requireNonNull(Segment.decode(sent.payload())));
      }
    }
    return first.getLast();
  }

  private static List<String> lines(List<StepReport> reports) {
    return PreloadedServer.text(reports).lines().toList();
  }

  private static Object[] encoded(List<StepReport> reports) {
    return reports.stream().map(StepReport::encode).toArray();
  }

  @Override
  public long nowNs() {
    return nowNs;
  }

  @Override
  public void order(int address, int from, byte[] segment) {
    if (!isCutOff) {
      Joined.segmentsOf(segment).forEach(each -> log.add(new Ordered(from, each)));
    }
  }

  @Override
  public void count(StreamEdge.Trouble what) {
    troubles.add(what);
  }

  public static final class Client implements ClientSocket {

    public final StringBuilder got = new StringBuilder();

    /** The last of "shutdown", "close" and "reset" that the edge has called. */
    String ending = "";

    private final int port;
    private Runnable changed = () -> {};
    private ByteBuffer unread = ByteBuffer.allocate(0);
    private int afterUnread;
    private boolean isReading = true;
    private boolean hasLeft;

    private Client(int port) {
      this.port = port;
    }

    /** Only when all that it has sent before is read. */
    void send(String text) {
      unread = ByteBuffer.wrap(text.getBytes(ISO_8859_1));
      changed.run();
    }

    /** {@code how} is {@link #END} or {@link #BROKEN}. */
    void end(int how) {
      afterUnread = how;
      changed.run();
    }

    /** Closes the client's socket, whose kernel then answers any bytes with a reset. */
    void leave() {
      hasLeft = true;
      end(END);
    }

    void setReading(boolean on) {
      isReading = on;
      changed.run();
    }

    int unread() {
      return unread.remaining();
    }

    boolean isClosed() {
      return ending.equals("close");
    }

    @Override
    public int address() {
      return PreloadedServer.CLIENT;
    }

    @Override
    public int port() {
      return port;
    }

    @Override
    public int read(byte[] to) {
      int count = Math.min(to.length, unread.remaining());
      unread.get(to, 0, count);
      return count == 0 ? afterUnread : count;
    }

    @Override
    public int write(byte[] bytes, int from) {
      if (hasLeft && from < bytes.length) {
        afterUnread = BROKEN;
        return BROKEN;
      }
      int count = isReading ? bytes.length - from : 0;
      got.append(new String(bytes, from, count, ISO_8859_1));
      return count;
    }

    @Override
    public boolean isBroken() {
      return afterUnread == BROKEN;
    }

    @Override
    public void shutdownOutput() {
      ending = "shutdown";
    }

    @Override
    public void close() {
      ending = "close";
    }

    @Override
    public void reset() {
      ending = "reset";
    }
  }
}
