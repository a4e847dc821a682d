package io.quorate.ovs.server;

import static io.quorate.ovs.server.PreloadedEdge.SECOND_NS;
import static io.quorate.ovs.server.PreloadedServer.SOURCES;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.hosts.process.PreloadedLibrary;
import io.quorate.hosts.stream.ClientSocket;
import io.quorate.hosts.stream.Segment;
import io.quorate.hosts.stream.StreamEdge.Trouble;
import io.quorate.ovs.Live;
import io.quorate.ovs.server.PreloadedEdge.Client;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code streams.c} around {@code streams.py} and Redis. Two copies get each step. */
@Live(programs = {"cc", "unshare", "nsenter", "redis-server"})
class PreloadedStreamsTest {

  private static final String PYTHON =
      "/usr/bin/python3 -S " + PreloadedServer.SCRIPTS + "/streams.py";

  private static final String REDIS = "exec redis-server --port 7000 --protected-mode no --save ''";

  /** Many windows, and more than the sockets' buffers hold. */
  private static final String LONG =
      IntStream.range(0, 100_000).mapToObj(Integer::toString).collect(Collectors.joining(" "));

  @TempDir private Path folder;

  private final List<PreloadedServer> started = new ArrayList<>();

  int revision() {
    return PreloadedLibrary.newestRevision();
  }

  private PreloadedEdge edge(String command) throws IOException {
    for (String piece : List.of("PIECE=7; ", "PIECE=3000; ")) {
      started.add(
          new PreloadedServer("export " + piece + command, 1, folder.resolve("output"))
              .revision(revision()));
    }
    return new PreloadedEdge(started.get(0).startWithStreams(), started.get(1).startWithStreams());
  }

  @AfterEach
  void stop() {
    started.forEach(PreloadedServer::close);
  }

  /** All that the server sends until it closes. */
  private static String whole(PreloadedEdge edge, String request) throws IOException {
    Client client = edge.connect(request);
    client.end(ClientSocket.END);
    edge.until(client::isClosed);
    return client.got.toString();
  }

  @ParameterizedTest
  @ValueSource(strings = {"threads", "fork"})
  void aServerWithBlockingCallsGetsAndSendsEachByteOnceThroughABadLog(String way)
      throws IOException {
    PreloadedEdge edge = edge(PYTHON + " " + way);
    edge.harmPercent = 5;

    assertThat(whole(edge, "echo\n" + LONG)).isEqualTo(LONG);
    assertThat(whole(edge, "whole " + LONG.length() + "\n" + LONG)).isEqualTo(LONG);
    assertThat(whole(edge, "file 500000\n")).isEqualTo("x".repeat(500_000));
    assertThat(whole(edge, "pieces\n")).as("in other writes").isEqualTo("abc".repeat(2_000));
    assertThat(edge.troubles).containsOnly(Trouble.TIMED_OUT);
  }

  @Test
  void aClientOrAServerThatDoesNotReadHoldsUpOnlyItsOwnConnection() throws IOException {
    PreloadedEdge edge = edge(PYTHON);
    Client deaf = edge.connect("echo\n" + LONG);
    deaf.setReading(false);
    Client early = edge.connect("nap 5\n" + LONG);
    edge.pass(SECOND_NS);

    assertThat(whole(edge, "echo\nhello")).isEqualTo("hello");
    assertThat(List.of(deaf, early)).allMatch(each -> each.unread() > 0 && each.got.isEmpty());
    deaf.setReading(true);
    edge.until(() -> LONG.contentEquals(deaf.got) && LONG.contentEquals(early.got));
  }

  @Test
  void aClientThatBreaksIsNoticedAlsoWhileTheEdgeDoesNotReadFromIt() throws IOException {
    PreloadedEdge edge = edge(PYTHON);
    List<Client> clients = List.of(edge.connect("nap 9999\n"), edge.connect("nap 9999\n" + LONG));
    clients.forEach(each -> each.end(ClientSocket.END));
    edge.pass(SECOND_NS);
    clients.forEach(each -> each.end(ClientSocket.BROKEN));

    edge.until(() -> clients.stream().allMatch(each -> each.ending.equals("reset")));
  }

  @Test
  void aPlainServerInCReadsThroughStdioAndLetsClientsWait() throws IOException {
    Path program = folder.resolve("lines");
    var _ = PreloadedServer.shell("cc -o %s %s/lines.c".formatted(program, SOURCES));
    PreloadedEdge edge = edge("exec " + program);
    List<Client> clients = Stream.generate(() -> edge.connect("one\ntwo\n")).limit(9).toList();
    edge.pass(SECOND_NS);
    assertThat(clients.getFirst().got).hasToString("1 one\n2 two\n");

    clients.getFirst().end(ClientSocket.BROKEN);
    clients.subList(1, 9).forEach(each -> each.end(ClientSocket.END));
    edge.until(clients.getLast()::isClosed);

    assertThat(clients.getLast().got).hasToString("17 one\n18 two\nbye\n");
  }

