package io.quorate.fabric.flow;

import io.quorate.fabric.packet.Arp;
import io.quorate.fabric.packet.BigEndian;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Icmp;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.packet.Tcp;
import io.quorate.fabric.packet.Udp;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.StringJoiner;

/**
 * Random small tables over all that flows can say, and frames of all kinds that meet them often.
 * Left out is what a hash decides (select groups, multipath), what time decides (meters),
 * fragments, which {@link RandomTables} has, and {@code check_pkt_larger}, behind which Open
 * vSwitch 3.1 carries out the action set twice.
 */
final class RandomLanguage {
  private static final List<String> KINDS =
      List.of("", "ip", "udp", "tcp", "icmp", "arp", "ipv6", "udp6", "tcp6", "icmp6");
  private static final int TABLES = 4;

  /** Learned flows stand in a table of their own, so that no frame meets what itself has taught. */
  private static final int LEARNED = 9;

  private final Random random;
  private int table;
  private String kind = "";
  private boolean tagged;
  private boolean pushed;
  private boolean invalid;
  private boolean retagged;

  RandomLanguage(long seed) {
    this.random = new Random(seed);
  }

  /** Flows that every version of OpenFlow takes. */
  List<String> flows() {
    List<String> flows = new ArrayList<>();
    flows.add(
        "table=0,priority=250,in_port=4,dl_src="
            + mac()
            + " actions=resubmit(,"
            + LEARNED
            + "),output:1");
    for (table = 0; table < TABLES; table++) {
      int priority = 100;
      for (int i = 3 + random.nextInt(4); i > 0; i--) {
        priority -= 1 + random.nextInt(5);
        kind = KINDS.get(random.nextInt(KINDS.size()));
        String match = match();
        flows.add("table=" + table + ",priority=" + priority + match + " actions=" + actions());
      }
      if (oneIn(3)) {
        flows.addAll(conjunction());
      }
    }
    return flows;
  }

  /** Flows of OpenFlow 1.0, which writes to fields that a frame need not have. */
  List<String> oldFlows() {
    List<String> flows = new ArrayList<>();
    for (int i = random.nextInt(3); i > 0; i--) {
      StringJoiner actions = new StringJoiner(",");
      for (int j = random.nextInt(4); j >= 0; j--) {
        actions.add(oldAction());
      }
      String match = "table=" + random.nextInt(TABLES) + ",priority=" + (200 - i);
      flows.add(match + ",in_port=" + port() + " actions=" + actions + ",output:" + port());
    }
    return flows;
  }

  List<String> groups() {
    List<String> groups = new ArrayList<>();
    for (int id = 1; id <= 2; id++) {
      StringBuilder group = new StringBuilder("group_id=" + id + ",type=all");
      for (int i = random.nextInt(3); i >= 0; i--) {
        group.append(",bucket=actions=").append(bucketAction()).append(",output:").append(port());
      }
      groups.add(group.toString());
    }
    return groups;
  }

  int port() {
    return 1 + random.nextInt(4);
  }

  // ---------------------------------------------------------------- matches

  private boolean isV4() {
    return List.of("ip", "udp", "tcp", "icmp").contains(kind);
  }

  private boolean isV6() {
    return kind.endsWith("6");
  }

  private boolean isTransport() {
    return kind.startsWith("udp") || kind.startsWith("tcp");
  }

