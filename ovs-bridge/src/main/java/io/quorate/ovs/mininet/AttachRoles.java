package io.quorate.ovs.mininet;

import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.ovs.mininet.Mininet.FoundHost;
import io.quorate.ovs.topology.NetworkInterface;
import io.quorate.ovs.topology.TopologyException;
import io.quorate.paxos.Durability;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The {@link RoleChoice} for a running network, with its interfaces, routes and addresses. */
final class AttachRoles {

  private static final String USUAL_ADDRESS = "10.0.0.100";
  private static final int USUAL_HOST_NUMBER = 100;

  private final Mininet found;
  private final AttachOptions options;
  private final List<String> segment;
  private final HostInterfaces interfaces;
  private final RoleChoice<FoundHost> choice;
  private final List<FoundHost> clients;
  private final List<FoundHost> servers;

  /** By client, the router's interface through which it enters the segment. */
  private final Map<String, FoundHost> gateways = new LinkedHashMap<>();

  private final String serviceAddress;

  /** Throws a {@link TopologyException} that names the option to change. */
  AttachRoles(Mininet found, SwitchGraph graph, AttachOptions options) {
    this.found = found;
    this.options = options;
    this.segment = RoleChoice.segment(found.switches(), graph, found.hosts(), options.roles());
    this.interfaces = new HostInterfaces(found, segment);
    this.choice = new RoleChoice<>(segment, found.hosts(), interfaces.first(), options.roles());
    List<FoundHost> asking = choice.clients();
    List<FoundHost> serving = choice.servers();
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
        .filter(each -> !interfaces.isOnSegment(each))
        .forEach(each -> gateways.put(each.name(), findGateway(each)));
    this.serviceAddress =
        options.serviceAddress().isEmpty() ? chooseAddress() : options.serviceAddress();
    refuseUnreachableAddress();
  }

  private void refuseRemote(FoundHost server) {
    if (!interfaces.isOnSegment(server)) {
      throw new TopologyException(
          "%s cannot run the service, because no links between switches join it to %s; name it with --clients instead"
              .formatted(server.name(), voters().getFirst()));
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
        .filter(each -> interfaces.isOnSegment(each) && each.end().ipv4().equals(hop))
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
    return choice.voters();
  }

  String leader() {
    return choice.leader();
  }

  List<String> learners() {
    return choice.learners(servers);
  }

  List<String> members() {
    return choice.members(servers);
  }

  TimedGroup group(Durability durability) {
    return choice.group(servers, durability, options.electionNs());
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

  Optional<ThirdCopy> thirdCopy() {
    Optional<String> address =
        freeAddresses().filter(each -> !each.equals(serviceAddress)).findFirst();
    return choice
        .placesOfAThirdCopy(servers)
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
