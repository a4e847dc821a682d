package io.quorate.ovs.server;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.fixture.Patience;
import io.quorate.fixture.Programs;
import io.quorate.hosts.process.PreloadedLibrary;
import io.quorate.hosts.step.Bundle;
import io.quorate.hosts.step.CheckedStep;
import io.quorate.hosts.step.Revision;
import io.quorate.hosts.step.Step;
import io.quorate.hosts.step.StepReport;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/** A command under the preloaded library, in a network of its own. The test plays its switch. */
public final class PreloadedServer implements PreloadedEdge.Stepped, AutoCloseable {

  static final int PORT = 7000;
  static final long START_NS = 2_000_000_000_000_000_000L;
  static final int HOST = 0x0a000002;
  static final int CLIENT = 0x0a000001;

  static final Path ROOT = Path.of(System.getProperty("quorate.root", "..")).toAbsolutePath();

  /** The tests' C and Python. */
  static final Path SOURCES = ROOT.resolve("libraries/service-hosts/src/test/c");

  static final Path SCRIPTS = ROOT.resolve("ovs-bridge/src/test/python");

  /** Whoever hunts a hang can shorten the wait with {@code -DpatienceMs}. */
  static final int PATIENCE_MS = Integer.getInteger("patienceMs", Patience.LIMIT_MS);

  private static final int LOOK_MS = 50;

  public final Process process;
  final PreloadedNetwork network;

  /** The real path of the server's {@code $SERVER_DIR}. */
  public final Path files;

  private final InetSocketAddress address;
  private final int host;
  private final boolean ownsNetwork;
  private final DatagramSocket socket;
  private final Step.Seed seed;
  private final ArrayDeque<byte[]> unread = new ArrayDeque<>();
  private final List<StepReport> taken = new ArrayList<>();
  private boolean isKeeping;
  private boolean isListening;
  private long number;
  private int revision = Revision.NEWEST;

  /** The server's folder is made next to the file {@code output}. */
  public PreloadedServer(String command, long seed, Path output) throws IOException {
    this(new PreloadedNetwork(), true, "", command, seed, output);
  }

  /** {@code caller} is shell text that runs without the library, and ends with {@code exec}. */
  public PreloadedServer(String caller, String command, Path output) throws IOException {
    this(new PreloadedNetwork(), true, caller, command, 1, output);
  }

  /** A network is slow to make, and can have one server after the other. */
  PreloadedServer(PreloadedNetwork network, String command, long seed, Path output)
      throws IOException {
    this(network, false, "", command, seed, output);
  }

