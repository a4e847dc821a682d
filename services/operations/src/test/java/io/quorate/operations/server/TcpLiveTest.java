package io.quorate.operations.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fixture.Patience;
import io.quorate.fixture.Programs;
import io.quorate.hosts.driver.HostEvent.Kind;
import io.quorate.hosts.supervision.HostStatus;
import io.quorate.ovs.Live;
import io.quorate.ovs.launch.FabricProcesses;
import io.quorate.ovs.port.NetworkNamespace;
import io.quorate.ovs.port.PortKind;
import io.quorate.ovs.run.HostFaultInjector;
import io.quorate.ovs.run.TestFabric;
import io.quorate.ovs.server.HostOptions;
import io.quorate.ovs.switchprocess.HostNotes;
import io.quorate.ovs.switchprocess.LaunchOptions;
import io.quorate.ovs.topology.LinkMode;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The recipes' unmodified servers behind {@code --tcp}, with their own clients. */
@Live(
    openVSwitch = true,
    programs = {"redis-server", "redis-cli"})
final class TcpLiveTest {

  private static final Path ROOT = TestFabric.SHIPPED.toAbsolutePath().resolve("..");
  private static final String REDIS = "redis-cli -h 10.0.0.100 ";

  @TempDir private Path folder;

  /** A connection to Redis that is never made again. */
  private record Connection(Socket socket, BufferedReader lines) implements AutoCloseable {

