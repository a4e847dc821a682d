package io.quorate.operations.server;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.fixture.OutsideTmp;
import io.quorate.fixture.Patience;
import io.quorate.hosts.driver.HostEvent.Kind;
import io.quorate.hosts.driver.HostSetup;
import io.quorate.hosts.supervision.HostStatus;
import io.quorate.hosts.supervision.HostStatus.State;
import io.quorate.ovs.Live;
import io.quorate.ovs.launch.FabricProcesses;
import io.quorate.ovs.port.NetworkNamespace;
import io.quorate.ovs.port.PortKind;
import io.quorate.ovs.run.TestFabric;
import io.quorate.ovs.server.HostOptions;
import io.quorate.ovs.server.ServerRequest;
import io.quorate.ovs.switchprocess.LaunchOptions;
import io.quorate.ovs.switchprocess.SwitchRequest;
import io.quorate.ovs.topology.LinkMode;
import io.quorate.ovs.topology.RunFile;
import io.quorate.ovs.topology.RunningProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Servers with the habits of those that people run, on a live fabric with three hosts. */
@Live(openVSwitch = true, programs = "python3")
final class OrdinaryServersLiveTest {

  private static final String FABRIC =
      """
      fabric: habits
      service: {ip: 10.0.0.100, port: 7000}
      paxos: {members: [S1, S2, S3], heartbeat: 50 ticks, election: 600..900 ticks}
      switches: [S1, S2, S3]
      hosts:
        - {client: c1, on: S1}
        - {service-host: h1, on: S1}
        - {service-host: h2, on: S2}
        - {service-host: h3, on: S3}
      links: [{between: [S1, S2]}, {between: [S2, S3]}, {between: [S1, S3]}]
      """;

  private static final Path SERVER =
      TestFabric.SHIPPED.resolveSibling("ovs-bridge/src/test/python/habits.py").toAbsolutePath();
  private static final List<String> HOSTS = List.of("h1", "h2", "h3");

  @TempDir(factory = OutsideTmp.class)
  private Path folder;

  private @Nullable TestFabric started;
  private final List<DatagramSocket> sockets = new ArrayList<>();
  private int requests;
  private boolean isDeterministic;
  private @Nullable String mayDiffer;

  /**
   * The command has several parts. Outside deterministic mode, it gives each host a working
   * directory that outlasts it, as a server of {@code attach --own-servers} may have.
   */
  private TestFabric start(String habits) throws IOException {
    String enter =
        isDeterministic
            ? "mkdir -p %2$s; cp -r %1$s/$HOST_NAME/. %2$s 2>&-; cd %2$s"
            : "mount --bind %1$s %1$s; mount -o remount,bind,rw %1$s; mkdir -p %1$s/$HOST_NAME; cd %1$s/$HOST_NAME";
    return startCommand(
        (enter + " && python3 %3$s %4$s").formatted(folder, inTmp(), SERVER, habits));
  }

  private Path inTmp() {
    return Path.of("/tmp").resolve(folder.getFileName());
  }

  private TestFabric startCommand(String command) throws IOException {
    HostOptions hosts =
        new HostOptions(
            null, HostSetup.LOG_BYTES_MIN, null, null, false, mayDiffer, isDeterministic, false);
    LaunchOptions options = new LaunchOptions(PortKind.FFM, 1, false).withHosts(hosts);
    Path file = Files.writeString(folder.resolve("habits.yaml"), FABRIC);
    started =
        new TestFabric(file.toString(), LinkMode.DIRECT, options.withServer(command), _ -> {});
    return started;
  }

  @AfterEach
  void stop() throws IOException {
    sockets.forEach(DatagramSocket::close);
    if (started != null) {
      started.close();
    }
  }

  private DatagramSocket client(TestFabric of) {
    sockets.add(NetworkNamespace.callIn(of.live.hostNamespace("c1"), () -> open("10.0.0.100")));
    return sockets.getLast();
  }

