package io.quorate.ovs.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.fabric.FabricFile;
import io.quorate.fabric.Host;
import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.fixture.Patience;
import io.quorate.fixture.ReservedPorts;
import io.quorate.hosts.driver.HostKeeper;
import io.quorate.ovs.port.UdpLookup;
import io.quorate.ovs.run.TestFabric;
import io.quorate.ovs.topology.RunningProcess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@EnabledOnOs(OS.LINUX)
@Tag("real")
final class PortSocketsTest {

  private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");

  private ServerFacts facts = ServerFacts.NONE;

  private PortSockets sockets(int port) {
    return PortSockets.openIn(Path.of("/proc/self/net"), service(port), () -> facts);
  }

  private static ServicePort service(int port) {
    Host some = FabricFile.read(TestFabric.SHIPPED.resolve("wan-three.yaml")).hosts().getFirst();
    int loopback = Ipv4Address.parse(LOOPBACK.getHostAddress());
    Host here = new Host("h1", some.role(), "S1", loopback, 1, 0, 8, 0, List.of(), List.of());
    return new ServicePort(here, 0, port);
  }

  private static DatagramChannel shared(int port) throws IOException {
    return DatagramChannel.open(StandardProtocolFamily.INET)
        .setOption(StandardSocketOptions.SO_REUSEPORT, true)
        .bind(new InetSocketAddress(port));
  }

  /** Java's default socket takes both IPv4 and IPv6, where the machine has both. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aDatagramIsQueuedUntilItIsReadAndCountedThen(boolean dualStack) throws IOException {
    try (DatagramChannel server = dualStack ? DatagramChannel.open().bind(null) : shared(0);
        PortSockets sockets = sockets(server.socket().getLocalPort());
        DatagramChannel client = DatagramChannel.open()) {
      facts =
          new ServerFacts(
              0, List.of(), List.of(), List.of(), List.copyOf(sockets.listeningInodes()), "");
      HostKeeper.Look idle = sockets.look();
      assertThat(idle.socket()).isNotZero();
      assertThat(idle.hasQueue()).isFalse();

      client.send(
          ByteBuffer.allocate(1), new InetSocketAddress(LOOPBACK, server.socket().getLocalPort()));
      Patience.until("nothing is queued", () -> sockets.look().hasQueue());
      server.receive(ByteBuffer.allocate(1));

      HostKeeper.Look read = sockets.look();
      assertThat(read.socket()).isEqualTo(idle.socket());
      assertThat(read.hasQueue()).isFalse();
      assertThat(read.received()).isGreaterThan(idle.received());
    }
  }

  @Test
  void aSocketAtTheWildcardOfIpv6CountsOnlyIfItIsKnownToTakeIpv4() throws IOException {
    try (DatagramChannel server = DatagramChannel.open().bind(null);
        PortSockets sockets = sockets(server.socket().getLocalPort())) {
      assumeTrue(sockets.hasWildcardOfIpv6(), "this machine has no IPv6");

      assertThat(sockets.isBound()).isFalse();
    }
  }

  @Test
  void aSocketAtTheMappedWildcardListens(@TempDir Path tables) throws IOException {
    String mapped = "0".repeat(16) + PortSockets.word(0xffff) + "0".repeat(8);
    Files.writeString(tables.resolve("udp6"), row(mapped, 77));

    try (PortSockets sockets = PortSockets.openIn(tables, service(53), () -> facts)) {
      assertThat(sockets.look().socket()).isEqualTo(77);
    }
  }

  /** A row of the kernel's table, for an unconnected socket at port 53. */
  private static String row(String address, long inode) {
    return " 1: %s:0035 %s:0000 07 00000000:00000000 00:00000000 00000000 0 0 %d 2 0 0%n"
        .formatted(address, "0".repeat(address.length()), inode);
  }

  @Test
  void aConnectedSocketHasAQueueButDoesNotListen() throws IOException {
    try (DatagramChannel server = shared(0);
        PortSockets sockets = sockets(server.socket().getLocalPort());
        DatagramChannel client = shared(0)) {
      InetSocketAddress address = new InetSocketAddress(LOOPBACK, server.socket().getLocalPort());
      long listening = sockets.look().socket();
      try (DatagramChannel own = shared(address.getPort())) {
        own.connect(new InetSocketAddress(LOOPBACK, client.socket().getLocalPort()));
        client.send(ByteBuffer.allocate(1), address);

        Patience.until("nothing is queued", () -> sockets.look().hasQueue());
        assertThat(sockets.look().isConnected()).isTrue();
        assertThat(sockets.listeningInodes()).containsExactly(listening);
      }
    }
  }

