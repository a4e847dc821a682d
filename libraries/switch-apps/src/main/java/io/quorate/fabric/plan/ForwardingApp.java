package io.quorate.fabric.plan;

import io.quorate.fabric.Host;
import io.quorate.fabric.Switch;
import io.quorate.fabric.packet.MacAddress;
import io.quorate.fabric.switchapp.SwitchView;
import io.quorate.fabric.switchapp.Table;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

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
    Routes routes = now.facts(GroupState.Paths.class).getFirst().routes();
    Participants participants = group.participants();
    Map<String, String> towards = new LinkedHashMap<>();
    for (Switch to : group.fabric().switches()) {
      towards.put(to.name(), output(own, towards.size() + 1, routes.ports(at.name(), to.name())));
    }
    at.ports().forEach(port -> towards.putIfAbsent(port.peer(), "output:" + port.number()));
    for (String member : group.fabric().group().members()) {
      String mac = group.nodeMac(group.node(member));
      forward(own, mac, towards.get(member));
      if (participants.includes(at.name()) || group.edges().contains(at.name())) {
        hairpin(own, at, routes.ports(at.name(), member), mac, participants);
      }
    }
    if (!participants.includes(at.name())) {
      String nearest = routes.nearest(at.name(), participants.members());
      group.requestMacs().forEach(mac -> forward(own, mac, towards.get(nearest)));
    }
    for (Host host : group.fabric().hosts()) {
      if (host.role() != Host.Role.PLAIN) {
        String next = host.attachedTo().equals(at.name()) ? host.name() : host.attachedTo();
        forward(own, MacAddress.format(host.mac()), towards.get(next));
      }
    }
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

  private static void forward(Table own, String mac, @Nullable String action) {
    if (action != null && !action.isEmpty()) {
      own.addWithCookie(FlowPlan.COOKIE_FORWARDING, 100, "dl_dst=" + mac, action);
    }
  }
}
