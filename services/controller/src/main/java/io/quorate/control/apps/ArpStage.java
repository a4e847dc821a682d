package io.quorate.control.apps;

import static io.quorate.control.apps.Bits.ADDRESS;
import static io.quorate.control.apps.Bits.REMOTE;
import static io.quorate.control.apps.Bits.ROUTED;
import static io.quorate.fabric.switchapp.Table.join;

import io.quorate.fabric.packet.Arp;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.switchapp.Ip;
import io.quorate.fabric.switchapp.SwitchView;
import io.quorate.fabric.switchapp.Table;

/**
 * Answers the ARP requests of local ports for all known addresses, and those from a physical
 * network for the routers whose gateway switch this is. Other ARP packets go on like any frame.
 */
final class ArpStage extends LogicalStage {

  private static final String REQUEST = "arp,arp_op=1";

  @Override
  void fill(Table own, SwitchView now) {
    // A second tag would choose the VLAN once the packet is routed to a flat network.
    own.add(600, "vlan_tci=0x1000/0x1000", "drop");
    own.add(
        500,
        join(Pass.FIRST.is(), "arp"),
        "clone(" + join(ADDRESS.copy("arp_spa[]"), own.call(LogicalPipeline.NEIGHBOURS)) + ")",
        Pass.DECIDED.in(own));
    own.add(1, "", Pass.FIRST.set(), own.next());
    addReplies(own);
    LocalPort.forEach(own, now, port -> passOwn(own, port));
    Needs.forEachNetwork(
        own,
        now,
        network ->
            KnownAddress.forEach(own, now, network, address -> add(own, now, network, address)));
  }

  /** The request's target hardware address has become the answer. */
  private static void addReplies(Table own) {
    String reply =
        join(
            "move:eth_src[]->eth_dst[]",
            "move:arp_tha[]->eth_src[]",
            swap("arp_sha", "arp_tha"),
            swap("arp_spa", "arp_tpa"),
            write(Arp.REPLY, "arp_op"));
    own.add(400, join(Pass.ANSWER.is(), "arp", REMOTE.is(0)), reply, "IN_PORT");
    own.add(
        400,
        join(Pass.ANSWER.is(), "arp", REMOTE.is(1)),
        reply,
        ROUTED.set(1),
        Pass.FIRST.set(),
        own.goTo(LogicalPipeline.UPLINK));
  }

  /** A host that asks for its own address would take an answer for a conflict (RFC 5227). */
  private static void passOwn(Table own, LocalPort port) {
    for (Ip ip : port.logical().ips()) {
      own.add(200, join(port.is(), REQUEST, "arp_tpa=" + ip), Pass.FIRST.set(), own.next());
    }
  }

  private static void add(Table own, SwitchView now, TenantNetwork network, KnownAddress address) {
    boolean here = network.isPhysical() && address.switchName().equals(now.name());
    own.add(
        100,
        join(
            network.is(),
            REQUEST,
            "arp_tpa=" + address.ip(),
            here && address.ofRouter() ? "" : REMOTE.is(0)),
        write(address.mac(), "arp_tha"),
        Pass.ANSWER.in(own));
    if (here) {
      announce(own, Uplinks.of(now).portOf(network), network, address);
    }
  }

  /** A gratuitous ARP tells the hosts and switches of a physical network where an address is. */
  private static void announce(Table own, int uplink, TenantNetwork network, KnownAddress address) {
    if (uplink > 0) {
      byte[] frame = Arp.request(address.mac().bits(), address.ip().bits(), address.ip().bits());
      boolean tagged = network.kind() == TenantNetwork.Kind.VLAN;
      own.announce(
          uplink, tagged ? Ethernet.pushTag(frame, Ethernet.TYPE_VLAN, network.tag()) : frame);
    }
  }
}
