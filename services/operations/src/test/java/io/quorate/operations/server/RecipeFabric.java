package io.quorate.operations.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fixture.Patience;
import io.quorate.fixture.Programs;
import io.quorate.hosts.driver.HostEvent.Kind;
import io.quorate.hosts.process.PreloadedLibrary;
import io.quorate.hosts.step.Revision;
import io.quorate.hosts.supervision.HostStatus;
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
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/** The live fabric of a recipe in {@code examples/servers}, in deterministic mode. */
final class RecipeFabric implements AutoCloseable {

  static final long SEED = Long.getLong("quorate.seed", 1);

  private static final Path RECIPES =
      TestFabric.SHIPPED.resolveSibling("examples/servers").toAbsolutePath().normalize();
  private static final Set<String> WITHOUT_TCP =
      Set.of("dns", "dhcp", "radius", "memcached", "coap");

  private static final String PASSWORDS =
      "export PGPASSWORD=example MYSQL_PWD=example SHARED_SECRET=example; ";

  final TestFabric fabric;

  /** A client's connection to the service, for a protocol of lines. */
  record Connection(Socket socket, BufferedReader lines) implements AutoCloseable {

    void send(String line) throws IOException {
      socket.getOutputStream().write((line + "\r\n").getBytes(UTF_8));
    }

    String ask(String line) throws IOException {
      send(line);
      return String.valueOf(lines.readLine());
    }

    @Override
    public void close() throws IOException {
      socket.close();
    }
  }

  /** How a command has ended, and all that the command has printed. */
  record Outcome(boolean isSuccess, String printed) {}

  RecipeFabric(String recipe) throws IOException {
    this(recipe, file(recipe, "serve").toString());
  }

  /** With another server in the place of the recipe's. */
  RecipeFabric(String recipe, String server) throws IOException {
    this(recipe, server, LinkMode.DIRECT, FaultSchedule.NONE);
  }

  /** For a test that plays these faults itself. */
  RecipeFabric(String recipe, String server, LinkMode links, FaultSchedule faults)
      throws IOException {
    HostOptions hosts = HostOptions.DEFAULT.underTheLogsClock();
    LaunchOptions options =
        new LaunchOptions(PortKind.FFM, SEED, false)
            .withHosts(WITHOUT_TCP.contains(recipe) ? hosts : hosts.withStreams())
            .withServer(PASSWORDS + "PATH=$PATH:/usr/sbin; " + server);
    fabric = new TestFabric(file(recipe, "fabric.yaml").toString(), links, faults, options);
  }

  static Path file(String recipe, String name) {
    return RECIPES.resolve(recipe).resolve(name);
  }

  static void assumeNewestRevision() {
    assumeTrue(
        PreloadedLibrary.newestRevision() == Revision.NEWEST,
        "the library's newest revision needs x86-64 and Linux 5.11");
  }

  /** Runs a shell command on a client. */
  Outcome attempt(String host, String command) {
    List<String> words =
        List.of(
            "nsenter",
            "--net=" + fabric.live.hostNamespace(host),
            "sh",
            "-ec",
            PASSWORDS + command);
    try {
      Process process = Programs.builder(words).redirectErrorStream(true).start();
      process.getOutputStream().close();
      String printed = new String(process.getInputStream().readAllBytes(), UTF_8).strip();
      return new Outcome(process.onExit().join().exitValue() == 0, printed);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** What a shell command prints on the first client. The command must succeed. */
  String sh(String command) {
    Outcome outcome = attempt("c1", command);
    assertThat(outcome.isSuccess()).as(() -> outcome.printed() + "\n" + status()).isTrue();
    return outcome.printed();
  }

  /** Connects the first client to the service. */
  Connection connect() {
    return NetworkNamespace.callIn(
        fabric.live.hostNamespace("c1"),
        () -> {
          try {
            int port = fabric.live.fabric().service().udpPort();
            Socket socket = new Socket(InetAddress.ofLiteral("10.0.0.100"), port);
            socket.setSoTimeout(Patience.LIMIT_MS);
            return new Connection(
                socket, new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8)));
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        });
  }

  /** Kills the servers of these hosts at once, and waits until the log is replayed to each. */
  void crash(String... hosts) {
    long wanted = count(Kind.BACK) + count(Kind.UNPROVEN) + hosts.length;
    HostFaultInjector faults = new HostFaultInjector(fabric.live.runDirectory(), _ -> {});
    List.of(hosts).forEach(host -> faults.apply(new Fault.HostReboot(host), true));
    boolean isOver =
        Patience.comesTrue(
            () -> count(Kind.BACK) + count(Kind.UNPROVEN) >= wanted || count(Kind.KEPT_OUT) > 0);
    assertThat(isOver).as(this::status).isTrue();
  }

  /** Waits until all hosts are in step. No host may ever have been outvoted or kept out. */
  void assertAllHostsAgree() {
    var _ =
        Patience.comesTrue(() ->
            hosts().stream().filter(HostStatus::hasAll).count() == 3 || count(Kind.KEPT_OUT) > 0);
    assertThat(hosts())
        .as(this::status)
        .hasSize(3)
        .allMatch(each -> each.state() == HostStatus.State.IN_STEP);
    HostNotes notes = fabric.processes.notes(0);
    assertThat(notes.events())
        .filteredOn(each -> each.isFinding() && each.kind() != Kind.RESTARTED)
        .isEmpty();
    assertThat(notes.differing()).as(this::status).isZero();
  }

  List<HostStatus> hosts() {
    return FabricProcesses.hosts(fabric.processes.answering().values(), 0);
  }

  long count(Kind kind) {
    return fabric.processes.notes(0).events().stream().filter(each -> each.kind() == kind).count();
  }

  private String status() {
    return String.join("\n", fabric.processes.describe());
  }

  @Override
  public void close() throws IOException {
    fabric.close();
  }
}
