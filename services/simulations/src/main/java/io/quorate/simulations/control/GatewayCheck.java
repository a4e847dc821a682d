package io.quorate.simulations.control;

import static io.quorate.simulations.control.HealingCheck.differs;

import io.quorate.fabric.packet.Arp;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.fabric.packet.MacAddress;
import io.quorate.fabric.run.Figure;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Finds each router's gateways as the outside would: by asking every bridge for its address. */
final class GatewayCheck {
  private static final long POLL_NS = 100 * RunScope.MS;

  /** So long after a gateway has begun to answer with a guard, no set-up is under way. */
  private static final long SETTLING_NS = 2 * RunScope.SECOND;

  private record Tenure(BridgeMachine bridge, long sinceNs) {}

  private final RunScope scope;
  private final CommitLog log;
  private final StoreCluster store;
  private final List<BridgeMachine> bridges;
  private final PhysicalNetwork physical;
  private final GatewayFaults faults;

  /** By the id of a gateway port. */
  private final Map<String, Tenure> tenures = new TreeMap<>();

  /** The gateway ports that must leave the switch that is cut off. */
  private final List<StoredObject> leaving = new ArrayList<>();

  /**
   * True once a switch was fenced while a controller's clock ran fast. It may have gone on sending,
   * and so have undone the announcement of its successor.
   */
  private boolean wasFencedEarly;

  GatewayCheck(
      RunScope scope,
      CommitLog log,
      StoreCluster store,
      List<BridgeMachine> bridges,
      PhysicalNetwork physical,
      GatewayFaults faults) {
    this.scope = scope;
    this.log = log;
    this.store = store;
    this.bridges = bridges;
    this.physical = physical;
    this.faults = faults;
  }

  void start() {
    poll();
    log.watch(_ ->
        wasFencedEarly |=
            faults.mayMoveEarly(scope.nowNs())
                && !log.where("watches", "standing", "FENCED").isEmpty());
    faults.cut.ifPresent(cut -> scope.simulator.at(cut.atNs(), () -> expectMoves(cut)));
  }

  private List<StoredObject> gatewayPorts() {
    return log.where("ports", "device_owner", "network:router_gateway");
  }

  private static long macOf(StoredObject port) {
    return MacAddress.parse(port.text("mac_address"));
  }

  /** The request is an ARP probe (RFC 5227), from which no switch learns. */
  private List<BridgeMachine> answering(StoredObject port) {
    int address = Ipv4Address.parse(port.objects("fixed_ips").getFirst().text("ip_address"));
    return bridges.stream()
        .filter(bridge ->
            bridge.datapath.answersTo(Arp.request(PhysicalNetwork.OUTSIDE_MAC, 0, address)).stream()
                .anyMatch(frame -> Ethernet.source(frame) == macOf(port)))
        .toList();
  }

  private void poll() {
    for (StoredObject port : gatewayPorts()) {
      List<BridgeMachine> found = answering(port);
      if (found.stream().filter(each -> !each.owners.isWrittenByFormerOwner()).count() > 1
          && !(wasFencedEarly && faults.mayMoveEarly(scope.nowNs()))) {
        scope.violated(ControlInvariant.ONE_GATEWAY, "%s all answer for %s", found, routerOf(port));
      }
      follow(port, found);
    }
    scope.simulator.after(POLL_NS, this::poll);
  }

  private void follow(StoredObject port, List<BridgeMachine> found) {
    Tenure held = tenures.get(port.id());
    if (held != null && !found.contains(held.bridge)) {
      if (isSettled(held) && scope.nowNs() < faults.soundUntilNs) {
        scope.violated(
            ControlInvariant.GATEWAY_STAYS,
            "%s no longer answers for %s, although no switch or tunnel has failed",
            held.bridge,
            routerOf(port));
      }
      tenures.remove(port.id());
    }
    for (BridgeMachine bridge : found) {
      if (log.find("watches", bridge.name).filter(watch -> watch.flag("guarded")).isPresent()) {
        tenures.putIfAbsent(port.id(), new Tenure(bridge, scope.nowNs()));
      }
    }
  }

