package io.quorate.simulations.control;

import static io.quorate.simulations.control.RunScope.MS;
import static io.quorate.simulations.control.RunScope.any;
import static io.quorate.simulations.control.RunScope.pick;

import io.quorate.base.random.SeededRandom;
import io.quorate.control.store.ControlStore.Commit;
import io.quorate.fabric.flow.Field;
import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.fabric.run.Figure;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Plugs guests into bridges, moves, renumbers and unplugs them, and lets them talk. */
final class Guests {
  private static final long CHANGE_NS = 400 * MS;
  private static final long TALK_NS = 80 * MS;
  private static final long MIGRATION_NS_MAX = 2_000 * MS;

  /** Guests get the lowest free number, so numbers pass between tenants all the time. */
  private static final int FIRST_NUMBER = 3;

  /** All talk comes from this port, so that it leaves tracked connections behind. */
  static final int STEADY_PORT = 5_000;

  private final RunScope scope;
  private final CommitLog log;
  private final TrafficCheck traffic;
  private final List<BridgeMachine> bridges;
  private final TenantEndpoint outside;
  private final SeededRandom random;
  private final List<Guest> plugged = new ArrayList<>();
  private final Set<String> everDisabled = new TreeSet<>();
  private int taps;
  private long lastMoveEndsNs;

  Guests(
      RunScope scope,
      CommitLog log,
      TrafficCheck traffic,
      List<BridgeMachine> bridges,
      TenantEndpoint outside) {
    this.scope = scope;
    this.log = log;
    this.traffic = traffic;
    this.bridges = bridges;
    this.outside = outside;
    this.random = scope.random("guests");
    log.watch(this::committed);
  }

  void start(long endNs) {
    scope.repeat(random, CHANGE_NS, endNs, this::change);
    scope.repeat(random, TALK_NS, endNs, this::talk);
  }

  List<Guest> all() {
    return List.copyOf(plugged);
  }

  /** The guests whose interfaces the store has given their ports. */
  List<Guest> bound() {
    return plugged.stream().filter(guest -> binding(guest).isPresent()).toList();
  }

  private Optional<StoredObject> binding(Guest guest) {
    return log.find("bindings", guest.portId).filter(each -> each.is("interface", guest.tap));
  }

  private void committed(Commit commit) {
    log.written(commit, "ports").stream()
        .filter(port -> !port.flag("admin_state_up"))
        .forEach(port -> everDisabled.add(port.id()));
    for (Guest guest : plugged) {
      if (!guest.isRunning()
          && binding(guest)
              .filter(each -> each.number("installed") == guest.number())
              .isPresent()) {
        requireFlows(guest);
        scope.count(Figure.GUEST_STARTS);
        scope.note(guest.bridge.name, () -> guest + " runs");
        guest.run();
      }
    }
  }

  private void requireFlows(Guest guest) {
    boolean hasFlow =
        guest.bridge.datapath.pipeline.entries().stream()
            .map(entry -> entry.flow().match())
            .anyMatch(
                match -> match.has(Field.IN_PORT) && match.value(Field.IN_PORT) == guest.number());
    boolean isDue = binding(guest).isPresent() && !everDisabled.contains(guest.portId);
    if (!hasFlow && isDue && !guest.hasSeenWipe()) {
      scope.violated(
          ControlInvariant.STATUS_TRUE,
          "the store says that the flows of %s are installed, but none matches its port %s",
          guest,
          guest.number());
    }
  }

  private void change() {
    for (StoredObject port : log.all("ports")) {
      if (plugged.stream().noneMatch(guest -> guest.portId.equals(port.id()))
          && random.nextBoolean()) {
        plug(port);
      }
    }
    any(random, plugged).ifPresent(this::change);
  }

  private void change(Guest guest) {
    StoredObject port = log.find("ports", guest.portId).orElse(null);
    if (port == null) {
      unplug(guest);
    } else if (!guest.isUp()) {
      guest.setUp(true);
    } else {
      switch (random.nextInt(10)) {
        case 0 -> unplug(guest);
        case 1 -> move(guest, port);
        case 2 -> renumber(guest);
        case 3 -> guest.setUp(false);
        default -> {}
      }
    }
  }

  private void plug(StoredObject port) {
    if (port.text("device_owner").startsWith("network:")) {
      return;
    }
    for (StoredObject ip : port.objects("fixed_ips")) {
      StoredObject subnet = log.find("subnets", ip.text("subnet_id")).orElseThrow();
      String ifaceId = random.nextBoolean() ? port.id() : port.text("name");
      Guest.Plan plan = new Guest.Plan(port, subnet, "tap" + ++taps, ifaceId);
      Guest guest = new Guest(scope, traffic, plan, pick(random, bridges), random.nextBoolean());
      plugged.add(guest);
      giveNumber(guest);
    }
  }

  private void giveNumber(Guest guest) {
    int number = FIRST_NUMBER;
    while (guest.bridge.datapath.has(number) || guest.hasHad(number)) {
      number++;
    }
    guest.takeNumber(number);
    scope.note(guest.bridge.name, () -> guest + " is port " + guest.number());
  }

  private void renumber(Guest guest) {
    scope.count(Figure.RENUMBERINGS);
    giveNumber(guest);
  }

  /** As in a migration, two interfaces ask for the port for a while. */
  private void move(Guest guest, StoredObject port) {
    scope.count(Figure.MOVES);
    plug(port);
    long durationNs = random.nextLong(MIGRATION_NS_MAX);
    lastMoveEndsNs = Math.max(lastMoveEndsNs, scope.nowNs() + durationNs);
    scope.simulator.after(durationNs, () -> unplug(guest));
  }

  boolean areMoving() {
    return scope.nowNs() <= lastMoveEndsNs;
  }

  private void unplug(Guest guest) {
    if (plugged.remove(guest)) {
      scope.note(guest.bridge.name, () -> guest + " is unplugged");
      guest.unplug();
    }
  }

  /** Guests aim at the addresses of all guests, so also at those of other tenants. */
  private void talk() {
    int port = pick(random, TrafficCheck.PORTS);
    List<Guest> running = plugged.stream().filter(g -> g.isRunning() && g.hasAddress()).toList();
    if (random.nextInt(6) == 0) {
      any(random, log.all("floatingips"))
          .map(floating -> Ipv4Address.parse(floating.text("floating_ip_address")))
          .ifPresent(address -> traffic.send(outside, STEADY_PORT, address, port));
    } else if (!running.isEmpty()) {
      int address = random.nextInt(6) == 0 ? outside.stack.ipv4() : pick(random, plugged).address;
      traffic.send(pick(random, running), STEADY_PORT, address, port);
    }
  }
}
