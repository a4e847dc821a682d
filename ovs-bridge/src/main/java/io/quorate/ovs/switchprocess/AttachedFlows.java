package io.quorate.ovs.switchprocess;

import static java.util.stream.Collectors.toMap;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.Switch;
import io.quorate.fabric.flow.Action;
import io.quorate.fabric.flow.Field;
import io.quorate.fabric.flow.Flow;
import io.quorate.fabric.flow.Group;
import io.quorate.fabric.flow.Match;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.plan.FlowBook;
import io.quorate.fabric.plan.FlowPlan;
import io.quorate.fabric.plan.Programs;
import io.quorate.openflow.Detours;
import io.quorate.openflow.Scope;
import io.quorate.ovs.mininet.AttachedTables;
import io.quorate.ovs.mininet.RoutedClient;
import io.quorate.ovs.server.ServicePort;
import io.quorate.ovs.topology.PortNumbers;
import io.quorate.paxos.wire.EtherType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Adapts a fabric's flows to a shared switch. They get top priorities in table 0, two unused tables
 * and marked cookies. They match only our EtherTypes, client traffic and ARP for the service
 * address, and the service hosts' replies and ARP for clients; all other frames meet the owner's
 * flows.
 *
 * <p>Unlike in a dedicated fabric, hosts can still reach a service host directly, though not from
 * the service's address. Our EtherTypes are dropped on every port that does not lead to one of our
 * switches.
 */
final class AttachedFlows {

  private static final int PRIORITY = 65_000;
  private static final int ARP = 0x0806;
  private static final int ARP_REQUEST = 1;
  private static final int ICMP = 1;

  /** Marks Ethernet's broadcast and multicast addresses. */
  private static final long GROUP_BIT = 1L << 40;

  private final Fabric fabric;
  private final String switchName;
  private final Map<Integer, Host.Role> hostPorts;
  private final List<String> routed;
  private final RouterPorts routers;
  private final PortNumbers numbers;

  AttachedFlows(Fabric fabric, Switch of, List<RoutedClient> routed, PortNumbers numbers) {
    this.numbers = numbers;
    this.fabric = fabric;
    this.switchName = of.name();
    this.routers = new RouterPorts(fabric, of, routed);
    List<String> hosts = fabric.hosts().stream().map(Host::name).toList();
    this.hostPorts =
        of.ports().stream()
            .filter(each -> hosts.contains(each.peer()))
            .collect(toMap(Switch.Port::number, each -> fabric.host(each.peer()).role()));
    this.routed = routed.stream().map(RoutedClient::name).toList();
  }

  static Scope scope() {
    return Scope.of(
        cookie -> cookie >>> AttachedTables.COOKIE_SHIFT == AttachedTables.MARK,
        group -> group >>> AttachedTables.GROUP_SHIFT == AttachedTables.MARK,
        meter -> false);
  }

  FlowBook.Entries of(List<Group> groups, List<Flow> flows) {
    List<Flow> all = new ArrayList<>();
    for (Flow flow : flows) {
      if (flow.table() == 0) {
        admission(flow, all);
      } else {
        all.add(moved(flow, flow.match(), flow.actions(), 0));
      }
    }
    for (EtherType type : Programs.types(fabric)) {
      all.add(drop(Match.ANY.with(Field.ETH_TYPE, type.code())));
    }
    for (ServicePort served : ServicePort.of(fabric)) {
      if (served.host().attachedTo().equals(switchName)) {
        forgeries(served).forEach(match -> all.add(drop(match)));
      }
    }
    return new FlowBook.Entries(
        groups.stream().map(this::moved).toList(), routers.substituted(all));
  }

  private static Flow drop(Match match) {
    return new Flow(0, PRIORITY, cookie(FlowPlan.COOKIE_ADMISSION), 0, 0, match, List.of());
  }

  /**
   * What a host would take for its switch's packets. The service's other packets must pass, since a
   * router may send them through this switch to a client.
   */
  private static List<Match> forgeries(ServicePort to) {
    Match fromService =
        Match.ANY
            .with(Field.ETH_TYPE, Ethernet.TYPE_IPV4)
            .with(Field.IP_SRC, Integer.toUnsignedLong(to.serviceAddress()));
    return List.of(
        fromService.with(Field.ETH_DST, to.host().mac()),
        fromService.with(Field.ETH_DST, GROUP_BIT, GROUP_BIT),
        fromService.with(Field.IP_DST, Integer.toUnsignedLong(to.host().ipv4())));
  }

