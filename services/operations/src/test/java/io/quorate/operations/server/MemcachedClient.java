package io.quorate.operations.server;

import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.fixture.Patience;
import io.quorate.ovs.port.NetworkNamespace;
import io.quorate.ovs.topology.LiveFabric;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** A plain client of memcached's UDP protocol, on a host of a live fabric. */
final class MemcachedClient implements AutoCloseable {

  private static final int HEADER_BYTES = 8;
  private static final int RETRY_MS = 50;

  private final DatagramSocket socket;
  private int id;

  /** The socket is connected, so replies from any other address are never seen. */
  MemcachedClient(LiveFabric live, String host, int serverIpv4) {
    InetAddress server = InetAddress.ofLiteral(Ipv4Address.format(serverIpv4));
    this.socket =
        NetworkNamespace.callIn(
            live.hostNamespace(host), () -> open(server, live.fabric().service().udpPort()));
  }

  private static DatagramSocket open(InetAddress server, int port) {
    try {
      DatagramSocket socket = new DatagramSocket();
      socket.setSoTimeout(Patience.LIMIT_MS);
      socket.connect(server, port);
      return socket;
    } catch (SocketException e) {
      throw new UncheckedIOException(e);
    }
  }

  static String set(String key, String value) {
    return "set %s 0 0 %d\r\n%s".formatted(key, value.length(), value);
  }

  void send(String command) throws IOException {
    id++;
    sendAgain(command);
  }

  /** Uses the id of the last request. */
  void sendAgain(String command) throws IOException {
    byte[] text = (command + "\r\n").getBytes(StandardCharsets.ISO_8859_1);
    ByteBuffer request = ByteBuffer.allocate(HEADER_BYTES + text.length);
    request.putShort((short) id).putShort((short) 0).putShort((short) 1).putShort((short) 0);
    socket.send(new DatagramPacket(request.put(text).array(), request.capacity()));
  }

  /** The whole reply to the last request; a stray or repeated datagram fails the test. */
  String receive() throws IOException {
    Map<Integer, String> parts = new TreeMap<>();
    for (int count = 1; parts.size() < count; ) {
      DatagramPacket packet = new DatagramPacket(new byte[65_536], 65_536);
      socket.receive(packet);
      ByteBuffer header = ByteBuffer.wrap(packet.getData());
      count = header.getShort(4);
      String text =
          new String(
              packet.getData(),
              HEADER_BYTES,
              packet.getLength() - HEADER_BYTES,
              StandardCharsets.ISO_8859_1);
      if (header.getShort(0) != (short) id || parts.put((int) header.getShort(2), text) != null) {
        throw new AssertionError("a datagram that request " + id + " does not expect: " + text);
      }
    }
    return String.join("", parts.values()).strip();
  }

  /** Never sends twice. */
  String ask(String command) throws IOException {
    send(command);
    return receive();
  }

  /** For a time without a majority, whose requests may never get a reply. */
  Optional<String> askBriefly(String command) throws IOException {
    socket.setSoTimeout(RETRY_MS);
    try {
      return Optional.of(ask(command));
    } catch (SocketTimeoutException none) {
      return Optional.empty();
    }
  }

  @Override
  public void close() {
    socket.close();
  }
}
