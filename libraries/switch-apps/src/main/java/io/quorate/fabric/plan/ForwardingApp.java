package io.quorate.fabric.plan;

import io.quorate.fabric.Host;
import io.quorate.fabric.Switch;
import io.quorate.fabric.packet.MacAddress;
import io.quorate.fabric.switchapp.SwitchView;
import io.quorate.fabric.switchapp.Table;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/** Forwards by Ethernet destination, with a fast-failover group where a second path exists. */
final class ForwardingApp extends PaxosApp {

  static final String NAME = "forwarding";

  @Override
  public List<String> names() {
    return List.of(NAME);
  }

  @Override
  public String owns() {
    return "the shortest way to each address";
  }

  @Override
  void addGroupEntries(Table own, SwitchView now, Switch at, GroupState group) {
    GroupState.Paths paths = now.facts(GroupState.Paths.class).getFirst();
    Routes routes = paths.routes();
    Participants participants = group.participants();
    Map<String, String> outputs = new LinkedHashMap<>();
    UnaryOperator<String> towards =
        to ->
            outputs.computeIfAbsent(
                to, _ -> output(own, routes.index(to) + 1, routes.ports(at.name(), to)));
    if (paths.destinations() == null) {
      for (Switch to : group.fabric().switches()) {
        var _ = towards.apply(to.name()); // A user's flow may name any of the groups.
      }
    }
    for (String member : group.fabric().group().members()) {
      if (paths.isWanted(Addressing.ofNode(group.fabric().group().id(), group.node(member)))) {
        String mac = group.nodeMac(group.node(member));
        forward(own, mac, towards.apply(member));
        if (participants.includes(at.name()) || group.edges().contains(at.name())) {
          hairpin(own, at, routes.ports(at.name(), member), mac, participants);
        }
      }
    }
    for (long address : group.requestAddresses()) {
      if (paths.isWanted(address) && !participants.includes(at.name())) {
        String nearest = routes.nearest(at.name(), participants.members());
        forward(own, MacAddress.format(address), towards.apply(nearest));
      }
    }
    for (Host host : group.fabric().hosts()) {
      if (paths.isWanted(host.mac()) && host.role() != Host.Role.PLAIN) {
        boolean isHere = host.attachedTo().equals(at.name());
        String action = isHere ? toHost(at, host) : towards.apply(host.attachedTo());
        forward(own, MacAddress.format(host.mac()), action);
      }
    }
  }

  private static String toHost(Switch at, Host host) {
    return at.ports().stream()
        .filter(port -> port.peer().equals(host.name()))
        .findFirst()
        .map(port -> "output:" + port.number())
        .orElse("");
  }

  /** The action that sends by the first live port; empty if there is no port. */
  private static String output(Table own, int groupId, List<Integer> ports) {
    if (ports.size() < 2) {
      return ports.isEmpty() ? "" : "output:" + ports.getFirst();
    }
    StringBuilder group = new StringBuilder("group_id=" + groupId + ",type=ff");
    ports.forEach(port -> group.append(",bucket=watch_port:" + port + ",actions=output:" + port));
    own.addGroup(group.toString());
    return "group:" + groupId;
  }

  /** Where the path to a member leaves the group, a readdressed packet may have come from there. */
  private static void hairpin(
      Table own, Switch at, List<Integer> ports, String mac, Participants participants) {
    if (ports.isEmpty()) {
      return;
    }
    int out = ports.getFirst();
    if (at.ports().stream()
        .anyMatch(port -> port.number() == out && !participants.includes(port.peer()))) {
      own.addWithCookie(
          FlowPlan.COOKIE_FORWARDING,
          200,
          READDRESSED + "=0x1,in_port=" + out + ",dl_dst=" + mac,
          "IN_PORT");
    }
  }

  private static void forward(Table own, String mac, String action) {
    if (!action.isEmpty()) {
      own.addWithCookie(FlowPlan.COOKIE_FORWARDING, 100, "dl_dst=" + mac, action);
    }
  }
}
