package io.quorate.control.apps;

import io.quorate.control.inventory.Binding;
import io.quorate.control.inventory.PortRecord;
import io.quorate.control.records.RecordSet;
import io.quorate.fabric.flow.Pipeline;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntSupplier;
import java.util.stream.Stream;

/**
 * An upper bound of the flows that each project needs on one switch, from the records alone. A
 * project's budget is an equal share of the switch. It may use more while there is room; when there
 * is none, the projects that need most are closed until the others fit.
 */
final class FlowCount {
  /** For the entries that every switch has, and one for each other switch. */
  private static final int RESERVED = 1_500;

  private final RecordSet records;

  /** The flows of each thing that the switch needs, by a name of that thing. */
  private final Map<String, Integer> flows = new TreeMap<>();

  /** The names of the things that each project needs. */
  private final Map<String, Set<String>> needs = new TreeMap<>();

  FlowCount(RecordSet records, String switchName) {
    this.records = records;
    for (String id : records.ids(Binding.BY_SWITCH, switchName)) {
      PortRecord.find(records, id).ifPresent(port -> addPort(needsOf(port.project()), id, port));
    }
    for (String id : records.ids(GatewayChoice.BY_SWITCH, switchName)) {
      Stored.router(records, id).ifPresent(router -> addGateway(needsOf(router.project()), id));
    }
  }

  /** Without those that every switch has. */
  long total() {
    return users().keySet().stream().mapToLong(this::flowsOf).sum();
  }

  /** Ascending. What several projects need counts for each in equal parts. */
  List<String> projectsToClose() {
    Set<String> closed = new TreeSet<>();
    while (total() > Pipeline.FLOWS_MAX - RESERVED) {
      Map<String, Integer> users = users();
      String largest =
          Collections.max(
              needs.keySet(),
              Comparator.comparingDouble(project ->
                  needsOf(project).stream()
                      .mapToDouble(thing -> (double) flowsOf(thing) / users.getOrDefault(thing, 1))
                      .sum()));
      needs.remove(largest);
      closed.add(largest);
    }
    return List.copyOf(closed);
  }

  private Map<String, Integer> users() {
    Map<String, Integer> users = new TreeMap<>();
    needs.values().forEach(things -> things.forEach(thing -> users.merge(thing, 1, Integer::sum)));
    return users;
  }

  private int flowsOf(String thing) {
    return flows.getOrDefault(thing, 0);
  }

  private Set<String> needsOf(String project) {
    return needs.computeIfAbsent(project, _ -> new TreeSet<>());
  }

  /** Returns true if the project did not need it yet. */
  private boolean add(Set<String> needed, String thing, IntSupplier count) {
    flows.computeIfAbsent(thing, _ -> count.getAsInt());
    return needed.add(thing);
  }

  private void addPort(Set<String> needed, String id, PortRecord port) {
    int sources = port.fixedIps().size() + port.pairs().size();
    add(needed, "port " + id, () -> 2 + sources + (port.secured() ? 4 + 2 * sources : 0));
    addWithJoined(needed, port.networkId());
    for (String group : port.groups()) {
      if (add(
          needed,
          "rules " + group,
          () -> 1 + rules(group).mapToInt(it -> it.matches().size()).sum())) {
        rules(group)
            .flatMap(rule -> Stream.ofNullable(rule.remoteGroup()))
            .forEach(remote -> add(needed, "members " + remote, () -> members(remote)));
      }
    }
  }

  private Stream<FilterRule> rules(String groupId) {
    return records.ids(Stored.RULES_BY_GROUP, groupId).stream()
        .flatMap(id -> FilterRule.read(records, id).stream());
  }

  private int members(String groupId) {
    return (int)
        Stored.ports(records, Stored.PORTS_BY_GROUP, groupId)
            .flatMap(PortRecord::addresses)
            .map(Stored::prefixOf)
            .count();
  }

  private void addGateway(Set<String> needed, String routerId) {
    add(needed, "router " + routerId, () -> ofRouter(routerId));
    add(
        needed,
        "gateway " + routerId,
        () -> 8 + 2 * floating(routerId) + (int) legs(routerId).count());
    legs(routerId).forEach(leg -> addWithJoined(needed, leg.networkId()));
  }

  /** As {@link Needs}: a network, and all that routers join to it. */
  private void addWithJoined(Set<String> needed, String networkId) {
    ArrayDeque<String> open = new ArrayDeque<>(List.of(networkId));
    Set<String> routers = new TreeSet<>();
    while (!open.isEmpty()) {
      String network = open.remove();
      if (add(needed, "network " + network, () -> ofNetwork(network))) {
        Stored.ports(records, Stored.ROUTER_PORTS_BY_NETWORK, network)
            .filter(port -> !port.isGateway())
            .flatMap(port -> port.routerId().stream())
            .filter(routers::add)
            .forEach(router -> {
              add(needed, "router " + router, () -> ofRouter(router));
              legs(router)
                  .filter(leg -> !leg.isGateway())
                  .forEach(leg -> open.add(leg.networkId()));
            });
      }
    }
  }

  private int ofNetwork(String id) {
    int count = 7 + records.ids(Stored.SUBNETS_BY_NETWORK, id).size();
    for (String portId : records.ids(Stored.PORTS_BY_NETWORK, id)) {
      PortRecord port = PortRecord.find(records, portId).orElseThrow();
      if (port.routerId().isPresent()) {
        count += 3 + 2 * port.fixedIps().size();
        count += port.isGateway() ? 2 * floating(port.routerId().get()) : 0;
      } else if (records.get(Binding.key(portId)) != null) {
        count += 1 + 2 * port.fixedIps().size();
      }
    }
    return count;
  }

  private int ofRouter(String id) {
    int routes = Stored.router(records, id).map(router -> router.routes().size()).orElse(0);
    return routes
        + legs(id)
            .mapToInt(leg ->
                4 * leg.fixedIps().size()
                    + (leg.isGateway()
                        ? records.ids(Stored.SUBNETS_BY_NETWORK, leg.networkId()).size()
                        : 0))
            .sum();
  }

  private Stream<PortRecord> legs(String routerId) {
    return Stored.ports(records, Stored.ROUTER_PORTS_BY_ROUTER, routerId);
  }

  private int floating(String routerId) {
    return records.ids(Stored.FLOATING_BY_ROUTER, routerId).size();
  }
}
