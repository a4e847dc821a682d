package io.quorate.fabric;

import io.quorate.base.file.BadFile;
import io.quorate.base.file.TextFile;
import io.quorate.paxos.Durability;
import io.quorate.paxos.Quorums;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Turns a fabric into one of its baselines.
 *
 * <pre>
 *   switches   S1 ──a── h1       hosts   S1 ──a── S1-host ──0── h1
 *               └───b── h2                           └───a+b─── h2
 * </pre>
 *
 * <p>The new {@link MemberHost} takes over the link and the port of the first service host. That
 * host's server is then at no distance, and any other is as far as by way of the switch.
 */
final class BaselineRewrite {

  /** Leaves room for a suffix within the longest name. */
  private static final int STEM_CHARS_MAX = 24;

  private final Baseline baseline;
  private final Fabric old;
  private final Map<String, List<Switch.Port>> ports = new LinkedHashMap<>();
  private final Map<String, Host> hosts = new LinkedHashMap<>();
  private final List<Link> links;

  /** The names of nodes, ports and links that are in use, in lower case. */
  private final Set<String> taken = new TreeSet<>();

  /** The new members' hosts, by the host whose link they have, or else by their switch. */
  private final Map<String, String> memberHosts = new LinkedHashMap<>();

  BaselineRewrite(Baseline baseline, Fabric old) {
    this.baseline = baseline;
    this.old = old;
    this.links = new ArrayList<>(old.links());
    old.switches().forEach(each -> ports.put(each.name(), new ArrayList<>(each.ports())));
    old.hosts().forEach(each -> hosts.put(each.name(), each));
    Stream.of(
            ports.keySet().stream(),
            hosts.keySet().stream(),
            ports.values().stream().flatMap(List::stream).map(Switch.Port::name),
            links.stream().map(Link::name))
        .flatMap(names -> names)
        .forEach(name -> taken.add(name.toLowerCase(Locale.ROOT)));
  }

  Fabric result() {
    refuseUnfit();
    List<Tenant> services = old.services().stream().map(this::rewrite).toList();
    Fabric fabric =
        new Fabric(
            old.name(),
            old.mtuBytes(),
            services.getFirst().service(),
            ports.entrySet().stream().map(e -> sorted(e.getKey(), e.getValue())).toList(),
            List.copyOf(hosts.values()),
            links,
            services.getFirst().group(),
            old.flows(),
            services.subList(1, services.size()),
            old.pipeline(),
            old.expect(),
            old.controllerLatency(),
            old.sampling(),
            old.costs(),
            baseline,
            old.countsOnlyLinks());
    try {
      var _ = FabricFile.parse(new TextFile("fabric", FabricFile.write(fabric)));
    } catch (BadFile e) {
      String problem = String.valueOf(e.getMessage()).replaceFirst("^fabric[:0-9]* ", "");
      throw refusal("the rewritten fabric is not valid", problem);
    }
    return fabric;
  }

  private Switch sorted(String name, List<Switch.Port> ports) {
    return new Switch(
        name,
        ports.stream().sorted(Comparator.comparingInt(Switch.Port::number)).toList(),
        wasHost(name) || memberHosts.containsValue(name),
        positionOf(name));
  }

  private @Nullable Position positionOf(String node) {
    return old.switches().stream()
        .filter(each -> each.name().equals(node))
        .findFirst()
        .map(Switch::position)
        .orElse(null);
  }

  private boolean wasHost(String node) {
    return old.switches().stream().anyMatch(each -> each.isHost() && each.name().equals(node));
  }

  private void refuseUnfit() {
    if (!old.hasPaxos()) {
      throw refusal(old.name() + " is a plain network, which has no service", "leave it out");
    }
    if (old.baseline() != Baseline.SWITCHES) {
      throw refusal(
          old.name() + " is already rewritten as " + old.baseline().word(),
          "use the original fabric file");
    }
    if (old.service().machine() == Service.Machine.CONTROLLER) {
      throw refusal(old.name() + " runs the controller, which is on hosts anyway", "leave it out");
    }
  }

  private BadFile refusal(String what, String advice) {
    return BadFile.whole("--baseline " + baseline.word(), what, advice);
  }

  // ---------------------------------------------------------------- services

  private Tenant rewrite(Tenant tenant) {
    PaxosGroup group = tenant.group();
    List<String> members = baseline.isReplicated() ? group.members() : List.of(group.leader());
    List<Host> servers =
        old.hosts().stream()
            .filter(each -> each.role() == Host.Role.SERVICE && each.group() == group.id())
            .toList();
    Map<String, String> places = new LinkedHashMap<>();
    for (String member : members) {
      Host first = firstHost(member, servers);
      if (wasHost(member) && !baseline.isOnHosts()) {
        throw refusal("the leader " + member + " is a host", "write --baseline unreplicated");
      }
      boolean moves = baseline.isOnHosts() && !wasHost(member);
      places.put(member, moves ? memberHost(member, first) : member);
    }
    servers.forEach(each -> unplug(each.name()));
    Service service = tenant.service();
    List<Host> kept = service.delivery() == Service.Delivery.PACKETS ? servers : List.of();
    UnaryOperator<String> place = member -> Objects.requireNonNull(places.get(member));
    if (baseline.isReplicated()) {
      kept.forEach(each -> plug(each, place.apply(each.attachedTo()), distance(each, servers)));
    } else if (!kept.isEmpty()) {
      kept = List.of(firstOn(group.leader(), servers).orElse(servers.getFirst()));
      plug(kept.getFirst(), place.apply(group.leader()), MemberHost.NO_DISTANCE);
    }
    for (Host each : servers) {
      if (!kept.contains(each)) {
        hosts.remove(each.name());
      }
    }
    return baseline.isReplicated()
        ? new Tenant(service, group.moved(place))
        : new Tenant(withoutVote(service), alone(group, place.apply(group.leader())));
  }