  private boolean isSettled(Tenure tenure) {
    return scope.nowNs() - tenure.sinceNs > SETTLING_NS;
  }

  private String routerOf(StoredObject port) {
    return "router "
        + log.find("routers", port.text("device_id")).map(StoredObject::toString).orElse("");
  }

  private void expectMoves(GatewayFaults.Cut cut) {
    for (StoredObject port : gatewayPorts()) {
      Tenure held = tenures.get(port.id());
      if (held != null && held.bridge.name.equals(cut.bridge()) && isSettled(held)) {
        leaving.add(port);
      }
    }
    if (cut.isAlive()) {
      // A router may stay with the guests of its networks.
      excuseGuestsOn(cut.bridge());
      log.watch(_ -> excuseGuestsOn(cut.bridge()));
    }
    scope.simulator.after(GatewayFaults.MOVE_NS_MAX, () -> requireMoved(cut.bridge()));
  }

  private void excuseGuestsOn(String bridge) {
    leaving.removeIf(gateway ->
        log.where("bindings", "switch", bridge).stream()
            .flatMap(binding -> log.find("ports", binding.id()).stream())
            .anyMatch(port -> isBehind(gateway, port)));
  }

  private boolean isBehind(StoredObject gateway, StoredObject guest) {
    return log.where("ports", "device_id", gateway.text("device_id")).stream()
        .filter(each -> !each.id().equals(gateway.id()))
        .anyMatch(each -> each.is("network_id", guest.text("network_id")));
  }

  private void requireMoved(String from) {
    // Some runs make a node of the store fail along with a fault, and a move needs the store.
    leaving.retainAll(
        store.hasFailedSince(scope.nowNs() - GatewayFaults.MOVE_NS_MAX)
            ? List.of()
            : gatewayPorts());
    for (StoredObject port : leaving) {
      scope.count(Figure.GATEWAY_MOVES);
      if (answering(port).stream().allMatch(each -> each.name.equals(from))) {
        scope.violated(
            ControlInvariant.GATEWAY_MOVES,
            "5 s after %s was cut off, no other switch answers for %s",
            from,
            routerOf(port));
      } else {
        difference(port).ifPresent(it -> scope.violated(it.invariant(), "%s", it.what()));
      }
    }
    leaving.clear();
  }

  /** After healing: all switches are members, and every gateway is where the store says. */
  Optional<HealingCheck.Difference> difference() {
    for (StoredObject watch : log.all("watches")) {
      if (!watch.is("standing", "MEMBER")
          || watch.flag("isolated")
          || (bridges.size() > 1 && !watch.flag("guarded"))) {
        return differs(
            ControlInvariant.STATUS_TRUE, "the store says of %s: %s", watch, watch.fields());
      }
    }
    return gatewayPorts().stream().flatMap(port -> difference(port).stream()).findFirst();
  }

  private Optional<HealingCheck.Difference> difference(StoredObject port) {
    String stored =
        log.find("gateways", port.text("device_id")).map(it -> it.text("switch")).orElse("");
    List<String> found = answering(port).stream().map(each -> each.name).toList();
    if (!found.equals(List.of(stored))) {
      return differs(
          ControlInvariant.STATUS_TRUE,
          "the store has %s on %s, but %s answer for it",
          routerOf(port),
          stored,
          found);
    }
    return physical
        .placeOf(macOf(port))
        .filter(place -> !place.name.equals(stored) && !wasFencedEarly)
        .flatMap(place ->
            differs(
                ControlInvariant.MOVE_ANNOUNCED,
                "%s is on %s, but the physical network sends its frames to %s",
                routerOf(port),
                stored,
                place));
  }
}
