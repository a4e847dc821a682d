package io.quorate.sim.network;

import io.quorate.base.random.TextDigest;
import io.quorate.fabric.TransportPort;
import io.quorate.fabric.TransportPort.Protocol;
import io.quorate.fabric.packet.Icmp;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.packet.Tcp;
import io.quorate.fabric.packet.Udp;
import io.quorate.fabric.reach.ReachProbe;
import io.quorate.sim.HostNode;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/** Sends one host's probes and recognises their answers, by a number that each answer repeats. */
final class SimulatedProber implements HostNode.PacketHandler {

  /** The first of the dynamic ports (RFC 6335). */
  static final int SOURCE_PORT_MIN = 49_152;

  private static final int SOURCE_PORTS = 16_384;

  /** Unanswered probes that are remembered; one more evicts the oldest. */
  private static final int PENDING_MAX = 16_384;

  /** What an answer must show; the protocol is null and the ports are 0 for ICMP. */
  private record Answer(
      int number, int address, @Nullable Protocol protocol, int remotePort, int localPort) {}

  private final HostNode host;
  private final SequencedMap<Answer, Runnable> pending = new LinkedHashMap<>();

  /** A probe keeps its source port, so that repeating it does not fill connection tables. */
  private final Map<ReachProbe, Integer> sourcePorts = new LinkedHashMap<>();

  private int number;

  SimulatedProber(HostNode host) {
    this.host = host;
    // Source NAT cannot tell two hosts' pings apart if they have the same identifier.
    this.number = (int) TextDigest.of(host.name()) << Short.SIZE;
  }

  void send(ReachProbe probe, int address, Runnable onAnswer) {
    if (pending.size() == PENDING_MAX) {
      pending.pollFirstEntry();
    }
    number++;
    TransportPort port = probe.port();
    if (port == null) {
      pending.put(new Answer(number, address, null, 0, 0), onAnswer);
      host.sendIp(
          Icmp.echoRequest(
              0, host.mac(), host.ipv4(), address, number >>> 16, number & 0xffff, new byte[0]),
          address);
      return;
    }
    int local =
        sourcePorts.computeIfAbsent(
            probe, _ -> SOURCE_PORT_MIN + sourcePorts.size() % SOURCE_PORTS);
    pending.put(new Answer(number, address, port.protocol(), port.number(), local), onAnswer);
    byte[] frame =
        switch (port.protocol()) {
          case TCP -> Tcp.syn(host.mac(), host.ipv4(), address, local, port.number(), number);
          case UDP ->
              Udp.frame(
                  0,
                  host.mac(),
                  host.ipv4(),
                  address,
                  local,
                  port.number(),
                  ByteBuffer.allocate(Integer.BYTES).putInt(number).array());
        };
    host.sendIp(frame, address);
  }

  @Override
  public boolean handle(byte[] frame, int ip) {
    Answer answer = Ipv4.destination(frame, ip) == host.ipv4() ? read(frame, ip) : null;
    Runnable onAnswer = answer == null ? null : pending.remove(answer);
    if (onAnswer != null) {
      onAnswer.run();
    }
    return onAnswer != null;
  }

  private static @Nullable Answer read(byte[] frame, int ip) {
    int source = Ipv4.source(frame, ip);
    int tcp = Tcp.at(frame, ip);
    if (tcp >= 0
        && Tcp.flags(frame, tcp) == (Tcp.SYN | Tcp.ACK)
        && Tcp.checksumVerifies(frame, ip, tcp)) {
      return new Answer(
          Tcp.acknowledgment(frame, tcp) - 1,
          source,
          Protocol.TCP,
          Tcp.sourcePort(frame, tcp),
          Tcp.destinationPort(frame, tcp));
    }
    int udp = Udp.at(frame, ip);
    if (udp >= 0
        && Udp.isIntact(frame, ip, udp)
        && Udp.length(frame, udp) == Udp.BYTES + Integer.BYTES) {
      return new Answer(
          ByteBuffer.wrap(Udp.payload(frame, udp)).getInt(),
          source,
          Protocol.UDP,
          Udp.sourcePort(frame, udp),
          Udp.destinationPort(frame, udp));
    }
    int icmp = Icmp.at(frame, ip);
    return icmp >= 0
            && Icmp.type(frame, icmp) == Icmp.ECHO_REPLY
            && Icmp.checksumVerifies(frame, ip, icmp)
        ? new Answer(
            Icmp.identifier(frame, icmp) << 16 | Icmp.sequence(frame, icmp), source, null, 0, 0)
        : null;
  }
}
