package io.quorate.control.apps;

import static io.quorate.control.apps.Bits.ADDRESS;
import static io.quorate.control.apps.Bits.REMOTE;
import static io.quorate.control.apps.Bits.ROUTED;
import static io.quorate.control.apps.Matches.ANY;
import static io.quorate.control.apps.Matches.ARP;
import static io.quorate.control.apps.Matches.TAGGED;
import static io.quorate.control.apps.Matches.all;
import static io.quorate.control.apps.Matches.is;
import static io.quorate.control.apps.Writes.DROP;
import static io.quorate.control.apps.Writes.move;
import static io.quorate.control.apps.Writes.onCopy;
import static io.quorate.control.apps.Writes.output;
import static io.quorate.control.apps.Writes.swap;
import static io.quorate.control.apps.Writes.whole;
import static io.quorate.control.apps.Writes.write;
import static io.quorate.fabric.flow.Field.ARP_OP;
import static io.quorate.fabric.flow.Field.ARP_SHA;
import static io.quorate.fabric.flow.Field.ARP_SPA;
import static io.quorate.fabric.flow.Field.ARP_THA;
import static io.quorate.fabric.flow.Field.ARP_TPA;
import static io.quorate.fabric.flow.Field.ETH_DST;
import static io.quorate.fabric.flow.Field.ETH_SRC;

import io.quorate.fabric.flow.Match;
import io.quorate.fabric.flow.Ports;
import io.quorate.fabric.packet.Arp;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.switchapp.Actions;
import io.quorate.fabric.switchapp.Ip;
import io.quorate.fabric.switchapp.SwitchView;
import io.quorate.fabric.switchapp.TypedTable;

/**
 * Answers the ARP requests of local ports for all known addresses, and those from a physical
 * network for the routers whose gateway switch this is. Other ARP packets go on like any frame.
 */
final class ArpStage extends LogicalStage {

  private static final Match REQUEST = ARP.with(ARP_OP, Arp.REQUEST);

  @Override
  void fill(TypedTable own, SwitchView now) {
    // A second tag would choose the VLAN once the packet is routed to a flat network.
    own.add(600, TAGGED, DROP);
    own.add(
        500,
        all(Pass.FIRST.is(), ARP),
        onCopy(ADDRESS.copy(ARP_SPA), own.call(LogicalPipeline.NEIGHBOURS)),
        Pass.DECIDED.in(own));
    own.add(1, ANY, Pass.FIRST.set(), own.next());
    addReplies(own);
    LocalPort.forEach(own, now, port -> passOwn(own, port));
    Needs.forEachNetwork(
        own,
        now,
        network ->
            KnownAddress.forEach(own, now, network, address -> add(own, now, network, address)));
  }

  /** The request's target hardware address has become the answer. */
  private static void addReplies(TypedTable own) {
    Actions reply =
        Actions.all(
            move(whole(ETH_SRC), whole(ETH_DST)),
            move(whole(ARP_THA), whole(ETH_SRC)),
            swap(ARP_SHA, ARP_THA),
            swap(ARP_SPA, ARP_TPA),
            write(ARP_OP, Arp.REPLY));
    own.add(400, all(Pass.ANSWER.is(), ARP, REMOTE.is(0)), reply, output(Ports.IN_PORT));
    own.add(
        400,
        all(Pass.ANSWER.is(), ARP, REMOTE.is(1)),
        reply,
        ROUTED.set(1),
        Pass.FIRST.set(),
        own.goTo(LogicalPipeline.UPLINK));
  }

  /** A host that asks for its own address would take an answer for a conflict (RFC 5227). */
  private static void passOwn(TypedTable own, LocalPort port) {
    for (Ip ip : port.logical().ips()) {
      own.add(200, all(port.is(), REQUEST, is(ARP_TPA, ip)), Pass.FIRST.set(), own.next());
    }
  }

  private static void add(
      TypedTable own, SwitchView now, TenantNetwork network, KnownAddress address) {
    boolean here = network.isPhysical() && address.switchName().equals(now.name());
    own.add(
        100,
        all(
            network.is(),
            REQUEST,
            is(ARP_TPA, address.ip()),
            here && address.ofRouter() ? ANY : REMOTE.is(0)),
        write(ARP_THA, address.mac()),
        Pass.ANSWER.in(own));
    if (here) {
      announce(own, Uplinks.of(now).portOf(network), network, address);
    }
  }

  /** A gratuitous ARP tells the hosts and switches of a physical network where an address is. */
  private static void announce(
      TypedTable own, int uplink, TenantNetwork network, KnownAddress address) {
    if (uplink > 0) {
      byte[] frame = Arp.request(address.mac().bits(), address.ip().bits(), address.ip().bits());
      boolean tagged = network.kind() == TenantNetwork.Kind.VLAN;
      own.announce(
          uplink, tagged ? Ethernet.pushTag(frame, Ethernet.TYPE_VLAN, network.tag()) : frame);
    }
  }
}
