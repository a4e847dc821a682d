package io.quorate.fabric.fault;

import io.quorate.base.file.Entry;
import io.quorate.base.file.Fields;
import io.quorate.base.file.Nearest;
import io.quorate.base.file.Units;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.Link;
import io.quorate.fabric.MemberHost;
import io.quorate.fabric.Service;
import io.quorate.fabric.Switch;
import io.quorate.paxos.Durability;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Resolves the names in a fault file against the fabric. */
final class FaultNames {

  /** A year: no run is longer. */
  static final long TIME_NS_MAX = 365L * 24 * 3_600 * 1_000_000_000;

  private final Fabric fabric;
  private final List<String> switches;
  private final List<String> hosts;
  private final List<String> linkNames;
  private final List<MemberHost> memberHosts;

  /** Maps each accepted spelling to the link's name. */
  private final Map<String, String> links = new LinkedHashMap<>();

  FaultNames(Fabric fabric) {
    this.fabric = fabric;
    this.switches = fabric.switches().stream().map(Switch::name).toList();
    this.hosts = fabric.hosts().stream().map(Host::name).toList();
    this.linkNames = fabric.links().stream().map(Link::name).toList();
    this.memberHosts = MemberHost.in(fabric);
    linkNames.forEach(name -> links.put(name, name));
    for (Link link : fabric.links()) {
      links.putIfAbsent(link.a() + "-" + link.b(), link.name());
      links.putIfAbsent(link.b() + "-" + link.a(), link.name());
    }
  }

  Fabric fabric() {
    return fabric;
  }

  List<String> switches() {
    return switches;
  }

  /** A time, of at least a nanosecond. */
  static long timeNs(Entry entry) {
    return Units.timeNs(entry, 1, TIME_NS_MAX);
  }

  /** A switch whose replica has a disk: a member of a durable group. */
  String diskOf(Entry entry) {
    String name = replicaPlace(entry);
    Role role = Role.parse(name, fabric);
    if (role == null ? !hasDisk(name) : !role.members().stream().allMatch(this::hasDisk)) {
      throw entry.bad(
          Entry.quoted(name) + " is not a member of a durable group, and has no disk",
          "name a member of a durable group");
    }
    return name;
  }

  /** The named switch, or the host to which a baseline has moved that switch's member. */
  String replicaPlace(Entry entry) {
    String name = switchName(entry);
    return hostsOfMembersAt(name).stream().findFirst().orElse(name);
  }

  /** Empty unless the fabric is a baseline on hosts. */
  List<String> hostsOfMembersAt(String switchName) {
    return memberHosts.stream()
        .filter(_ -> fabric.baseline().isOnHosts())
        .filter(each -> each.switchName().equals(switchName))
        .map(MemberHost::name)
        .toList();
  }

  private boolean hasDisk(String name) {
    return fabric.perService().stream()
        .map(Fabric::group)
        .anyMatch(
            group -> group.durability() == Durability.DURABLE && group.members().contains(name));
  }

  boolean isRole(String name) {
    return Role.parse(name, fabric) != null;
  }

  /**
   * True if a fault may list this target more than once. Only {@code follower} may be repeated,
   * because each use of that word means a different member.
   */
  boolean mayRepeat(String name) {
    Role role = Role.parse(name, fabric);
    return role != null && role.kind() == Role.Kind.FOLLOWER;
  }

  /** Returns the two ends of the named link. An end is a node, or a role such as {@code leader}. */
  List<String> ends(String link) {
    return fabric.links().stream()
        .filter(each -> each.name().equals(link))
        .map(each -> List.of(each.a(), each.b()))
        .findFirst()
        .orElseGet(() -> new FaultTargets(fabric).endsWithRole(link));
  }

  /** A switch that is in one of the groups; in a run of the controller, any machine. */
  String memberName(Entry entry) {
    String name = replicaPlace(entry);
    List<String> members =
        fabric.perService().stream()
            .flatMap(serviceFabric -> serviceFabric.group().members().stream())
            .distinct()
            .toList();
    if (!members.contains(name) && !isRole(name) && !runsController()) {
      throw entry.bad(
          Entry.quoted(name) + " is not a member of the Paxos group",
          "name one of " + String.join(", ", members));
    }
    return name;
  }

  private boolean runsController() {
    return fabric.hasPaxos() && fabric.service().machine() == Service.Machine.CONTROLLER;
  }

  String link(Fields fields) {
    return linkName(fields.need("link", "link: " + linkNames.getFirst()));
  }

  /** The ends of the link, in the order in which the file names them. */
  List<String> endsAsWritten(Fields fields) {
    List<String> ends = ends(link(fields));
    String written = fields.need("link", "link: S1-S2").text("the name of a link");
    return written.equals(String.join("-", ends.reversed())) ? ends.reversed() : ends;
  }

  static double probability(Fields fields) {
    return Units.probability(fields.need("probability", "probability: 10%"));
  }

  String switchName(Entry entry) {
    String name = nodeName(entry);
    if (hosts.contains(name)) {
      throw entry.bad(
          Entry.quoted(name) + " is a host", "name a switch: " + String.join(", ", switches));
    }
    return name;
  }

  boolean isHost(Entry entry) {
    return hosts.contains(nodeName(entry));
  }

  /** A host whose server is sent the ordered packets. */
  String serviceHostName(Entry entry) {
    String name = nodeName(entry);
    List<String> serving =
        fabric.perService().stream()
            .filter(each -> each.service().delivery() == Service.Delivery.PACKETS)
            .flatMap(each -> each.hosts().stream().filter(each::serves).map(Host::name))
            .toList();
    if (serving.isEmpty()) {
      return switchName(entry); // Refuses a host.
    } else if (!serving.contains(name)) {
      throw entry.bad(
          Entry.quoted(name) + " is not a service host",
          "name a switch, or one of " + String.join(", ", serving));
    }
    return name;
  }

  String nodeName(Entry entry) {
    String name = entry.text("the name of a switch or host");
    if (!switches.contains(name) && !hosts.contains(name) && !isRole(name)) {
      throw entry.bad(
          "fabric " + fabric.name() + " has no node " + Entry.quoted(name), adviceOnNode(name));
    }
    return name;
  }

  private String adviceOnNode(String name) {
    if (Role.isSpelled(name)) {
      return fabric.hasPaxos()
          ? "the groups are " + fabric.services().stream().map(each -> each.group().id()).toList()
          : "a plain network has no roles, so name a switch";
    } else if (fabric.hasPaxos()
        && Nearest.of(name.replaceFirst("^(the|a) ", ""), Role.WORDS).isPresent()) {
      return Nearest.advice(name, Role.WORDS, "the roles are");
    }
    List<String> known = new ArrayList<>(switches);
    known.addAll(hosts);
    return Nearest.advice(name, known, "its nodes are");
  }

  /** A link's name; {@code S2-S1} is as good as {@code S1-S2}. */
  String linkName(Entry entry) {
    String name = entry.text("the name of a link");
    String found = links.get(name);
    if (found != null) {
      return found;
    } else if (!ends(name).isEmpty()) {
      return name;
    }
    throw entry.bad(
        "fabric " + fabric.name() + " has no link " + Entry.quoted(name),
        Nearest.advice(name, linkNames, "its links are"));
  }
}