  private PreloadedServer(
      PreloadedNetwork network,
      boolean ownsNetwork,
      String caller,
      String command,
      long seed,
      Path output)
      throws IOException {
    this.network = network;
    this.address = new InetSocketAddress(network.host, PORT);
    this.host = ByteBuffer.wrap(address.getAddress().getAddress()).getInt();
    this.ownsNetwork = ownsNetwork;
    this.seed = new Step.Seed(seed, 0);
    files = Files.createTempDirectory(output.toAbsolutePath().getParent(), "files");
    Files.createFile(Path.of(files + ".mark")); // As in a fabric on disk.
    Files.setAttribute(files, "unix:mode", 0b1_111_111_111);
    String script = (caller.isEmpty() ? "exec" : caller) + " env LD_PRELOAD=$0 sh -c \"$1\"";
    ProcessBuilder builder =
        Programs.builder(List.of("sh", "-c", script, library().toString(), command))
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(output.toFile()));
    builder.environment().put("HOST_ADDRESS", network.host);
    builder.environment().put("SERVICE_ADDRESS", PreloadedNetwork.SERVICE);
    builder.environment().put("SERVICE_PORT", Integer.toString(PORT));
    builder.environment().put("SERVER_DIR", files.toString());
    socket = network.socket(PreloadedNetwork.SERVICE, PORT);
    socket.setReceiveBufferSize(1 << 20);
    process = network.onHost(builder::start);
  }

  static Path library() {
    String other = System.getProperty(PreloadedLibrary.PROPERTY);
    return other == null ? PreloadedLibrary.installed() : Path.of(other);
  }

  public static void assumeNewestRevision() {
    assumeTrue(
        PreloadedLibrary.newestRevision() == Revision.NEWEST,
        "the library's newest revision needs x86-64 and Linux 5.11");
  }

  /** Chooses the revision that the start asks for. */
  PreloadedServer revision(int wanted) {
    revision = wanted;
    return this;
  }

  PreloadedServer start() throws IOException {
    var _ = take(Step.start(host, 0, START_NS, seed, 0, revision));
    return this;
  }

  public PreloadedServer startWithStreams() throws IOException {
    var _ = take(Step.start(host, 0, START_NS, seed, PORT, revision));
    return this;
  }

  /** Starts a command that binds no port, and returns its exit status. */
  int runToEnd() throws IOException {
    startUnanswered();
    Patience.until("the command does not end", () -> !process.isAlive());
    return process.exitValue();
  }

  /** Sends a start, and does not wait for a report. */
  void startUnanswered() throws IOException {
    send(Step.start(host, 0, START_NS, seed, 0, revision), socket);
  }

  @Override
  public List<StepReport> datagram(byte[] bytes, int from, int to, long afterNs)
      throws IOException {
    long timeNs = START_NS + afterNs;
    return take(new Step(Step.Kind.REQUEST, host, ++number, timeNs, seed, CLIENT, from, to, bytes));
  }

  @Override
  public List<StepReport> tick(long afterNs) throws IOException {
    return take(Step.without(Step.Kind.TICK, host, ++number, START_NS + afterNs, seed));
  }

  List<StepReport> request(String text, int port) throws IOException {
    return datagram(text.getBytes(US_ASCII), 4000, port, 0);
  }

  /** A request for the host {@link PreloadedNetwork#HOST}. */
  static Step request(long number, Step.Seed seed, String text, int port) {
    return new Step(
        Step.Kind.REQUEST,
        HOST,
        number,
        START_NS,
        seed,
        CLIENT,
        4000,
        port,
        text.getBytes(US_ASCII));
  }

  /** The reply, for which the clock may move by up to a day. */
  String ask(String verb) throws IOException {
    List<StepReport> reports = new ArrayList<>(request(verb, PORT));
    reports.addAll(tick(86_400_000_000_000L));
    return text(reports);
  }

  static String text(List<StepReport> reports) {
    return String.join(
        "|",
        reports.stream()
            .map(StepReport::datagram)
            .filter(Objects::nonNull)
            .map(each -> new String(each.payload(), US_ASCII))
            .toList());
  }

  /** Sends the requests in one bundle, and returns the datagram that comes first. */
  byte[] bundle(String... texts) throws IOException {
    ByteBuffer out = ByteBuffer.allocate(9_999).putInt(0x5142_0100);
    for (String each : texts) {
      byte[] step = request(++number, seed, each, PORT).encode();
      out.putShort((short) step.length).put(step);
    }
    socket.send(new DatagramPacket(out.array(), out.position(), address));
    DatagramPacket packet = await(socket, process);
    return Arrays.copyOf(packet.getData(), packet.getLength());
  }

  /**
   * Sends the next step twice with one checksum: first with other text, and then intact. Returns
   * the first report.
   */
  StepReport askAfterDamage(String intact, String damaged) throws IOException {
    byte[] right = CheckedStep.wrap(request(++number, seed, intact, PORT).encode());
    byte[] wrong = CheckedStep.wrap(request(number, seed, damaged, PORT).encode());
    System.arraycopy(right, 0, wrong, 0, 2 * Integer.BYTES);
    assertThat(Step.decode(wrong)).isNull();
    socket.send(new DatagramPacket(wrong, wrong.length, address));
    socket.send(new DatagramPacket(right, right.length, address));
    return receive();
  }

  private List<StepReport> take(Step step) throws IOException {
    List<StepReport> reports = new ArrayList<>();
    for (StepReport report = exchange(step); ; report = receive()) {
      if (report.number() == step.number() && report.index() == reports.size()) {
        reports.add(report);
        if (report.state() == StepReport.State.AT_REST) {
          taken.addAll(isKeeping ? reports : List.of());
          return reports;
        }
      }
    }
  }

  /** Sends a step once the library has the service's port, and returns the next report. */
  StepReport exchange(Step step) throws IOException {
    send(step, socket);
    return receive();
  }

  /** Sends a step until a report comes, as a switch does while a server restarts. */
  StepReport repeat(Step step) throws IOException {
    DatagramPacket packet = new DatagramPacket(new byte[1 << 16], 1 << 16);
    socket.setSoTimeout(LOOK_MS);
    for (int waitedMs = 0; waitedMs < PATIENCE_MS; waitedMs += LOOK_MS) {
      send(step, socket);
      try {
        socket.receive(packet);
        return Objects.requireNonNull(
            StepReport.decode(Arrays.copyOf(packet.getData(), packet.getLength())));
      } catch (SocketTimeoutException none) {
        // The step was lost.
      }
    }
    throw new IOException("the server sends nothing");
  }

  void send(Step step, DatagramSocket from) throws IOException {
    if (!Patience.comesTrue(() -> isListening || network.isBound(PORT) || !process.isAlive())) {
      throw new IOException("the library does not take the service's port");
    }
    isListening = true;
    byte[] bytes = step.encode();
    from.send(new DatagramPacket(bytes, bytes.length, address));
  }

  private StepReport receive() throws IOException {
    if (unread.isEmpty()) {
      DatagramPacket packet = await(socket, process);
      unread.addAll(Bundle.split(Arrays.copyOf(packet.getData(), packet.getLength())));
    }
    return Objects.requireNonNull(StepReport.decode(unread.remove()));
  }

  /** The next datagram from a server, unless the server ends or hangs. */
  static DatagramPacket await(DatagramSocket at, Process server) throws IOException {
    DatagramPacket packet = new DatagramPacket(new byte[1 << 16], 1 << 16);
    at.setSoTimeout(LOOK_MS);
    for (int waitedMs = 0; waitedMs < PATIENCE_MS; waitedMs += LOOK_MS) {
      boolean hasEnded = !server.isAlive();
      try {
        at.receive(packet);
        return packet;
      } catch (SocketTimeoutException none) {
        if (hasEnded) {
          throw new IOException("the server has ended with " + server.exitValue(), none);
        }
      }
    }
    throw new IOException("the server sends nothing");
  }

  /** From now on, {@link #reports} has what the server reports. */
  void keepReports() {
    isKeeping = true;
  }

  /** One line for each report. */
  List<String> reports() {
    return taken.stream().map(PreloadedServer::line).toList();
  }

  private static String line(StepReport report) {
    return "step %d, signs %d, timer %d, hash %x"
        .formatted(
            report.number(), report.signs(), report.timerNs(), Arrays.hashCode(report.encode()));
  }

  /** Runs a command on plain Linux, and returns its output. The command must succeed. */
  public static String shell(String command) throws IOException {
    Process shell =
        Programs.builder(List.of("sh", "-c", command)).redirectErrorStream(true).start();
    String output = new String(shell.getInputStream().readAllBytes(), UTF_8);
    assertThat(shell.onExit().join().exitValue()).as("%s%n%s", command, output).isZero();
    return output;
  }

  @Override
  public void close() {
    process.descendants().forEach(ProcessHandle::destroyForcibly);
    process.destroyForcibly().onExit().join();
    socket.close();
    if (ownsNetwork) {
      network.close();
    } else {
      network.awaitNoPorts();
    }
  }
}