  private static Service withoutVote(Service of) {
    return new Service(of.ipv4(), of.mac(), of.udpPort(), of.delivery(), 1, of.machine(), of.own());
  }

  private static PaxosGroup alone(PaxosGroup of, String member) {
    return new PaxosGroup(
        of.id(),
        List.of(member),
        member,
        of.tickNs(),
        of.heartbeatTicks(),
        of.electionTicksMin(),
        of.electionTicksMax(),
        of.retransmitTicks(),
        of.windowSlots(),
        Quorums.majority(1),
        "",
        0,
        of.limits(),
        of.reads(),
        Durability.VOLATILE,
        DiskModel.DEFAULT,
        Roles.ALL,
        GroupProtocol.PAXOS);
  }

  // ---------------------------------------------------------------- hosts and links

  /** The service's first host on a switch, or else the switch's first host of any kind. */
  private @Nullable Host firstHost(String switchName, List<Host> servers) {
    return firstOn(switchName, servers).or(() -> firstOn(switchName, old.hosts())).orElse(null);
  }

  private static Optional<Host> firstOn(String switchName, List<Host> among) {
    return among.stream().filter(each -> each.attachedTo().equals(switchName)).findFirst();
  }

  /** Groups that have the same first host on a switch share one host for their members. */
  private String memberHost(String switchName, @Nullable Host first) {
    return memberHosts.computeIfAbsent(
        first == null ? switchName : first.name(), _ -> addMemberHost(switchName, first));
  }

  private String addMemberHost(String switchName, @Nullable Host first) {
    String word = NodeNames.word(switchName);
    String stem = word.substring(0, Math.min(word.length(), STEM_CHARS_MAX));
    String name = unused(stem + "-host");
    ports.put(name, new ArrayList<>());
    addPort(name, switchName);
    if (first == null || first.role() != Host.Role.SERVICE) {
      LinkFields like = first == null ? LinkFields.OF_HOST : LinkFields.of(linkOf(first));
      links.add(link(unused(name + "-" + switchName), name, switchName, like.ofMember()));
      addPort(switchName, name);
    } else {
      Link link = linkOf(first);
      links.add(link(link.name(), name, switchName, LinkFields.of(link).ofMember()));
      Switch.Port port = portOf(first);
      portsOf(switchName).remove(port);
      portsOf(switchName).add(new Switch.Port(port.number(), port.name(), name));
    }
    return name;
  }

  /** From a server to the host of its member. */
  private LinkFields distance(Host server, List<Host> servers) {
    Host first = firstOn(server.attachedTo(), servers).orElseThrow();
    return server.equals(first)
        ? MemberHost.NO_DISTANCE
        : LinkFields.of(linkOf(first)).then(LinkFields.of(linkOf(server)));
  }

  private void unplug(String host) {
    links.removeIf(link -> link.a().equals(host) || link.b().equals(host));
    ports.values().forEach(each -> each.removeIf(port -> port.peer().equals(host)));
  }

  /** A link that stands for the server's former one keeps its name. */
  private void plug(Host host, String to, LinkFields distance) {
    if (to.equals(host.attachedTo())) {
      links.add(link(linkOf(host).name(), host.name(), to, distance));
      portsOf(to).add(portOf(host));
      return;
    }
    String former = linkOf(host).name();
    boolean keepsName =
        baseline.isReplicated() && links.stream().noneMatch(link -> link.name().equals(former));
    links.add(link(keepsName ? former : unused(host.name() + "-" + to), host.name(), to, distance));
    addPort(to, host.name());
    hosts.put(host.name(), host.on(to));
  }

  private void addPort(String at, String peer) {
    List<Switch.Port> own = portsOf(at);
    int number =
        Stream.concat(own.stream(), formerPorts(at)).mapToInt(Switch.Port::number).max().orElse(0)
            + 1;
    own.add(new Switch.Port(number == PortNumberReader.PAXOS ? number + 1 : number, peer));
  }

  private List<Switch.Port> portsOf(String switchName) {
    return Objects.requireNonNull(ports.get(switchName));
  }

  private Stream<Switch.Port> formerPorts(String switchName) {
    return old.switches().stream()
        .filter(each -> each.name().equals(switchName))
        .flatMap(each -> each.ports().stream());
  }

  private Switch.Port portOf(Host host) {
    return formerPorts(host.attachedTo())
        .filter(port -> port.peer().equals(host.name()))
        .findFirst()
        .orElseThrow();
  }

  private Link linkOf(Host host) {
    List<String> ends = List.of(host.name(), host.attachedTo());
    return old.links().stream()
        .filter(link -> ends.contains(link.a()) && ends.contains(link.b()))
        .findFirst()
        .orElseThrow();
  }

  private String unused(String wanted) {
    String name = wanted;
    for (int number = 2; !taken.add(name.toLowerCase(Locale.ROOT)); number++) {
      name = wanted + number;
    }
    return name;
  }

  private static Link link(String name, String a, String b, LinkFields of) {
    return of.link(name, a, b, false, 0);
  }
}
