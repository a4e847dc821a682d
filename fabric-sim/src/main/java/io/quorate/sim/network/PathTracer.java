package io.quorate.sim.network;

import io.quorate.fabric.Host;
import io.quorate.fabric.packet.Arp;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.fabric.packet.MacAddress;
import io.quorate.sim.HostNode;
import io.quorate.sim.SwitchNode;
import io.quorate.sim.TunnelPort;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Follows single packets through a network that has settled: hosts have their leases and have
 * announced themselves by ARP. A traced packet changes the tables as a real one does.
 */
public final class PathTracer {

  private static final long ANNOUNCEMENT_NS = 200_000_000;
  private static final long ARP_TIMEOUT_NS = 1_000_000_000;

  private final Network network;

  /** Starts the network. */
  public PathTracer(Network network) {
    this.network = network;
    network.powerOn();
    network.settle();
    resolveTunnels();
    for (HostNode host : network.fabric().hosts().values()) {
      if (host.ipv4() != 0 && host.host().role() != Host.Role.SERVICE) {
        host.transmit(Arp.request(host.mac(), host.ipv4(), host.ipv4()));
      }
    }
    network.runFor(ANNOUNCEMENT_NS);
    network.settle();
  }

  /** A tunnel loses packets until it has resolved its next hop. */
  private void resolveTunnels() {
    List<TunnelPort> tunnels = new ArrayList<>();
    for (SwitchNode node : network.fabric().switches().values()) {
      node.description().ports().stream()
          .map(port -> node.tunnel(port.number()))
          .filter(Objects::nonNull)
          .forEach(tunnels::add);
    }
    for (TunnelPort from : tunnels) {
      tunnels.stream()
          .filter(to -> !to.equals(from))
          .forEach(to -> from.resolve(to.settings().address()));
    }
    network.runFor(tunnels.isEmpty() ? 0 : ANNOUNCEMENT_NS);
  }

  /**
   * Traces a packet.
   *
   * @param packet in match syntax; fields that are left out are as the sender would set them
   * @param back true to trace the answer, too
   * @return the packet's path, then the answer's if it was requested and a host gives one
   * @throws io.quorate.base.file.BadFile if the text does not describe one packet
   */
  public List<PacketPath> trace(String from, String packet, boolean back) {
    HostNode sender = network.host(from);
    PathWalk forth = send(sender, new PacketSpec(network, sender, packet).frame(), null);
    if (back) {
      for (Map.Entry<String, byte[]> received : forth.received().entrySet()) {
        HostNode receiver = network.host(received.getKey());
        byte[] answer = PathWalk.answer(receiver, received.getValue());
        if (answer != null) {
          return List.of(forth.path(), send(receiver, answer, forth).path());
        }
      }
    }
    return List.of(forth.path());
  }

  /** Routes as the host does. Where DHCP or ARP fails, that request is traced instead. */
  private PathWalk send(HostNode host, byte[] frame, @Nullable PathWalk request) {
    PathWalk walk = new PathWalk(network, host, frame, request);
    if (Ethernet.destination(frame) != 0 || Ipv4.at(frame) < 0) {
      return walk.send(frame, "sent");
    }
    if (host.ipv4() == 0) {
      return walk.sendInstead(
          PacketSpec.discover(host),
          "not sent: " + host.name() + " got no DHCP lease; its DISCOVER follows");
    }
    int destination = Ipv4.destination(frame, Ipv4.at(frame));
    if (destination == host.ipv4()) {
      return walk.stop("not sent: this is the host's own address");
    }
    if (host.config().isBroadcast(destination)) {
      Ethernet.setDestination(frame, MacAddress.BROADCAST);
      return walk.send(frame, "sent as a broadcast");
    }
    int nextHop = host.config().nextHop(destination);
    if (nextHop == 0) {
      return walk.stop("not sent: " + host.name() + " is " + host.config() + " and has no gateway");
    }
    String neighbour = (nextHop == destination ? "" : "gateway ") + Ipv4Address.format(nextHop);
    network.runUntil(() -> host.resolve(nextHop).isPresent(), ARP_TIMEOUT_NS);
    OptionalLong mac = host.resolve(nextHop);
    if (mac.isEmpty()) {
      return walk.sendInstead(
          Arp.request(host.mac(), host.ipv4(), nextHop),
          "not sent: no ARP reply for " + neighbour + "; the request follows");
    }
    Ethernet.setDestination(frame, mac.getAsLong());
    return walk.send(frame, "sent to " + neighbour + " at " + MacAddress.format(mac.getAsLong()));
  }
}