  @Test
  void theEndOfAProcessThatHeldTheSocketIsAnotherServer() throws IOException {
    try (DatagramChannel server = shared(0);
        PortSockets sockets = sockets(server.socket().getLocalPort())) {
      long before = sockets.look().socket();
      RunningProcess ended = new RunningProcess("", ProcessHandle.current().pid(), 1);

      facts = new ServerFacts(0, List.of(), List.of(ended), List.of(), List.of(), "");
      long after = sockets.look().socket();
      facts = new ServerFacts(1, List.of(), List.of(), List.of(), List.of(), "");

      assertThat(after).isNotIn(0L, before).isEqualTo(sockets.look().socket());
    }
  }

  @Test
  void furtherSocketsOnThePortAreTheSameServerButANewOneAloneIsNot() throws IOException {
    int port = ReservedPorts.take();
    DatagramChannel first = shared(port);
    try (PortSockets sockets = sockets(port)) {
      long before = sockets.look().socket();
      try (first;
          DatagramChannel _ = shared(port)) {
        assertThat(sockets.look().socket()).isEqualTo(before);
      }
      assertThat(sockets.isBound()).isFalse();
      try (DatagramChannel _ = shared(port)) {
        assertThat(sockets.look().socket()).isNotIn(0L, before);
      }
    }
  }

  @Test
  void aSocketIsFoundInATableOfManyPages() throws IOException {
    List<DatagramChannel> all = new ArrayList<>();
    try {
      while (all.size() < 100) {
        all.add(shared(0));
      }
      for (DatagramChannel each : all) {
        try (PortSockets sockets = sockets(each.socket().getLocalPort())) {
          assertThat(sockets.isBound()).isTrue();
        }
      }
    } finally {
      for (DatagramChannel each : all) {
        each.close();
      }
    }
  }

  @Test
  void aServerThatConnectsItsOnlySocketStaysTheSame() throws IOException {
    try (DatagramChannel server = shared(0);
        PortSockets sockets = sockets(server.socket().getLocalPort());
        DatagramChannel client = shared(0)) {
      long before = sockets.look().socket();

      server.connect(new InetSocketAddress(LOOPBACK, client.socket().getLocalPort()));

      assertThat(sockets.look().socket()).isNotZero().isEqualTo(before);
    }
  }

  @Test
  void theQuickCheckFindsANewSocketWithoutALook() throws IOException {
    int port = ReservedPorts.take();
    try (PortSockets sockets = PortSockets.openHere(service(port), () -> facts);
        UdpLookup lookup = new UdpLookup(service(port).host().ipv4(), port)) {
      long first;
      try (DatagramChannel _ = shared(port)) {
        assumeTrue(lookup.inode() != 0, "this kernel lacks udp_diag");
        first = sockets.look().socket();
        assertThat(sockets.stillRuns(first)).isTrue();
      }
      try (DatagramChannel _ = shared(port)) {
        assertThat(sockets.stillRuns(first)).isFalse();
        assertThat(sockets.stillRuns(sockets.look().socket())).isTrue();
        assertThat(sockets.stillRuns(first)).isFalse();
      }
    }
  }

  @Test
  void aLookHasTheSizeOfTheReceiveBuffer() throws IOException {
    int port = ReservedPorts.take();
    try (PortSockets sockets = PortSockets.openHere(service(port), () -> facts);
        UdpLookup lookup = new UdpLookup(service(port).host().ipv4(), port);
        DatagramChannel server = shared(port)) {
      assumeTrue(lookup.inode() != 0, "this kernel lacks udp_diag");
      server.setOption(StandardSocketOptions.SO_RCVBUF, 10_000);

      assertThat(sockets.look().bufferBytes()).as("Linux doubles it").isEqualTo(20_000);
    }
  }

  @Test
  void withoutTheLookupTheQuickCheckFollowsTheProcesses() throws Exception {
    Process holder = new ProcessBuilder("cat").start();
    try (DatagramChannel server = shared(0);
        PortSockets sockets = sockets(server.socket().getLocalPort())) {
      long socket = sockets.look().socket();
      assertThat(sockets.stillRuns(socket)).as("no process is known").isFalse();
      List<RunningProcess> holders = List.of(RunningProcess.of("", holder.pid()));
      facts = new ServerFacts(0, List.of(socket), holders, List.of(), List.of(), "");
      assertThat(sockets.stillRuns(sockets.look().socket())).isTrue();

      holder.destroyForcibly().waitFor();

      assertThat(sockets.stillRuns(socket)).isFalse();
    } finally {
      holder.destroyForcibly();
    }
  }
}