    static Connection from(TestFabric on, String host) {
      return NetworkNamespace.callIn(
          on.live.hostNamespace(host),
          () -> {
            try {
              Socket socket = new Socket(InetAddress.ofLiteral("10.0.0.100"), 6379);
              socket.setSoTimeout((int) Patience.LIMIT.toMillis());
              return new Connection(
                  socket,
                  new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8)));
            } catch (IOException e) {
              throw new UncheckedIOException(e);
            }
          });
    }

    void send(String command) throws IOException {
      socket.getOutputStream().write((command + "\r\n").getBytes(UTF_8));
    }

    String ask(String command) throws IOException {
      send(command);
      return String.valueOf(lines.readLine());
    }

    @Override
    public void close() throws IOException {
      socket.close();
    }
  }

  private static TestFabric start(String recipe, String... killable) throws IOException {
    Path files = ROOT.resolve("examples/servers").resolve(recipe).normalize();
    LaunchOptions options =
        new LaunchOptions(PortKind.FFM, TestFabric.SEED, true)
            .withHosts(HostOptions.DEFAULT.withStreams())
            .withServer(
                "export PATH=$PATH:/usr/sbin SHARED_SECRET=example; " + files.resolve("serve"));
    FaultSchedule faults = TestFabric.killed(killable);
    return new TestFabric(
        files.resolve("fabric.yaml").toString(), LinkMode.DIRECT, faults, options);
  }

  /** What a shell command prints on a host; it must succeed. */
  private String sh(TestFabric on, String host, String command) {
    List<String> words =
        List.of("nsenter", "--net=" + on.live.hostNamespace(host), "sh", "-ec", command);
    try {
      Process process =
          Programs.builder(words).directory(folder.toFile()).redirectErrorStream(true).start();
      process.getOutputStream().close();
      String printed = new String(process.getInputStream().readAllBytes(), UTF_8).strip();
      assertThat(process.onExit().join().exitValue())
          .as(() -> printed + "\n" + String.join("\n", on.processes.describe()))
          .isZero();
      return printed;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void awaitClients(TestFabric on, int count) {
    Patience.until(
        "Redis has not " + count + " clients",
        () -> sh(on, "c2", REDIS + "client list").lines().count() == count);
  }

  private static void crash(TestFabric on, String host) {
    long before = returns(on, host);
    new HostFaultInjector(on.live.runDirectory(), _ -> {}).apply(new Fault.HostReboot(host), true);
    Patience.until(host + " is not back", () -> returns(on, host) > before);
  }

  private static long returns(TestFabric on, String host) {
    return on.processes.notes(0).events().stream()
        .filter(each -> each.kind() == Kind.BACK && each.host().equals(host))
        .count();
  }

  private static void assertAllHostsAgree(TestFabric on) {
    Patience.until(
        "a host is not in step",
        () ->
            FabricProcesses.hosts(on.processes.answering().values(), 0).stream()
                    .filter(HostStatus::hasAll)
                    .count()
                == 3);
    HostNotes notes = on.processes.notes(0);
    assertThat(notes.events()).noneMatch(each -> each.isFinding() && each.kind() != Kind.RESTARTED);
    assertThat(notes.differing()).isZero();
  }

  @Test
  void aConnectionOutlivesAServerButNotItsEdge() throws IOException {
    try (TestFabric fabric = start("redis", "WAN0");
        Connection open = Connection.from(fabric, "c1")) {
      assertThat(sh(fabric, "c2", REDIS + "incr n")).isEqualTo("1");
      assertThat(open.ask("INCR n")).isEqualTo(":2");
      crash(fabric, "h1");
      assertThat(open.ask("INCR n")).isEqualTo(":3");

      fabric.processes.kill("WAN0");
      assertThatThrownBy(open.lines()::readLine).hasMessageContaining("reset");
      fabric.processes.startSwitch("WAN0");
      assertThat(sh(fabric, "c2", REDIS + "incr n")).isEqualTo("4");
      awaitClients(fabric, 1);
      assertAllHostsAgree(fabric);
    }
  }

  @Tag("long")
  @Test
  void aTransactionAndABlockedCallOutliveEveryHostAndEveryMember() throws IOException {
    try (TestFabric fabric = start("redis", "S1", "S2", "S3");
        Connection writer = Connection.from(fabric, "c1");
        Connection blocked = Connection.from(fabric, "c2")) {
      blocked.send("BLPOP jobs 0");
      assertThat(writer.ask("MULTI")).isEqualTo("+OK");
      for (int each = 1; each <= 3; each++) {
        crash(fabric, "h" + each);
        assertThat(writer.ask("INCR n")).isEqualTo("+QUEUED");
        fabric.processes.kill("S" + each);
        assertThat(writer.ask("INCR n")).isEqualTo("+QUEUED");
        fabric.processes.startSwitch("S" + each);
        assertAllHostsAgree(fabric);
      }
      assertThat(writer.ask("RPUSH jobs last")).isEqualTo("+QUEUED");
      assertThat(writer.ask("EXEC")).isEqualTo("*7");
      assertThat(writer.lines().lines().limit(6).toList())
          .containsExactly(":1", ":2", ":3", ":4", ":5", ":6");
      assertThat(blocked.lines().lines().limit(5).toList()).endsWith("last");
      assertAllHostsAgree(fabric);
    }
  }

  @Tag("long")
  @Test
  void redisServesItsLibraryAndItsBenchmark() throws IOException {
    var _ = Programs.require("redis-benchmark", "redis-tools");
    try (TestFabric fabric = start("redis")) {
      Path cases = ROOT.resolve("ovs-bridge/src/test/python/redis_clients.py");
      assertThat(sh(fabric, "c1", "/usr/bin/python3 " + cases)).endsWith("OK");
      crash(fabric, "h2");
      assertAllHostsAgree(fabric);
    }
  }

  /** It takes a minute. */
  @Tag("long")
  @Test
  void aClientThatHasVanishedIsDroppedAndAnIdleOneIsNot() throws IOException {
    try (TestFabric fabric = start("redis");
        Connection idle = Connection.from(fabric, "c2");
        Connection gone = Connection.from(fabric, "c1");
        Connection subscribed = Connection.from(fabric, "c1")) {
      assertThat(idle.ask("PING")).isEqualTo("+PONG");
      assertThat(gone.ask("PING")).isEqualTo("+PONG");
      assertThat(subscribed.ask("SUBSCRIBE news")).isEqualTo("*3");
      var _ = sh(fabric, "c1", "ip address flush dev eth0");
      assertThat(sh(fabric, "c2", REDIS + "publish news unheard")).isEqualTo("1");
      awaitClients(fabric, 2);
      assertThat(idle.ask("PING")).isEqualTo("+PONG");
    }
  }

  @Tag("long")
  @Test
  void digAsksAgainByTcpIfAnAnswerIsTruncated() throws IOException {
    var _ = Programs.require("knotd", "knot");
    var _ = Programs.require("dig", "bind9-dnsutils");
    try (TestFabric fabric = start("dns")) {
      String update =
          """
          key=$(printf example | base64)
          { echo server 10.0.0.100; echo zone example.test
            seq -f 'update add long.example.test 60 TXT %0200g' 20; echo send
          } | nsupdate -v -y "hmac-sha256:example:$key"
          """;
      var _ = sh(fabric, "c1", update);
      assertThat(sh(fabric, "c2", "dig @10.0.0.100 long.example.test TXT"))
          .contains("Truncated, retrying in TCP mode", "ANSWER: 20");
      assertAllHostsAgree(fabric);
    }
  }

  @Tag("long")
  @Test
  void memcachedsOwnToolsWorkBesideUdp() throws IOException {
    var _ = Programs.require("memccp", "libmemcached-tools");
    byte[] value = new byte[500_000];
    new Random(1).nextBytes(value);
    Files.write(folder.resolve("file"), value);
    try (TestFabric fabric = start("memcached")) {
      var _ = sh(fabric, "c1", "memccp --servers=10.0.0.100 file");
      var _ = sh(fabric, "c2", "memccat --servers=10.0.0.100 --binary --file=copy file");
      assertThat(folder.resolve("copy")).hasBinaryContent(value);
      var _ = sh(fabric, "c1", ROOT.resolve("examples/servers/memcached/client") + " put");
      assertThat(sh(fabric, "c2", "memccat --servers=10.0.0.100 long1")).isEqualTo("kept");
      assertAllHostsAgree(fabric);
    }
  }
}
