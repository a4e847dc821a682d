package io.quorate.operations.qualify;

import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Icmp;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.fabric.packet.MacAddress;
import io.quorate.fabric.packet.Udp;
import io.quorate.hosts.qualify.LabFailure;
import io.quorate.hosts.step.StepReport.Datagram;
import io.quorate.ovs.port.FrameHandler;
import io.quorate.ovs.port.NetworkNamespace;
import io.quorate.ovs.port.PortKind;
import io.quorate.ovs.port.PortOptions;
import io.quorate.ovs.port.PortStatistics;
import io.quorate.ovs.port.RawPort;
import io.quorate.ovs.port.RawPorts;
import io.quorate.ovs.topology.Shell;
import java.util.ArrayList;
import java.util.List;

/**
 * The only link of a {@link Box}, which takes its packets for all addresses. The link has no ARP,
 * and frames so long that no datagram is cut into fragments.
 */
final class Cable implements AutoCloseable {

  private static final PortOptions OPTIONS =
      PortOptions.defaults()
          .withBufferBytes(32 << 20)
          .withFrameBytesMax(65_550)
          .withEtherTypes(List.of(Ethernet.TYPE_IPV4));

  private static final long MAC_PREFIX = 0x0200_0000_0000L;

  /**
   * The arguments are the two namespaces' processes, this end's name, and the other's addresses.
   */
  private static final String PLUG =
      """
      nsenter -t "$1" -n ip link add "$3" up mtu 65535 type veth peer name eth0 netns "$2"
      nsenter -t "$2" -n sh -c '{ echo 1 >/proc/sys/net/ipv6/conf/all/disable_ipv6; } 2>/dev/null; ip -batch -' <<END
      link set lo up
      link set eth0 address $4 mtu 65535 gso_max_segs 1 arp off up
      address add $5/32 dev eth0
      route add default dev eth0
      END
      """;

  /** A datagram from the box: its {@code datagram} goes to an address and a port. */
  record Sent(int source, Datagram datagram) {}

  private final RawPort port;
  private final long mac;
  private int refused;

  /**
   * @param hub the box that holds this end, under the given name
   * @param machine decides the hardware address of {@code to}
   */
  Cable(Shell shell, Box hub, String name, Box to, int address, int machine) {
    this.mac = MAC_PREFIX + machine;
    shell.run(
        "sh",
        "-ec",
        PLUG,
        "plug",
        Long.toString(hub.pid()),
        Long.toString(to.pid()),
        name,
        MacAddress.format(mac),
        Ipv4Address.format(address));
    this.port =
        NetworkNamespace.callIn(hub.namespace(), () -> RawPorts.open(PortKind.FFM, name, OPTIONS));
  }

  void send(int source, int sourcePort, int destination, int destinationPort, byte[] payload) {
    send(
        Udp.frame(
            mac, port.macAddress(), source, destination, sourcePort, destinationPort, payload));
  }

  private void send(byte[] frame) {
    port.send(frame, frame.length);
    if (port.flush() > 0) {
      throw lost();
    }
  }

  /** Waits for frames, and returns their datagrams. TCP is refused, as by a fabric. */
  List<Sent> receive(long timeoutNs) {
    List<byte[]> frames = new ArrayList<>();
    port.receive(
        timeoutNs,
        (memory, offset, length, _) -> frames.add(FrameHandler.copy(memory, offset, length)));
    List<Sent> datagrams = new ArrayList<>();
    for (byte[] frame : frames) {
      int ip = Ipv4.at(frame);
      int udp = ip < 0 ? -1 : Udp.at(frame, ip);
      if (udp >= 0) {
        datagrams.add(
            new Sent(
                Ipv4.source(frame, ip),
                new Datagram(
                    Ipv4.destination(frame, ip),
                    Udp.destinationPort(frame, udp),
                    Udp.sourcePort(frame, udp),
                    Ipv4.tos(frame, ip),
                    Udp.payload(frame, udp))));
      } else if (ip >= 0 && Ipv4.protocol(frame, ip) == Ipv4.PROTOCOL_TCP) {
        refused += Ipv4.destination(frame, ip) == RealLab.SERVICE ? 1 : 0;
        send(Icmp.portUnreachable(frame, ip));
      }
    }
    PortStatistics counted = frames.isEmpty() ? null : port.statistics();
    if (counted != null && counted.kernelDrops() + counted.truncated() > 0) {
      throw lost();
    }
    return datagrams;
  }

  /** How many packets of TCP the box has sent to the service's address. */
  int refused() {
    return refused;
  }

  private static LabFailure lost() {
    return new LabFailure(
        LabFailure.Kind.UNFINISHED,
        "datagrams came faster than they could be passed on; let the client send fewer at once");
  }

  @Override
  public void close() {
    port.close();
  }
}
