package io.quorate.fabric.client;

import io.quorate.fabric.server.DnsMessage;
import io.quorate.fabric.server.DnsZone;

/** Sends requests as DNS queries. A retry has the same id, as a stub resolver's has. */
final class DnsChannel extends NumberedChannel {

  DnsChannel(ClientHost host, int port, ClientProcesses.ServiceAddress service) {
    super(host, port, service);
  }

  @Override
  public int sendsMax() {
    return SENDS_MAX;
  }

  @Override
  byte[] datagram(int id, String command, boolean isRetry) {
    return DnsZone.message(id, command).bytes();
  }

  @Override
  void replied(Receiver target, int requestId, byte[] payload) {
    DnsMessage reply = DnsMessage.read(payload);
    // This client sets the DNS flag RD (recursion desired) in every query, so a correct reply must
    // have that flag too.
    String flaw = reply == null || reply.desiresRecursion() ? "" : ", without the flag RD";
    target.answered(requestId, reply == null ? DnsMessage.MALFORMED : reply.text() + flaw);
  }
}
