package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.disk.FileTrees;
import io.quorate.check.verdict.Budget;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.fabric.report.Report;
import io.quorate.fabric.report.RunOutcome;
import io.quorate.fixture.Patience;
import io.quorate.fixture.Timelines;
import io.quorate.operations.machine.JoinedFabric;
import io.quorate.operations.machinerun.MachineRun;
import io.quorate.operations.service.JoinedStatus;
import io.quorate.ovs.Live;
import io.quorate.ovs.port.NetworkNamespace;
import io.quorate.ovs.replay.ReplayReport;
import io.quorate.ovs.run.LiveRunDirectory;
import io.quorate.ovs.run.LiveScenario;
import io.quorate.ovs.switchprocess.SwitchFiles;
import io.quorate.ovs.switchprocess.SwitchRequest;
import io.quorate.ovs.topology.RunFile;
import io.quorate.ovs.topology.Wait;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The shipped fabric on three machines, as docs/run/machines.md starts it. */
@Live(
    openVSwitch = true,
    programs = {"memcached", "redis-server", "unshare"})
@Tag("long")
final class LiveMachinesTest {
  private static final String NAME = "three-machines";
  private static final String FILE = "fabric.yaml";
  private static final String MEMCACHED =
      "memcached -u nobody -l $HOST_ADDRESS -U $SERVICE_PORT -p 0 -t 1";
  private static final int METRICS_PORT = 9740;
  private static final long SECOND_NS = 1_000_000_000;
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  /** Not below the long path of a @TempDir, since Open vSwitch's sockets are in it. */
  private final Path root = Files.createTempDirectory("qm");

  private final TestMachines machines = new TestMachines(root);
  private boolean isDeterministic;
  private int counter;
  private int requests;

  LiveMachinesTest() throws IOException {
    machines.writeFabric(NAME, FILE);
  }

  @AfterEach
  void removeMachines() throws IOException {
    machines.close();
    FileTrees.delete(root);
  }

  private void boot(String machine) throws IOException {
    List<String> words = new ArrayList<>(List.of(FILE, "--keys", "keys/" + machine));
    words.addAll(List.of("--links", "direct", "--request-id", "memcached", "--server", MEMCACHED));
    if (isDeterministic) {
      words.add("--deterministic");
    } else if (!machines.launchers.containsKey(machine)
        && !Files.exists(RunFile.SWITCHES.in(machines.runDirectory(machine, NAME)))) {
      words.add("--no-deterministic"); // A machine that has a log keeps its mode.
    }
    if (!machines.launchers.containsKey(machine)) {
      words.addAll(List.of("--metrics", "127.0.0.1:" + METRICS_PORT));
    }
    machines.boot(machine, words.toArray(String[]::new));
  }

