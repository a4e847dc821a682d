package io.quorate.fabric.client;

/** The network stack that client processes use. */
public interface ClientHost {

  String name();

  /** MAC address of the host's interface, in the low 48 bits. */
  long mac();

  /** Registers the handler for datagrams to a UDP port. */
  void listen(int port, DatagramHandler handler);

  /**
   * Closes a UDP port, and opens one that has not been used for long. Only simulated hosts can.
   *
   * @param former 0 for none
   * @param request the name of the first request that is sent from the new port
   */
  default int listenAnew(int former, String request, DatagramHandler handler) {
    throw new UnsupportedOperationException("this host's clients keep their ports");
  }

  /**
   * Sends a datagram.
   *
   * @return false if it is too long to be sent
   */
  boolean send(int sourcePort, int destinationIp, int destinationPort, byte[] payload);

  /** Begins to make a TCP connection, from a port of the host's choice. */
  ClientStream connect(int destinationIp, int destinationPort, ClientStream.Handler handler);

  /** Registers the handler for a native session's REPLY and REFUSAL messages. */
  void open(long session, ReplyHandler handler);

  /**
   * Sends a frame of the native protocol.
   *
   * @param frame includes the Ethernet header; the host takes ownership
   */
  void transmit(byte[] frame);
}
