package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.base.file.TextFile;
import io.quorate.fabric.Machines;
import io.quorate.fixture.Patience;
import io.quorate.operations.machine.MachineKeys;
import io.quorate.ovs.KeptLogs;
import io.quorate.ovs.port.NetworkNamespace;
import io.quorate.ovs.process.JavaCommand;
import io.quorate.ovs.topology.Shell;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Three machines on one underlay bridge. Each has its own network, processes, /run, files and
 * monotonic clock. A host outside the fabric is on a bridge of m1.
 */
final class TestMachines implements AutoCloseable {
  static final List<String> NAMES = List.of("m1", "m2", "m3");

  private static final String WIRING =
      """
      ip netns add $P-net; ip netns add $P-lan
      ip -n $P-net link add br0 type bridge; ip -n $P-net link set br0 up
      ip -n $P-net address add 192.0.2.100/24 dev br0
      for n in 1 2 3; do
        ip netns add $P-m$n
        ip -n $P-net link add m$n type veth peer name eth0 netns $P-m$n
        ip -n $P-net link set m$n master br0 up
        ip -n $P-m$n address add 192.0.2.$n/24 dev eth0
        ip -n $P-m$n link set eth0 up; ip -n $P-m$n link set lo up
      done
      ip -n $P-m1 link add lan0 type bridge; ip -n $P-m1 link set lan0 up
      ip -n $P-m1 address add 10.0.0.254/24 dev lan0
      ip -n $P-m1 link add lan1 type veth peer name eth0 netns $P-lan
      ip -n $P-m1 link set lan1 master lan0 up
      ip -n $P-lan link set eth0 address 02:00:00:00:00:50 up
      ip -n $P-lan address add 10.0.0.50/24 dev eth0
      ip netns exec $P-lan ethtool -K eth0 tx off
      """;

  /** The machines that have another version installed. */
  final Map<String, Path> launchers = new LinkedHashMap<>();

  /** By machine, a library for all its programs. */
  final Map<String, Path> preloaded = new LinkedHashMap<>();

  private final Path root;
  private final String prefix = "machines" + ProcessHandle.current().pid();
  private final Map<String, Process> agents = new LinkedHashMap<>();

  /** Only m1 has the clock of this process, so commands run there. */
  private int offsetS;

  TestMachines(Path root) throws IOException {
    this.root = root;
    Files.setPosixFilePermissions(root, PosixFilePermissions.fromString("rwxr-xr-x"));
    shell(WIRING);
  }

  /** Runs lines in which {@code $P-m1}, {@code $P-net} and so on are the network namespaces. */
  void shell(String lines) {
    Shell.Outcome outcome = new Shell(root).attempt("P=" + prefix + "\n" + lines, "sh", "-es");
    assertThat(outcome.exit()).as(outcome.output()).isZero();
  }

  Path namespace(String name) {
    return NetworkNamespace.named(prefix + "-" + name);
  }

  Path runDirectory(String machine, String fabric) {
    return root.resolve(machine).resolve(".joined").resolve(fabric);
  }

  private List<String> quorate(String machine, List<String> words) {
    List<String> command = new ArrayList<>(List.of("env", "QUORATE_RUN=" + root.resolve(machine)));
    command.add(
        "JAVA_TOOL_OPTIONS=-XX:TieredStopAtLevel=1"); // For the children; it halves their cost.
    if (preloaded.containsKey(machine)) {
      command.add("LD_PRELOAD=" + preloaded.get(machine));
    }
    command.addAll(
        launchers.containsKey(machine)
            ? List.of(launchers.get(machine).toString())
            : JavaCommand.quick(Main.class, "-Xmx512m"));
    command.addAll(words);
    return command;
  }

  Invocation on(String machine, String... words) throws IOException, InterruptedException {
    return Invocation.of(root, quorate(machine, List.of(words)));
  }

  /** Boots a machine, with another clock each time, and runs {@code live join} on it. */
  void boot(String machine, String... words) throws IOException {
    List<String> command = new ArrayList<>(List.of("nsenter", "--net=" + namespace(machine)));
    command.addAll(List.of("unshare", "--pid", "--fork", "--kill-child", "--mount-proc", "--time"));
    offsetS = offsetS == 0 ? 100_000 : offsetS - 1_000;
    command.add("--monotonic=" + (machine.equals("m1") ? 0 : offsetS));
    command.addAll(List.of("sh", "-ec", "mount -t tmpfs none /run; \"$@\"; exit", "init"));
    command.addAll(
        quorate(machine, Stream.concat(Stream.of("live", "join"), Stream.of(words)).toList()));
    agents.put(
        machine,
        new ProcessBuilder(command)
            .directory(root.toFile())
            .redirectErrorStream(true)
            .redirectOutput(
                ProcessBuilder.Redirect.appendTo(root.resolve(machine + ".log").toFile()))
            .start());
  }