  private void awaitLog(String machine, String text) {
    assertThat(
            Wait.atMost(
                    PATIENCE,
                    () -> machines.log(machine).contains(text) || machines.hasEnded(machine))
                && machines.log(machine).contains(text))
        .as(() -> machine + " should say \"" + text + "\":\n" + machines.log(machine))
        .isTrue();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void memcachedServesAnOutsideClientWhileAMachineRebootsAndWhileAnotherIsCutOff(boolean clock)
      throws Exception {
    isDeterministic = clock;
    nothingIsBuiltOnAnUnderlayThatDropsLongPackets();
    JoinedFabric joined = new JoinedFabric(machines.runDirectory("m1", NAME));
    Patience.until("no leader", joined::isLed);

    Report report = runDuringFailures(joined);

    // The run was ended long before its schedule.
    assertThat(report.outcome()).as(report.text()).isEqualTo(RunOutcome.UNKNOWN);
    assertThat(report.text()).contains("of 900 faults");
    assertThat(report.text().lines().filter(line -> line.startsWith("not checked")))
        .allMatch(line -> line.contains("was away"));
    assertThat(report.text()).contains("linearizable", "all the same in the same order", "widened");
    assertThat(Timelines.text(root.resolve("run"))).contains("restart m3", "silence m2");
    assertThat(LiveRunDirectory.scenario(root.resolve("run")).faults().faults())
        .map(TimedFault::fault)
        .contains(
            new Fault.Crash("S3"),
            new Fault.HostCrash("h3"),
            new Fault.Partition(List.of("S2"), List.of("S1", "S3"), false));
    assertThat(root.resolve("run/live.json"))
        .content()
        .contains("\"answers-per-second\":", "\"latency-ns\":");
    assertThat(LiveRunDirectory.replay(root.resolve("run"), same -> same))
        .satisfies(replayed -> {
          assertThat(replayed.isFine()).isTrue();
          assertThat(replayed.instances())
              .extracting(ReplayReport::instance)
              .contains("S3-0-1.inputs", "S3-0-2.inputs");
        });
    assertThat(new JoinedStatus(joined).lines())
        .filteredOn(line -> line.contains("1 of 1 host in step"))
        .hasSize(3);

    assertThat(machines.on("m1", "live", "down", NAME, "--delete-data").out())
        .contains(NAME + " is gone");
    for (String each : TestMachines.NAMES) {
      assertThat(machines.awaitExit(each)).as(machines.log(each)).isZero();
      assertThat(machines.runDirectory(each, NAME)).doesNotExist();
    }
  }

  @Test
  void aMachineThatHasLostItsOwnStateKeepsTheLogs() throws IOException {
    Path log = Files.createDirectories(machines.runDirectory("m1", NAME).resolve("switches/S1/0"));

    boot("m1");

    awaitLog("m1", "move that folder away");
    assertThat(log).exists();
  }

  @Test
  void aConnectionToRedisOutlivesAnotherMachine() throws Exception {
    String redis =
        Invocation.ROOT.resolve("examples/servers/redis/serve").toAbsolutePath().toString();
    Function<String, String[]> words =
        machine ->
            new String[] {
              FILE, "--keys", "keys/" + machine, "--links", "direct", "--tcp", "--server", redis
            };
    for (String each : TestMachines.NAMES) {
      machines.boot(each, words.apply(each));
    }
    TestMachines.NAMES.forEach(each -> awaitLog(each, each + " runs S"));
    Invocation run =
        machines.on("m2", "live", "run", FILE, "--workload", "redis", "--duration", "3s");
    assertThat(run.out()).as(run.err()).contains("0 broken connections", "linearizable");
    assertThat(run.exitCode()).as(run.out()).isZero();

    try (Socket outside = NetworkNamespace.callIn(machines.namespace("lan"), TestMachines::dial)) {
      String value = "x".repeat(50_000); // The LAN has a larger MTU than the fabric.
      exchange(outside, "SET long " + value, "+OK");
      assertThat(machines.on("m2", "live", "run", FILE, "--workload", "redis").err())
          .contains("may hold an application's data");
      machines.kill("m3");
      exchange(outside, "INCR n", ":1");
      machines.boot("m3", words.apply("m3"));
      JoinedFabric joined = new JoinedFabric(machines.runDirectory("m1", NAME));
      Patience.until(
          "h3 is not back",
          () ->
              new JoinedStatus(joined)
                      .lines().stream().filter(line -> line.contains("1 of 1 host in step")).count()
                  == 3);
      machines.kill("m2");
      exchange(outside, "GET long", "$50000\r\n" + value);
    }
  }

  @Test
  void aChangedPasswordOutlastsTheRebootOfOneMachineButNotThatOfAll() throws Exception {
    // A server has a /tmp of its own.
    Path settings =
        Files.createTempFile(Invocation.ROOT.resolve("cli/target"), "redis", ".conf").toRealPath();
    Files.writeString(settings, "requirepass leaked\n");
    String redis = "exec redis-server " + settings + " --port $SERVICE_PORT --dir $SERVER_DIR";
    for (String each : TestMachines.NAMES) {
      bootTcp(each, redis);
    }
    TestMachines.NAMES.forEach(each -> Patience.until(each + " is not ready", () -> isReady(each)));
    exchangeOnce("AUTH leaked\r\nSET stock 75", "+OK\r\n+OK");
    Files.writeString(settings, "requirepass renewed\n");

    machines.stop("m3");
    bootTcp("m3", redis);
    awaitLog("m3", settings + "; the servers keep the former versions");
    Patience.until("m3 is not back", () -> isReady("m3"));

    TestMachines.NAMES.forEach(machines::stop);
    bootTcp("m1", redis);
    bootTcp("m2", redis + " --maxmemory 1mb");
    assertThat(List.of(machines.awaitExit("m1"), machines.awaitExit("m2"))).containsOnly(2);
    assertThat(machines.log("m1")).contains(settings.toString(), "add --data-in-files");
    assertThat(machines.log("m2")).contains("--server differs");

    for (String each : TestMachines.NAMES) {
      bootTcp(each, redis, "--data-in-files");
    }
    Patience.until(
        "no machine restarts the servers",
        () ->
            TestMachines.NAMES.stream()
                .anyMatch(each -> machines.log(each).contains("the changes are applied")));
    exchangeOnce("AUTH renewed\r\nINCR stock", "+OK\r\n:76");
    Files.delete(settings);
  }

  private void bootTcp(String machine, String server, String... more) throws IOException {
    List<String> words = new ArrayList<>(List.of(FILE, "--keys", "keys/" + machine, "--tcp"));
    words.addAll(List.of("--links=direct", "--metrics=127.0.0.1:" + METRICS_PORT));
    words.addAll(List.of("--server", server));
    words.addAll(List.of(more));
    machines.boot(machine, words.toArray(String[]::new));
  }

  private void exchangeOnce(String commands, String answers) throws IOException {
    try (Socket outside = NetworkNamespace.callIn(machines.namespace("lan"), TestMachines::dial)) {
      exchange(outside, commands, answers);
    }
  }

  @Test
  void aScheduleHitsTheLeaderAndThenItsSuccessor() throws Exception {
    for (String each : TestMachines.NAMES) {
      machines.boot(each, FILE, "--keys", "keys/" + each, "--links", "direct");
    }
    TestMachines.NAMES.forEach(each -> awaitLog(each, each + " runs S"));
    // Commands run on the test's monotonic clock, which only m1 shares.
    Files.writeString(
        root.resolve("roles.yaml"),
        "faults: [{at: 1s, crash: leader, for: 9s}, {at: 1s, pause: leader, for: 4s}]");
    Invocation run =
        machines.on(
            "m1",
            "live",
            "run",
            FILE,
            "--faults",
            "roles.yaml",
            "--duration",
            "5min",
            "--workload",
            "kv:think=100ms,requests=200",
            "--out",
            "run");
    assertThat(run.exitCode()).as(run.out() + run.err()).isZero();
    assertThat(LiveRunDirectory.scenario(root.resolve("run")).faults().faults())
        .map(each -> each.fault().target())
        .hasSize(2)
        .doesNotHaveDuplicates()
        .isSubsetOf("S1", "S2", "S3");
    assertThat(run.out()).containsPattern("leader at 1s: pause S[123]").contains("long wait");
  }

  private static void exchange(Socket redis, String command, String answer) throws IOException {
    redis.getOutputStream().write((command + "\r\n").getBytes(StandardCharsets.US_ASCII));
    assertThat(redis.getInputStream().readNBytes(answer.length() + 2))
        .asString(StandardCharsets.US_ASCII)
        .isEqualTo(answer + "\r\n");
  }

  @Test
  void clientsLoseNothingWhileAllMachinesAreUpgradedAndOneIsReplaced() throws Exception {
    Path former = TestMachines.release("d9dec00fc");
    for (String each : TestMachines.NAMES) {
      machines.launchers.put(each, former);
      boot(each);
    }
    TestMachines.NAMES.forEach(each -> awaitLog(each, each + " runs S"));
    try (DatagramSocket outside =
        NetworkNamespace.callIn(machines.namespace("lan"), LiveMachinesTest::open)) {
      assertThat(ask(outside, "set outside 0 0 1\r\n0")).isEqualTo("STORED");
      countUntil(outside, () -> counter > 100);
      upgradeInTurn(outside);
      assertThat(machines.on("m2", "live", "run", FILE, "--workload", "memcached-retry").err())
          .contains("may hold an application's data");
      // The client's own edge, so its socket gets an answer only if the new one numbers on.
      replace("m1", outside);
      replace("m3", outside);

      machines.kill("m2");
      countUntil(outside, () -> page("m1", "/metrics").contains("quorate_fabric_links_down 2"));
      assertThat(page("m1", "/metrics"))
          .contains("quorate_fabric_host_in_step{switch=\"S1\",group=\"1\",host=\"h1\"} 1");
      machines.kill("m3");
      Patience.until("m1 seems well", () -> page("m1", "/health").contains("S1 has no leader"));
    }
  }

  private void upgradeInTurn(DatagramSocket outside) throws Exception {
    for (String machine : TestMachines.NAMES.reversed()) {
      machines.stop(machine);
      machines.launchers.remove(machine);
      boot(machine);
      countUntil(outside, () -> isReady(machine));
    }
  }

  private void replace(String machine, DatagramSocket outside) throws Exception {
    machines.kill(machine);
    FileTrees.delete(root.resolve(machine));
    Files.delete(root.resolve(machine + ".log"));
    boot(machine);
    awaitLog(machine, "quorate live replace " + machine);
    assertThat(page(machine, "/readyz")).startsWith("HTTP/1.1 503");

    FutureTask<Invocation> replacing =
        new FutureTask<>(() -> machines.on("m2", "live", "replace", machine));
    Thread.ofPlatform().daemon().start(replacing);
    if (!machine.equals("m1")) {
      countUntil(outside, replacing::isDone);
    }

    assertThat(replacing.get().out()).as(replacing.get().err()).contains(machine + " takes part");
    countUntil(outside, () -> isReady(machine));
    assertThat(machines.on("m2", "live", "replace", machine).out()).contains("nothing was changed");
  }

  private boolean isReady(String machine) {
    return page(machine, "/readyz").startsWith("HTTP/1.1 200");
  }

  /** The whole answer of a machine's agent; empty if it does not listen. */
  private String page(String machine, String path) {
    return NetworkNamespace.callIn(
        machines.namespace(machine),
        () -> {
          try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), METRICS_PORT)) {
            String request = "GET " + path + " HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n";
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
          } catch (IOException notYet) {
            return "";
          }
        });
  }

  @Test
  void aCableBetweenInterfacesThatAreDownCarriesALinkAndIsAwaitedAfterAReboot() throws IOException {
    Files.writeString(
        root.resolve(FILE),
        Files.readString(root.resolve(FILE))
            .replace("{pc: lan0}", "{pc: lan0, S1-S2: eth1}")
            .replace("runs: [S2]", "runs: [S2], interfaces: {S1-S2: eth1}"));
    String cable = "ip -n $P-m1 link add eth1 type veth peer name eth1 netns $P-m2";
    machines.shell(cable);
    for (String each : TestMachines.NAMES) {
      boot(each);
    }
    TestMachines.NAMES.forEach(each -> awaitLog(each, each + " runs S"));
    JoinedFabric joined = new JoinedFabric(machines.runDirectory("m3", NAME));
    Patience.until("a link stays down", () -> joined.survey().linksDown().isEmpty());

    machines.kill("m2");
    machines.shell("ip -n $P-m2 link delete eth1");
    boot("m2");
    awaitLog("m3", "m2 has no interface eth1");
    assertThat(joined.survey().linksDown()).contains("S1-S2");
    machines.shell(cable);

    Patience.until("a link stays down", () -> joined.survey().linksDown().isEmpty());
    assertThat(machines.hasEnded("m2")).isFalse();
  }

  private void nothingIsBuiltOnAnUnderlayThatDropsLongPackets() throws Exception {
    machines.shell("ip -n $P-net link set m2 mtu 1450");
    boot("m1");
    boot("m2");
    awaitLog("m1", "m3 does not answer m1 at 192.0.2.3:7400");
    awaitLog("m1", "the network from m2 to m1 does not carry packets of 1500 bytes");
    assertThat(machines.on("m1", "doctor").out())
        .contains("m3 does not answer", "does not carry packets");
    assertThat(machines.runDirectory("m1", NAME).resolve("state.json")).doesNotExist();

    machines.shell("ip -n $P-net link set m2 mtu 1500");
    boot("m3");
    TestMachines.NAMES.forEach(each -> awaitLog(each, each + " runs S"));
  }

  private Report runDuringFailures(JoinedFabric joined) throws Exception {
    Set<String> said = ConcurrentHashMap.newKeySet();
    AtomicBoolean over = new AtomicBoolean();
    LiveScenario scenario =
        new LiveScenario(
            joined.fabric(),
            Workload.parse("memcached-retry:clients=1,keys=4,think=50ms,timeout=500ms"),
            new FaultSchedule(
                LongStream.range(0, 900)
                    .mapToObj(n ->
                        new TimedFault(
                            n * SECOND_NS, SECOND_NS / 2, new Fault.ClockRate("S3", 1.1)))
                    .toList()),
            1,
            Duration.ofHours(1).toNanos());
    try (MachineRun run = new MachineRun(joined, said::add);
        LiveRunDirectory directory = LiveRunDirectory.create(root.resolve("run"));
        DatagramSocket outside =
            NetworkNamespace.callIn(machines.namespace("lan"), LiveMachinesTest::open)) {
      FutureTask<Report> running =
          new FutureTask<>(() -> run.execute(scenario, directory, Budget.of(PATIENCE), over::get));
      Thread.ofPlatform().daemon().start(running);
      try {
        Patience.until(
            "the run does not begin", () -> said.contains("the clients begin") || running.isDone());
        if (!running.isDone()) {
          assertThat(ask(outside, "set outside 0 0 1\r\n0")).isEqualTo("STORED");
          for (int bytes : List.of(1_440, 4_000)) { // The LAN has a larger MTU than the fabric.
            assertThat(ask(outside, "set long 0 0 " + bytes + "\r\n" + "x".repeat(bytes)))
                .isEqualTo("STORED");
          }
          rebootTheLeader(joined, outside);
          countUntil(outside, () -> said.stream().anyMatch(it -> it.startsWith("m3 is away")));
          machines.connect("m2", false);
          countUntil(outside, () -> said.contains("m2 does not answer"));
          machines.connect("m2", true);
          countUntil(outside, () -> said.contains("m2 answers again"));
        }
      } finally {
        over.set(true);
      }
      return running.get();
    }
  }

  /** As in a power failure, what was not synced is lost: late registers, and the packet log. */
  private void rebootTheLeader(JoinedFabric joined, DatagramSocket outside) throws IOException {
    Path registers = new SwitchFiles(machines.runDirectory("m3", NAME), "S3").registers(0);
    byte[] early = Files.readAllBytes(registers);
    lead(joined, "S1", outside); // The client's own switch.
    lead(joined, "S3", outside);
    machines.connect("m3", false);
    machines.kill("m3");
    Files.write(registers, early);
    FileTrees.delete(registers.resolveSibling("hosts"));
    countUntil(outside, () -> joined.survey().linksDown().containsAll(List.of("S1-S3", "S2-S3")));
    machines.connect("m3", true);
    boot("m3");
    countUntil(
        outside,
        () ->
            new JoinedStatus(joined)
                    .lines().stream().filter(line -> line.contains("1 of 1 host in step")).count()
                == 3);
    assertThat(joined.status("S3").instance(0).refused()).isEmpty();
  }

  private void lead(JoinedFabric joined, String leader, DatagramSocket outside) throws IOException {
    countUntil(
        outside,
        () -> {
          joined
              .answering()
              .keySet()
              .forEach(each -> joined.tell(each, new SwitchRequest.HandOver(leader)));
          return joined.status(leader).instance(0).leads();
        });
  }

  /** Each increment must be executed exactly once, however often it is sent. */
  private void countUntil(DatagramSocket socket, BooleanSupplier condition) throws IOException {
    long untilNs = System.nanoTime() + PATIENCE.toNanos();
    for (boolean isLast = false; !isLast; ) {
      assertThat(System.nanoTime()).as("the time to wait").isLessThan(untilNs);
      isLast = condition.getAsBoolean();
      for (int i = 0; i < 10; i++) {
        assertThat(ask(socket, "incr outside 1")).isEqualTo(Integer.toString(++counter));
        Wait.sleep(50);
      }
    }
  }

  private static DatagramSocket open() {
    try {
      DatagramSocket socket = new DatagramSocket();
      socket.setSoTimeout(500);
      socket.connect(InetAddress.ofLiteral("10.0.0.100"), 7000);
      return socket;
    } catch (SocketException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Repeats a request of memcached's UDP protocol until it is answered. */
  private String ask(DatagramSocket socket, String command) throws IOException {
    byte[] text = (command + "\r\n").getBytes(StandardCharsets.US_ASCII);
    short id = (short) ++requests;
    byte[] request =
        ByteBuffer.allocate(8 + text.length)
            .putShort(id)
            .putInt(1)
            .putShort((short) 0)
            .put(text)
            .array();
    DatagramPacket reply = new DatagramPacket(new byte[1500], 1500);
    for (long untilNs = System.nanoTime() + PATIENCE.toNanos(); System.nanoTime() < untilNs; ) {
      socket.send(new DatagramPacket(request, request.length));
      try {
        do {
          socket.receive(reply);
        } while (ByteBuffer.wrap(reply.getData()).getShort() != id);
        return new String(reply.getData(), 8, reply.getLength() - 8, StandardCharsets.US_ASCII)
            .strip();
      } catch (SocketTimeoutException lost) {
        // It is sent again.
      }
    }
    throw new AssertionError("no answer to " + command);
  }
}
