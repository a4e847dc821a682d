package io.quorate.ovs.mininet;

import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.ovs.mininet.Mininet.FoundHost;
import io.quorate.ovs.topology.NetworkInterface;
import io.quorate.ovs.topology.TopologyException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Gives the switches and hosts of a discovered network their roles: as the options say, and else by
 * choice. Replicas talk in Ethernet frames, so all are on one <em>segment</em>: switches that links
 * join without a router. Only clients may be elsewhere.
 */
final class AttachRoles {

  /** In a network up to this size, every switch runs a replica. */
  private static final int SMALL_SWITCHES = 5;

  /** In a larger one these do: each costs a process, and the network needs the processors. */
  private static final int VOTERS = 3;

  /** The fewest servers that have a majority without one of them. */
  private static final int TOLERANT_SERVERS = 3;

  private static final int SERVERS_EACH_MAX = 3;
  private static final int LEARNERS_MAX = 3;
  private static final String USUAL_ADDRESS = "10.0.0.100";
  private static final int USUAL_HOST_NUMBER = 100;

  private final Mininet found;
  private final AttachOptions options;
  private final List<String> segment;
  private final HostInterfaces interfaces;
  private final List<FoundHost> hosts;
  private final List<String> voters;
  private final List<FoundHost> clients;
  private final List<FoundHost> servers;

  /** By client, the router's interface through which it enters the segment. */
  private final Map<String, FoundHost> gateways = new LinkedHashMap<>();

  private final String serviceAddress;

  /** Throws a {@link TopologyException} that names the option to change. */
  AttachRoles(Mininet found, SwitchGraph graph, AttachOptions options) {
    this.found = found;
    this.options = options;
    refuseTwice("switch", options.namedSwitches());
    refuseTwice("host", concat(options.clients(), options.hosts()));
    this.segment = chooseSegment(graph);
    this.interfaces = new HostInterfaces(found, segment);
    this.hosts = interfaces.first();
    this.voters = options.switches().isEmpty() ? chooseVoters() : options.switches();
    if (!voters.contains(leader())) {
      throw new TopologyException(
          "the leader %s runs no replica; give --leader one of %s"
              .formatted(leader(), String.join(", ", voters)));
    }
    List<FoundHost> asking =
        options.clients().isEmpty() ? chooseClients() : named(options.clients());
    List<FoundHost> serving =
        options.hosts().isEmpty() ? chooseServers(asking) : named(options.hosts());
    serving.forEach(this::refuseRemote);
    String target =
        options.serviceAddress().isEmpty()
            ? serving.getFirst().end().ipv4()
            : options.serviceAddress();
    this.clients = asking.stream().map(each -> interfaces.ofClient(each, target)).toList();
    FoundHost asker = clients.getFirst();
    this.servers =
        serving.stream()
            .map(each -> interfaces.ofServer(each, asker, options.servicePort()))
            .toList();
    clients.stream()
        .filter(each -> !isOnSegment(each))
        .forEach(each -> gateways.put(each.name(), findGateway(each)));
    this.serviceAddress =
        options.serviceAddress().isEmpty() ? chooseAddress() : options.serviceAddress();
    refuseUnreachableAddress();
  }

  private static void refuseTwice(String what, List<String> names) {
    for (String name : names) {
      if (names.indexOf(name) != names.lastIndexOf(name)) {
        throw new TopologyException(
            "%s %s is named twice; each can have only one role".formatted(what, name));
      }
    }
  }

  // ---------------------------------------------------------------- switches

  /** That of what the options name, or else the one with the most hosts. */
  private List<String> chooseSegment(SwitchGraph graph) {
    List<String> named = options.namedSwitches();
    Map<String, Integer> sizes = new LinkedHashMap<>();
    found.switches().forEach(each -> sizes.put(each, graph.joinedTo(each).size()));
    // A host counts in its largest segment only, and so not in a management network.
    List<FoundHost> counted =
        found.hosts().stream()
            .map(FoundHost::name)
            .distinct()
            .flatMap(name ->
                found
                    .interfacesOf(name)
                    .min(Comparator.comparingInt(end -> -sizes.getOrDefault(end.switchName(), 0)))
                    .stream())
            .toList();
    Optional<String> given =
        Stream.of(
                named.stream(),
                Stream.of(options.leader()),
                options.hosts().stream()
                    .flatMap(name -> counted.stream().filter(each -> each.name().equals(name)))
                    .map(FoundHost::switchName))
            .flatMap(each -> each)
            .filter(found.switches()::contains)
            .findFirst();
    List<String> chosen =
        given
            .map(graph::joinedTo)
            .orElseGet(() ->
                found.switches().stream()
                    .map(graph::joinedTo)
                    .min(Comparator.comparingLong(each -> -hostsOn(counted, each)))
                    .orElseThrow());
    for (String each : named) {
      if (!chosen.contains(each)) {
        throw new TopologyException(
            "no links between switches join %s and %s, and replicas cannot talk through a router; name only some of %s, and hosts beyond as --clients"
                .formatted(named.getFirst(), each, String.join(", ", chosen)));
      }
    }
    return chosen;
  }

