package io.quorate.ovs.edge;

import io.quorate.fabric.Service;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.packet.Reassembly;
import io.quorate.fabric.packet.Udp;
import io.quorate.fabric.switchprogram.ProgramCounters.Reason;
import io.quorate.fabric.switchprogram.Registers;
import io.quorate.ovs.port.PortException;
import io.quorate.ovs.port.SocketEvents;
import io.quorate.ovs.port.UdpSocket;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The UDP socket of {@code --listen}. Wraps the clients' datagrams in Ethernet frames for the
 * fabric, and unwraps the server's reply frames for the clients.
 */
final class OutsideDatagrams {
  /**
   * The most client datagrams that a switch reads in one iteration of its event loop, so that a
   * flood cannot starve Paxos.
   */
  private static final int TURN_DATAGRAMS_MAX = 64;

  private final UdpSocket socket;
  private final Service service;
  private final int shownAddress;
  private final Consumer<Reason> counter;
  private final Reassembly fragments = new Reassembly();
  private @Nullable PeerPorts ports;
  private boolean mayHaveInput;
  private boolean hasHadClient;
  private int countedDrops;

  OutsideDatagrams(
      ListenAddress at,
      Service service,
      int shownAddress,
      SocketEvents events,
      Consumer<Reason> counter) {
    this.socket = new UdpSocket(at.ipv4(), at.port());
    this.service = service;
    this.shownAddress = shownAddress;
    this.counter = counter;
    if (!events.watch(socket.descriptor(), (isReadable, _) -> mayHaveInput |= isReadable)) {
      throw new PortException("cannot wait for datagrams to " + at);
    }
  }

  void keepPortsIn(Registers registers) {
    ports = new PeerPorts(registers, System.nanoTime());
  }

  boolean hasHadClient() {
    return hasHadClient;
  }

  boolean mayHaveInput() {
    return mayHaveInput;
  }

  /**
   * Reads a limited batch of client datagrams from the {@code --listen} socket, wraps each in an
   * Ethernet frame, and passes the frame to the switch through {@code ingress}.
   */
  void read(Consumer<byte[]> ingress) {
    for (int count = 0; mayHaveInput && count < TURN_DATAGRAMS_MAX; count++) {
      mayHaveInput = socket.receive((from, payload) -> pass(from, payload, ingress));
    }
  }

  private void pass(UdpSocket.Peer from, byte[] payload, Consumer<byte[]> ingress) {
    int port = Objects.requireNonNull(ports).portOf(from, System.nanoTime());
    if (port == 0) {
      counter.accept(Reason.OUTSIDE_DROPPED);
    } else {
      hasHadClient = true;
      ingress.accept(
          Udp.frame(
              service.mac(),
              service.mac(),
              shownAddress,
              service.ipv4(),
              port,
              service.udpPort(),
              payload));
    }
  }

  /**
   * If a frame is addressed to a {@code --listen} client, sends the frame's UDP payload to that
   * client. Returns false if the frame is for someone else.
   */
  boolean take(byte[] frame) {
    int ip = Ipv4.at(frame);
    if (ip < 0 || Ipv4.destination(frame, ip) != shownAddress) {
      return false;
    }
    byte[] whole = Ipv4.isFragment(frame, ip) ? fragments.add(frame, ip, System.nanoTime()) : frame;
    if (whole != null && !send(whole, Udp.at(whole, ip))) {
      counter.accept(Reason.OUTSIDE_DROPPED);
    }
    return true;
  }

  private boolean send(byte[] frame, int udp) {
    if (udp < 0 || Udp.sourcePort(frame, udp) != service.udpPort()) {
      return false;
    }
    UdpSocket.Peer to =
        Objects.requireNonNull(ports).peerAt(Udp.destinationPort(frame, udp), System.nanoTime());
    return to != null && socket.send(to, Udp.payload(frame, udp));
  }

  /**
   * Adds to the switch's drop counter the client datagrams that the kernel has dropped because the
   * socket's receive queue was full.
   */
  void countDrops() {
    for (int drops = socket.drops(); drops - countedDrops > 0; countedDrops++) {
      counter.accept(Reason.OUTSIDE_DROPPED);
    }
  }

  void close() {
    socket.close();
  }
}