  /** Appends each frame of the underlay to this file, until the process is ended. */
  Process tap(Path file) throws IOException {
    String program =
        """
        import socket, sys
        tap = socket.socket(socket.AF_PACKET, socket.SOCK_RAW, socket.htons(3))
        with open(sys.argv[1], "ab", buffering=0) as out:
            while True:
                out.write(tap.recv(65536))
        """;
    Process process =
        new ProcessBuilder(
                "nsenter", "--net=" + namespace("net"), "python3", "-c", program, file.toString())
            .start();
    Patience.until("the tap does not start", () -> Files.exists(file));
    return process;
  }

  String log(String machine) {
    try {
      return Files.readString(root.resolve(machine + ".log"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Takes a machine off the underlay or puts it back; no port loses its carrier. */
  void connect(String machine, boolean on) {
    shell("ip -n $P-net link set " + machine + (on ? " master br0" : " nomaster"));
  }

  /**
   * Cuts a machine off from the other machines, or joins it again. Clients in {@code net} still
   * reach it.
   */
  void connectToMachines(String machine, boolean on) {
    String verb = on ? "del" : "add";
    for (String other : NAMES) {
      if (!other.equals(machine)) {
        shell("ip -n $P-%s route %s blackhole %s".formatted(machine, verb, addressOf(other)));
        shell("ip -n $P-%s route %s blackhole %s".formatted(other, verb, addressOf(machine)));
      }
    }
  }

  static String addressOf(String machine) {
    return machine.replace("m", "192.0.2.");
  }

  /** Kills all its processes at once, and with them goes all that is not in its files. */
  void kill(String machine) {
    Process outer = Objects.requireNonNull(agents.remove(machine));
    outer.children().forEach(ProcessHandle::destroyForcibly);
    var _ = outer.onExit().join();
  }

  /** As {@code systemctl stop}. */
  void stop(String machine) {
    Process outer = Objects.requireNonNull(agents.remove(machine));
    outer
        .children()
        .flatMap(ProcessHandle::children)
        .filter(TestMachines::isAgent)
        .forEach(ProcessHandle::destroy);
    var _ = outer.onExit().join();
  }

  /** Java does not show the arguments that follow a long class path. */
  private static boolean isAgent(ProcessHandle process) {
    try {
      return Files.readString(Path.of("/proc/" + process.pid(), "cmdline")).contains("\0join\0");
    } catch (IOException ended) {
      return false;
    }
  }

  /** The processes of a machine that run this program. */
  List<ProcessHandle> running(String machine, String program) {
    return Objects.requireNonNull(agents.get(machine))
        .descendants()
        .filter(each -> nameOf(each).equals(program))
        .toList();
  }

  private static String nameOf(ProcessHandle process) {
    try {
      return Files.readString(Path.of("/proc/" + process.pid(), "comm")).strip();
    } catch (IOException ended) {
      return "";
    }
  }

  boolean hasEnded(String machine) {
    return !Objects.requireNonNull(agents.get(machine)).isAlive();
  }

  int awaitExit(String machine) throws InterruptedException {
    return Objects.requireNonNull(agents.get(machine)).waitFor();
  }

  @Override
  public void close() {
    List.copyOf(agents.keySet()).forEach(this::kill);
    KeptLogs.save(root);
    shell("for each in net lan m1 m2 m3; do ip netns del $P-$each; done");
  }

  /** Writes a shipped fabric with the outside host as a client, and the machines' keys. */
  void writeFabric(String name, String file) throws IOException {
    String shipped =
        Files.readString(
            Path.of(System.getProperty("quorate.root", ".."), "fabrics", name + ".yaml"));
    Files.writeString(
        root.resolve(file),
        shipped
            .replace(
                "hosts:\n",
                "hosts:\n  - {client: pc, on: S1, ip: 10.0.0.50, mac: \"02:00:00:00:00:50\"}\n")
            .replace("runs: [S1]", "runs: [S1], interfaces: {pc: lan0}"));
    MachineKeys.create(Machines.parse(TextFile.read(root.resolve(file))), root.resolve("keys"));
  }

  /** The launcher of a release, which builds it. */
  static Path release(String commit) throws IOException, InterruptedException {
    Path checkout = Invocation.ROOT.resolve("cli/target/" + commit);
    String archive = "test -e $0/quorate || { mkdir -p $0 && git archive $1 | tar -xC $0; }";
    assumeTrue(
        Invocation.of(Invocation.ROOT, List.of("sh", "-c", archive, checkout.toString(), commit))
                .exitCode()
            == 0,
        "it needs git, and the commit " + commit + " in this checkout's history");
    Invocation built = Invocation.of(checkout, List.of("./quorate", "live", "--help"));
    assertThat(built.exitCode()).as(built.err()).isZero();
    return checkout.resolve("quorate");
  }

  /** Call it in the namespace of the outside host. */
  static Socket dial() {
    try {
      Socket socket = new Socket(InetAddress.ofLiteral("10.0.0.100"), 7000);
      socket.setSoTimeout(Patience.LIMIT_MS);
      return socket;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
