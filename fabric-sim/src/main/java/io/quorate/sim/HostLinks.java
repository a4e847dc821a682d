package io.quorate.sim;

import io.quorate.fabric.packet.BigEndian;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.packet.Tcp;
import io.quorate.fabric.packet.Udp;
import java.util.ArrayList;
import java.util.List;

/**
 * The one or two links of a host. Two links to one switch share the traffic. Of links to two
 * switches, the host uses that to its first switch while that is live, and else the other.
 */
final class HostLinks {
  private final String preferredSwitch;

  /** Those to the preferred switch first. */
  private final List<Lane> lanes = new ArrayList<>();

  final BfdPorts bfd = new BfdPorts();

  HostLinks(String preferredSwitch) {
    this.preferredSwitch = preferredSwitch;
  }

  void add(Lane lane) {
    boolean first = !lanes.isEmpty() && !lanes.getFirst().to().name().equals(preferredSwitch);
    lanes.add(first ? 0 : lanes.size(), lane);
  }

  private boolean isLive(Lane lane) {
    return lane.carrier() && bfd.isUp(lane.fromPort());
  }

  /** The first link that is live, or else the first. */
  Lane active() {
    if (lanes.isEmpty()) {
      throw new IllegalStateException("the host is not attached to a link");
    }
    return !isLive(lanes.getFirst()) && isLive(lanes.getLast())
        ? lanes.getLast()
        : lanes.getFirst();
  }

  /** False for the port of a standby link, whose frames the host ignores. */
  boolean uses(int port) {
    return lanes.size() == 1 || isAggregated() || active().fromPort() == port;
  }

  /** The link for a frame; the same for all frames of a connection. */
  Lane choose(byte[] frame) {
    boolean both = isAggregated() && isLive(lanes.getFirst()) && isLive(lanes.getLast());
    return both ? lanes.get(Long.bitCount(connection(frame)) % 2) : active();
  }

  private boolean isAggregated() {
    return lanes.size() > 1 && lanes.getFirst().to().name().equals(lanes.getLast().to().name());
  }

  private static long connection(byte[] frame) {
    int ip = Ipv4.at(frame);
    if (ip < 0) {
      return Ethernet.destination(frame);
    }
    int transport = Math.max(Tcp.at(frame, ip), Udp.at(frame, ip));
    return Ipv4.destination(frame, ip)
        ^ (transport < 0
            ? 0
            : BigEndian.u16(frame, transport) ^ BigEndian.u16(frame, transport + 2));
  }
}
