package io.quorate.ovs.switchprocess;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.Switch;
import io.quorate.fabric.flow.Action;
import io.quorate.fabric.flow.Field;
import io.quorate.fabric.flow.Flow;
import io.quorate.fabric.flow.Match;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.MacAddress;
import io.quorate.ovs.mininet.RoutedClient;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Puts a router's port and Ethernet address into the flows of the {@link RoutedClient}s behind it.
 * Their packets get their own address back as they enter, so the programs see no router.
 */
final class RouterPorts {

  /** By the port that the fabric has for them. */
  private final Map<Integer, RoutedClient> clients = new LinkedHashMap<>();

  private final Fabric fabric;

  RouterPorts(Fabric fabric, Switch of, List<RoutedClient> routed) {
    this.fabric = fabric;
    routed.stream()
        .filter(each -> each.switchName().equals(of.name()))
        .forEach(each -> clients.put(each.planned(), each));
  }

  /** The clients of one router share its flow for ARP. */
  List<Flow> substituted(List<Flow> flows) {
    Map<Flow.Key, Flow> all = new LinkedHashMap<>();
    flows.stream().map(this::substituted).forEach(flow -> all.putIfAbsent(flow.key(), flow));
    return List.copyOf(all.values());
  }

  private Flow substituted(Flow flow) {
    Match match = flow.match();
    List<Action> actions = new ArrayList<>();
    RoutedClient from =
        match.has(Field.IN_PORT) ? clients.get((int) match.value(Field.IN_PORT)) : null;
    if (from != null) {
      match = match.with(Field.IN_PORT, from.port());
      if (match.value(Field.ETH_TYPE) == Ethernet.TYPE_IPV4) {
        Host host = host(from);
        match = match.with(Field.IP_SRC, Integer.toUnsignedLong(host.ipv4()));
        actions.add(new Action.SetField(Field.ETH_SRC, host.mac(), MacAddress.MASK));
      }
    }
    for (Action action : flow.actions()) {
      RoutedClient to = action instanceof Action.Output(int port) ? clients.get(port) : null;
      if (to == null) {
        actions.add(action);
      } else {
        actions.add(new Action.SetField(Field.ETH_DST, to.routerMac(), MacAddress.MASK));
        actions.add(new Action.Output(to.port()));
      }
    }
    return new Flow(
        flow.table(),
        flow.priority(),
        flow.cookie(),
        flow.idleTimeoutS(),
        flow.hardTimeoutS(),
        match,
        actions);
  }

  private Host host(RoutedClient client) {
    return fabric.hosts().stream()
        .filter(each -> each.name().equals(client.name()))
        .findFirst()
        .orElseThrow();
  }
}