  private void admission(Flow flow, List<Flow> all) {
    Match match = flow.match();
    if (is(match, Field.IN_PORT, FlowPlan.PAXOS_PORT)) {
      // What our process sends may have to come back to it, so it must not seem to be from there.
      List<Action> actions = new ArrayList<>();
      actions.add(Detours.FORGET_IN_PORT);
      actions.addAll(flow.actions());
      all.add(moved(flow, match, actions, PRIORITY));
    } else if (is(match, Field.ETH_TYPE, ARP)) {
      answeredAt((int) match.value(Field.IN_PORT))
          .map(Integer::toUnsignedLong)
          .map(ip -> match.with(Field.ARP_OP, ARP_REQUEST).with(Field.ARP_TPA, ip))
          .forEach(narrow -> all.add(moved(flow, narrow, flow.actions(), PRIORITY)));
    } else if (match.has(Field.IP_FRAG)) {
      fabric.hosts().stream()
          .filter(host -> host.role() == Host.Role.CLIENT)
          .map(client -> match.with(Field.IP_DST, Integer.toUnsignedLong(client.ipv4())))
          .forEach(narrow -> all.add(moved(flow, narrow, flow.actions(), PRIORITY)));
    } else if (!match.has(Field.ETH_TYPE)) {
      for (EtherType type : Programs.types(fabric)) {
        Match narrow = match.with(Field.ETH_TYPE, type.code());
        all.add(moved(flow, narrow, flow.actions(), PRIORITY));
      }
    } else if (!flow.actions().isEmpty() && !isPing(match) && !isFromOtherPort(match)) {
      all.add(moved(flow, match, flow.actions(), PRIORITY));
    }
  }

  /**
   * The addresses for which we answer ARP on a port. A server must find its clients even where the
   * owner's flows do not lead around a cut, or its reply would never vote.
   */
  private Stream<Integer> answeredAt(int port) {
    Stream<Integer> clients =
        fabric.hosts().stream()
            .filter(host -> host.role() == Host.Role.CLIENT && !routed.contains(host.name()))
            .map(Host::ipv4);
    return Stream.concat(
        fabric.services().stream().map(each -> each.service().ipv4()),
        hostPorts.get(port) == Host.Role.SERVICE ? clients : Stream.empty());
  }

  /** Pings from hosts are left to the owner's flows. */
  private boolean isPing(Match match) {
    return is(match, Field.IP_PROTO, ICMP)
        && hostPorts.containsKey((int) match.value(Field.IN_PORT));
  }

  /** So is a service host's UDP from other ports than the service's. */
  private static boolean isFromOtherPort(Match match) {
    return is(match, Field.IP_PROTO, Ipv4.PROTOCOL_UDP) && !match.has(Field.TP_SRC);
  }

  private static boolean is(Match match, Field field, long value) {
    return match.has(field) && match.value(field) == value;
  }

  private Flow moved(Flow flow, Match match, List<Action> actions, int higher) {
    return new Flow(
        table(flow.table()),
        flow.priority() + higher,
        cookie(flow.cookie()),
        flow.idleTimeoutS(),
        flow.hardTimeoutS(),
        match.has(Field.IN_PORT)
            ? match.with(Field.IN_PORT, numbers.swapped((int) match.value(Field.IN_PORT)))
            : match,
        actions.stream().map(this::moved).toList());
  }

  private Group moved(Group group) {
    List<Group.Bucket> buckets = group.buckets().stream().map(this::moved).toList();
    return new Group(id(group.id()), group.type(), group.hashFields(), buckets);
  }

  private Group.Bucket moved(Group.Bucket bucket) {
    List<Action> actions = bucket.actions().stream().map(this::moved).toList();
    return new Group.Bucket(bucket.weight(), numbers.swapped(bucket.watchPort()), actions);
  }

  private Action moved(Action action) {
    return switch (action) {
      case Action.GotoTable(int table) -> new Action.GotoTable(table(table));
      case Action.ToGroup(long group) -> new Action.ToGroup(id(group));
      case Action.Output(int port) -> new Action.Output(numbers.swapped(port));
      case Action.Clone(List<Action> inner) ->
          new Action.Clone(inner.stream().map(this::moved).toList());
      default -> action;
    };
  }

  static int table(int table) {
    return table == 0 ? 0 : AttachedTables.FIRST_TABLE - 1 + table;
  }

  private static long id(long group) {
    return (AttachedTables.MARK << AttachedTables.GROUP_SHIFT) + group;
  }

  static long cookie(long cookie) {
    return AttachedTables.MARK << AttachedTables.COOKIE_SHIFT | cookie;
  }
}
