package io.quorate.fabric.client;

import io.quorate.fabric.server.DuplicateRequestCache;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests as UDP datagrams in the format of {@link DuplicateRequestCache}. A retry is a new
 * datagram with the same request id.
 */
final class UdpChannel implements RequestChannel, DatagramHandler {

  private static final int ID_DIGITS_MAX = 9;

  private final ClientHost host;
  private final int port;
  private final ClientProcesses.ServiceAddress service;
  private final String prefix;
  private final byte[] prefixBytes;
  private int latest;
  private @Nullable Receiver receiver;

  /**
   * @param port the process's own UDP port
   * @param name the process's name in the protocol
   */
  UdpChannel(ClientHost host, int port, ClientProcesses.ServiceAddress service, String name) {
    this.host = host;
    this.port = port;
    this.service = service;
    this.prefix = name + " ";
    this.prefixBytes = prefix.getBytes(StandardCharsets.UTF_8);
  }

  @Override
  public void open(Receiver newReceiver) {
    receiver = newReceiver;
    host.listen(port, this);
  }

  @Override
  public void send(int requestId, String command) {
    latest = requestId;
    byte[] datagram = (prefix + requestId + " " + command).getBytes(StandardCharsets.UTF_8);
    if (!host.send(port, service.ipv4(), service.port(), datagram)) {
      throw new IllegalArgumentException(
          String.format(
              Locale.ROOT, "a request of %,d bytes does not fit in a packet", datagram.length));
    }
  }

  @Override
  public void received(int sourceIp, int sourcePort, byte[] payload) {
    Receiver target = receiver;
    if (target == null) {
      return;
    }
    int idStart = prefixBytes.length;
    int idEnd = DuplicateRequestCache.nextSpace(payload, idStart);
    long id =
        idEnd > 0 && Arrays.equals(payload, 0, idStart, prefixBytes, 0, idStart)
            ? DuplicateRequestCache.requestId(payload, idStart, idEnd, ID_DIGITS_MAX)
            : 0;
    boolean fromService = sourceIp == service.ipv4() && sourcePort == service.port();
    if (fromService && id >= 1 && id <= latest) {
      target.answered(
          (int) id,
          new String(payload, idEnd + 1, payload.length - idEnd - 1, StandardCharsets.UTF_8));
    } else {
      target.unmatched();
    }
  }
}
