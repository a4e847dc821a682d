package io.quorate.sim.swarm;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.Link;
import io.quorate.fabric.Switch;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.PartitionReader;
import io.quorate.paxos.Durability;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** The switches and links that random faults may affect. */
final class Targets {

  private static final int ONE_WAY_ONE_IN = 3;

  private final FaultRandom random;
  private final String leader;
  private final List<String> members;
  private final boolean forget;
  private final int spare;
  private final boolean canSpareOne;
  private final List<String> switches;
  private final List<Link> switchLinks;
  private final List<Link> impairableLinks;

  Targets(Fabric fabric, FaultRandom random) {
    this.random = random;
    this.leader = fabric.group().leader();
    this.members = fabric.group().members();
    this.forget = fabric.group().durability() == Durability.VOLATILE;
    this.spare = fabric.group().acceptors().size() - fabric.group().quorums().recovery();
    int others = fabric.group().acceptors().size() - 1;
    this.canSpareOne =
        !forget
            && others >= fabric.group().quorums().phase1()
            && others >= fabric.group().quorums().phase2();
    this.switches = fabric.switches().stream().map(Switch::name).toList();
    List<String> serviceHosts =
        fabric.hosts().stream()
            .filter(host -> host.role() == Host.Role.SERVICE)
            .map(Host::name)
            .toList();
    this.switchLinks = fabric.switchLinks();
    this.impairableLinks =
        fabric.links().stream()
            .filter(link -> !serviceHosts.contains(link.a()) && !serviceHosts.contains(link.b()))
            .toList();
  }

  /** The initial leader. */
  String leader() {
    return leader;
  }

  /** The members other than the initial leader. */
  List<String> others() {
    return members.stream().filter(node -> !node.equals(leader)).toList();
  }

  List<String> members() {
    return members;
  }

  /** True for a volatile group. */
  boolean forget() {
    return forget;
  }

  /** How many members can lose their state at once and still recover. */
  int spare() {
    return spare;
  }

  /** True if members have disks, and any one may lose its vote. */
  boolean canSpareOne() {
    return canSpareOne;
  }

  boolean hasSwitchLinks() {
    return !switchLinks.isEmpty();
  }

  boolean hasImpairableLinks() {
    return !impairableLinks.isEmpty();
  }

  /**
   * The target of a fault: the first leader at least half of the time, rarely one outside the
   * group.
   */
  String victim() {
    int lot = random.below(8);
    if (lot < 4) {
      return leader;
    }
    return random.pick(lot < 7 ? members : switches);
  }

  String switchLink() {
    return random.pick(switchLinks).name();
  }

  /** A link between switches, as a rule; now and then a client's. */
  String impairableLink() {
    boolean any = switchLinks.isEmpty() || random.oneIn(4);
    return random.pick(any ? impairableLinks : switchLinks).name();
  }

  /** All switches in two parts, one switch apart, or two parts and a bridge that sees both. */
  Fault.Partition partition() {
    return switch (random.below(3)) {
      case 0 -> split();
      case 1 -> isolation();
      default -> bridge();
    };
  }

  private Fault.Partition split() {
    List<String> order = random.shuffled(switches);
    int cut = 1 + random.below(order.size() - 1);
    return new Fault.Partition(order.subList(0, cut), order.subList(cut, order.size()), oneWay());
  }

  /** Cut off from the other members alone, a member may still get requests from clients. */
  private Fault.Partition isolation() {
    String victim = victim();
    boolean oneWay = oneWay();
    // One-way, it makes a difference which direction is cut.
    boolean deaf = random.oneIn(2);
    Fault.Partition ofMembers = isolation(victim, members, oneWay, deaf);
    return random.oneIn(2) && cuts(ofMembers)
        ? ofMembers
        : isolation(victim, switches, oneWay, deaf);
  }

  private static Fault.Partition isolation(
      String victim, List<String> from, boolean oneWay, boolean deaf) {
    List<String> others = from.stream().filter(node -> !node.equals(victim)).toList();
    return deaf
        ? new Fault.Partition(others, List.of(victim), oneWay)
        : new Fault.Partition(List.of(victim), others, oneWay);
  }

  /** The first leader, cut off from the other members only. */
  Fault.Partition stranded() {
    return isolation(leader, members, false, false);
  }

  /** The followers in random order, the leader's neighbours first. */
  List<String> othersByDistance() {
    List<String> order = new ArrayList<>(random.shuffled(others()));
    order.sort(Comparator.comparing(node -> !isLinkedToLeader(node)));
    return order;
  }

  private boolean isLinkedToLeader(String node) {
    return switchLinks.stream()
        .anyMatch(link -> !link.backup() && List.of(leader, node).containsAll(ends(link)));
  }

  /** Links that have a member at either end. */
  List<Link> betweenMembers() {
    return switchLinks.stream().filter(link -> members.containsAll(ends(link))).toList();
  }

  static List<Link> links(Fabric fabric, Host host) {
    return fabric.links().stream().filter(link -> ends(link).contains(host.name())).toList();
  }

  static List<String> ends(Link link) {
    return List.of(link.a(), link.b());
  }

  /** Drops frames from members to other switches, and so the replies to clients. */
  List<Fault.Partition> answers() {
    List<String> outside = switches.stream().filter(node -> !members.contains(node)).toList();
    return outside.isEmpty() ? List.of() : List.of(new Fault.Partition(members, outside, true));
  }

  /** Drops frames from all other members to this one. */
  Fault.Partition deaf(String node) {
    return isolation(node, members, true, true);
  }

  /** Followers that have a link to another member. */
  List<String> linkedOthers() {
    return others().stream().filter(node -> cuts(deaf(node))).toList();
  }

  /** Drops frames from the initial leader to all other members. */
  Fault.Partition dumb() {
    return isolation(leader, members, true, false);
  }

  /** The links that lead from the first leader to another member. */
  List<String> waysOut() {
    Fault.Partition apart = stranded();
    return switchLinks.stream()
        .filter(link -> PartitionReader.crosses(link, apart))
        .map(Link::name)
        .toList();
  }

  /** Switches outside the group from which clients do not come straight to the first leader. */
  List<String> farSide() {
    return switches.stream()
        .filter(node -> !members.contains(node) && !isNextToLeader(node))
        .toList();
  }

  private boolean isNextToLeader(String node) {
    return switchLinks.stream()
        .anyMatch(link ->
            (link.a().equals(node) && link.b().equals(leader))
                || (link.b().equals(node) && link.a().equals(leader)));
  }

  boolean canStrand() {
    return cuts(stranded());
  }

  private boolean cuts(Fault.Partition partition) {
    return switchLinks.stream().anyMatch(link -> PartitionReader.crosses(link, partition));
  }

  /** Not every fabric has links around every bridge; where there is none, a split will do. */
  private Fault.Partition bridge() {
    List<String> order = random.shuffled(switches);
    if (order.size() > 2) {
      int cut = 1 + random.below(order.size() - 2);
      Fault.Partition around =
          new Fault.Partition(
              order.subList(0, cut), order.subList(cut + 1, order.size()), oneWay());
      if (cuts(around)) {
        return around;
      }
    }
    return split();
  }

  private boolean oneWay() {
    return random.oneIn(ONE_WAY_ONE_IN);
  }
}
