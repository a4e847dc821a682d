package io.quorate.fabric.client;

/** Receives the datagrams sent to a host's UDP port. */
@FunctionalInterface
public interface DatagramHandler {

  /** Handles a datagram whose checksum is correct or absent. The handler owns the payload. */
  void received(int sourceIp, int sourcePort, byte[] payload);
}
