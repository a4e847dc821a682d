package io.quorate.fabric.switchapp;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.Link;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * What all apps see alike: links, ports, hosts and facts. Who reads a part of it depends on that
 * part only.
 */
final class Scene {

  /** The input that stands for the states of all links. */
  static final String LINKS = "links";

  private record Key(Scene scene, Object key) {}

  private final Dependencies dependencies;
  private final int rank;
  private final Fabric fabric;
  private final Snapshot.State state;
  private final Facts facts;
  private final Map<String, Host> hosts = new LinkedHashMap<>();

  Scene(Dependencies dependencies, int rank, Fabric fabric, Snapshot.State state, Facts facts) {
    this.dependencies = dependencies;
    this.rank = rank;
    this.fabric = fabric;
    this.state = state;
    this.facts = facts;
  }

  /** Filled only for apps that ask, because a scene may serve a single table. */
  private Map<String, Host> hostsByName() {
    if (hosts.isEmpty()) {
      fabric.networkHosts().forEach(host -> hosts.put(host.name(), host));
    }
    return hosts;
  }

  <T> T memo(Object key, Supplier<T> function) {
    return dependencies.memo(rank, new Key(this, key), function);
  }

  Fabric fabric() {
    return fabric;
  }

  Facts facts() {
    return facts;
  }

  List<Link> liveLinks() {
    return memo(
        LINKS,
        () -> {
          dependencies.read(LINKS);
          return state.liveLinks();
        });
  }

  private Topology topology() {
    return memo("topology", () -> new Topology(fabric, liveLinks(), facts.all(Port.class)));
  }

  /** The reader runs again only if this part of the topology changes. */
  private <T> T part(Object key, Function<Topology, T> part) {
    return memo(key, () -> part.apply(topology()));
  }

  List<Port> ports() {
    return part("ports", Topology::ports);
  }

  List<Port> ports(String switchName) {
    return part(List.of("ports", switchName), topology -> topology.ports(switchName));
  }

  List<Integer> portNumbers(String switchName) {
    return part(
        List.of("numbers", switchName),
        topology -> topology.ports(switchName).stream().map(Port::number).toList());
  }

  Optional<Port> port(String switchName, int number) {
    return part(List.of("port", switchName, number), each -> each.port(switchName, number));
  }

  Port port(String name) {
    return part(List.of("port", name), topology -> topology.port(name));
  }

  List<Integer> vlans() {
    return part("vlans", Topology::vlans);
  }

  List<Host> hosts() {
    return memo("hosts", () -> hosts(hostsByName().keySet()));
  }

  List<Host> hosts(Collection<String> names) {
    return names.stream()
        .distinct()
        .flatMap(name -> withAddresses(Topology.find(hostsByName(), name, "host")))
        .toList();
  }

  private Stream<Host> withAddresses(Host host) {
    return host.usesDhcp()
        ? facts.with(AddressLease.class, new Mac(host.mac())).stream()
            .map(lease -> host.withIpv4(lease.ip().bits()))
        : Stream.of(host);
  }
}
