package io.quorate.trunk.udp;

import static io.quorate.trunk.TestTrunks.waitUntil;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.fixture.Patience;
import io.quorate.fixture.ReservedPorts;
import io.quorate.trunk.Refusal;
import io.quorate.trunk.config.Address;
import io.quorate.trunk.config.ConfigValue;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A client behind relay 1 and a server behind relay 2. */
@Tag("real")
final class UdpRelayTest {

  private final List<String> log = new CopyOnWriteArrayList<>();
  private final List<UdpRelay> relays = new ArrayList<>();
  @AutoClose private final DatagramSocket client = socket();
  @AutoClose private final DatagramSocket server = socket();
  private final InetSocketAddress proxy = reservedAddress();

  @AfterEach
  void closeRelays() {
    relays.forEach(UdpRelay::close);
  }

  private static DatagramSocket socket() {
    try {
      DatagramSocket socket = new DatagramSocket(0, InetAddress.getLoopbackAddress());
      socket.setSoTimeout(Patience.LIMIT_MS);
      return socket;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static InetSocketAddress reservedAddress() {
    return new InetSocketAddress(InetAddress.getLoopbackAddress(), ReservedPorts.take());
  }

  private static String file(int id, String peers, String endpoints) {
    return "id: "
        + id
        + "\nlisten: 127.0.0.1:0\nlimits: {endpoints: 2, dead-after: 60s}\npeers: ["
        + peers
        + "]\nendpoints: ["
        + endpoints
        + "]";
  }

  private static String local(int id, DatagramSocket program) {
    return "{id: " + id + ", target: 127.0.0.1:" + program.getLocalPort() + "},";
  }

  private static String remote(int id, int peer, SocketAddress listen) {
    return "{id: "
        + id
        + ", peer: "
        + peer
        + ", listen: "
        + Address.of((InetSocketAddress) listen)
        + "},";
  }

  private UdpRelay open(String text) {
    relays.add(UdpRelay.open(RelayConfig.from(ConfigValue.parse("a.yaml", text)), log::add));
    return relays.getLast();
  }

  private void openBoth(String options, String moreAtClient, String moreAtServer) {
    UdpRelay far = open(file(2, "{id: 1, " + options + "}", local(53, server) + moreAtServer));
    open(
        file(
            1,
            "{id: 2, address: " + far.address() + ", " + options + "}",
            remote(53, 2, proxy) + moreAtClient));
    waitUntil(() -> log.contains("peer 2 is up"));
  }

  /** Passes a datagram, and returns the address that it seems to come from. */
  private static SocketAddress pass(
      DatagramSocket from, SocketAddress via, DatagramSocket to, int length) throws IOException {
    byte[] payload =
        Arrays.copyOf("quorate".repeat(length).getBytes(StandardCharsets.UTF_8), length);
    from.send(new DatagramPacket(payload, length, via));
    DatagramPacket packet = new DatagramPacket(new byte[65_536], 65_536);
    to.receive(packet);
    assertThat(Arrays.copyOf(packet.getData(), packet.getLength())).isEqualTo(payload);
    return packet.getSocketAddress();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 64, 65_507})
  void anUnknownClientIsBoundByItsFirstDatagramAndAnswered(int length) throws IOException {
    openBoth("autobind: yes, compress: yes", "", "");

    assertThat(pass(server, pass(client, proxy, server, length), client, length)).isEqualTo(proxy);
    assertThat(relays)
        .allSatisfy(relay ->
            assertThat(relay.stats().endpoints())
                .filteredOn(RelayEndpoint::autobound)
                .extracting(RelayEndpoint::datagrams)
                .containsExactly(1L));
  }

  @Test
  void atTheLimitTheLeastRecentlyUsedClientGivesWay() throws IOException {
    openBoth("autobind: yes", "", "");
    SocketAddress steady = pass(client, proxy, server, 1);
    for (int i = 0; i < 5; i++) {
      try (DatagramSocket passing = socket()) {
        pass(server, pass(passing, proxy, server, 2), passing, 3);
        // Only the server may answer another client.
        passing.send(new DatagramPacket(new byte[1], 1, steady));
      }
      pass(server, steady, client, 4);
    }
    assertThat(relays)
        .allSatisfy(relay ->
            assertThat(relay.stats().endpoints()).filteredOn(RelayEndpoint::autobound).hasSize(2));
  }

  @Test
  void withoutAutobindOnlyListedEndpointsPass() throws IOException {
    InetSocketAddress back = reservedAddress();
    try (DatagramSocket unlisted = socket();
        DatagramSocket listedAtOneEnd = socket()) {
      openBoth("autobind: no", local(7, client) + local(8, listedAtOneEnd), remote(7, 1, back));
      unlisted.send(new DatagramPacket(new byte[1], 1, proxy));
      listedAtOneEnd.send(new DatagramPacket(new byte[1], 1, proxy));
    }

    assertThat(pass(client, proxy, server, 10)).isEqualTo(back);
    assertThat(pass(server, back, client, 10)).isEqualTo(proxy);
    assertThat(relays.getLast().stats().dropped()).isEqualTo(1);
    assertThat(relays.getFirst().stats().trunk().refusals())
        .containsEntry(Refusal.UNKNOWN_ENDPOINT, 1L);
  }

  @Test
  void anEditedFileAppliesWhollyOrNotAtAll(@TempDir Path directory) throws IOException {
    UdpRelay far = open(file(2, "{id: 1, autobind: yes}", local(53, server)));
    UdpRelay near = open(file(1, "", ""));
    Path path = directory.resolve("a.yaml");
    String peer = "{id: 2, autobind: yes, address: " + far.address() + "}";

    edit(near, path, file(1, peer, remote(53, 2, proxy)));
    waitUntil(() -> log.contains("peer 2 is up"));
    edit(near, path, file(1, "{id: 3}", remote(1, 3, server.getLocalSocketAddress())));
    edit(near, path, file(1, "{id: three}", ""));
    edit(near, path, file(4, "", ""));
    assertThat(log).filteredOn(line -> line.startsWith("not reloaded")).hasSize(3);
    pass(client, proxy, server, 5);

    edit(near, path, file(1, "", ""));
    waitUntil(() -> log.contains("peer 1 is down: trunk 1 removed peer 2"));
  }

  private void edit(UdpRelay relay, Path path, String text) throws IOException {
    ConfigReloader reloader = new ConfigReloader(path, log::add);
    Files.writeString(path, text);
    reloader.poll(relay);
    reloader.poll(relay);
  }

  @Test
  void closingFreesTheUdpPorts() throws IOException {
    open(file(1, "{id: 2}", remote(1, 2, proxy))).close();

    try (DatagramSocket again = new DatagramSocket(proxy)) {
      assertThat(again.getLocalPort()).isEqualTo(proxy.getPort());
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {id: 1, peer: 9, listen: 127.0.0.1:5}                      | there is no peer 9
          {id: 1, peer: 2, listen: 0.0.0.0:5}                        | refusing to accept UDP
          {id: 1, peer: 2, target: 127.0.0.1:5}                      | has either
          {id: 1, target: 127.0.0.1:5}, {id: 1, target: 127.0.0.1:6} | listed twice
          {id: 1, target: 127.0.0.1:5}, {id: 2, target: 127.0.0.1:5} | another endpoint
          """)
  void aWrongEndpointHasItsLine(String endpoints, String problem) {
    assertThatThrownBy(
            () -> RelayConfig.from(ConfigValue.parse("a.yaml", file(1, "{id: 2}", endpoints))))
        .hasMessageContainingAll("a.yaml:5:", problem);
  }
}
