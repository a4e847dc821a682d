package io.quorate.simulations.control;

import static io.quorate.fabric.report.Line.object;
import static io.quorate.simulations.control.RunScope.MS;
import static io.quorate.simulations.control.RunScope.pick;

import io.quorate.base.random.SeededRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What one tenant asks of the API. All tenants use the same few addresses. It looks at the store to
 * choose its targets, and does not wait for answers, so many requests race or are refused.
 */
final class TenantRequests {
  static final String PHYSICAL_NETWORK = "physnet";

  private static final long BUILDING_NS = 2_500 * MS;
  private static final long BUILDING_PAUSE_NS = 70 * MS;
  private static final long PAUSE_NS = 800 * MS;
  private static final int PENDING_MAX = 12;
  private static final int PORTS_MAX = 6;
  private static final int NETWORKS_MAX = 3;
  private static final List<String> KINDS =
      List.of("vxlan", "vxlan", "vxlan", "vxlan", "vlan", "local");

  private final RunScope scope;
  private final CommitLog log;
  private final ApiCalls api;
  private final String tenant;
  private final SeededRandom random;

  TenantRequests(RunScope scope, CommitLog log, ApiCalls api, String tenant) {
    this.scope = scope;
    this.log = log;
    this.api = api;
    this.tenant = tenant;
    this.random = scope.random("tenant/" + tenant);
  }

  /** The first seconds only build, and fast, so that most faults meet a whole network. */
  void start(long endNs) {
    List<Runnable> building =
        List.of(
            this::createNetwork,
            this::createSubnet,
            this::createPorts,
            this::createPorts,
            this::createRouter,
            this::addInterface,
            this::setGateway,
            this::createFloating,
            this::createGroup,
            this::createRule);
    List<Runnable> changing =
        List.of(
            this::changePort,
            this::changePort,
            this::moveFloating,
            this::removeInterface,
            () -> any(guestPorts()).ifPresent(port -> api.delete("ports", port)),
            () -> any(guestPorts()).ifPresent(port -> api.delete("ports", port)),
            () -> deleteAny(pick(random, List.of("networks", "routers", "security_groups"))),
            () -> deleteAny(pick(random, List.of("floatingips", "security_group_rules"))));
    List<Runnable> all = Stream.concat(building.stream(), changing.stream()).toList();
    scope.repeat(random, BUILDING_PAUSE_NS, Math.min(BUILDING_NS, endNs), () -> request(building));
    scope.repeat(random, PAUSE_NS, endNs, () -> request(all));
    connectLast(endNs);
  }

  /** The last seconds connect what there is, so that the final check has routers to cross. */
  private void connectLast(long endNs) {
    List<Runnable> connecting =
        List.of(this::createRouter, this::addInterface, this::setGateway, this::createFloating);
    scope.simulator.at(
        Math.max(scope.nowNs(), endNs - BUILDING_NS),
        () -> scope.repeat(random, 2 * BUILDING_PAUSE_NS, endNs, () -> request(connecting)));
  }

  /** Tries kinds of requests until one has a target. */
  private void request(List<Runnable> kinds) {
    int before = api.pending();
    for (int i = 0; i < kinds.size() && api.pending() == before && before < PENDING_MAX; i++) {
      pick(random, kinds).run();
    }
  }

  private List<StoredObject> own(String collection) {
    return log.where(collection, "project_id", tenant);
  }

  private Optional<StoredObject> any(List<StoredObject> objects) {
    return RunScope.any(random, objects);
  }

  private List<StoredObject> guestPorts() {
    return own("ports").stream().filter(port -> port.is("device_owner", "")).toList();
  }

  private Optional<StoredObject> external() {
    return any(log.where("networks", "router:external", "true"));
  }

  private void create(String collection, Map<String, Object> fields) {
    api.create(collection, tenant, List.of(fields));
  }

  private void deleteAny(String collection) {
    any(own(collection)).ifPresent(target -> api.delete(collection, target));
  }

  private void createNetwork() {
    if (own("networks").size() < NETWORKS_MAX) {
      String kind = pick(random, KINDS);
      Map<String, Object> fields = object("provider:network_type", kind);
      if (kind.equals("vlan")) {
        fields.put("provider:physical_network", PHYSICAL_NETWORK);
      }
      create("networks", fields);
    }
  }

  /** A network has one subnet: two requests that race ask for the same addresses. */
  private void createSubnet() {
    for (StoredObject network : own("networks")) {
      if (log.where("subnets", "network_id", network.id()).isEmpty()) {
        String cidr = "10.0.%s.0/28".formatted(Math.floorMod(network.id().hashCode(), 4));
        create("subnets", object("network_id", network.id(), "cidr", cidr, "ip_version", 4));
      }
    }
  }