  private String match() {
    StringJoiner match = new StringJoiner(",", ",", "").setEmptyValue("");
    tagged = false;
    pushed = false;
    retagged = false;
    add(match, !kind.isEmpty(), kind);
    add(match, oneIn(4), "in_port=" + port());
    add(match, oneIn(5), "dl_dst=" + mac() + (oneIn(2) ? "/ff:ff:ff:ff:ff:fe" : ""));
    add(match, table > 0 && oneIn(4), "reg" + random.nextInt(2) + "=" + random.nextInt(4) + "/0x3");
    add(match, table > 0 && oneIn(9), "xxreg0=0x" + random.nextInt(2) + "/0x1");
    String states = states();
    invalid = table > 0 && oneIn(6) && states.contains("+inv");
    add(
        match,
        invalid || (table > 0 && oneIn(6) && !states.contains("+inv")),
        "ct_state=" + states);
    switch (random.nextInt(10)) {
      case 0 -> match.add("vlan_tci=0");
      case 1, 2 -> {
        match.add(oneIn(2) ? "dl_vlan=" + random.nextInt(3) : "vlan_tci=0x1000/0x1000");
        tagged = true;
      }
      default -> {}
    }
    if (isV4()) {
      add(match, oneIn(3), "nw_dst=" + v4() + (oneIn(2) ? "/31" : ""));
      add(match, oneIn(6), "nw_src=" + v4() + "/255.255.0.1");
      add(match, oneIn(8), "nw_ttl=2");
    } else if (isV6()) {
      add(match, oneIn(3), "ipv6_dst=" + v6() + (oneIn(2) ? "/127" : ""));
      add(match, oneIn(6), "ipv6_src=" + v6() + "/ffff::1");
      add(match, oneIn(8), "ipv6_label=0x1/0x1");
      add(match, oneIn(8), "nw_tos=" + 4 * random.nextInt(2));
    }
    add(match, isTransport() && oneIn(3), "tp_dst=" + l4() + (oneIn(2) ? "/0xfffe" : ""));
    add(match, kind.startsWith("tcp") && oneIn(3), "tcp_flags=+syn" + (oneIn(2) ? "-ack" : ""));
    add(match, kind.equals("icmp") && oneIn(3), "icmp_type=8");
    add(match, kind.equals("icmp6") && oneIn(2), "icmp_type=135,nd_target=" + v6());
    add(match, kind.equals("arp") && oneIn(3), "arp_op=" + (1 + random.nextInt(2)));
    add(match, kind.equals("arp") && oneIn(3), "arp_spa=" + v4());
    return match.toString();
  }

  private String states() {
    return List.of("-trk", "+trk", "+trk+new", "+trk+est", "+trk+rpl", "+trk+inv", "+trk-new")
        .get(random.nextInt(7));
  }

  /** A match in two parts, and what is done with what fits both. */
  private List<String> conjunction() {
    String head = "table=" + table + ",priority=150,";
    int id = 1 + random.nextInt(3);
    return List.of(
        head + "in_port=" + port() + " actions=conjunction(" + id + ",1/2)",
        head + "dl_src=" + mac() + " actions=conjunction(" + id + ",1/2),conjunction(9,1/2)",
        head + "ip,nw_dst=" + v4() + " actions=conjunction(" + id + ",2/2)",
        head + "dl_dst=" + mac() + " actions=conjunction(" + id + ",2/2)",
        "table=" + table + ",priority=3,conj_id=" + id + " actions=output:" + port());
  }

  // ---------------------------------------------------------------- actions

  private String actions() {
    StringJoiner actions = new StringJoiner(",");
    for (int i = random.nextInt(5); i >= 0; i--) {
      actions.add(oneIn(3) ? rewrite() : action());
    }
    add(actions, oneIn(9), "write_actions(set_field:" + mac() + "->eth_src,output:" + port() + ")");
    add(actions, table + 1 < TABLES && oneIn(2), "goto_table:" + later());
    return actions.toString();
  }

  private int later() {
    return table + 1 + random.nextInt(Math.max(1, TABLES - table - 1));
  }

  private String action() {
    boolean last = table + 1 == TABLES;
    return switch (random.nextInt(18)) {
      case 0 -> "NORMAL";
      case 1 -> oneIn(2) ? "flood" : "in_port";
      case 2, 3 -> last ? "output:" + port() : "resubmit(," + later() + ")";
      case 4 -> "group:" + (1 + random.nextInt(2));
      case 5 -> "load:" + random.nextInt(4) + "->reg" + random.nextInt(2) + "[0..1]";
      case 6 -> "move:NXM_OF_IN_PORT[0..2]->reg0[0..2],output:reg0[0..2]";
      case 7 -> "push:eth_dst[0..2],pop:reg1[0..1]";
      case 8 -> "push:reg" + random.nextInt(2) + "[],pop:eth_src[0..1]";
      case 9 ->
          // Open vSwitch cuts by the length before tags that were not sent yet.
          table == 0 && !retagged
              ? "output(port=" + port() + ",max_len=" + (14 + random.nextInt(60)) + ")"
              : "output:" + port();
      case 10 -> "load:" + random.nextInt(4) + "->NXM_NX_REG0[0..1],output:reg0[0..1]";
      case 11 -> "clone(" + rewrite() + ",output:" + port() + ")";
      case 12, 13 -> vlan();
      case 14 -> learn();
      case 15 -> isV4() || isV6() ? track() : "controller";
      case 16 -> "set_field:0x" + random.nextInt(4) + "/0x3->xxreg0";
      default -> "output:" + port();
    };
  }

