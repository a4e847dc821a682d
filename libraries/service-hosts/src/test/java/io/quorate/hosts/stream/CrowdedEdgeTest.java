package io.quorate.hosts.stream;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** An edge and a server, joined by a path of 10 MB a second, on which a crowd asks for much. */
final class CrowdedEdgeTest implements StreamEdge.Output {

  private static final long MS = 1_000_000;
  private static final long PATIENCE_NS = 300 * MS;
  private static final long BYTE_NS = 100;
  private static final int CROWD = 600;
  private static final byte[] LONG_ANSWER = new byte[150_000];
  private static final byte LITTLE = 1;
  private static final byte MUCH = 2;

  private record Answer(long dueNs, Segment segment) {}

  /** It stops reading when its buffers are full. */
  private final class Client implements ClientSocket {
    private final Runnable wake;
    private int room = 100_000;
    private byte request;
    private int got;

    Client() {
      wake = edge.accept(this);
    }

    void ask(byte what) {
      request = what;
      wake.run();
    }

    @Override
    public int read(byte[] to) {
      to[0] = request;
      request = 0;
      return to[0] == 0 ? 0 : 1;
    }

    @Override
    public int write(byte[] bytes, int from) {
      int count = Math.min(bytes.length - from, room - got);
      got += count;
      return count;
    }

    @Override
    public int address() {
      return 1;
    }

    @Override
    public int port() {
      return 1;
    }

    @Override
    public boolean isBroken() {
      return false;
    }

    @Override
    public void shutdownOutput() {
      throw new AssertionError("the server ends no connection");
    }

    @Override
    public void close() {
      shutdownOutput();
    }

    @Override
    public void reset() {
      shutdownOutput();
    }
  }

  private final ArrayDeque<Answer> path = new ArrayDeque<>();
  private final ServerStreams servers =
      new ServerStreams((_, _, segment) -> carry(segment.with(Segment.JOINS)));
  private final ServerStreams.Program program =
      (from, bytes) -> from.send(bytes[0] == MUCH ? LONG_ANSWER : bytes);
  private final StreamEdge.Setup setup =
      new StreamEdge.Setup(0, 1, 1, false, 1_000, PATIENCE_NS, _ -> false);
  private StreamEdge edge = new StreamEdge(setup, this, Long.MAX_VALUE, 1_400, 0);
  private long nowNs;
  private long steps;

  @Override
  public long nowNs() {
    return nowNs;
  }

  @Override
  public void order(int address, int port, byte[] datagram) {
    steps++;
    Joined.segmentsOf(datagram)
        .forEach(each -> servers.take(each, address, port, steps, nowNs, program));
    servers.finishStep(nowNs, program);
  }

  @Override
  public void count(StreamEdge.Trouble what) {
    assertThat(what).isEqualTo(StreamEdge.Trouble.TIMED_OUT);
  }

  private void carry(Segment segment) {
    long freeNs = path.isEmpty() ? nowNs : Math.max(nowNs, path.getLast().dueNs());
    path.add(
        new Answer(freeNs + BYTE_NS * (Segment.HEADER_BYTES + segment.bytes().length), segment));
  }

  private void pass(long ms) {
    for (long endNs = nowNs + ms * MS; nowNs < endNs; nowNs += MS) {
      while (!path.isEmpty() && path.element().dueNs() <= nowNs) {
        edge.take(path.remove().segment());
      }
      edge.pump();
    }
  }

  private List<Client> connect(int count) {
    List<Client> clients = IntStream.range(0, count).mapToObj(_ -> new Client()).toList();
    pass(50);
    return clients;
  }

  private long waitMs(Client client) {
    int before = client.got;
    long askedNs = nowNs;
    client.ask(LITTLE);
    while (client.got == before && nowNs - askedNs < 60_000 * MS) {
      pass(1);
    }
    return (nowNs - askedNs) / MS;
  }

  /** The crowd's first windows alone take four seconds, and those of a full pace nearly one. */
  @Test
  void aQuietClientPassesACrowdThatStillGetsAll() {
    Client quiet = connect(1).getFirst();
    assertThat(waitMs(quiet)).isLessThan(5);
    List<Client> crowd = connect(CROWD);

    crowd.subList(0, CROWD / 2).forEach(each -> each.ask(MUCH));
    quiet.ask(LITTLE);
    crowd.subList(CROWD / 2, CROWD).forEach(each -> each.ask(MUCH));
    assertThat(waitMs(quiet)).isLessThan(1_200);
    for (int round = 0; round < 20; round++) {
      assertThat(waitMs(quiet)).isLessThan(200);
      assertThat(waitMs(new Client())).isLessThan(400);
    }
    assertThat(crowd).anyMatch(each -> each.got < each.room);

    for (Client each : crowd) {
      each.room = Integer.MAX_VALUE;
      each.wake.run();
    }
    pass(15_000);
    assertThat(crowd).allMatch(each -> each.got == LONG_ANSWER.length);
  }

  @Test
  void aCrowdSendsNoMoreAtOnceThanTheLeaderCanOrder() {
    edge = new StreamEdge(setup, this, 4, 0, 0);
    List<Client> crowd = connect(20);
    long before = steps;

    crowd.forEach(each -> each.ask(LITTLE));
    edge.pump();

    assertThat(steps - before).isEqualTo(4);
    pass(50);
    assertThat(crowd).allMatch(each -> each.got == 1);
  }

  @Test
  void anEntryWaitsLongerWhileSegmentsQueueAnyway() {
    List<Client> clients = connect(10);
    clients.forEach(each -> each.ask(LITTLE));
    edge.pump();
    nowNs += 20 * MS;
    pass(1);

    for (Client each : clients) {
      each.ask(LITTLE);
      edge.pump();
    }

    assertThat(edge.dueNs()).isEqualTo(nowNs + 4 * MS);
  }

  @Test
  void onlyTheThirdClientWaitsForOthersAndNotForLong() {
    List<Client> clients = connect(10);
    long before = steps;
    for (Client each : clients) {
      each.ask(LITTLE);
      edge.pump();
    }
    assertThat(steps - before).isEqualTo(2);

    assertThat(edge.dueNs()).isEqualTo(nowNs + MS);
    nowNs += MS;
    edge.pump();
    assertThat(steps - before).isEqualTo(3);
    pass(5);
    assertThat(clients).allMatch(each -> each.got == 1);
  }

  @Test
  void aLatecomerPassesACrowdThatSeemedQuiet() {
    List<Client> crowd = connect(CROWD);
    crowd.forEach(each -> each.ask(LITTLE));
    Client quiet = connect(1).getFirst();
    assertThat(waitMs(quiet)).isLessThan(5);

    crowd.forEach(each -> each.ask(MUCH));
    assertThat(waitMs(quiet)).isLessThan(1_200);
    assertThat(waitMs(quiet)).isLessThan(200);
  }

  @Test
  void aLateOpeningOfAFormerEdgeBelongsToNoNewClient() {
    servers.take(Segment.of(Segment.Kind.OPEN, 0, 0, 1, 50, 0), 1, 7, ++steps, nowNs, program);
    servers.finishStep(nowNs, program);
    pass(5);
    servers.take(Segment.of(Segment.Kind.OPEN, 0, 0, 1, 51, 0), 1, 7, ++steps, nowNs, program);

    new Client();
    edge.pump();

    assertThat(path)
        .anyMatch(
            each -> each.segment().kind() == Segment.Kind.DATA && each.segment().connection() > 51);
  }
}
