package io.quorate.control.apps;

import static io.quorate.control.apps.Bits.ROUTER;

import io.quorate.control.inventory.PortRecord;
import io.quorate.control.records.RecordSet;
import io.quorate.fabric.flow.Match;
import io.quorate.fabric.switchapp.Actions;
import io.quorate.fabric.switchapp.FabricView;
import io.quorate.fabric.switchapp.Ip;
import io.quorate.fabric.switchapp.Mac;
import io.quorate.fabric.switchapp.Prefix;
import io.quorate.fabric.switchapp.SwitchView;
import io.quorate.fabric.switchapp.TypedTable;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A router that is up.
 *
 * @param legs its addresses in the networks that are up
 * @param routes one for each destination, those to its own subnets included
 * @param gatewaySwitch empty if it has none
 */
record LogicalRouter(
    String id,
    String project,
    int number,
    List<Leg> legs,
    List<RouteEntry> routes,
    boolean snat,
    String gatewaySwitch) {

  /** Routers have the zones above this one, and ports those of their numbers. */
  static final int ZONES = 0xc000;

  /** More than there are routers. */
  private static final int ZONE_STEP = 0x4000;

  /** One address of an interface, or of the gateway port if it is external. */
  record Leg(TenantNetwork network, Mac mac, Ip ip, Prefix subnet, boolean external) {

    /**
     * True if only the gateway switch sends from it. Translations need one place, and so does an
     * Ethernet address in a physical network.
     */
    boolean isCentral() {
      return external || network.isPhysical();
    }
  }

  /** Without a next hop, the destination is a neighbour. */
  record RouteEntry(Prefix destination, Leg leg, @Nullable Ip nextHop) {}

  /** A floating address that is in use. */
  record Floating(int number, Ip address, Ip fixed) {}

  static Optional<LogicalRouter> of(FabricView now, String id) {
    return now.shared(LogicalRouter::read, id);
  }

  /** A piece for each router with a port in a network. */
  static void forEach(
      TypedTable own, FabricView now, TenantNetwork network, Consumer<LogicalRouter> entries) {
    own.forEachKey(
        Stored.ROUTER_PORTS_BY_NETWORK.prefix(network.id()),
        portId ->
            now.shared(LogicalRouter::ownerOf, portId)
                .flatMap(id -> of(now, id))
                .ifPresent(entries));
  }

  private static Optional<String> ownerOf(FabricView now, String portId) {
    return PortRecord.find(Stored.in(now), portId).flatMap(PortRecord::routerId);
  }

  private static Optional<LogicalRouter> read(FabricView now, String id) {
    RecordSet records = Stored.in(now);
    Stored.RouterFields fields = Stored.router(records, id).orElse(null);
    if (fields == null || !fields.up()) {
      return Optional.empty();
    }
    List<Leg> legs =
        Stored.ports(records, Stored.ROUTER_PORTS_BY_ROUTER, id)
            .filter(PortRecord::up)
            .flatMap(port -> legsOf(now, port))
            .toList();
    return Optional.of(
        new LogicalRouter(
            id,
            fields.project(),
            fields.number(),
            legs,
            routes(records, legs, fields.routes()),
            fields.gateway() != null && fields.gateway().snat(),
            GatewayChoice.switchOf(records, id)));
  }

  private static Stream<Leg> legsOf(FabricView now, PortRecord port) {
    TenantNetwork network = TenantNetwork.of(now, port.networkId()).orElse(null);
    if (network == null) {
      return Stream.empty();
    }
    Mac mac = Mac.parse(port.mac());
    return port.fixedIps().stream()
        .flatMap(fixed ->
            Stored.subnet(Stored.in(now), fixed.subnetId()).stream()
                .map(Stored.SubnetFields::prefix)
                .map(net -> new Leg(network, mac, Ip.parse(fixed.ip()), net, port.isGateway())));
  }

  /** Of those to one destination the first counts: connected, then static, then the default. */
  private static List<RouteEntry> routes(
      RecordSet records, List<Leg> legs, List<Stored.RouteFields> given) {
    List<RouteEntry> connected = new ArrayList<>();
    List<RouteEntry> defaults = new ArrayList<>();
    legs.forEach(leg -> connected.add(new RouteEntry(leg.subnet(), leg, null)));
    for (Leg leg : legs.stream().filter(Leg::external).toList()) {
      for (Stored.SubnetFields subnet : Stored.subnets(records, leg.network().id()).toList()) {
        connected.add(new RouteEntry(subnet.prefix(), leg, null));
        subnet
            .gateway()
            .filter(_ -> subnet.prefix().equals(leg.subnet()))
            .ifPresent(via -> defaults.add(new RouteEntry(new Prefix(new Ip(0), 0), leg, via)));
      }
    }
    Map<Prefix, RouteEntry> routes = new LinkedHashMap<>();
    Consumer<RouteEntry> add = route -> routes.putIfAbsent(route.destination(), route);
    connected.forEach(add);
    for (Stored.RouteFields route : given) {
      Ip via = Ip.parse(route.nexthop());
      connected.stream()
          .filter(each -> each.destination().contains(via))
          .map(each -> new RouteEntry(Stored.prefixOf(route.destination()), each.leg(), via))
          .forEach(add);
    }
    defaults.forEach(add);
    return List.copyOf(routes.values());
  }

  /** A piece for each of its floating addresses. */
  void forEachFloating(TypedTable own, FabricView now, Consumer<Floating> entries) {
    own.forEachKey(
        Stored.FLOATING_BY_ROUTER.prefix(id),
        floatingId -> {
          Stored.FloatingFields fields =
              Stored.in(now)
                  .find(Stored.FloatingFields.class, Stored.FLOATING_IPS + floatingId)
                  .orElse(null);
          if (fields != null && fields.fixedIp() != null) {
            Ip fixed = Ip.parse(fields.fixedIp());
            entries.accept(new Floating(fields.number(), Ip.parse(fields.address()), fixed));
          }
        });
  }

  /** The match for its packets. */
  Match is() {
    return ROUTER.is(number);
  }

  /** The actions that make a packet one of its own. */
  Actions select() {
    return Actions.all(
        ROUTER.set(number),
        Bits.METER.set(LogicalStage.meterOf(project, number, SlowPathStage.METERS_PER_KIND)));
  }

  boolean hasGatewayOn(SwitchView now) {
    return gatewaySwitch.equals(now.name());
  }

  Optional<Leg> external() {
    return legs.stream().filter(Leg::external).findFirst();
  }

  List<Leg> legsIn(int networkNumber) {
    return legs.stream().filter(leg -> leg.network().number() == networkNumber).toList();
  }

  /** Gives way to a port that was asked to have so high a number. */
  int zone(SwitchView now) {
    return IntStream.iterate(ZONES + number, zone -> zone > 0, zone -> zone - ZONE_STEP)
        .filter(zone ->
            Stored.in(now).ids(Stored.INTERFACES_BY_OFPORT, now.name() + "/" + zone).isEmpty())
        .findFirst()
        .orElse(ZONES + number);
  }

  /** The {@code ct_mark} of the connections that it translates to the address of this leg. */
  int mark(Leg external) {
    return LogicalStage.markOf(id + " " + external.ip());
  }
}
