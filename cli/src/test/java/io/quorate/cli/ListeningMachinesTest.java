package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.disk.FileTrees;
import io.quorate.base.disk.UncheckedIo;
import io.quorate.fixture.Patience;
import io.quorate.ovs.Live;
import io.quorate.ovs.port.NetworkNamespace;
import io.quorate.ovs.topology.AgentFiles;
import io.quorate.ovs.topology.Shell;
import io.quorate.ovs.topology.Wait;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Clients that are in no fabric file use three machines with {@code --listen}, while machines fail.
 */
@Live(
    openVSwitch = true,
    programs = {"redis-server", "memcached", "psql", "curl", "unshare"})
@Tag("long")
final class ListeningMachinesTest {
  private static final int PORT = 5555;
  private static final Path DRIVER = Path.of("/usr/share/java/postgresql.jar");

  /** Not below the long path of a @TempDir, since Open vSwitch's sockets are in it. */
  private final Path root = Files.createTempDirectory("ql");

  private final TestMachines machines = new TestMachines(root);
  private String recipe = "";

  ListeningMachinesTest() throws IOException {
    machines.writeFabric("three-machines", "fabric.yaml");
  }

  @AfterEach
  void removeMachines() throws IOException {
    machines.close();
    FileTrees.delete(root);
  }

  @Test
  void aJdbcClientLosesNoWriteWhileEachMachineIsKilledAndCutOff() throws Exception {
    Assumptions.assumeTrue(
        Files.exists(DRIVER), "it needs the Debian package libpostgresql-jdbc-java");
    start("postgresql");
    Process writer = startWriter();
    List<Long> commitsNs = new CopyOnWriteArrayList<>();
    Thread.ofPlatform()
        .start(() -> writer.inputReader().lines().forEach(_ -> commitsNs.add(System.nanoTime())));
    Runnable writes =
        () -> {
          int before = commitsNs.size();
          Patience.until("the writer does not go on", () -> commitsNs.size() > before + 20);
        };
    try {
      writes.run();
      for (Failure failure : List.of(Failure.POWER, Failure.PARTITION)) {
        for (String machine : TestMachines.NAMES) {
          int from = commitsNs.size();
          strike(
              machine,
              failure,
              () -> {
                writes.run();
                System.out.printf(
                    "%s of %s: longest wait %d ms%n", failure, machine, longestMs(commitsNs, from));
              });
        }
      }
    } finally {
      writer.toHandle().destroy();
    }

    System.out.printf(
        "longest wait, also while machines came back: %d ms%n", longestMs(commitsNs, 1));
    int committed = commitsNs.size();
    for (String machine : TestMachines.NAMES) {
      String url = "postgresql://postgres:example@" + socketOf(machine);
      String query = "select count(*), inet_client_addr() from numbers where n <= " + committed;
      assertThat(asClient("psql", "-XAtc", query, url).output().strip())
          .isEqualTo(committed + "|" + machine.replace("m", "198.19.0."));
    }
  }

  private Process startWriter() throws IOException {
    return new ProcessBuilder(
            "nsenter",
            "--net=" + machines.namespace("net"),
            "env",
            "PGPASSWORD=example",
            System.getProperty("java.home") + "/bin/java",
            "-XX:TieredStopAtLevel=1",
            "-cp",
            DRIVER.toString(),
            recipeFile("Writer.java"),
            TestMachines.NAMES.stream()
                .map(ListeningMachinesTest::socketOf)
                .collect(Collectors.joining(",")))
        .redirectError(root.resolve("writer.log").toFile())
        .start();
  }

  private static long longestMs(List<Long> timesNs, int from) {
    return IntStream.range(from, timesNs.size())
        .mapToLong(i -> (timesNs.get(i) - timesNs.get(i - 1)) / 1_000_000)
        .max()
        .orElseThrow();
  }

  @Test
  void redisClientsThatMoveUnderRandomFaultsSeeALinearizableHistory() throws Exception {
    start("redis");
    assertLinearizableUnderRandomFaults((_, _, _) -> {});
  }

  /**
   * The first Redis of h2 may not write one key. Another machine is cut off just after that write.
   */
  @Test
  void redisClientsSeeALinearizableHistoryAlthoughOneHostRefusesAWrite() throws Exception {
    start("redis");
    assertLinearizableUnderRandomFaults((writer, random, _) -> {
      ProcessHandle refuser = redisOf("m2");
      String forbid = "ACL SETUSER default resetkeys %R~* %W~[^" + MovingClient.LASTING_KEY + "]";
      String admin = "/proc/" + refuser.pid() + "/cwd/admin";
      assertThat(new Shell(root).attempt(forbid, "redis-cli", "-s", admin).output())
          .startsWith("OK");
      NetworkNamespace.callIn(
          machines.namespace("net"),
          () -> {
            writer.writeOnce();
            return true;
          });
      Failure failure = Failure.values()[random.nextInt(Failure.values().length)];
      strike(random.nextBoolean() ? "m1" : "m3", failure, () -> Wait.sleep(3_000));
      Patience.until("h2 is not replaced", () -> !refuser.isAlive());
    });
  }