  @Test
  void aServerThatHasEndedItsOutputStillReads() throws IOException {
    PreloadedEdge edge = edge(PYTHON + " six");
    Client client = edge.connect("deaf\n");
    edge.until(() -> client.ending.equals("shutdown"));
    client.send("this");
    client.end(ClientSocket.END);
    edge.until(client::isClosed);

    assertThat(folder.resolve("output")).content().contains("heard this");
    assertThat(whole(edge, "names\n"))
        .isEqualTo(
            "('AF_INET6', ('::ffff:10.0.0.100', 7000), ('::ffff:10.0.0.1', 4002),"
                + " ('::ffff:10.0.0.1', 4002))");
  }

  @Test
  void redisAgreesWithItselfOnChanceTimeAndItsOwnFigures() throws IOException {
    PreloadedEdge edge = edge(REDIS + " --dir " + folder);
    Client waiting = edge.connect("BLPOP list 0\r\nBLPOP list 7\r\n");
    String members = LONG.substring(0, 9_999);

    assertThat(
            whole(edge, "SADD s " + members + "\r\nSPOP s 9\r\nRANDOMKEY\r\nTIME\r\nHELLO 3\r\n"))
        .contains("*9\r\n", "2000000000");
    assertThat(
            whole(
                edge,
                "SET k v PX 900\r\nRPUSH list x\r\nEVAL 'return math.random(99)' 0\r\nBGSAVE\r\n"))
        .startsWith("+OK\r\n:1\r\n:");
    edge.until(() -> waiting.got.toString().endsWith("x\r\n*-1\r\n"));
    assertThat(whole(edge, "GET k\r\nINFO everything\r\nCLIENT LIST\r\n"))
        .startsWith("$-1\r\n")
        .contains("used_memory_rss:", "rdb_saves:1", "addr=10.0.0.1:4001 laddr=10.0.0.100:7000");
  }

  @Test
  void theServerLosesTheConnectionsOfAnEdgeThatRestartsOrFallsSilent() throws IOException {
    PreloadedEdge edge = edge(REDIS + " --hz 1");
    Client former = edge.connect("SUBSCRIBE a\r\n");
    edge.pass(60 * SECOND_NS);
    assertThat(whole(edge, "PUBLISH a 1\r\n")).as("however idle").isEqualTo(":1\r\n");
    assertThat(former.got).endsWith("a\r\n$1\r\n1\r\n");

    edge.restart();
    Client cutOff = edge.connect("SUBSCRIBE a\r\n");
    edge.pass(SECOND_NS);
    assertThat(whole(edge, "PUBLISH a 2\r\n")).isEqualTo(":1\r\n");

    edge.isCutOff = true;
    edge.pass(40 * SECOND_NS);
    edge.isCutOff = false;
    assertThat(whole(edge, "PUBLISH a 3\r\n")).isEqualTo(":0\r\n");
    edge.until(() -> cutOff.ending.equals("reset"));
  }

  @Test
  void outputThatIsTooMuchForOneStepIsFetched() throws IOException {
    PreloadedEdge edge = edge(REDIS);
    List<Client> all = Stream.generate(() -> edge.connect("SUBSCRIBE a\r\n")).limit(30).toList();
    edge.until(() -> all.stream().noneMatch(each -> each.got.isEmpty()));
    String message = "x".repeat(60_000);

    assertThat(whole(edge, "PUBLISH a " + message + "\r\n")).isEqualTo(":30\r\n");
    edge.pass(SECOND_NS / 100);

    assertThat(all).allMatch(each -> each.got.toString().endsWith(message + "\r\n"));
    assertThat(edge.troubles).isEmpty();
  }

  @Test
  void connectionsBeyondTheLimitAreRefusedAndACutResetsTheRest() throws IOException {
    PreloadedEdge edge = edge("ulimit -Sn 1024; " + REDIS);
    List<Client> clients =
        Stream.generate(() -> edge.connect("PING\r\n")).limit(Segment.CONNECTIONS_MAX + 1).toList();
    edge.until(() -> clients.stream().filter(each -> each.got.isEmpty()).count() == 1);
    assertThat(edge.troubles).containsOnlyOnce(Trouble.REFUSED);

    edge.order(0, 1, Segment.cut(1).encode());
    edge.until(() -> clients.stream().allMatch(each -> each.ending.equals("reset")));
    assertThat(whole(edge, "INFO clients\r\n")).contains("connected_clients:1\r\n");
  }
}