  private static DatagramSocket open(String address) {
    try {
      DatagramSocket socket = new DatagramSocket();
      socket.setSoTimeout(Patience.LIMIT_MS);
      socket.connect(InetAddress.ofLiteral(address), 7000);
      return socket;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void send(DatagramSocket client, String verb) throws IOException {
    byte[] request = (requests++ + " " + verb).getBytes(US_ASCII);
    client.send(new DatagramPacket(request, request.length));
  }

  /** The next datagram, without its id. */
  private static String receive(DatagramSocket client) throws IOException {
    DatagramPacket packet = new DatagramPacket(new byte[999], 999);
    client.receive(packet);
    return new String(packet.getData(), 0, packet.getLength(), US_ASCII).split(" ", 2)[1];
  }

  private String ask(DatagramSocket client, String verb) throws IOException {
    send(client, verb);
    return receive(client);
  }

  private static HostStatus status(TestFabric of, String host) {
    return FabricProcesses.hosts(of.processes.answering().values(), 0).stream()
        .filter(each -> each.name().equals(host))
        .findFirst()
        .orElseThrow();
  }

  private static long count(TestFabric of, Kind kind) {
    return of.processes.notes(0).events().stream().filter(each -> each.kind() == kind).count();
  }

  private static long failedProofs(TestFabric of) {
    return count(of, Kind.UNPROVEN) + count(of, Kind.IN_DOUBT);
  }

  /** Kills the server as a crash would, so that Quorate starts the next. */
  private static void crash(TestFabric of, String host) {
    assertThat(new ServerRequest.Faults(host, true, false).send(of.live.runDirectory())).isEmpty();
    Patience.until(host + " is not down", () -> status(of, host).state() == State.DOWN);
    assertThat(new ServerRequest.Faults(host, false, false).send(of.live.runDirectory())).isEmpty();
  }

  @Tag("long")
  @Test
  void aWriteThatCannotBeRepeatedStaysAndTheCauseIsNamed() throws IOException {
    TestFabric fabric = start("");
    DatagramSocket client = client(fabric);
    Path expiry = folder.resolve("expired");
    assertThat(ask(client, "until " + expiry)).isEqualTo("done");
    // Two hosts are enough for that answer, and the third must not find the write expired.
    for (String host : HOSTS) {
      Path accepted = folder.resolve(host).resolve("accepted");
      Patience.until(host + " has not accepted the write", () -> Files.exists(accepted));
    }
    Files.createFile(expiry);

    List.of("h1", "h2").forEach(host -> crash(fabric, host));
    Patience.until("two hosts are not kept out", () -> count(fabric, Kind.KEPT_OUT) == 2);

    // One host is no majority, so only a client on that host gets an answer.
    DatagramSocket local =
        NetworkNamespace.callIn(
            fabric.live.hostNamespace("h3"),
            () -> open(Ipv4Address.format(fabric.live.fabric().host("h3").ipv4())));
    sockets.add(local);
    assertThat(ask(local, "get")).isEqualTo("1");
    assertThat(String.join("\n", fabric.processes.describe()))
        .contains(
            "h1 is kept out (answered request 1 of",
            "not deterministic",
            "|0 expired|",
            "|0 done|",
            "^^");

    fabric.processes.tell("S1", new SwitchRequest.Trust("h1"));
    Patience.until("h1 does not count", () -> status(fabric, "h1").hasAll());
  }

  @Tag("long")
  @Test
  void aSilentRequestDoesNotExcuseAWriteThatCannotBeRepeated() throws IOException {
    TestFabric fabric = start("");
    DatagramSocket client = client(fabric);
    Path expiry = folder.resolve("expired");
    requests = 100; // All requests begin with the same two bytes, so the switches see no ids.
    assertThat(ask(client, "get")).isEqualTo("0");
    send(client, "quiet");
    assertThat(ask(client, "until " + expiry)).isEqualTo("done");
    Files.createFile(expiry); // A slow host may refuse the write even now, and must not answer.

    crash(fabric, "h1");
    Patience.until("h1 is not judged", () -> failedProofs(fabric) + count(fabric, Kind.BACK) > 0);

    assertThat(count(fabric, Kind.BACK)).isZero();
    assertThat(ask(client, "get")).isEqualTo("2");
  }

  @Tag("long")
  @Test
  void repliesThatMayDifferHideNoRefusedWrite() throws IOException {
    mayDiffer = "list stats";
    TestFabric fabric = start("");
    for (String host : HOSTS) {
      Files.writeString(folder.resolve(host).resolve("stats"), host.equals("h2") ? "busy" : "idle");
    }
    Files.createFile(folder.resolve("h2/expired"));
    requests = 10_000; // All requests begin with the same two bytes, so the switches see no ids.
    for (int asked = 0; asked < 100; asked++) {
      assertThat(ask(client(fabric), "list stats")).isEqualTo("first");
    }

    DatagramSocket writer = client(fabric);
    assertThat(ask(writer, "get")).isEqualTo("0");
    send(writer, "quiet");
    send(writer, "until expired");

    Patience.until("no host is judged", () -> failedProofs(fabric) > 0);
    assertThat(fabric.processes.notes(0).events())
        .anyMatch(each -> each.text().contains("until expired"));
  }

  @Tag("long")
  @Test
  void aWorkerThatIsReplacedBehindAKeptSocketIsFedAgain() throws IOException {
    TestFabric fabric = start("master");
    DatagramSocket client = client(fabric);
    assertThat(ask(client, "add")).isEqualTo("done");

    for (String host : HOSTS) {
      Path facts = RunFile.SERVERS.in(fabric.live.runDirectory()).resolve(host + ".json");
      String worker = Files.readString(folder.resolve(host).resolve("worker"));
      Patience.until(
          "the worker is not known",
          () -> read(facts).matches("(?s).*\"pid\": ?" + worker + "\\b.*"));
      ProcessHandle.of(Long.parseLong(worker)).orElseThrow().destroy();
      Patience.until(host + " is not back", () -> count(fabric, Kind.BACK) > HOSTS.indexOf(host));
    }

    assertThat(ask(client, "get")).isEqualTo("1");
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Tag("long")
  @Test
  void aRequestThatWaitsInAConnectedSocketRunsOnce() throws IOException {
    TestFabric fabric = start("connected");
    DatagramSocket client = client(fabric);
    ask(client, "add");

    send(client, "slow 3");
    send(client, "add");

    assertThat(List.of(receive(client), receive(client))).containsOnly("done");
    assertThat(ask(client, "get")).isEqualTo("2");
    assertThat(count(fabric, Kind.MISSED) + count(fabric, Kind.CONTRADICTED)).isZero();
  }

  @Tag("long")
  @ParameterizedTest
  @ValueSource(strings = {"journal", "journal header"})
  void aServerThatStartsFromItsJournalIsKeptOutAlthoughItsRepliesAreTheSame(String habits)
      throws IOException {
    TestFabric fabric = start(habits);
    // Only what a server writes once it has been seen to listen counts as its state.
    Path facts = fabric.live.runDirectory().resolve("servers/h2.json");
    Patience.until("h2 is not watched", () -> Files.exists(facts) && read(facts).contains("pid"));
    long bytes = folder.resolve("h2/journal").toFile().length();
    ask(client(fabric), "add");
    // The other two hosts are enough for that answer.
    Patience.until(
        "h2 keeps no journal", () -> folder.resolve("h2/journal").toFile().length() > bytes);

    crash(fabric, "h2");
    Patience.until("h2 is not kept out", () -> status(fabric, "h2").state() == State.KEPT_OUT);

    assertThat(status(fabric, "h2").reason()).contains(folder.resolve("h2/journal").toString());
  }

  @Tag("long")
  @Test
  void inDeterministicModeAJournalInTmpEndsWithItsServer() throws IOException {
    isDeterministic = true;
    TestFabric fabric = start("journal");
    DatagramSocket client = client(fabric);
    ask(client, "add");

    crash(fabric, "h2");
    Patience.until("h2 is not back", () -> status(fabric, "h2").hasAll());

    assertThat(ask(client, "get")).isEqualTo("1");
    assertThat(inTmp()).doesNotExist();
  }

  @Tag("long")
  @Test
  void aForkedServerInDeterministicModeIsPausedAndKilledAsAWhole() throws IOException {
    isDeterministic = true;
    TestFabric fabric = start("master");
    DatagramSocket client = client(fabric);
    Path run = fabric.live.runDirectory();

    assertThat(new ServerRequest.Faults("h2", false, true).send(run)).isEmpty();
    assertThat(ask(client, "add")).isEqualTo("done");
    Patience.until("h2 goes on", () -> status(fabric, "h2").state() == State.SILENT);
    assertThat(new ServerRequest.Faults("h2", false, false).send(run)).isEmpty();
    Patience.until("h2 is not back", () -> status(fabric, "h2").hasAll());
    assertThat(count(fabric, Kind.RESTARTED)).isZero();

    List<RunningProcess> former = RunningProcess.in(fabric.live.hostNamespace("h3"));
    crash(fabric, "h3");
    Patience.until("h3 is not back", () -> status(fabric, "h3").hasAll());
    assertThat(former).hasSizeGreaterThan(3).noneMatch(RunningProcess::isAlive);
    assertThat(ask(client, "get")).isEqualTo("1");
    assertThat(count(fabric, Kind.CONTRADICTED) + failedProofs(fabric)).isZero();
  }

  private void listenOnTcpAlone(String host) throws IOException {
    Files.createFile(Files.createDirectories(folder.resolve(host)).resolve("tcp"));
  }

  @Tag("long")
  @Test
  void aServerThatTheLibraryRefusesFailsTheStartWithTheReason() throws IOException {
    isDeterministic = true;
    listenOnTcpAlone("h2");

    assertThatThrownBy(() -> start(""))
        .hasMessageContainingAll("h2", "cannot run the server", "add --tcp");
  }

  @Tag("long")
  @Test
  void theStatusHasTheReasonWhyTheLibraryRefusesALaterServer() throws IOException {
    isDeterministic = true;
    TestFabric fabric = start("");
    listenOnTcpAlone("h2");

    crash(fabric, "h2");
    Patience.until("h2 needs no help", () -> count(fabric, Kind.NEEDS_HELP) > 0);

    assertThat(String.join("\n", fabric.processes.describe()))
        .contains("cannot run the server", "add --tcp")
        .doesNotContain("come to rest");
  }

  @Tag("long")
  @Test
  void missingLateAndMisplacedRepliesHoldUpNobodyAndAreNamed() throws IOException {
    TestFabric fabric = start("");
    DatagramSocket writer = client(fabric);
    DatagramSocket waiter = client(fabric);
    DatagramSocket reader = client(fabric);
    assertThat(ask(reader, "files")).isEqualTo("1");

    send(waiter, "later");
    for (int round = 1; round <= 50; round++) {
      for (int line = 0; line < 20; line++) {
        send(writer, "quiet " + "x".repeat(900));
      }
      assertThat(ask(reader, "get")).isEqualTo(Integer.toString(20 * round));
    }
    assertThat(receive(waiter)).isEqualTo("rejected");

    send(writer, "aside");
    Patience.until("the port is not named", () -> count(fabric, Kind.OTHER_PORT) == 3);
    assertThat(String.join("\n", fabric.processes.describe()))
        .contains("from port ", "another port", "the packet log", "--save");
  }

  @Tag("long")
  @Test
  void eachServerFindsItsFolderEmpty() throws IOException {
    TestFabric fabric = start("");
    assertThat(ask(client(fabric), "files")).isEqualTo("1");

    crash(fabric, "h3");

    Patience.until("h3 is not back", () -> count(fabric, Kind.BACK) + failedProofs(fabric) > 0);
    assertThat(failedProofs(fabric)).isZero();
  }

  @Tag("long")
  @Test
  void aServerThatTakesOnlyIpv6IsNamedAtTheStart() {
    assertThatThrownBy(() -> start("six")).hasMessageContaining("takes only IPv6");
  }

  @Tag("long")
  @Test
  void aServerThatTakesOnlyTcpIsNamedAtTheStart() {
    String command =
        "python3 -c \"import socket; socket.create_server(('', $SERVICE_PORT)).accept()\"";

    assertThatThrownBy(() -> startCommand(command)).hasMessageContaining("TCP only; add --tcp");
  }

  @Tag("long")
  @Test
  void serversThatAllRestartBetweenTwoLooksAnswerNoClient() throws IOException {
    TestFabric fabric = start("");
    DatagramSocket client = client(fabric);
    ask(client, "add");

    send(client, "reopen");
    Patience.until("the hosts are not back", () -> count(fabric, Kind.BACK) >= HOSTS.size());

    assertThat(ask(client, "get")).isEqualTo("1");
  }

  @Tag("long")
  @Test
  void aServerThatConnectsItsOnlySocketIsNotRestarted() throws IOException {
    TestFabric fabric = start("one-client");
    DatagramSocket client = client(fabric);
    ask(client, "add");

    ask(client, "slow 0.5"); // Meanwhile the switches look at their hosts.

    assertThat(ask(client, "get")).isEqualTo("1");
    assertThat(count(fabric, Kind.RESTARTED)).isZero();
  }

  @Tag("long")
  @Test
  void aLongerReplyWithAnotherDatagramFailsTheProof() throws IOException {
    TestFabric fabric = start("");
    DatagramSocket client = client(fabric);
    Path entries = Files.writeString(folder.resolve("entries"), "blue");
    for (int round = 0; round < 3; round++) {
      assertThat(List.of(ask(client, "list " + entries), receive(client)))
          .containsExactly("first", "blue");
      ask(client, "slow 0.2");
    }
    HOSTS.forEach(host -> Patience.until(host + " lags", () -> status(fabric, host).hasAll()));
    Files.writeString(entries, "stale blue");

    crash(fabric, "h2");

    Patience.until("h2 is not kept out", () -> status(fabric, "h2").state() == State.KEPT_OUT);
  }
}
