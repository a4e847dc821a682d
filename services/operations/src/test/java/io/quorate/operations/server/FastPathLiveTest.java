package io.quorate.operations.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.disk.UncheckedIo;
import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.fixture.Patience;
import io.quorate.hosts.driver.HostEvent;
import io.quorate.hosts.supervision.HostStatus;
import io.quorate.ovs.BpfSupport;
import io.quorate.ovs.Live;
import io.quorate.ovs.launch.FabricProcesses;
import io.quorate.ovs.port.PortKind;
import io.quorate.ovs.run.TestFabric;
import io.quorate.ovs.server.ServerRequest;
import io.quorate.ovs.switchprocess.FastPathStatus;
import io.quorate.ovs.switchprocess.LaunchOptions;
import io.quorate.ovs.topology.LinkMode;
import io.quorate.ovs.topology.Shell;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Three memcacheds count behind the fast path, while their members and they themselves fail. */
@Live(openVSwitch = true, programs = "memcached")
final class FastPathLiveTest {

  private static final String SERVER = "exec memcached -u nobody -U $SERVICE_PORT -p 0 -t 1";
  private static final List<String> MEMBERS = List.of("S1", "S2", "S3");
  private static final List<String> HOSTS = List.of("h1", "h2", "h3");

  /** The kernel answers so many requests before each fault, and clients get so many during it. */
  private static final int BETWEEN = 2_000;

  private TestFabric fabric;
  private Increments clients;

  @BeforeEach
  void start() throws IOException {
    LaunchOptions options = new LaunchOptions(PortKind.FFM, 1, false).withServer(SERVER);
    fabric =
        new TestFabric(
            "wan-three-fast.yaml", LinkMode.DIRECT, TestFabric.killed("S1", "S2", "S3"), options);
    String obstacle = FastPathStatus.of(fabric.processes.answering().values()).obstacle();
    BpfSupport.assumeFastPath();
    assertThat(obstacle).isEmpty();
    awaitInStep();
    try (MemcachedClient client = client("c1", fabric.live.fabric().service().ipv4())) {
      assertThat(client.ask(MemcachedClient.set("count", "0"))).isEqualTo("STORED");
    }
    clients = new Increments(fabric.live, 16);
  }

  @AfterEach
  void stop() throws IOException {
    try (TestFabric _ = fabric) {
      if (clients != null) {
        clients.close();
      }
    }
  }

  private MemcachedClient client(String host, int address) {
    return new MemcachedClient(fabric.live, host, address);
  }

  private String askDirectly(String host, String command) throws IOException {
    try (MemcachedClient local = client(host, Ipv4Address.parse("127.0.0.1"))) {
      return local.ask(command);
    }
  }

  private long answeredByKernel() {
    return Objects.requireNonNull(fabric.processes.status("WAN0").fastPath()).answered();
  }

  private void awaitInStep() {
    Patience.until(
        "a host is not in step",
        () -> {
          List<HostStatus> hosts = FabricProcesses.hosts(fabric.processes.answering().values(), 0);
          return hosts.size() == HOSTS.size()
              && hosts.stream().allMatch(each -> each.state() == HostStatus.State.IN_STEP);
        });
  }

  /** The fault begins while the kernel is at work, and ends when the others have gone on. */
  private void survives(Runnable begin, Runnable end) {
    long byKernel = answeredByKernel();
    Patience.until("the kernel answers nothing", () -> answeredByKernel() > byKernel + BETWEEN);
    begin.run();
    long answered = clients.answered();
    Patience.until("clients get no answers", () -> clients.answered() > answered + BETWEEN);
    end.run();
    awaitInStep();
    long slot = MEMBERS.stream().mapToLong(fabric::nextSlot).max().orElseThrow();
    Patience.until(
        "a member lags", () -> MEMBERS.stream().allMatch(each -> fabric.nextSlot(each) > slot));
    awaitInStep();
  }

  private void kill(String member) {
    survives(() -> fabric.processes.kill(member), () -> fabric.processes.startSwitch(member));
  }

  private void pause(String member) {
    survives(
        () -> fabric.processes.signal(member, "STOP"),
        () -> fabric.processes.signal(member, "CONT"));
  }

  private void strike(String host, boolean crashes) {
    survives(() -> inject(host, crashes, !crashes), () -> inject(host, false, false));
  }

  private void inject(String host, boolean crashed, boolean paused) {
    assertThat(new ServerRequest.Faults(host, crashed, paused).send(fabric.live.runDirectory()))
        .isEmpty();
  }

  /** Takes these ports of a switch down. */
  private void cut(String member, List<String> peers) {
    List<String> ports =
        fabric.live.switchNamed(member).ports().stream()
            .filter(each -> peers.contains(each.peer()))
            .map(each -> fabric.live.names().ports(member).get(each.number()))
            .toList();
    survives(() -> setLinks(ports, "down"), () -> setLinks(ports, "up"));
  }

  private void setLinks(List<String> ports, String state) {
    Shell shell = new Shell(fabric.live.runDirectory());
    String namespace = fabric.live.names().switchNamespace();
    ports.forEach(each -> shell.run("ip", "-n", namespace, "link", "set", "dev", each, state));
  }

  private long events(HostEvent.Kind kind, String host) {
    return fabric.processes.notes(0).events().stream()
        .filter(each -> each.kind() == kind && each.host().equals(host))
        .count();
  }

  private String processesOf(String host) {
    return new Shell(fabric.live.runDirectory())
        .run("ip", "netns", "pids", fabric.live.names().hostNamespace(host));
  }

  private long countAt(String host) {
    return Long.parseLong(UncheckedIo.get(() -> askDirectly(host, "incr count 0")));
  }

  private void assertOneCount() {
    clients.close();
    Patience.until(
        "the hosts differ", () -> HOSTS.stream().map(this::countAt).distinct().count() == 1);
    clients.assertLinearizable(countAt("h1"));
  }

  @Test
  void theServerOfAKilledMemberGoesOnWithoutAReplay() {
    String server = processesOf("h2");

    kill("S2");

    assertOneCount();
    assertThat(processesOf("h2")).isEqualTo(server);
  }

  @Tag("long")
  @Test
  void aMillionIncrementsAreLinearizableThroughAllFaults() throws IOException {
    kill("S1");
    pause("S2");
    strike("h3", true);
    strike("h1", false);
    cut("S3", List.of("S1", "S2"));
    cut("S2", List.of("h2"));
    kill("S3");
    pause("S1");
    askDirectly("h3", "incr count 1000000000");
    Patience.until("h3 is not outvoted", () -> events(HostEvent.Kind.CONTRADICTED, "h3") > 0);
    awaitInStep();
    for (int turn = 0; answeredByKernel() < 1_000_000; turn++) {
      long byKernel = answeredByKernel();
      Patience.until("the kernel answers nothing", () -> answeredByKernel() > byKernel + 100_000);
      pause("S" + (1 + turn % 3));
    }

    assertOneCount();
    System.out.printf(
        "%,d increments, %,d by the kernel%n", clients.answered(), answeredByKernel());
  }
}
