package io.quorate.ovs.server;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.quorate.fabric.hosts.Bundle;
import io.quorate.fabric.hosts.Step;
import io.quorate.fabric.hosts.StepReport;
import io.quorate.fabric.stream.Segment;
import io.quorate.fixture.Patience;
import io.quorate.fixture.Programs;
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
import org.jspecify.annotations.Nullable;

/** A command under the preloaded library, in a network of its own. The test plays its switch. */
final class PreloadedServer implements AutoCloseable {

  static final int PORT = 7000;
  static final long START_NS = 2_000_000_000_000_000_000L;
  private static final int HOST = 0x0a000002;
  static final int CLIENT = 0x0a000001;

  private static final InetSocketAddress ADDRESS =
      new InetSocketAddress(PreloadedNetwork.HOST, PORT);

  /** The byte of a start that names the revision. */
  private static final int REVISION_AT = 2;

  final Process process;
  final PreloadedNetwork network;

  /** The real path of the server's {@code $SERVER_DIR}. */
  final Path files;

  private final boolean ownsNetwork;
  private final DatagramSocket socket;
  private final Step.Seed seed;
  private final ArrayDeque<byte[]> unread = new ArrayDeque<>();
  private long number;
  private int revision = 1;

  /** The server's folder is made next to the file {@code output}. */
  PreloadedServer(String command, long seed, Path output) throws IOException {
    this(new PreloadedNetwork(), true, command, seed, output);
  }

  /** A network is slow to make, and can have one server after the other. */
  PreloadedServer(PreloadedNetwork network, String command, long seed, Path output)
      throws IOException {
    this(network, false, command, seed, output);
  }

  private PreloadedServer(
      PreloadedNetwork network, boolean ownsNetwork, String command, long seed, Path output)
      throws IOException {
    this.network = network;
    this.ownsNetwork = ownsNetwork;
    this.seed = new Step.Seed(seed, 0);
    files = Files.createTempDirectory(output.toAbsolutePath().getParent(), "files");
    Files.setAttribute(files, "unix:mode", 0b1_111_111_111);
    ProcessBuilder builder =
        Programs.builder(List.of("sh", "-c", command))
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(output.toFile()));
    builder.environment().put("LD_PRELOAD", ClockLibrary.find().toString());
    builder.environment().put("HOST_ADDRESS", PreloadedNetwork.HOST);
    builder.environment().put("SERVICE_ADDRESS", PreloadedNetwork.SERVICE);
    builder.environment().put("SERVICE_PORT", Integer.toString(PORT));
    builder.environment().put("SERVER_DIR", files.toString());
    socket = network.socket(PreloadedNetwork.SERVICE, PORT);
    socket.setReceiveBufferSize(1 << 20);
    process = network.onHost(builder::start);
  }

  /** Chooses the revision that the start asks for. */
  PreloadedServer revision(int wanted) {
    revision = wanted;
    return this;
  }

  PreloadedServer start() throws IOException {
    var _ = take(Step.start(HOST, 0, START_NS, seed, 0, revision));
    return this;
  }

  PreloadedServer startWithStreams() throws IOException {
    var _ = take(Step.start(HOST, 0, START_NS, seed, PORT, revision));
    return this;
  }

  /** Gives the server a segment of the client at this port, so long after the start. */
  List<StepReport> segment(Segment segment, int port, long afterNs) throws IOException {
    long timeNs = START_NS + afterNs;
    byte[] bytes = segment.encode();
    return take(
        new Step(
            Step.Kind.REQUEST, HOST, ++number, timeNs, seed, CLIENT, port, Segment.PORT, bytes));
  }

  List<StepReport> tick(long afterNs) throws IOException {
    return take(Step.without(Step.Kind.TICK, HOST, ++number, START_NS + afterNs, seed));
  }

  List<StepReport> request(String text, int port) throws IOException {
    return take(request(++number, seed, text, port));
  }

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
    socket.send(new DatagramPacket(out.array(), out.position(), ADDRESS));
    DatagramPacket packet = new DatagramPacket(new byte[9_999], 9_999);
    socket.setSoTimeout(Patience.LIMIT_MS);
    socket.receive(packet);
    return Arrays.copyOf(packet.getData(), packet.getLength());
  }

  private List<StepReport> take(Step step) throws IOException {
    List<StepReport> reports = new ArrayList<>();
    for (StepReport report = exchange(step); ; report = receive()) {
      if (report != null && report.number() == step.number() && report.index() == reports.size()) {
        reports.add(report);
        if (report.state() == StepReport.State.AT_REST) {
          return reports;
        }
      } else if (!process.isAlive()) {
        throw new IOException("the server has ended");
      }
    }
  }

  /** Sends a step until some report comes. */
  StepReport exchange(Step step) throws IOException {
    byte[] bytes = step.encode();
    if (step.kind() == Step.Kind.START) {
      bytes[REVISION_AT] = (byte) revision;
    }
    while (step.segment() == null && receive(1) != null) {
      // Repeated steps have had repeated reports.
    }
    long beganNs = System.nanoTime();
    while (process.isAlive() && System.nanoTime() - beganNs < Patience.LIMIT.toNanos()) {
      socket.send(new DatagramPacket(bytes, bytes.length, ADDRESS));
      StepReport report =
          receive(step.kind() == Step.Kind.START || number == 0 ? 20 : Patience.LIMIT_MS);
      if (report != null) {
        return report;
      }
    }
    throw new IOException("the server does not report");
  }

  private StepReport receive() throws IOException {
    StepReport report = receive(Patience.LIMIT_MS);
    if (report == null) {
      throw new IOException("the server does not come to rest");
    }
    return report;
  }

  private @Nullable StepReport receive(int ms) throws IOException {
    try {
      if (unread.isEmpty()) {
        DatagramPacket packet = new DatagramPacket(new byte[20_000], 20_000);
        socket.setSoTimeout(ms);
        socket.receive(packet);
        unread.addAll(Bundle.split(Arrays.copyOf(packet.getData(), packet.getLength())));
      }
      return StepReport.decode(unread.remove());
    } catch (SocketTimeoutException none) {
      return null;
    }
  }

  @Override
  public void close() {
    process.descendants().forEach(ProcessHandle::destroyForcibly);
    process.destroyForcibly().onExit().join();
    socket.close();
    if (ownsNetwork) {
      network.close();
    } else {
      network.awaitFree(PORT);
    }
  }
}
