package io.quorate.fabric.plan;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.Service;
import io.quorate.fabric.Switch;
import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.fabric.pipeline.App;
import io.quorate.fabric.switchapp.SwitchView;
import io.quorate.fabric.switchapp.Table;
import io.quorate.paxos.wire.EtherType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Decides what may enter by which port. Hosts cannot speak Paxos, and only the fabric can send to a
 * service host's service port. Nor can a host pose as the service, from which alone a server takes
 * its steps.
 *
 * <p>In a fabric with ordinary hosts it takes only the services' traffic. The rest goes to the
 * <em>network</em>: the app under {@code goto:} that does not lead to forwarding.
 */
final class AdmissionApp extends PaxosApp {

  static final String NAME = "admission";

  @Override
  public List<String> names() {
    return List.of(NAME);
  }

  @Override
  public String owns() {
    return "what may enter by which port";
  }

  @Override
  void addGroupEntries(Table own, SwitchView now, Switch at, GroupState group) {
    Map<String, Host> hosts = new LinkedHashMap<>();
    Set<String> peers = new LinkedHashSet<>(at.ports().stream().map(Switch.Port::peer).toList());
    for (Host host : group.fabric().hosts()) {
      if (peers.contains(host.name())) {
        hosts.put(host.name(), host);
      }
    }
    List<String> gotos = new ArrayList<>(own.gotos());
    String network = "";
    if (group.fabric().hasNetwork()) {
      String app = networkApp(group.fabric(), gotos).orElseThrow();
      gotos.remove(app);
      network = own.goTo(app);
    }
    String onward = onward(own, gotos);
    for (Switch.Port port : at.ports()) {
      Host host = hosts.get(port.peer());
      String in = "in_port=" + port.number();
      if (!network.isEmpty() && (host == null || host.role() != Host.Role.SERVICE)) {
        admit(own, 100, in, network);
      }
      if (host == null && network.isEmpty()) {
        admit(own, 100, in, onward);
      } else if (host == null) {
        admitMessages(own, in, group.fabric(), onward);
      } else if (host.role() == Host.Role.CLIENT || group.fabric().serves(host)) {
        admitHost(own, in, host, group, onward);
      }
    }
    if (!network.isEmpty() && group.fabric().service().delivery() == Service.Delivery.PACKETS) {
      admit(own, 140, "ip," + fromService(group), "drop");
    }
    admit(own, network.isEmpty() ? 100 : 150, "in_port=" + FlowPlan.PAXOS_PORT, onward);
  }

  private static String fromService(GroupState group) {
    return "nw_src=" + Ipv4Address.format(group.fabric().service().ipv4());
  }

  static Optional<String> networkApp(Fabric fabric, List<String> gotos) {
    Set<String> ofPaxos = new LinkedHashSet<>();
    for (App app : fabric.apps().apps().reversed()) {
      if (app.kind().equalsIgnoreCase(ForwardingApp.NAME)
          || !Collections.disjoint(app.gotos(), ofPaxos)) {
        ofPaxos.add(app.name());
      }
    }
    return gotos.stream().filter(name -> !ofPaxos.contains(name)).findFirst();
  }

  /** Only another switch may send Paxos messages, or the network would carry forged ones. */
  private static void admitMessages(Table own, String in, Fabric fabric, String onward) {
    for (EtherType each : Programs.types(fabric)) {
      String type = "dl_type=0x" + Integer.toHexString(each.code());
      admit(own, 150, in + ",vlan_tci=0x0000/0x1fff," + type, onward);
      admit(own, 140, type, "drop");
    }
  }

  private static void admitHost(Table own, String in, Host host, GroupState group, String onward) {
    Service service = group.fabric().service();
    boolean alone = !group.fabric().hasNetwork();
    String asked =
        alone || host.role() == Host.Role.SERVICE
            ? ""
            : ",arp_tpa=" + Ipv4Address.format(service.ipv4());
    admit(own, 300, in + ",arp" + asked, run(Programs.PROXY_ARP), "IN_PORT");
    if (host.role() == Host.Role.SERVICE) {
      if (group.participants().learns(host.attachedTo())) {
        admit(own, 200, in + ",udp,tp_src=" + service.udpPort(), run(Programs.ON_REPLY), onward);
        // Flows see no ports in fragments, not even in the first.
        admit(own, 210, in + ",udp,nw_frag=yes", run(Programs.ON_REPLY), onward);
        // What comes from another port is only counted and named.
        admit(own, 190, in + ",udp", run(Programs.ON_REPLY));
      }
    } else if (service.delivery() == Service.Delivery.PACKETS) {
      admit(
          own,
          300,
          in + ",ip,nw_dst=" + Ipv4Address.format(service.ipv4()),
          run(Programs.INGRESS),
          onward);
    } else {
      for (String mac : group.requestMacs()) {
        group.requests().forEach(type -> admit(own, 300, in + "," + message(type, mac), onward));
      }
    }
    if (alone && service.delivery() == Service.Delivery.PACKETS) {
      admit(own, 101, in + ",icmp," + fromService(group), "drop");
    }
    if (alone) {
      admit(
          own,
          100,
          in + ",icmp",
          own.canGoTo(ForwardingApp.NAME) ? own.goTo(ForwardingApp.NAME) : onward);
    }
  }

  private static void admit(Table own, int priority, String match, String... actions) {
    own.addWithCookie(FlowPlan.COOKIE_ADMISSION, priority, match, actions);
  }
}
