package io.quorate.control.apps;

import static io.quorate.control.apps.Matches.ANY;
import static io.quorate.control.apps.Matches.DHCP_REQUEST;
import static io.quorate.control.apps.Matches.all;
import static io.quorate.control.apps.Writes.TO_CONTROLLER;

import io.quorate.control.inventory.PortRecord;
import io.quorate.control.records.RecordSet;
import io.quorate.fabric.packet.Dhcp;
import io.quorate.fabric.switchapp.Actions;
import io.quorate.fabric.switchapp.FabricView;
import io.quorate.fabric.switchapp.Ip;
import io.quorate.fabric.switchapp.Packet;
import io.quorate.fabric.switchapp.Prefix;
import io.quorate.fabric.switchapp.Reaction;
import io.quorate.fabric.switchapp.SwitchView;
import io.quorate.fabric.switchapp.TypedTable;
import java.util.Optional;
import java.util.function.Function;

/** Tells each port the address that its record gives it. There are no leases to keep. */
final class DhcpStage extends LogicalStage {

  private static final int LEASE_SECONDS = 86_400;

  private static final int METERS = 100;

  private static final int REQUESTS_PER_SECOND = 100;

  /** The server's address in a subnet without a gateway. */
  private static final Ip LINK_LOCAL = Ip.parse("169.254.0.67");

  @Override
  void fill(TypedTable own, SwitchView now) {
    own.add(1, ANY, own.next());
    LocalPort.forEach(
        own,
        now,
        port -> {
          String id = port.network().id();
          String project = port.logical().project();
          if (!port.logical().dhcp()) {
            own.add(200, all(port.is(), DHCP_REQUEST), own.next());
          } else if (project.equals(port.network().project())) {
            own.sharedPiece(
                id, () -> TenantNetwork.of(now, id).ifPresent(it -> intercept(own, it)));
          } else {
            own.add(200, all(port.is(), DHCP_REQUEST), ask(own, project, port.network()));
          }
        });
  }

  private static void intercept(TypedTable own, TenantNetwork network) {
    own.add(100, all(network.is(), DHCP_REQUEST), ask(own, network.project(), network));
  }

  private static Actions ask(TypedTable own, String project, TenantNetwork network) {
    return Actions.all(
        own.limit(meterOf(project, network.number(), METERS), REQUESTS_PER_SECOND), TO_CONTROLLER);
  }

  @Override
  public Reaction packetIn(Packet packet, SwitchView now, NoConfig config) {
    Reaction reaction = new Reaction();
    Dhcp request = Dhcp.ofFrame(packet.frame());
    LocalPort port = LocalPort.at(now, packet.port().number()).orElse(null);
    if (request == null || port == null || request.clientMac() != port.logical().mac().bits()) {
      return reaction;
    }
    RecordSet records = Stored.in(now);
    for (PortRecord.FixedIp fixed :
        PortRecord.find(records, port.logical().id()).orElseThrow().fixedIps()) {
      Stored.SubnetFields subnet = Stored.subnet(records, fixed.subnetId()).orElse(null);
      if (subnet != null && subnet.dhcp()) {
        answer(request, Ip.parse(fixed.ip()), subnet, port.network().mtu())
            .ifPresent(it -> reaction.reply(packet, it.frameFor(request, FabricView.MAC.bits())));
        break;
      }
    }
    return reaction;
  }

  /** RFC 2131 4.3. */
  private static Optional<Dhcp> answer(Dhcp request, Ip ip, Stored.SubnetFields subnet, int mtu) {
    int server = subnet.gateway().orElse(LINK_LOCAL).bits();
    int chosen = request.option(Dhcp.SERVER_ID);
    if (chosen != 0 && chosen != server) {
      return Optional.empty();
    }
    int wanted =
        request.clientIp() != 0 ? request.clientIp() : request.option(Dhcp.REQUESTED_ADDRESS);
    Function<Integer, Dhcp> reply =
        type -> withOptions(request.reply(type, server), subnet).withMtu(mtu);
    return switch (request.type()) {
      case Dhcp.DISCOVER ->
          Optional.of(reply.apply(Dhcp.OFFER).withLease(ip.bits(), LEASE_SECONDS));
      case Dhcp.REQUEST ->
          Optional.of(
              wanted == ip.bits()
                  ? reply.apply(Dhcp.ACK).withLease(ip.bits(), LEASE_SECONDS)
                  : request.reply(Dhcp.NAK, server));
      case Dhcp.INFORM -> Optional.of(reply.apply(Dhcp.ACK));
      default -> Optional.empty();
    };
  }

  private static Dhcp withOptions(Dhcp reply, Stored.SubnetFields subnet) {
    Dhcp full =
        reply
            .with(Dhcp.SUBNET_MASK, subnet.prefix().mask())
            .with(Dhcp.ROUTER, subnet.gateway().stream().mapToInt(Ip::bits).toArray())
            .with(
                Dhcp.DNS,
                subnet.nameServers().stream().mapToInt(text -> Ip.parse(text).bits()).toArray());
    boolean needsDefault = !subnet.routes().isEmpty();
    for (Stored.RouteFields route : subnet.routes()) {
      Prefix to = Stored.prefixOf(route.destination());
      full = full.withRoute(to.ip().bits(), to.length(), Ip.parse(route.nexthop()).bits());
      needsDefault &= to.length() > 0;
    }
    Optional<Ip> gateway = subnet.gateway();
    return needsDefault && gateway.isPresent() ? full.withRoute(0, 0, gateway.get().bits()) : full;
  }
}