  private static long hostsOn(List<FoundHost> hosts, Collection<String> switches) {
    return hosts.stream()
        .filter(each -> !each.routes() && switches.contains(each.switchName()))
        .count();
  }

  /** Prefers the switches of what the options name, and then those with hosts. */
  private List<String> chooseVoters() {
    List<String> chosen =
        Stream.of(
                Stream.of(options.leader()),
                named(options.hosts()).stream().map(FoundHost::switchName),
                segment.stream().filter(each -> hostsOn(found.hosts(), List.of(each)) > 0),
                segment.stream())
            .flatMap(each -> each)
            .filter(each -> segment.contains(each) && !options.namedSwitches().contains(each))
            .distinct()
            .limit(segment.size() <= SMALL_SWITCHES ? SMALL_SWITCHES : VOTERS)
            .sorted(Mininet.BY_NAME)
            .toList();
    if (chosen.isEmpty()) {
      throw new TopologyException("no switch is left to run a replica; name some with --switches");
    }
    return chosen;
  }

  // ---------------------------------------------------------------- hosts

  private boolean isOnSegment(FoundHost host) {
    return interfaces.isOnSegment(host);
  }

  private List<FoundHost> named(List<String> names) {
    List<String> known = hosts.stream().map(FoundHost::name).toList();
    for (String name : names) {
      if (!known.contains(name)) {
        throw new TopologyException(
            "Mininet has no host %s with an IPv4 address, only [%s]"
                .formatted(name, String.join(", ", known)));
      }
    }
    return names.stream().map(name -> hosts.get(known.indexOf(name))).toList();
  }

  /** The hosts that are no routers, and have no role from the options. */
  private List<FoundHost> free(Predicate<FoundHost> where) {
    List<String> taken = concat(options.clients(), options.hosts());
    return hosts.stream()
        .filter(each -> !each.routes() && !taken.contains(each.name()) && where.test(each))
        .toList();
  }

  private boolean isAtReplica(FoundHost host) {
    return voters.contains(host.switchName()) || options.standby().contains(host.switchName());
  }

  /** The nearest host that can be spared; the last one of its kind has to run the service. */
  private List<FoundHost> chooseClients() {
    List<FoundHost> atIngress = free(each -> options.ingress().contains(each.switchName()));
    if (!atIngress.isEmpty()) {
      return atIngress;
    }
    List<FoundHost> nearestFirst =
        Stream.of(free(this::isAtReplica), free(this::isOnSegment), free(_ -> true))
            .flatMap(List::stream)
            .distinct()
            .toList();
    boolean firstServes =
        options.hosts().isEmpty()
            && (free(this::isAtReplica).size() == 1 || free(this::isOnSegment).size() == 1);
    int index = firstServes ? 1 : 0;
    if (nearestFirst.size() <= index) {
      throw new TopologyException(
          "no host is left to be a client; the network needs two hosts with IPv4 addresses, one for --clients and one for --hosts");
    }
    return List.of(nearestFirst.get(index));
  }

  /** Those at the replicas; if these have none, one host each at a few other switches. */
  private List<FoundHost> chooseServers(List<FoundHost> asking) {
    List<FoundHost> left = free(each -> isOnSegment(each) && !asking.contains(each));
    List<FoundHost> chosen =
        firstOfEachSwitch(
            left.stream().filter(this::isAtReplica).toList(),
            options.switches().isEmpty() ? SERVERS_EACH_MAX : Integer.MAX_VALUE);
    if (chosen.isEmpty()) {
      chosen = firstOfEachSwitch(left, 1).stream().limit(LEARNERS_MAX).toList();
    }
    if (chosen.isEmpty()) {
      throw new TopologyException("no host is left to run the service; name some with --hosts");
    }
    return chosen;
  }

  private static List<FoundHost> firstOfEachSwitch(List<FoundHost> hosts, int most) {
    Map<String, Integer> counts = new LinkedHashMap<>();
    List<FoundHost> first = new ArrayList<>();
    for (FoundHost each : hosts) {
      if (counts.merge(each.switchName(), 1, Integer::sum) <= most) {
        first.add(each);
      }
    }
    return first;
  }

  private void refuseRemote(FoundHost server) {
    if (!isOnSegment(server)) {
      throw new TopologyException(
          "%s cannot run the service, because no links between switches join it to %s; name it with --clients instead"
              .formatted(server.name(), voters.getFirst()));
    }
  }

  /** Requests are taken to come by the router that a service host would send its replies to. */
  private FoundHost findGateway(FoundHost client) {
    FoundHost server = servers.getFirst();
    String hop =
        found
            .route(server, HostRoute.replies(client.end().ipv4(), options.servicePort()))
            .map(HostRoute::gateway)
            .orElse("");
    return found.hosts().stream()
        .filter(each -> isOnSegment(each) && each.end().ipv4().equals(hop))
        .findFirst()
        .orElseThrow(() ->
            new TopologyException(
                "%s has no route to the client %s; add one, or name other --clients"
                    .formatted(server.name(), client.name())));
  }