  private String track() {
    StringJoiner track = new StringJoiner(",", "ct(", ")");
    boolean commit = !invalid && oneIn(2);
    add(track, commit, "commit");
    add(track, table + 1 < TABLES && !oneIn(4), "table=" + Math.min(later(), TABLES - 1));
    add(track, oneIn(4), "zone=" + random.nextInt(2));
    if (commit && oneIn(2)) {
      String range = isV6() ? v6() : v4();
      track.add("nat(" + (oneIn(2) ? "src=" : "dst=") + range + ")");
    } else {
      add(track, oneIn(3), "nat");
    }
    add(track, commit && oneIn(3), "exec(set_field:" + random.nextInt(3) + "->ct_mark)");
    return track.toString();
  }

  private String learn() {
    String to = "learn(table=" + LEARNED + ",priority=" + (160 + random.nextInt(9));
    String what =
        switch (random.nextInt(3)) {
          case 0 -> "eth_dst=eth_src,output:in_port[]";
          case 1 -> "eth_src[0..2]=eth_dst[0..2],load:in_port[0..2]->reg0[0..2],output:in_port[]";
          default ->
              isV6()
                  ? "eth_type=0x86dd,ipv6_dst=ipv6_src,output:in_port[]"
                  : "reg1[0..1]=1,load:eth_src[0..1]->eth_dst[0..1],output:in_port[]";
        };
    return to + "," + what + ")";
  }

  private String vlan() {
    retagged = true;
    switch (random.nextInt(5)) {
      case 0 -> {
        if (!pushed) {
          pushed = true;
          tagged = true;
          return "push_vlan:" + (oneIn(3) ? "0x88a8" : "0x8100");
        }
      }
      case 1 -> {
        if (tagged) {
          return oneIn(2)
              ? "set_field:" + (4096 + random.nextInt(3)) + "->vlan_vid"
              : "load:" + random.nextInt(3) + "->OXM_OF_VLAN_VID[]";
        }
      }
      case 2 -> {
        if (tagged) {
          tagged = false;
          return "pop_vlan";
        }
      }
      case 3 -> {
        if (!pushed) {
          tagged = true;
          return "load:0x100" + random.nextInt(3) + "->vlan_tci[0..12]";
        }
      }
      default -> {}
    }
    return "move:vlan_tci[0..1]->reg1[0..1]";
  }

  private String rewrite() {
    if (isTransport() && oneIn(3)) {
      String end = oneIn(2) ? "src" : "dst";
      return oneIn(2)
          ? "mod_tp_" + end + ":" + l4()
          : "set_field:" + l4() + "->" + kind.substring(0, 3) + "_" + end;
    }
    if (isV4() || isV6()) {
      return switch (random.nextInt(7)) {
        case 0 -> "dec_ttl";
        case 1 -> "mod_nw_tos:" + 4 * random.nextInt(4);
        case 2 -> "set_field:" + random.nextInt(4) + "->nw_ecn";
        case 3 -> "mod_nw_ttl:" + (1 + random.nextInt(3));
        case 4 -> isV4() ? "mod_nw_dst:" + v4() : "set_field:" + v6() + "->ipv6_dst";
        case 5 -> isV4() ? "mod_nw_src:" + v4() : "set_field:" + v6() + "/::f->ipv6_src";
        default ->
            isV4() ? "move:ip_src[0..1]->ip_dst[0..1]" : "set_field:" + l4() + "->ipv6_label";
      };
    }
    if (kind.equals("arp")) {
      return switch (random.nextInt(4)) {
        case 0 -> "set_field:" + v4() + "->arp_tpa";
        case 1 -> "move:arp_sha[]->arp_tha[]";
        case 2 -> "load:2->arp_op[]";
        default -> "move:arp_spa[]->arp_tpa[]";
      };
    }
    return "mod_dl_" + (oneIn(2) ? "src:" : "dst:") + mac();
  }

