package io.quorate.fabric.client;

import io.quorate.fabric.packet.BigEndian;
import org.jspecify.annotations.Nullable;

/** A channel whose datagrams begin with the low 16 bits of the request's number. */
abstract sealed class NumberedChannel implements RequestChannel, DatagramHandler
    permits DnsChannel, MemcachedChannel {

  /**
   * Where the fabric runs a request once, its reply may be lost for good, so clients give up. They
   * do so within the timeouts that the liveness bound allows.
   */
  static final int SENDS_MAX = 8;

  private static final int ID_MASK = 0xffff;

  private final ClientHost host;
  private final int port;
  private final ClientProcesses.ServiceAddress service;
  private int latest;
  private @Nullable Receiver receiver;

  NumberedChannel(ClientHost host, int port, ClientProcesses.ServiceAddress service) {
    this.host = host;
    this.port = port;
    this.service = service;
  }

  abstract byte[] datagram(int id, String command, boolean isRetry);

  /** Handles a datagram that has the id of the latest request. */
  abstract void replied(Receiver target, int requestId, byte[] payload);

  @Override
  public void open(Receiver newReceiver) {
    receiver = newReceiver;
    host.listen(port, this);
  }

  @Override
  public void send(int requestId, String command) {
    byte[] datagram = datagram(requestId & ID_MASK, command, requestId == latest);
    latest = requestId;
    boolean fits = host.send(port, service.ipv4(), service.port(), datagram);
    assert fits : "a request must fit in a datagram";
  }

  @Override
  public void received(int sourceIp, int sourcePort, byte[] payload) {
    Receiver target = receiver;
    if (target == null) {
      return;
    }
    boolean fromService = sourceIp == service.ipv4() && sourcePort == service.port();
    int request =
        payload.length < 2 ? 0 : latest - ((latest - BigEndian.u16(payload, 0)) & ID_MASK);
    if (!fromService || request < 1) {
      target.unmatched();
    } else if (request < latest) {
      target.answered(request, "");
    } else {
      replied(target, request, payload);
    }
  }
}