  /** Often two ports at once: in one request, or in two that race for the next address. */
  private void createPorts() {
    Optional<StoredObject> subnet = any(own("subnets"));
    if (subnet.isPresent() && guestPorts().size() < PORTS_MAX) {
      List<Map<String, Object>> ports =
          Stream.generate(() -> port(subnet.get())).limit(1 + random.nextInt(2)).toList();
      if (random.nextBoolean()) {
        api.create("ports", tenant, ports);
      } else {
        ports.forEach(port -> create("ports", port));
      }
    }
  }

  private Map<String, Object> port(StoredObject subnet) {
    Map<String, Object> fields = object("network_id", subnet.text("network_id"));
    if (random.nextInt(3) == 0) {
      String address = subnet.text("cidr").replace("0/28", "") + (2 + random.nextInt(3));
      fields.put("fixed_ips", List.of(object("subnet_id", subnet.id(), "ip_address", address)));
    }
    if (random.nextInt(3) == 0) {
      fields.put("port_security_enabled", false);
    }
    return fields;
  }

  private void changePort() {
    Map<String, Object> fields =
        random.nextInt(4) == 0
            ? object("admin_state_up", false)
            : object(
                "admin_state_up",
                true,
                "port_security_enabled",
                true,
                "security_groups",
                own("security_groups").stream()
                    .filter(_ -> random.nextInt(3) > 0)
                    .map(StoredObject::id)
                    .toList());
    any(guestPorts()).ifPresent(port -> api.update("ports", port, fields));
  }

  private void createRouter() {
    if (own("routers").isEmpty()) {
      create("routers", object());
    }
  }

  private void addInterface() {
    any(own("subnets"))
        .filter(subnet -> !isLocal(subnet) && !isRouted(subnet))
        .ifPresent(subnet -> changeInterface("add_router_interface", subnet));
  }

  private void removeInterface() {
    any(own("subnets"))
        .filter(this::isRouted)
        .ifPresent(subnet -> changeInterface("remove_router_interface", subnet));
  }

  private void changeInterface(String action, StoredObject subnet) {
    any(own("routers"))
        .ifPresent(router -> api.act("routers", router, action, object("subnet_id", subnet.id())));
  }

  private boolean isLocal(StoredObject subnet) {
    return log.where("networks", "provider:network_type", "local").stream()
        .anyMatch(network -> subnet.is("network_id", network.id()));
  }

  private boolean isRouted(StoredObject subnet) {
    return log.where("ports", "network_id", subnet.text("network_id")).stream()
        .anyMatch(port -> port.is("device_owner", "network:router_interface"));
  }

  private void setGateway() {
    Optional<StoredObject> network = external();
    Optional<StoredObject> router = any(own("routers"));
    if (network.isPresent() && router.isPresent()) {
      boolean hasOne = !router.get().objects("external_gateway_info").isEmpty();
      if (!hasOne || random.nextInt(8) == 0) {
        Object gateway = hasOne ? object() : object("network_id", network.get().id());
        api.update("routers", router.get(), object("external_gateway_info", gateway));
      }
    }
  }

  private void createFloating() {
    if (own("floatingips").size() < 2) {
      external()
          .ifPresent(network -> create("floatingips", object("floating_network_id", network.id())));
    } else if (own("floatingips").stream().anyMatch(each -> each.is("port_id", ""))) {
      moveFloating();
    }
  }

  private void moveFloating() {
    String portId = any(guestPorts()).map(StoredObject::id).orElse(null);
    any(own("floatingips"))
        .ifPresent(floating -> api.update("floatingips", floating, object("port_id", portId)));
  }

  private void createGroup() {
    if (own("security_groups").size() < 3) {
      create("security_groups", object());
    }
  }

  private void createRule() {
    Optional<StoredObject> group = any(own("security_groups"));
    if (group.isEmpty()
        || own("security_group_rules").stream().filter(rule -> rule.is("ethertype", "IPv4")).count()
            >= 14) {
      return;
    }
    Map<String, Object> rule =
        object("security_group_id", group.get().id(), "direction", "ingress");
    rule.put("protocol", random.nextInt(5) == 0 ? "tcp" : "udp");
    if (random.nextBoolean()) {
      int port = pick(random, TrafficCheck.PORTS);
      rule.put("port_range_min", port - random.nextInt(3));
      rule.put("port_range_max", port + random.nextInt(3));
    }
    switch (random.nextInt(3)) {
      case 0 -> rule.put("remote_ip_prefix", "10.0.%s.0/24".formatted(random.nextInt(4)));
      case 1 -> rule.put("remote_group_id", pick(random, own("security_groups")).id());
      default -> {}
    }
    create("security_group_rules", rule);
  }
}