  @Test
  void clientsAreServedThroughARollingUpgradeFromRelease080() throws Exception {
    assertServedThroughARollingUpgrade(TestMachines.release("d9dec00fc"));
  }

  @Test
  void clientsAreServedThroughARollingUpgradeFromRelease090() throws Exception {
    assertServedThroughARollingUpgrade(TestMachines.release("8f878ff09"));
  }

  private void assertServedThroughARollingUpgrade(Path former) throws Exception {
    TestMachines.NAMES.forEach(each -> machines.launchers.put(each, former));
    start("redis");
    assertLinearizableUnderRandomFaults((_, _, answers) -> {
      for (String machine : TestMachines.NAMES) {
        machines.stop(machine);
        machines.launchers.remove(machine);
        boot(machine);
        awaitAllReady();
        IntStream.range(0, answers.length()).forEach(each -> awaitAnswers(answers, each));
      }
      Patience.until(
          "the frames stay clear",
          () ->
              TestMachines.NAMES.stream()
                  .map(each -> new AgentFiles(machines.runDirectory(each, "three-machines")))
                  .noneMatch(AgentFiles::needsClearFrames));
      signal("STOP", "m1");
      awaitAnswers(answers, 0);
      signal("CONT", "m1");
    });
  }

  private ProcessHandle redisOf(String machine) {
    return machines.running(machine, "redis-server").getFirst();
  }

  private void signal(String name, String... ofMachines) {
    Stream.of(ofMachines)
        .forEach(each -> machines.shell("kill -" + name + " " + redisOf(each).pid()));
  }

  /** What happens while the clients run, before the random faults. */
  private interface Prelude {
    void play(MovingClient client, Random random, AtomicIntegerArray answers) throws IOException;
  }

  private void assertLinearizableUnderRandomFaults(Prelude prelude) throws Exception {
    long seed = Long.getLong("seed", 1);
    Random random = new Random(seed);
    Queue<String> history = new ConcurrentLinkedQueue<>();
    AtomicInteger names = new AtomicInteger();
    AtomicIntegerArray answers = new AtomicIntegerArray(TestMachines.NAMES.size());
    ExecutorService threads = Executors.newCachedThreadPool();
    List<Future<?>> clients = new ArrayList<>();
    try (threads) {
      for (int index = 0; index < 6; index++) {
        MovingClient client = new MovingClient(PORT, random.nextLong(), history, names, answers);
        clients.add(
            threads.submit(() ->
                NetworkNamespace.callIn(
                    machines.namespace("net"),
                    () -> {
                      while (!threads.isShutdown()) {
                        client.visitAMachine();
                      }
                      return true;
                    })));
      }
      awaitAnswers(answers, 0);
      prelude.play(new MovingClient(PORT, seed, history, names, answers), random, answers);
      for (int round = 0; round < 8; round++) {
        int struck = random.nextInt(answers.length());
        Failure failure = Failure.values()[random.nextInt(Failure.values().length)];
        strike(
            TestMachines.NAMES.get(struck),
            failure,
            () -> awaitAnswers(answers, (struck + 1) % answers.length()));
        awaitAnswers(answers, struck);
      }
    }

    assertThat(clients).allSatisfy(Future::resultNow);
    Files.writeString(root.resolve("history.edn"), String.join("", history));
    Invocation check = machines.on("m1", "check", "history.edn");
    System.out.print(check.out());
    assertThat(check.exitCode())
        .as("%s%s./test --only ListeningMachinesTest -Dseed=%d", check.out(), check.err(), seed)
        .isZero();
  }

  private static void awaitAnswers(AtomicIntegerArray answers, int machine) {
    int before = answers.get(machine);
    Patience.until(
        "m" + (machine + 1) + " serves nobody", () -> answers.get(machine) > before + 100);
  }

  /**
   * With eight sessions, the group forgets the clients of one machine while it serves those of
   * another.
   */
  @Test
  void equalDatagramsOfOneSocketRunOnceForEachMachine() throws IOException {
    Path file = root.resolve("fabric.yaml");
    Files.writeString(file, Files.readString(file).replace("paxos:\n", "paxos:\n  sessions: 8\n"));
    start("memcached");
    assertThat(askByUdp("m1", 20_000, "set count 0 0 1\r\n0")).isEqualTo("STORED");

    int count = 0;
    for (String machine : TestMachines.NAMES.reversed()) {
      for (int port = 20_001; port <= 20_020; port++) {
        assertThat(askByUdp(machine, port, "incr count 1")).isEqualTo("" + ++count);
      }
    }
    assertThat(askByUdp("m3", 20_000, "incr count 1")).isEqualTo("61");
  }

