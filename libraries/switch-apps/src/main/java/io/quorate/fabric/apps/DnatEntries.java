package io.quorate.fabric.apps;

import io.quorate.fabric.apps.DnatApp.Endpoint;
import io.quorate.fabric.apps.DnatApp.Forward;
import io.quorate.fabric.apps.DnatApp.Transport;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.switchapp.FabricView;
import io.quorate.fabric.switchapp.Register;
import io.quorate.fabric.switchapp.SwitchView;
import io.quorate.fabric.switchapp.Table;
import java.util.List;

/**
 * The entries of one tenant's DNAT rules on one switch. A packet passes the table several times,
 * and a register holds the stage.
 *
 * <p>Learned entries translate the replies, because they have the limits that the file gives. No
 * entry can rewrite the packet that an ICMP error quotes, so conntrack gets a copy of each request
 * and translates the errors.
 */
record DnatEntries(Table own, SwitchView now, DnatApp.Config config, Router router) {

  /** Destination unreachable, time exceeded and parameter problem (RFC 5508 4). */
  static final List<String> ERRORS =
      List.of("icmp,icmp_type=3", "icmp,icmp_type=11", "icmp,icmp_type=12");

  /** Long enough for a repeated FIN. */
  private static final int CLOSED_S = 2;

  // Stages; the lower half holds the router's id. DONE reaches the gotos.
  private static final int NEW = 0x10000;
  private static final int RESTORE = 0x20000;
  private static final int DIRECT = 0x30000;
  private static final int ERROR = 0x40000;
  private static final int DONE = 0x50000;

  /** Rules share some entries; a table takes the same entry any number of times. */
  void add(Forward rule) {
    boolean outside =
        router.outside().stream().anyMatch(each -> each.address().contains(rule.from().ip()));
    String admit = outside ? SharedBits.ADMITTED.set(own, router.id() + 1) : "";
    addEntrances(rule);
    addRequests(rule, admit);
    own.add(210, in(NEW, rule.replies()), run(RESTORE), run(DONE));
    for (String errors : ERRORS) {
      own.add(
          200,
          in(NEW, errors),
          stage().set(ERROR + router.id()),
          "ct(table=%s,zone=%s,nat)".formatted(own.number(), router.dnatZone()));
    }
    if (outside) {
      String toServer = "ct_state=+trk+rel-rpl,ip,nw_dst=" + rule.to().ip();
      own.add(200, in(ERROR, toServer), admit, run(DONE));
    }
    // These two only end a search; a sampler would take "drop" for the packet's end.
    own.forEachPort(port -> {
      if (!port.edge()) {
        own.add(300, in(DIRECT, "in_port=" + port.number()), stage().set(DONE));
      }
    });
    own.add(100, in(RESTORE, ""), stage().set(DONE));
  }

  /**
   * Frames of other VLANs stay as they are. Tenants that share a VLAN differ in their addresses.
   */
  private void addEntrances(Forward rule) {
    boolean untagged = Vlans.bypasses(now, own.number());
    for (int vlan : DnatApp.vlansOf(rule, router).toList()) {
      String first =
          Table.join(
              stage().is(0),
              router.insideVlans().contains(vlan) ? "ip" : "ip,nw_dst=" + rule.from().ip());
      own.add(200, first + "," + Vlans.match(vlan), run(NEW));
      if (untagged && vlan != 0) {
        own.forEachPort(port -> {
          if (port.untagged() == vlan) {
            own.add(200, Table.join(first, Vlans.UNTAGGED, "in_port=" + port.number()), run(NEW));
          }
        });
      }
    }
  }

  private void addRequests(Forward rule, String admit) {
    Endpoint server = rule.to();
    String virtual = in(NEW, rule.requestsTo(rule.from()) + ",dl_dst=" + FabricView.MAC);
    String translate =
        Table.join(
            "clone(ct(commit,zone=%s,nat(dst=%s)))".formatted(router.dnatZone(), server),
            "set_field:" + server.ip() + "->ip_dst",
            "set_field:" + server.port() + "->" + rule.protocol().word() + "_dst",
            admit);
    own.add(220, virtual, learnReply(rule, rule.from()), translate, run(DONE));
    // A client may reuse its port to talk to the server directly. That overwrites what its own
    // switch has learned, or the replies would still be translated.
    String direct = rule.requestsTo(server);
    own.add(200, in(NEW, direct), run(DIRECT), run(DONE));
    own.add(200, in(DIRECT, direct), learnReply(rule, server));
    if (rule.protocol() == Transport.TCP) {
      own.add(230, virtual + ",tcp_flags=+rst", close(server), translate, run(DONE));
      own.add(210, in(DIRECT, direct + ",tcp_flags=+rst"), close(server));
    }
  }

  /** A client's reset has no reply, so a reversed copy of it closes the learned entry. */
  private String close(Endpoint server) {
    return "clone(%s)"
        .formatted(
            Table.join(
                "move:NXM_OF_IP_SRC[]->NXM_OF_IP_DST[],move:NXM_OF_TCP_SRC[]->NXM_OF_TCP_DST[]",
                "set_field:" + server.ip() + "->ip_src,set_field:" + server.port() + "->tcp_src",
                run(RESTORE)));
  }

  private String learnReply(Forward rule, Endpoint source) {
    boolean tcp = rule.protocol() == Transport.TCP;
    String port = "NXM_OF_" + rule.protocol().name();
    return own.learn(
        "replies",
        "priority=200,idle_timeout=" + config.forget().toSeconds(),
        tcp ? "fin_idle_timeout=" + CLOSED_S : "",
        "limit=" + config.connections(),
        in(RESTORE, ""),
        "eth_type=0x800,nw_proto=" + (tcp ? Ipv4.PROTOCOL_TCP : Ipv4.PROTOCOL_UDP),
        "ip_src=" + rule.to().ip(),
        rule.protocol().word() + "_src=" + rule.to().port(),
        "NXM_OF_IP_DST[]=NXM_OF_IP_SRC[]",
        port + "_DST[]=" + port + "_SRC[]",
        "load:0x" + Integer.toHexString(source.ip().bits()) + "->NXM_OF_IP_SRC[]",
        "load:" + source.port() + "->" + port + "_SRC[]");
  }

  private String in(int stage, String conditions) {
    return Table.join(stage().is(stage + router.id()), conditions);
  }

  private String run(int stage) {
    return stage().set(stage + router.id()) + "," + own.resubmit();
  }

  private Register stage() {
    return own.register("stage");
  }
}
