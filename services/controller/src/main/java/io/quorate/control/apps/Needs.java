package io.quorate.control.apps;

import io.quorate.fabric.switchapp.FabricView;
import io.quorate.fabric.switchapp.SwitchView;
import io.quorate.fabric.switchapp.TypedTable;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Which networks and routers a switch needs, and which switches need a network. A packet is routed
 * on the switch where it enters, so a switch needs all that routers join to the networks of its
 * ports. External networks join nothing: only gateway switches reach them.
 */
final class Needs {

  /** Routers that reach each other by their interfaces, and the networks of those. */
  private record Joined(List<String> routers, List<String> networks) {}

  private final TypedTable own;
  private final SwitchView now;
  private final Consumer<TenantNetwork> networks;
  private final Consumer<LogicalRouter> routers;

  private Needs(
      TypedTable own,
      SwitchView now,
      Consumer<TenantNetwork> networks,
      Consumer<LogicalRouter> routers) {
    this.own = own;
    this.now = now;
    this.networks = networks;
    this.routers = routers;
  }

  /** A piece for each network that the switch needs. A table can call this or the next, once. */
  static void forEachNetwork(TypedTable own, SwitchView now, Consumer<TenantNetwork> entries) {
    new Needs(own, now, entries, _ -> {}).addAll();
  }

  /** A piece for each router that the switch needs. */
  static void forEachRouter(TypedTable own, SwitchView now, Consumer<LogicalRouter> entries) {
    new Needs(own, now, _ -> {}, entries).addAll();
  }

  private void addAll() {
    LocalPort.forEach(own, now, port -> addWithJoined(port.network().id()));
    own.forEachKey(
        GatewayChoice.BY_SWITCH.prefix(now.name()),
        id ->
            LogicalRouter.of(now, id)
                .filter(router -> !Stored.isClosed(now, now.name(), router.project()))
                .ifPresent(router -> {
                  addRouter(id);
                  router.legs().forEach(leg -> addWithJoined(leg.network().id()));
                }));
  }

  private void addWithJoined(String networkId) {
    own.sharedPiece(
        "around " + networkId,
        () -> {
          addNetwork(networkId);
          routersOf(now, networkId).stream().findFirst().ifPresent(this::addJoined);
        });
  }

  private void addJoined(String routerId) {
    own.sharedPiece(
        "joined " + routerId,
        () -> {
          Joined joined = joinedTo(now, routerId);
          joined.networks().forEach(this::addNetwork);
          joined.routers().forEach(this::addRouter);
        });
  }

  private void addNetwork(String id) {
    own.sharedPiece("network " + id, () -> TenantNetwork.of(now, id).ifPresent(networks));
  }

  private void addRouter(String id) {
    own.sharedPiece("router " + id, () -> LogicalRouter.of(now, id).ifPresent(routers));
  }

  /** The names of the switches that need a network, ascending. */
  static List<String> switchesOf(FabricView now, String networkId) {
    List<String> routers = routersOf(now, networkId);
    return routers.isEmpty()
        ? switchesIn(now, networkId)
        : now.shared(
            (view, routerId) ->
                sorted(
                    joinedTo(view, routerId).networks().stream()
                        .flatMap(id -> switchesIn(view, id).stream())),
            routers.getFirst());
  }

  /** Those with a port of the network, and the gateway switches of its routers. */
  private static List<String> switchesIn(FabricView now, String networkId) {
    return now.shared(
        (view, id) ->
            sorted(
                Stream.concat(
                    LogicalPort.all(view, id).map(LogicalPort::switchName),
                    routersWithPort(view, id).map(LogicalRouter::gatewaySwitch))),
        networkId);
  }

  private static List<String> sorted(Stream<String> names) {
    return names.filter(name -> !name.isEmpty()).distinct().sorted().toList();
  }

  private static Stream<LogicalRouter> routersWithPort(FabricView now, String networkId) {
    List<String> ids =
        now.shared(
            (view, id) ->
                sorted(
                    Stored.ports(Stored.in(view), Stored.ROUTER_PORTS_BY_NETWORK, id)
                        .flatMap(port -> port.routerId().stream())),
            networkId);
    return ids.stream().flatMap(id -> LogicalRouter.of(now, id).stream());
  }

  /** Those with an interface in the network. */
  private static List<String> routersOf(FabricView now, String networkId) {
    return now.shared(
        (view, id) ->
            routersWithPort(view, id)
                .filter(router -> internalNetworks(router).anyMatch(id::equals))
                .map(LogicalRouter::id)
                .toList(),
        networkId);
  }

  private static Stream<String> internalNetworks(LogicalRouter router) {
    return router.legs().stream().filter(leg -> !leg.external()).map(leg -> leg.network().id());
  }

  private static Joined joinedTo(FabricView now, String routerId) {
    return now.shared(Needs::search, routerId);
  }

  private static Joined search(FabricView now, String routerId) {
    Set<String> routers = new TreeSet<>(List.of(routerId));
    Set<String> networks = new TreeSet<>();
    ArrayDeque<String> open = new ArrayDeque<>(routers);
    while (!open.isEmpty()) {
      List<String> reached =
          LogicalRouter.of(now, open.remove()).stream().flatMap(Needs::internalNetworks).toList();
      for (String network : reached) {
        if (networks.add(network)) {
          routersOf(now, network).stream().filter(routers::add).forEach(open::add);
        }
      }
    }
    return new Joined(List.copyOf(routers), List.copyOf(networks));
  }
}