  private String askByUdp(String machine, int fromPort, String command) throws IOException {
    String header = "\0\1\0\0\0\1\0\0";
    byte[] request = (header + command + "\r\n").getBytes(StandardCharsets.US_ASCII);
    DatagramPacket reply = new DatagramPacket(new byte[100], 100);
    try (DatagramSocket socket =
        NetworkNamespace.callIn(
            machines.namespace("net"), () -> UncheckedIo.get(() -> new DatagramSocket(fromPort)))) {
      socket.connect(new InetSocketAddress(TestMachines.addressOf(machine), PORT));
      socket.setSoTimeout(300);
      Patience.until(
          machine + " does not answer",
          () -> {
            try {
              socket.send(new DatagramPacket(request, request.length));
              socket.receive(reply);
              return true;
            } catch (IOException _) {
              return false;
            }
          });
    }
    return new String(reply.getData(), 0, reply.getLength(), StandardCharsets.US_ASCII)
        .substring(header.length())
        .strip();
  }

  private enum Failure {
    /** The machine ends without a last packet. */
    POWER,
    /** The machine runs, but nobody reaches it. */
    CABLE,
    /** Only clients reach the machine. */
    PARTITION
  }

  private void strike(String machine, Failure failure, Runnable meanwhile) throws IOException {
    if (failure == Failure.PARTITION) {
      machines.connectToMachines(machine, false);
      meanwhile.run();
      await(machine, () -> refusesConnections(machine) && !isReady(machine));
      machines.connectToMachines(machine, true);
    } else {
      machines.connect(machine, false);
      if (failure == Failure.POWER) {
        machines.kill(machine);
      }
      meanwhile.run();
      machines.connect(machine, true);
    }
    if (failure == Failure.POWER) {
      boot(machine);
    }
    awaitAllReady();
  }

  private void start(String name) throws IOException {
    recipe = name;

    for (String machine : TestMachines.NAMES) {
      boot(machine);
    }
    awaitAllReady();
  }

  private void boot(String machine) throws IOException {
    // The clients of Redis and memcached send no password, so those servers are the test's own.
    Path server = root.resolve("serve");
    if (!Files.exists(server)) {
      String script = Files.readString(Path.of(recipeFile("serve")));
      Files.writeString(server, script.replace("# Declares: no-password", "#"));
      assertThat(server.toFile().setExecutable(true)).isTrue();
    }
    machines.boot(
        machine,
        "fabric.yaml",
        "--keys=keys/" + machine,
        "--links=direct",
        "--no-record",
        "--criu=none",
        recipe.equals("memcached") ? "--request-id=memcached" : "--tcp",
        "--server=PGPASSWORD=example " + server,
        "--listen=0.0.0.0:" + PORT,
        "--metrics=0.0.0.0:9740");
  }

  private String recipeFile(String name) {
    return Invocation.ROOT.resolve("examples/servers", recipe, name).toAbsolutePath().toString();
  }

  private void awaitAllReady() {
    TestMachines.NAMES.forEach(each -> await(each, () -> isReady(each)));
  }

  private void await(String machine, BooleanSupplier condition) {
    boolean holds =
        Patience.comesTrue(() -> {
          Wait.sleep(300);
          assertThat(machines.hasEnded(machine)).as(() -> machines.log(machine)).isFalse();
          return condition.getAsBoolean();
        });
    assertThat(holds).as(() -> machines.log(machine) + readiness(machine)).isTrue();
  }

  private boolean isReady(String machine) {
    return readiness(machine).strip().equals("ok");
  }

  private String readiness(String machine) {
    return asClient(
            "curl",
            "-s",
            "--noproxy",
            "*",
            "-m",
            "5",
            TestMachines.addressOf(machine) + ":9740/readyz")
        .output();
  }

  private boolean refusesConnections(String machine) {
    return asClient("bash", "-c", "exec </dev/tcp/" + socketOf(machine).replace(':', '/'))
        .output()
        .contains("refused");
  }

  private static String socketOf(String machine) {
    return TestMachines.addressOf(machine) + ":" + PORT;
  }

  private Shell.Outcome asClient(String... words) {
    return NetworkNamespace.callIn(
        machines.namespace("net"), () -> new Shell(root).attempt("", words));
  }
}
