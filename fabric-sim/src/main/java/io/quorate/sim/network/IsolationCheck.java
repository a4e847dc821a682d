package io.quorate.sim.network;

import io.quorate.fabric.apps.L3App;
import io.quorate.fabric.controller.Controller;
import io.quorate.fabric.flow.PacketText;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.switchapp.FabricView;
import io.quorate.fabric.switchapp.Ip;
import io.quorate.fabric.switchapp.LocalAddress;
import io.quorate.fabric.switchapp.Packet;
import io.quorate.fabric.switchapp.Port;
import io.quorate.sim.HostNode;
import io.quorate.sim.Lane;
import io.quorate.sim.Tap;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Checks every frame that reaches a host. It must be in a VLAN of the host's port. A bridged frame
 * stays in a VLAN of its sender's port; a routed one goes between VLANs with gateways of one
 * tenant.
 */
final class IsolationCheck implements Tap {
  /** Is told of a frame that should not have reached a host. */
  interface Leak {
    void found(String from, String to, String what);
  }

  private final Controller controller;
  private final Collection<HostNode> hosts;
  private final Map<Long, HostNode> byMac = new LinkedHashMap<>();
  private final Leak leak;

  IsolationCheck(Controller controller, Collection<HostNode> hosts, Leak leak) {
    this.controller = controller;
    this.hosts = hosts;
    this.leak = leak;
    hosts.forEach(host -> byMac.put(host.mac(), host));
  }

  @Override
  public void delivered(Lane lane, byte[] frame, int alterations) {
    FabricView now = controller.view();
    Packet packet = new Packet(now.port(lane.from().name() + ":" + lane.fromPort()), frame, 0);
    int vlan = packet.vlan();
    if (packet.port().untagged() == 0) {
      return; // Without VLANs, tags are the hosts' own business.
    }
    HostNode sender = byMac.get(Ethernet.source(frame));
    String from = sender == null ? "the network" : sender.name();
    if (!packet.port().carries(vlan) || (sender != null && !now.port(from).carries(vlan))) {
      report(from, packet, frame);
    } else if (packet.sourceMac().equals(FabricView.MAC)) {
      packet.sourceIp().ifPresent(source -> checkRouted(now, source, packet, frame));
    }
  }

  private void checkRouted(FabricView now, Ip source, Packet packet, byte[] frame) {
    List<L3App.Gateway> gateways = now.facts(L3App.Gateway.class);
    if (gateways.isEmpty()
        || now.facts(LocalAddress.class).stream().anyMatch(own -> own.ip().equals(source))) {
      return;
    }
    // Hosts in separate VLANs may have the same address.
    List<Port> senders =
        hosts.stream()
            .filter(host -> host.ipv4() == source.bits())
            .map(host -> now.port(host.name()))
            .toList();
    List<Optional<String>> tenants =
        gateways.stream()
            .filter(each -> each.vlan() == packet.vlan())
            .map(L3App.Gateway::tenant)
            .toList();
    boolean allowed =
        gateways.stream()
            .filter(each -> tenants.contains(each.tenant()))
            .anyMatch(each -> senders.stream().anyMatch(port -> port.carries(each.vlan())));
    if (!senders.isEmpty() && !allowed) {
      report(senders.getFirst().peer(), packet, frame);
    }
  }

  private void report(String from, Packet packet, byte[] frame) {
    String to = packet.port().peer();
    leak.found(
        from,
        to,
        "a frame of %s reached %s in VLAN %s: %s"
            .formatted(from, to, packet.vlan(), PacketText.of(frame)));
  }
}