  private String bucketAction() {
    return switch (random.nextInt(8)) {
      case 0 -> "dec_ttl";
      case 1 -> "mod_tp_dst:" + l4();
      case 2 -> "mod_nw_tos:" + 4 * random.nextInt(4);
      case 3 -> "set_field:" + v4() + "->ip_dst";
      case 4 -> "set_field:" + v6() + "->ipv6_src";
      case 5 -> "set_field:" + l4() + "->udp_src";
      case 6 -> "set_field:4097->vlan_vid";
      default -> "mod_dl_dst:" + mac();
    };
  }

  private String oldAction() {
    return switch (random.nextInt(9)) {
      case 8 -> "mod_vlan_vid:" + random.nextInt(3);
      case 0 -> "mod_nw_dst:" + v4();
      case 1 -> "mod_nw_src:" + v4();
      case 2 -> "mod_tp_src:" + l4();
      case 3 -> "mod_nw_tos:" + 4 * random.nextInt(4);
      case 4 -> "dec_ttl";
      case 5 -> "strip_vlan";
      case 6 -> "set_vlan_vid:" + random.nextInt(3);
      default -> "set_vlan_pcp:" + random.nextInt(3);
    };
  }

  // ---------------------------------------------------------------- frames

  byte[] frame() {
    byte[] frame =
        switch (random.nextInt(9)) {
          case 0 -> Arp.request(random.nextInt(4), address(), address());
          case 1 -> Icmp.echoRequest(0, 0, address(), address(), 1, 2, new byte[8]);
          case 2, 3 -> tcp();
          case 4, 5 -> Ipv6Frames.udp(v6(), v6(), l4(), l4(), random.nextInt(9));
          case 6 -> Ipv6Frames.tcp(v6(), v6(), l4(), l4(), flags());
          case 7 -> Ipv6Frames.solicitation(v6(), v6(), random.nextInt(4));
          default ->
              Udp.frame(0, 0, address(), address(), l4(), l4(), new byte[random.nextInt(40)]);
        };
    Ethernet.setDestination(frame, oneIn(8) ? 0xffff_ffff_ffffL : random.nextInt(4));
    Ethernet.setSource(frame, random.nextInt(4));
    if (oneIn(4)) {
      int control = random.nextInt(3) | random.nextInt(2) << 13;
      frame = Ethernet.pushTag(frame, Ethernet.TYPE_VLAN, control);
    }
    return frame;
  }

  private byte[] tcp() {
    byte[] frame = Udp.frame(0, 0, address(), address(), l4(), l4(), new byte[12]);
    BigEndian.put8(frame, 23, Ipv4.PROTOCOL_TCP);
    BigEndian.put32(frame, 38, 100);
    BigEndian.put32(frame, 42, 100);
    BigEndian.put16(frame, 46, 0x5000 | flags());
    BigEndian.put16(frame, 48, 1000);
    Ipv4.fillChecksum(frame, 14);
    Tcp.fillChecksum(frame, 14, 34);
    return frame;
  }

  /** SYN, SYN with ACK, ACK, or FIN with ACK. */
  private int flags() {
    return new int[] {2, 2, 18, 16, 17}[random.nextInt(5)];
  }

  private String mac() {
    return "00:00:00:00:00:0" + random.nextInt(4);
  }

  private String v4() {
    return "10.0.0." + random.nextInt(4);
  }

  private String v6() {
    return "fd00::" + random.nextInt(4);
  }

  private int address() {
    return 0x0a000000 | random.nextInt(4);
  }

  private int l4() {
    return 1000 + random.nextInt(2);
  }

  private boolean oneIn(int n) {
    return random.nextInt(n) == 0;
  }

  private static void add(StringJoiner list, boolean condition, String item) {
    if (condition) {
      list.add(item);
    }
  }
}
