package io.quorate.fabric.switchprogram;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.packet.Udp;
import io.quorate.hosts.site.Payloads;
import io.quorate.hosts.stream.Segment;
import io.quorate.paxos.machine.Sessions;

/**
 * Builds session ids: IPv4 address and port for a UDP client, MAC address and a client-chosen
 * number for a native client.
 */
public final class SessionId {

  /** The operator's session. It begins with the broadcast MAC address, which no host has. */
  public static final long OPERATOR = -1;

  private static final int LOW_BITS = 16;
  private static final int LOW_MASK = (1 << LOW_BITS) - 1;

  private SessionId() {}

  /** Session of an ordinary UDP client. */
  public static long ofPacket(int ipv4, int udpPort) {
    return (ipv4 & 0xFFFFFFFFL) << LOW_BITS | udpPort;
  }

  /** The sender of an ordered IPv4 packet. Its value has another session if it is a segment. */
  public static long ofSender(long session, byte[] packet) {
    int udp = low(session) == Segment.PORT && Payloads.isDatagram(packet) ? Udp.at(packet, 0) : -1;
    return udp < 0 ? session : ofPacket(ipv4(session), Udp.sourcePort(packet, udp));
  }

  /** Session of a member's ticks. It has the service's own address, which no client has. */
  static long ofTicks(Fabric service, int node) {
    return ofPacket(service.service().ipv4(), node);
  }

  /** Session {@code number}, 0 to 65535, of a native client. */
  public static long ofClient(long mac, int number) {
    return mac << LOW_BITS | number;
  }

  /** MAC address of a native client. */
  public static long mac(long session) {
    return session >>> LOW_BITS;
  }

  /** Address of an ordinary UDP client. */
  public static int ipv4(long session) {
    return (int) (session >>> LOW_BITS);
  }

  /**
   * The sequence number at which an expired session resumes: {@code next} if the group would accept
   * it, otherwise the first above the horizon.
   */
  public static long goOn(long next, long horizon) {
    long ahead = next - horizon;
    return ahead > 0 && ahead <= Sessions.LEAP_MAX ? next : horizon + 1;
  }

  /** The port of a UDP client, or the session number of a native client. */
  public static int low(long session) {
    return (int) session & LOW_MASK;
  }
}
