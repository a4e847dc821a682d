package io.quorate.fabric;

import io.quorate.base.file.Entry;
import io.quorate.base.file.Units;
import io.quorate.fabric.Nodes.HostDraft;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Reads {@code paxos:}, which is one group, or a list of them; then each has its own {@code
 * service:}.
 */
final class ServiceListReader {

  /** Each costs a replica on each of its members, and a workload. */
  private static final int GROUPS_MAX = 16;

  private final Nodes nodes;
  private final Entry paxos;
  private final Map<Integer, PaxosGroup> groups = new LinkedHashMap<>();
  private final List<@Nullable Entry> services = new ArrayList<>();

  ServiceListReader(Nodes nodes, Entry paxos, @Nullable Entry service, Baseline baseline) {
    this.nodes = nodes;
    this.paxos = paxos;
    PaxosReader reader = new PaxosReader(nodes, baseline);
    if (paxos.isTable()) {
      PaxosGroup only = reader.read(paxos);
      groups.put(only.id(), only);
      refuseNested(paxos);
      services.add(service);
      return;
    }
    List<Entry> several = paxos.list("a Paxos group, or a list of them");
    if (service != null) {
      throw service.bad(
          "several groups cannot share one service", "write a service inside each group");
    }
    for (Entry entry : several) {
      PaxosGroup group = reader.read(entry);
      if (groups.putIfAbsent(group.id(), group) != null) {
        throw entry.bad(
            "group " + group.id() + " is already defined", "give each an id, like group: 2");
      }
      services.add(PaxosReader.service(entry));
    }
    if (groups.isEmpty() || groups.size() > GROUPS_MAX) {
      throw paxos.bad(groups.size() + " groups", "write 1 to " + GROUPS_MAX);
    }
  }

  private static void refuseNested(Entry paxos) {
    Entry nested = PaxosReader.service(paxos);
    if (nested != null) {
      throw nested.bad(
          "with a single group, the service does not belong inside it",
          "move it to the top level of the file");
    }
  }

  List<PaxosGroup> groups() {
    return List.copyOf(groups.values());
  }

  /** Reads the services, which takes their addresses; those of hosts that are given are taken. */
  List<Tenant> withServices(Addresses addresses) {
    List<Tenant> all = new ArrayList<>();
    for (PaxosGroup group : groups.values()) {
      long hosts =
          nodes.hosts().stream()
              .filter(host -> host.role() == Host.Role.SERVICE && groupOf(host) == group.id())
              .count();
      Service service = new ServiceReader(services.get(all.size()), (int) hosts).read(addresses);
      all.add(new Tenant(service, group));
      requireUsableCode(all.getLast(), all.getFirst());
    }
    return all;
  }

  private void requireUsableCode(Tenant tenant, Tenant first) {
    if (tenant.group().hasOwnProtocol()
        && tenant.service().delivery() != Service.Delivery.PACKETS) {
      throw paxos.bad(
          "a protocol of your own needs service hosts, which execute what it orders",
          "use a fabric with `delivery: packets`, such as wan-three");
    }
    if (!Objects.equals(tenant.group().protocol().source(), first.group().protocol().source())
        || !Objects.equals(tenant.service().own(), first.service().own())) {
      throw paxos.bad("the groups differ in their protocol or service class", "give all the same");
    }
  }

  /** True if the switch or host belongs to some group. */
  boolean isMember(String node) {
    return groups.values().stream().anyMatch(group -> group.members().contains(node));
  }

  /** The node whose member feeds a service host: the host itself, or else its switch. */
  String placeOf(HostDraft host) {
    return isMember(host.name()) ? host.name() : host.on();
  }

  /** The host's {@code group}, or else the first group of its place. */
  int groupOf(HostDraft host) {
    Entry given = host.fields().get("group");
    if (host.role() != Host.Role.SERVICE) {
      if (given != null) {
        String why =
            host.role() == Host.Role.CLIENT
                ? "a client sends requests to every service"
                : "an ordinary host runs no service";
        throw given.bad(why, "leave \"group\" out");
      }
      return Host.EVERY;
    }
    if (given != null) {
      int id = (int) Units.count(given, "groups", 0, 65_535);
      if (!groups.containsKey(id)) {
        throw given.bad("there is no group " + id, "the groups are " + groups.keySet());
      }
      return id;
    }
    return groups.values().stream()
        .filter(group -> group.members().contains(placeOf(host)))
        .findFirst()
        .orElseGet(() -> groups.values().iterator().next())
        .id();
  }

  /** The service that a service host runs. */
  Tenant of(HostDraft host, List<Tenant> all) {
    int id = groupOf(host);
    return Objects.requireNonNull(
        all.stream().filter(each -> each.group().id() == id).findFirst().orElse(null));
  }
}
