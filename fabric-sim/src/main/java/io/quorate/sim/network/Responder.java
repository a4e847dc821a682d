package io.quorate.sim.network;

import io.quorate.fabric.TransportPort;
import io.quorate.fabric.TransportPort.Protocol;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Icmp;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.packet.Tcp;
import io.quorate.fabric.packet.Udp;
import io.quorate.sim.HostNode;
import org.jspecify.annotations.Nullable;

/** A host's listening ports: TCP accepts the handshake and carries no data; UDP echoes. */
record Responder(HostNode host) implements HostNode.PacketHandler {

  @Override
  public boolean handle(byte[] frame, int ip) {
    int udp = Udp.at(frame, ip);
    if (udp >= 0 && host.isOpen(Udp.destinationPort(frame, udp))) {
      return false; // A client of a service waits there.
    }
    byte[] answer = answer(frame, ip);
    if (answer != null) {
      host.sendIp(answer, Ipv4.source(frame, ip));
    }
    return answer != null;
  }

  /** The host's answer to an IPv4 packet, yet to be routed; null if it gives none. */
  byte @Nullable [] answer(byte[] frame, int ip) {
    if (!host.has(Ipv4.destination(frame, ip)) || Ethernet.destination(frame) != host.mac()) {
      return null;
    }
    int tcp = Tcp.at(frame, ip);
    if (tcp >= 0 && Tcp.flags(frame, tcp) == Tcp.SYN && Tcp.checksumVerifies(frame, ip, tcp)) {
      return Tcp.answerToSyn(
          frame, ip, tcp, host.mac(), listens(Protocol.TCP, Tcp.destinationPort(frame, tcp)));
    }
    int udp = Udp.at(frame, ip);
    if (udp >= 0 && Udp.isIntact(frame, ip, udp)) {
      int port = Udp.destinationPort(frame, udp);
      return listens(Protocol.UDP, port)
          ? Udp.frame(
              0,
              host.mac(),
              Ipv4.destination(frame, ip),
              Ipv4.source(frame, ip),
              port,
              Udp.sourcePort(frame, udp),
              Udp.payload(frame, udp))
          : Icmp.portUnreachable(frame, ip);
    }
    int icmp = Icmp.at(frame, ip);
    return icmp >= 0
            && Icmp.type(frame, icmp) == Icmp.ECHO_REQUEST
            && Icmp.checksumVerifies(frame, ip, icmp)
        ? Icmp.echoReply(frame, ip, icmp)
        : null;
  }

  private boolean listens(Protocol protocol, int port) {
    return port > 0 && host.host().listens().contains(new TransportPort(protocol, port));
  }
}
