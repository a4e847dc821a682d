package io.quorate.operations.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.fabric.report.RunOutcome;
import io.quorate.fixture.Patience;
import io.quorate.hosts.driver.HostEvent;
import io.quorate.hosts.driver.HostSetup;
import io.quorate.hosts.supervision.HostStatus;
import io.quorate.ovs.Live;
import io.quorate.ovs.launch.FabricProcesses;
import io.quorate.ovs.port.PortKind;
import io.quorate.ovs.run.Asked;
import io.quorate.ovs.run.LiveResult;
import io.quorate.ovs.run.LiveRunTest;
import io.quorate.ovs.run.TestFabric;
import io.quorate.ovs.server.DatagramLog;
import io.quorate.ovs.server.HostOptions;
import io.quorate.ovs.server.ServerRequest;
import io.quorate.ovs.switchprocess.LaunchOptions;
import io.quorate.ovs.switchprocess.SwitchRequest;
import io.quorate.ovs.topology.LinkMode;
import io.quorate.ovs.topology.RunFile;
import io.quorate.ovs.topology.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Unmodified memcacheds that fail, on one fabric. Each test leaves all hosts in step. */
@Live(openVSwitch = true, programs = "memcached")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class ServiceHostsLiveTest {

  private static final String FABRIC =
      """
      fabric: racks
      service: {ip: 10.0.0.100, port: 7000%s}
      paxos: {members: [S1, S2, S3], heartbeat: 100 ticks, election: 2000..3000 ticks}
      switches: [WAN0, S1, S2, S3]
      hosts:
        - {clients: [c1], on: WAN0}
        - {service-hosts: [h1], on: S1}
        - {service-hosts: [h2], on: S2}
        - {service-hosts: [%s], on: S3}
      links: [{between: [WAN0, S1]}, {between: [S1, S2]}, {between: [S2, S3]}, {between: [S1, S3]}]
      """;

  /** Under a loop, as a service manager would run it. TCP is for the commands below. */
  private static final String SERVER =
      "sh -c 'while :; do memcached -u nobody -U $SERVICE_PORT -p 11211 -t 1; sleep 0.1; done'";

  /** Both keep only the key {@code saved}. */
  private static final String SAVE =
      """
      bash -c 'exec 3<>/dev/tcp/127.0.0.1/11211; printf "get saved\\r\\nquit\\r\\n" >&3
        sed "s/^VALUE saved 0/set saved 0 0/; s/^END/quit/" <&3 >"$STATE_FILE"'\
      """;

  private static final String LOAD =
      "bash -c 'exec 3<>/dev/tcp/127.0.0.1/11211; cat \"$STATE_FILE\" >&3; cat <&3'";

  private TestFabric standing;
  private MemcachedClient client;

  @BeforeAll
  void start(@TempDir Path folder) throws IOException {
    HostOptions hosts =
        new HostOptions(
            "memcached", HostSetup.LOG_BYTES_DEFAULT, null, null, false, null, false, false);
    standing = fabric(folder, FABRIC.formatted("", "h3"), hosts);
    client = client(standing);
  }

  @AfterAll
  void stop() throws IOException {
    client.close();
    standing.close();
  }

  @AfterEach
  void allHostsComeBack() {
    awaitInStep(standing);
  }

  private static TestFabric fabric(Path folder, String text, HostOptions hosts) throws IOException {
    return fabric(folder, text, hosts, FaultSchedule.NONE);
  }

  /** The switches that the faults will hit get processes of their own. */
  private static TestFabric fabric(
      Path folder, String text, HostOptions hosts, FaultSchedule faults) throws IOException {
    Path file = Files.writeString(folder.resolve("racks.yaml"), text);
    LaunchOptions options = new LaunchOptions(PortKind.FFM, 1, true).withHosts(hosts);
    return new TestFabric(file.toString(), LinkMode.DIRECT, faults, options.withServer(SERVER));
  }

  private static MemcachedClient client(TestFabric of) {
    return new MemcachedClient(of.live, "c1", of.live.fabric().service().ipv4());
  }

  /** Bypasses the switches. */
  private static String askDirectly(TestFabric of, String host, String command) throws IOException {
    try (MemcachedClient local =
        new MemcachedClient(of.live, host, Ipv4Address.parse("127.0.0.1"))) {
      return local.ask(command);
    }
  }

  private static void awaitInStep(TestFabric of) {
    Patience.until(
        "a host is not in step",
        () ->
            FabricProcesses.hosts(of.processes.answering().values(), 0).stream()
                .allMatch(HostStatus::hasAll));
  }

  private static long count(TestFabric of, HostEvent.Kind kind, String host) {
    return of.processes.notes(0).events().stream()
        .filter(each -> each.kind() == kind && each.host().equals(host))
        .count();
  }

  /** Runs the fault, and waits until the host has been out of step and has come back. */
  private static void bringsBack(TestFabric of, String host, Runnable fault) {
    long before = count(of, HostEvent.Kind.BACK, host);
    fault.run();
    Patience.until(host + " is not back", () -> count(of, HostEvent.Kind.BACK, host) > before);
  }

  private static void inject(TestFabric of, ServerRequest request) {
    assertThat(request.send(of.live.runDirectory())).isEmpty();
  }

  /** Only the server, so that its service manager starts another. */
  private void kill(String host) {
    Shell shell = new Shell(standing.live.runDirectory());
    shell
        .run("ip", "netns", "pids", standing.live.names().hostNamespace(host))
        .lines()
        .flatMap(pid -> ProcessHandle.of(Long.parseLong(pid)).stream())
        .filter(each -> each.info().command().orElse("").endsWith("/memcached"))
        .forEach(ProcessHandle::destroyForcibly);
  }

  @Test
  void twoOfThreeServersRestartEmptyAndNoReadMisses() throws IOException {
    assertThat(client.ask(MemcachedClient.set("tide", "high"))).isEqualTo("STORED");

    kill("h1");
    kill("h2");

    while (count(standing, HostEvent.Kind.BACK, "h1") == 0
        || count(standing, HostEvent.Kind.RESTARTED, "h2") == 0) {
      try (MemcachedClient reader = client(standing)) {
        reader.askBriefly("get tide").ifPresent(each -> assertThat(each).contains("high"));
      }
    }
    awaitInStep(standing);
    assertThat(client.ask("get tide")).contains("high");
    assertThat(askDirectly(standing, "h1", "get tide")).contains("high");
    assertThat(standing.processes.describe())
        .anyMatch(each -> each.startsWith("h2 is in step again"));
  }

  @Test
  void aStalledServerGivesNoOldValueAndCatchesUp() throws IOException {
    client.ask(MemcachedClient.set("laps", "0"));
    inject(standing, new ServerRequest.Faults("h3", false, true));
    for (int lap = 1; lap <= 400; lap++) {
      assertThat(client.ask("incr laps 1")).isEqualTo(Integer.toString(lap));
      if (lap == 300) {
        inject(standing, new ServerRequest.Faults("h3", false, false));
      }
    }
    awaitInStep(standing);
    assertThat(askDirectly(standing, "h3", "get laps")).contains("\n400\r");
  }

  @Test
  void longRequestsAndRepliesArriveWholeAndCostAnotherClientNothing() throws IOException {
    try (MemcachedClient other = client(standing)) {
      other.ask(MemcachedClient.set("short", "s"));
      for (int bytes : List.of(1_340, 1_370, 1_400, 3_000, 60_000)) {
        String value = "0123456789".repeat(bytes / 10);
        assertThat(client.ask(MemcachedClient.set("long", value))).isEqualTo("STORED");
        client.send("get long");
        assertThat(other.ask("get short")).isEqualTo("VALUE short 0 1\r\ns\r\nEND");
        assertThat(client.receive())
            .isEqualTo("VALUE long 0 " + bytes + "\r\n" + value + "\r\nEND");
      }
    }
  }

  @Test
  void requestsWithoutRepliesAreAllExecuted() throws IOException {
    client.ask(MemcachedClient.set("quiet", "0"));
    for (int i = 0; i < 50; i++) {
      client.send("incr quiet 1 noreply");
    }
    assertThat(client.ask("incr quiet 1")).isEqualTo("51");
  }

  @Test
  void aRetryRunsOnceAndGetsTheFirstReply() throws IOException {
    client.ask(MemcachedClient.set("once", "0"));
    assertThat(client.ask("incr once 5")).isEqualTo("5");

    client.sendAgain("incr once 5");

    assertThat(client.receive()).isEqualTo("5");
    assertThat(client.ask("incr once 5")).isEqualTo("10");
  }

  @Tag("long")
  @Test
  void aHostThatWasChangedByHandIsOutvotedNamedAndRepaired() throws IOException {
    client.ask(MemcachedClient.set("colour", "red"));
    // Once other tests have restarted h1 and h2, an original h3 would overrule them.
    bringsBack(standing, "h3", () -> standing.processes.tell("S3", new SwitchRequest.Resync("h3")));
    awaitInStep(standing);
    askDirectly(standing, "h3", MemcachedClient.set("colour", "blue"));

    while (count(standing, HostEvent.Kind.CONTRADICTED, "h3") == 0) {
      assertThat(client.ask("get colour")).contains("red");
    }

    awaitInStep(standing);
    assertThat(askDirectly(standing, "h3", "get colour")).contains("red");
    assertThat(standing.processes.describe())
        .anyMatch(each -> each.startsWith("h3 ") && each.contains("get colour"));
  }

  @Test
  void aResyncUndoesAChangeThatNoReplyHasShown() throws IOException {
    askDirectly(standing, "h2", MemcachedClient.set("stray", "x"));

    bringsBack(standing, "h2", () -> standing.processes.tell("S2", new SwitchRequest.Resync("h2")));

    assertThat(askDirectly(standing, "h2", "get stray")).isEqualTo("END");
  }

  @Tag("long")
  @Test
  void framesOfTheLargestMtuReachTheProcessesAndABurstSharesFrames(@TempDir Path folder)
      throws IOException {
    String text =
        FABRIC.formatted("", "h3").replace("paxos: {", "paxos: {batch: 1, ") + "mtu: 9216\n";
    try (TestFabric jumbo = fabric(folder, text, HostOptions.DEFAULT);
        MemcachedClient writer = client(jumbo)) {
      assertThat(writer.ask(MemcachedClient.set("long", "x".repeat(30_000)))).isEqualTo("STORED");
      writer.ask(MemcachedClient.set("count", "0"));

      jumbo.processes.signal("WAN0", "STOP");
      for (int i = 0; i < 200; i++) {
        writer.send("incr count 1 noreply");
      }
      jumbo.processes.signal("WAN0", "CONT");

      Patience.until("an increment is lost", () -> jumbo.nextSlot("S1") >= 205);
      assertThat(writer.ask("incr count 1")).isEqualTo("201");
      assertThat(jumbo.processes.status("WAN0").framesSaved()).isPositive();
    }
  }

  @Tag("long")
  @Test
  void repliesThatDifferByHostDoNotSilenceTheSmallerRacks(@TempDir Path folder) throws IOException {
    String text = FABRIC.formatted(", agree: 1", "h3, h4, h5");
    try (TestFabric racks = fabric(folder, text, HostOptions.DEFAULT);
        MemcachedClient monitor = client(racks);
        MemcachedClient reader = client(racks)) {
      reader.ask(MemcachedClient.set("tide", "low"));
      for (int i = 0; i < 9_000; i++) {
        monitor.send("stats conns");
        if (i % 20 == 0) {
          reader.ask("version");
        }
      }
      for (String host : List.of("h3", "h4", "h5")) {
        inject(racks, new ServerRequest.Faults(host, true, false));
      }
      for (int i = 0; i < 20; i++) {
        assertThat(reader.ask("get tide")).contains("low");
      }
    }
  }

  @Tag("long")
  @Test
  void joinedDatagramsSurviveRestartsOfAHostAndOfTheLeader(@TempDir Path folder)
      throws IOException {
    HostOptions hosts =
        new HostOptions(null, HostSetup.LOG_BYTES_DEFAULT, null, null, false, null, true, false);
    FaultSchedule restarts =
        FaultSchedule.inOrder(
            List.of(
                new TimedFault(1_000_000_000L, 0, new Fault.HostReboot("h2")),
                new TimedFault(2_000_000_000L, 0, new Fault.Reboot("S1"))));
    try (TestFabric racks = fabric(folder, FABRIC.formatted("", "h3"), hosts, restarts)) {
      LiveResult result =
          racks.run(Asked.MOST, restarts, "memcached:clients=32,requests=300,keys=200,timeout=2s");

      assertThat(result.problems()).isEmpty();
      assertThat(result.outcome()).isEqualTo(RunOutcome.FINE);
      assertThat(LiveRunTest.hosts(result).differences()).isEmpty();
      awaitInStep(racks);
      assertThat(count(racks, HostEvent.Kind.BACK, "h2")).isPositive();
      assertThat(FabricProcesses.hosts(racks.processes.answering().values(), 0))
          .as("the hosts, which have run fewer steps than requests")
          .hasSize(3)
          .allMatch(each -> each.packets() < 32 * 300);
    }
  }

  @Tag("long")
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aHistoryLongerThanTheLogComesFromASavedState(boolean isDeterministic, @TempDir Path folder)
      throws IOException {
    HostOptions hosts =
        new HostOptions(
            null, HostSetup.LOG_BYTES_MIN, SAVE, LOAD, false, null, isDeterministic, false);
    try (TestFabric racks = fabric(folder, FABRIC.formatted("", "h3"), hosts);
        MemcachedClient writer = client(racks)) {
      writer.ask(MemcachedClient.set("saved", "0"));
      for (int i = 1; i <= 300; i++) {
        assertThat(writer.ask("incr saved 1")).isEqualTo(Integer.toString(i));
        writer.ask(MemcachedClient.set("ballast", "b".repeat(10_000)));
      }

      bringsBack(racks, "h1", () -> inject(racks, new ServerRequest.Reboot("h1")));

      awaitInStep(racks);
      assertThat(RunFile.HOSTS.in(racks.live.runDirectory()).resolve("h1" + DatagramLog.LOADED))
          .exists();
      // Under the log's clock only steps reach the server's UDP port.
      if (!isDeterministic) {
        assertThat(askDirectly(racks, "h1", "get saved")).contains("\n300\r");
      }
      inject(racks, new ServerRequest.Faults("h2", true, false)); // The reply now needs h1.
      assertThat(writer.ask("get saved")).contains("\n300\r");
    }
  }
}
