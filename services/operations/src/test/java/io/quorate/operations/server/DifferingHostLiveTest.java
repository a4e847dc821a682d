package io.quorate.operations.server;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.disk.UncheckedIo;
import io.quorate.fabric.fault.Fault;
import io.quorate.fixture.OutsideTmp;
import io.quorate.fixture.Patience;
import io.quorate.hosts.driver.HostSetup;
import io.quorate.ovs.Live;
import io.quorate.ovs.port.NetworkNamespace;
import io.quorate.ovs.port.PortKind;
import io.quorate.ovs.run.LinkFaultInjector;
import io.quorate.ovs.run.TestFabric;
import io.quorate.ovs.server.HostOptions;
import io.quorate.ovs.server.ServerRequest;
import io.quorate.ovs.switchprocess.LaunchOptions;
import io.quorate.ovs.topology.LinkMode;
import io.quorate.ovs.topology.Wait;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * One real server of three refuses a write, as on a full disk, and later runs alone. The client
 * must see one server. A request may stay unanswered during a fault.
 */
@Live(openVSwitch = true, programs = "python3")
@Tag("long")
final class DifferingHostLiveTest {

  private static final String FABRIC =
      """
      fabric: votes
      service: {ip: 10.0.0.100, port: 7000}
      paxos: {members: [S1, S2, S3], heartbeat: 50 ticks, election: 500..800 ticks}
      switches: [WAN0, S1, S2, S3]
      hosts:
        - {client: c1, on: WAN0}
        - {service-host: h1, on: S1}
        - {service-host: h2, on: S2}
        - {service-host: h3, on: S3}
      links:
        - {between: [WAN0, S1]}
        - {between: [S1, S2]}
        - {between: [S2, S3]}
        - {between: [S1, S3]}
      """;

  /** Several reply timeouts: the fabric has time to act on a fault, but no test needs it to. */
  private static final int WHILE_MS = 3_000;

  private static final Path SERVER =
      TestFabric.SHIPPED
          .resolveSibling("ovs-bridge/src/test/python/refusing_store.py")
          .toAbsolutePath();

  /** By the reply to the write, what every later read must give. */
  private static final Map<String, String> READ_AFTER =
      Map.of("stored", "=blue", "refused", "=none");

  @TempDir(factory = OutsideTmp.class)
  private Path folder;

  @SuppressWarnings("NullAway.Init") // Set by start.
  private TestFabric fabric;

  @SuppressWarnings("NullAway.Init") // Set by start.
  private DatagramSocket client;

  /** By the request's id. */
  private final Map<Integer, String> replies = new TreeMap<>();

  private int latestId;

  private void start(boolean isDeterministic) throws IOException {
    HostOptions hosts =
        new HostOptions(
            null, HostSetup.LOG_BYTES_MIN, null, null, false, null, isDeterministic, false);
    LaunchOptions options =
        new LaunchOptions(PortKind.FFM, 1, false)
            .withHosts(hosts)
            .withServer("exec python3 -S " + SERVER + " " + folder);
    Path file = Files.writeString(folder.resolve("votes.yaml"), FABRIC);
    fabric = new TestFabric(file.toString(), LinkMode.EMULATED, options, _ -> {});
    client =
        NetworkNamespace.callIn(
            fabric.live.hostNamespace("c1"), () -> UncheckedIo.get(DatagramSocket::new));
    client.connect(InetAddress.ofLiteral("10.0.0.100"), 7000);
    client.setSoTimeout(WHILE_MS);
    assertThat(readUntilAnswered()).isEqualTo("=none");
    replies.clear();
  }

  @AfterEach
  void stop() throws IOException {
    if (fabric != null) {
      fabric.close();
      client.close();
    }
  }

  /** Sends a request, and waits a while for its reply. Returns false if there is none yet. */
  private boolean ask(String request) throws IOException {
    byte[] bytes = "%02d %s".formatted(++latestId, request).getBytes(US_ASCII);
    client.send(new DatagramPacket(bytes, bytes.length));
    try {
      while (!replies.containsKey(latestId)) {
        DatagramPacket packet = new DatagramPacket(new byte[100], 100);
        client.receive(packet);
        String[] words =
            new String(packet.getData(), 0, packet.getLength(), US_ASCII).split(" ", 2);
        replies.put(Integer.valueOf(words[0]), words[1]);
      }
      return true;
    } catch (SocketTimeoutException _) {
      return false;
    }
  }

  private String readUntilAnswered() {
    Patience.until("no read is answered", () -> UncheckedIo.get(() -> ask("get")));
    return replies.getOrDefault(latestId, "");
  }

  private void fillDisk(String host) throws IOException {
    Files.createFile(folder.resolve("full-" + host));
  }

  private void awaitWriteOn(String host) {
    Path asked = fabric.live.runDirectory().resolve("servers/%s.files/asked".formatted(host));
    Patience.until(host + " never gets the write", () -> Files.exists(asked));
  }

  private void inject(boolean isEnded, boolean isPaused, String... hosts) {
    for (String host : hosts) {
      ServerRequest request = new ServerRequest.Faults(host, isEnded, isPaused);
      assertThat(request.send(fabric.live.runDirectory())).isEmpty();
    }
  }

  private void pause(String... hosts) {
    inject(false, true, hosts);
  }

  private void end(String... hosts) {
    inject(true, false, hosts);
  }

  private void heal(String... hosts) {
    inject(false, false, hosts);
  }

  private void readWhilePaused(String... hosts) throws IOException {
    pause(hosts);
    ask("get");
    heal(hosts);
  }

  private void assertClientSawOneServer() {
    String last = readUntilAnswered();
    assertThat(replies.values())
        .map(each -> READ_AFTER.getOrDefault(each, each))
        .as("the value according to each of %s", replies)
        .containsOnly(last);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void twoHostsTieWhileTheThirdIsPaused(boolean isDeterministic) throws IOException {
    start(isDeterministic);
    pause("h3");
    fillDisk("h2");
    ask("put blue");
    awaitWriteOn("h2");
    heal("h3");
    Wait.sleep(WHILE_MS);

    readWhilePaused("h1", "h3");
    readWhilePaused("h2", "h3");

    assertClientSawOneServer();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aLinkLosesTheRefusalAndLaterTheOtherHostsPause(boolean isDeterministic) throws IOException {
    start(isDeterministic);
    fillDisk("h3");
    try (LinkFaultInjector links = new LinkFaultInjector(fabric.live)) {
      links.apply(new Fault.Partition(List.of("S3"), List.of("S1", "S2"), true), true);
      ask("put blue");
      Wait.sleep(WHILE_MS);
    }
    awaitWriteOn("h3");
    Wait.sleep(WHILE_MS);

    readWhilePaused("h1", "h2");

    assertClientSawOneServer();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theHostsThatStoredTheWriteEndAtOnce(boolean isDeterministic) throws IOException {
    start(isDeterministic);
    fillDisk("h1");
    ask("put blue");
    end("h2", "h3");
    Wait.sleep(WHILE_MS);

    ask("get");
    heal("h2", "h3");

    assertClientSawOneServer();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aReplayRefusesAWriteThatStillWaitsAtTheOtherHosts(boolean isDeterministic)
      throws IOException {
    start(isDeterministic);
    pause("h2", "h3");
    end("h1");
    fillDisk("h1");
    ask("put blue");
    heal("h1");
    awaitWriteOn("h1");
    Wait.sleep(WHILE_MS);
    heal("h2", "h3");
    Wait.sleep(WHILE_MS);

    readWhilePaused("h2", "h3");

    assertClientSawOneServer();
  }
}
