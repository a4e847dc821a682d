package io.quorate.ovs.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.quorate.fixture.Patience;
import io.quorate.hosts.step.StepReport.Datagram;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.ConnectException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** The client of a case on plain Linux, with the kernel's UDP and TCP. */
final class LinuxClient implements CaseClient {

  private final PreloadedNetwork network;
  private final Process server;
  private final Map<Integer, DatagramSocket> ports;
  private final List<Socket> connections = new ArrayList<>();

  LinuxClient(PreloadedNetwork network, Process server) {
    this.network = network;
    this.server = server;
    this.ports =
        Map.of(
            SCRIPT_PORT, network.socket(PreloadedNetwork.CLIENT, SCRIPT_PORT),
            DATAGRAM_PORT, network.socket(PreloadedNetwork.CLIENT, DATAGRAM_PORT));
  }

  private DatagramSocket socket(int port) {
    return Objects.requireNonNull(ports.get(port));
  }

  @Override
  public void begin() throws IOException {
    Patience.until(
        "the case binds no port", () -> network.isBound(PreloadedServer.PORT) || !server.isAlive());
    post(SCRIPT_PORT, PreloadedServer.PORT, "=");
  }

  @Override
  public void post(int from, int to, String text) throws IOException {
    InetSocketAddress address = new InetSocketAddress(PreloadedNetwork.SERVICE, to);
    socket(from).send(new DatagramPacket(text.getBytes(ISO_8859_1), text.length(), address));
  }

  @Override
  public Datagram fetch(int port) throws IOException {
    DatagramPacket packet = PreloadedServer.await(socket(port), server);
    return new Datagram(
        0, port, packet.getPort(), 0, Arrays.copyOf(packet.getData(), packet.getLength()));
  }

  @Override
  public void pause() {
    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(PAUSE_MS));
  }

  @Override
  public void connect() {
    connections.add(network.onSwitch(LinuxClient::connection));
  }

  /** A connection that is refused is closed, so that a read finds it reset. */
  private static Socket connection() throws IOException {
    Socket socket = new Socket();
    socket.bind(new InetSocketAddress(PreloadedNetwork.CLIENT, 0));
    socket.setTcpNoDelay(true);
    socket.setSoTimeout(PreloadedServer.PATIENCE_MS);
    try {
      socket.connect(new InetSocketAddress(PreloadedNetwork.SERVICE, PreloadedServer.PORT));
    } catch (ConnectException refused) {
      socket.close();
    }
    return socket;
  }

  @Override
  public void send(String text) throws IOException {
    connections.getLast().getOutputStream().write(text.getBytes(ISO_8859_1));
  }

  @Override
  public Input read(int count) throws IOException {
    ByteArrayOutputStream got = new ByteArrayOutputStream();
    byte[] bytes = new byte[1 << 16];
    try {
      while (got.size() < count) {
        int length =
            connections
                .getLast()
                .getInputStream()
                .read(bytes, 0, Math.min(bytes.length, count - got.size()));
        if (length < 0) {
          return new Input(got.toString(ISO_8859_1), "end");
        }
        got.write(bytes, 0, length);
      }
      return new Input(got.toString(ISO_8859_1), "open");
    } catch (SocketException reset) {
      return new Input(got.toString(ISO_8859_1), "reset");
    }
  }

  @Override
  public void stall() {
    // A real socket is read only by the verb "read".
  }

  @Override
  public void end() throws IOException {
    connections.getLast().shutdownOutput();
  }

  @Override
  public void close() throws IOException {
    connections.getLast().close();
  }

  @Override
  public void reset() throws IOException {
    connections.getLast().setSoLinger(true, 0);
    close();
  }

  void closeAll() throws IOException {
    ports.values().forEach(DatagramSocket::close);
    for (Socket each : connections) {
      each.close();
    }
  }
}
