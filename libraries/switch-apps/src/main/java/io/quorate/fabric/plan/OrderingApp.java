package io.quorate.fabric.plan;

import io.quorate.fabric.Host;
import io.quorate.fabric.Service;
import io.quorate.fabric.Switch;
import io.quorate.fabric.packet.MacAddress;
import io.quorate.fabric.switchapp.SwitchView;
import io.quorate.fabric.switchapp.Table;
import io.quorate.paxos.wire.EtherType;
import java.util.List;

/** Runs the switch's Paxos programs on its own messages, and sends client packets to the leader. */
final class OrderingApp extends PaxosApp {

  static final String NAME = "ordering";

  @Override
  public List<String> names() {
    return List.of(NAME);
  }

  @Override
  public String owns() {
    return "messages of Paxos groups";
  }

  @Override
  void addGroupEntries(Table own, SwitchView now, Switch at, GroupState group) {
    int node = group.node(at.name());
    boolean takesPart = group.participants().includes(at.name());
    String onward = onward(own);
    boolean isPaxos = group.fabric().ownProtocol() == null;
    if (node != 0) {
      String mac = group.nodeMac(node);
      if (takesPart) {
        add(
            own,
            message(isPaxos ? EtherType.ACCEPT : EtherType.CUSTOM, mac),
            run(Programs.ON_ACCEPT));
        add(own, message(EtherType.LEARN, mac), run(Programs.ON_LEARN));
      }
      // A standby member gets these too: they tell it when to join.
      Programs.control().forEach(type -> add(own, message(type, mac), run(Programs.ON_CONTROL)));
    }
    if (group.fabric().service().delivery() == Service.Delivery.PACKETS) {
      if (node != 0) {
        add(own, message(EtherType.REPLY, group.nodeMac(node)), run(Programs.CONSOLIDATE), onward);
      }
      for (Host host : group.fabric().hosts()) {
        if (host.role() == Host.Role.CLIENT && host.attachedTo().equals(at.name())) {
          String mac = MacAddress.format(host.mac());
          add(own, message(EtherType.REPLY, mac), run(Programs.CONSOLIDATE), onward);
          add(own, message(EtherType.REFUSAL, mac), run(Programs.INGRESS));
          if (!isPaxos) {
            add(own, message(EtherType.CUSTOM, mac), run(Programs.CONSOLIDATE));
          }
        }
      }
    }
    own.addWithCookie(FlowPlan.COOKIE_PAXOS, 0, "", onward);
    if (takesPart) {
      towardsLeader(own, node, group, onward);
    } else if (group.edges().contains(at.name()) && group.leader() != 0 && group.leader() != node) {
      for (EtherType type : group.requests()) {
        own.addWithCookie(
            group.leaderCookie(), 200, message(type, group.leaderMac()), readdress(group, onward));
      }
    }
  }

  /**
   * The first member that a packet for "the leader" meets readdresses it, unless its edge has. A
   * member that does not lead drops a readdressed packet, so none can loop.
   *
   * <p>The path to the leader may lead back through the non-member from which the packet came. A
   * frame leaves by its input port only if an entry says so; the mark tells forwarding to do that.
   */
  private static void towardsLeader(Table own, int node, GroupState group, String onward) {
    int leader = group.leader();
    String here = leader == node ? run(Programs.ON_CLIENT) : "drop";
    String first = leader == node || leader == 0 ? here : readdress(group, onward);
    for (EtherType type : group.requests()) {
      for (String mac : group.requestMacs()) {
        own.addWithCookie(group.leaderCookie(), 200, message(type, mac), first);
      }
      own.addWithCookie(group.leaderCookie(), 200, message(type, group.nodeMac(node)), here);
    }
  }

  private static String readdress(GroupState group, String onward) {
    return Table.join(
        "set_field:0x1->" + READDRESSED, "mod_dl_dst:" + group.nodeMac(group.leader()), onward);
  }

  private static void add(Table own, String match, String... actions) {
    own.addWithCookie(FlowPlan.COOKIE_PAXOS, 200, match, actions);
  }
}