  // ---------------------------------------------------------------- the service's address

  /** A free one in the subnet from which requests come; the usual one if it can be. */
  private String chooseAddress() {
    return freeAddresses().findFirst().orElse(USUAL_ADDRESS);
  }

  private Stream<String> freeAddresses() {
    NetworkInterface entry =
        Stream.concat(gateways.values().stream(), clients.stream()).findFirst().orElseThrow().end();
    int mask = Ipv4Address.prefixMask(entry.prefixBits());
    int subnet = Ipv4Address.parse(entry.ipv4()) & mask;
    int last = (int) Math.min(Integer.toUnsignedLong(~mask) - 1, 1 << 16);
    Stream<String> inSubnet =
        IntStream.concat(
                IntStream.rangeClosed(USUAL_HOST_NUMBER, last),
                IntStream.rangeClosed(1, Math.min(USUAL_HOST_NUMBER, last)))
            .mapToObj(number -> Ipv4Address.format(subnet + number));
    return Stream.concat(Stream.of(USUAL_ADDRESS).filter(entry::isInNetwork), inSubnet)
        .filter(each -> found.ownerOf(each).isEmpty());
  }

  /** Any route will do for a client on the segment, whose switch takes its requests. */
  private void refuseUnreachableAddress() {
    Optional<String> owner = found.ownerOf(serviceAddress);
    if (owner.isPresent()) {
      throw new TopologyException(
          "%s is the address of %s; give --service a free one"
              .formatted(serviceAddress, owner.get()));
    }
    for (FoundHost client : clients) {
      FoundHost entry = gateways.getOrDefault(client.name(), client);
      boolean routed =
          found
              .route(client, HostRoute.to(serviceAddress))
              .filter(route -> entry.equals(client) || route.uses(client.end()))
              .isPresent();
      if (!entry.end().isInNetwork(serviceAddress) && (!routed || !entry.equals(client))) {
        throw new TopologyException(
            "the subnet of %s (%s/%s) does not contain %s; give --service an address in that subnet"
                .formatted(
                    entry.name(), entry.end().ipv4(), entry.end().prefixBits(), serviceAddress));
      } else if (!routed) {
        throw new TopologyException(
            "%s has no route to %s by %s; add one, or name other --clients"
                .formatted(client.name(), serviceAddress, client.end().name()));
      }
    }
  }

  // ---------------------------------------------------------------- the result

  List<String> segment() {
    return segment;
  }

  List<String> voters() {
    return voters;
  }

  String leader() {
    return options.leader().isEmpty() ? voters.getFirst() : options.leader();
  }

  /** Only a replica delivers packets, so the switch of each service host needs one. */
  List<String> learners() {
    return servers.stream()
        .filter(each -> !isAtReplica(each))
        .map(FoundHost::switchName)
        .distinct()
        .toList();
  }

  List<String> members() {
    return concat(concat(voters, options.standby()), learners());
  }

  /** The switches that must take part: the members, and those where requests enter. */
  List<String> needed() {
    List<String> edges = clients.stream().map(each -> entryOf(each).switchName()).toList();
    return concat(concat(members(), options.ingress()), edges).stream().distinct().toList();
  }

  List<FoundHost> clients() {
    return clients;
  }

  List<FoundHost> servers() {
    return servers;
  }

  /**
   * A third host for a service that would otherwise stop with either of two. It goes to a voter
   * without a server. Empty if the options name the hosts.
   */
  Optional<ThirdCopy> thirdCopy() {
    if (!options.hosts().isEmpty()
        || servers.size() != TOLERANT_SERVERS - 1
        || voters.size() < TOLERANT_SERVERS) {
      return Optional.empty();
    }
    Optional<String> address =
        freeAddresses().filter(each -> !each.equals(serviceAddress)).findFirst();
    return voters.stream()
        .filter(each -> servers.stream().noneMatch(server -> server.switchName().equals(each)))
        .flatMap(each -> address.map(ip -> new ThirdCopy(each, ip)).stream())
        .filter(each -> each.name().length() <= AddedHosts.NAME_CHARS_MAX)
        .findFirst();
  }

  /** The clients, and then the service hosts. */
  List<FoundHost> participants() {
    return concat(clients, servers);
  }

  /** The host itself, or the router's interface that stands for it on the segment. */
  FoundHost entryOf(FoundHost host) {
    return gateways.getOrDefault(host.name(), host);
  }

  /** The port by which a host's packets enter the segment. */
  Mininet.Port portOf(FoundHost host) {
    return Objects.requireNonNull(entryOf(host).port());
  }

  String serviceAddress() {
    return serviceAddress;
  }

  private static <T> List<T> concat(List<T> first, List<T> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }
}
