package io.quorate.openflow;

import static io.quorate.openflow.OpenFlowVersion.V10;
import static io.quorate.openflow.OpenFlowVersion.V13;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.fabric.flow.FlowSyntax;
import io.quorate.fabric.flow.FlowSyntaxException;
import io.quorate.fabric.flow.Names;
import io.quorate.fixture.DummyOvs;
import io.quorate.fixture.Patience;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a real Open vSwitch was told is what it tells, in the same spelling. */
@Tag("real")
class ReadBackTest {
  @TempDir private Path directory;
  private DummyOvs ovs;

  @BeforeEach
  void start() throws IOException {
    ovs = DummyOvs.start(directory);
    ovs.addBridge("br0", 1, 2);
  }

  @AfterEach
  void stop() {
    if (ovs != null) {
      ovs.close();
    }
  }

  private OpenFlowSwitch connect(OpenFlowVersion version) {
    return OpenFlowSwitch.connect(ovs.bridgeSocket("br0"), List.of(version), Patience.LIMIT);
  }

  private static SwitchTables only(SwitchFlow flow) {
    return new SwitchTables(List.of(), List.of(), List.of(flow));
  }

  private static final List<String> UNUSUAL =
      List.of(
          "actions=mod_vlan_vid:5,mod_vlan_pcp:3,output:1",
          "dl_vlan=7,actions=mod_vlan_vid:5,pop_vlan,output:1",
          "dl_vlan=7,dl_vlan_pcp=2,actions=set_vlan_vid:9,set_vlan_pcp:1,output:1",
          "dl_vlan=0xffff,actions=output:1",
          "dl_vlan_pcp=3,actions=output:1",
          "vlan_tci=0x1000/0x1000,actions=output:1",
          "actions=set_field:00:00:00:00:0f:0f/00:00:00:00:ff:0f->eth_dst,output:1",
          "actions=set_field:0x50/0xf0->reg3,set_field:0x5->metadata,output:1",
          "actions=load:0x7->reg4[3..9],move:reg4[]->reg5[],output:reg5[0..15]",
          "ip,actions=mod_nw_tos:16,mod_nw_ecn:2,mod_nw_ttl:9,move:ip_src[]->ip_dst[],output:1",
          "ip,nw_tos=16,nw_ecn=1,nw_ttl=4,nw_frag=no,actions=dec_ttl,output:1",
          "arp,actions=load:2->arp_op[],move:arp_sha[]->arp_tha[],move:arp_spa[]->arp_tpa[],IN_PORT",
          "arp,actions=move:arp_op[]->reg1[0..15],output:1",
          "dl_type=0x1234,actions=set_field:0->in_port,output:1",
          "icmp,icmp_type=8,icmp_code=0,actions=set_field:0->icmp_type,IN_PORT",
          "udp,actions=mod_tp_src:5,mod_tp_dst:6,load:1->udp_src[0..3],output:1",
          "metadata=0x10/0xf0,reg0=0x1/0x3,in_port=LOCAL,actions=resubmit(2,3),resubmit:1,exit",
          "actions=clone(mod_dl_src:00:00:00:00:00:01,clone(output:1)),output:2",
          "actions=note:01.02.03.04.05.06.07.08,output:1",
          "actions=learn(table=5,idle_timeout=3,limit=7,priority=9,cookie=0x5,eth_type=0x800,"
              + "ip_proto=17,udp_dst=5,eth_dst=eth_src,reg3[0..15]=in_port[],load:0x3->reg1[0..3],"
              + "load:in_port[]->reg2[0..15],output:in_port[])",
          "tcp6,ipv6_src=fd00::/8,ipv6_label=0x5,tp_dst=80,tcp_flags=+syn-ack,"
              + "actions=set_field:fd00::1->ipv6_dst,set_field:0x7->ipv6_label,mod_tp_dst:81,output:1",
          "icmp6,icmp_type=135,icmp_code=0,nd_target=fd00::1,nd_sll=00:00:00:00:00:01,"
              + "actions=set_field:fd00::/ffff::->nd_target,output:1",
          "rarp,arp_op=3,actions=set_field:4->arp_op,output:1",
          "ct_state=+trk+est-new,ct_zone=3,ct_mark=0x5/0xf,ct_label=0x1/0x3,ip,actions=output:1",
          "tun_src=10.0.0.0/8,tun_dst=10.0.0.1,actions=set_field:10.0.0.2->tun_dst,output:1",
          "tun_id=0x9,actions=move:NXM_NX_TUN_IPV4_SRC[]->NXM_NX_TUN_IPV4_DST[],IN_PORT",
          "tun_id=0xa,actions=learn(table=2,tun_id,load:tun_src->tun_dst,output:in_port)",
          "conj_id=5,tun_id=0x7,pkt_mark=0x9,actions=set_field:0x8->xxreg1,set_tunnel:5,output:1",
          "actions=pop_vlan,clone(mod_vlan_vid:3,pop_vlan,output:1),output:2",
          "actions=NORMAL,CONTROLLER,CONTROLLER:64,controller(reason=invalid_ttl,id=3,max_len=100)",
          "actions=push:reg0[],pop:reg1[0..3],output(port=2,max_len=100),check_pkt_larger(9)->reg0[3]",
          "ip,actions=ct(commit,zone=3,table=4,nat(src=10.0.0.1-10.0.0.9:5-9,random),"
              + "exec(set_field:1->ct_mark,set_field:0x5/0xf->ct_label)),ct(nat),ct_clear,output:1",
          "ipv6,actions=ct(commit,force,nat(dst=[fd00::1]:80)),ct(zone=reg0[0..15],table=2)",
          "ip,actions=conjunction(16,1/2),conjunction(3,2/3)",
          "actions=multipath(symmetric_l4,1024,hrw,5,7,reg0[0..3]),output:1",
          "sctp,tp_src=5,actions=mod_tp_src:6,move:in_port_oxm[]->reg0[],output:1",
          "tcp,actions=fin_timeout(idle_timeout=3),learn(fin_idle_timeout=2,fin_hard_timeout=9,eth_src)",
          "udp,actions=learn(eth_type=0x800,ip_proto=17,udp_src=udp_dst,output:in_port[]),output:1");

  private static final List<String> NEWER =
      List.of(
          "actions=push_vlan:0x8100,set_field:4101->vlan_vid,output:1",
          "in_port=1,actions=output:2,clear_actions,write_actions(output:1),"
              + "write_metadata:0x1/0xf,goto_table:4",
          "tcp,actions=write_actions(set_field:81->tcp_src,output:1)");

  @Test
  void unusualFlowsReadBackEqual() {
    for (OpenFlowVersion version : OpenFlowVersion.values()) {
      List<String> texts = new ArrayList<>(UNUSUAL);
      if (version == V13) {
        texts.addAll(NEWER);
      }
      try (OpenFlowSwitch real = connect(version)) {
        for (String text : texts) {
          SwitchFlow flow = SwitchFlow.of(FlowSyntax.flow(text, Names.NONE));
          assertThat(real.synchronise(only(flow))).as(text).isNotEmpty();
          assertThat(real.synchronise(only(flow)))
              .as("%s of %s is read as %s", text, version, real.readFlows())
              .isEmpty();
        }
      }
    }
  }

  @Test
  void metersReadBackEqual() {
    SwitchTables want =
        new SwitchTables(
            List.of(),
            Stream.of(
                    "meter=1,pktps,burst,bands=type=drop,rate=100,burst_size=20",
                    "meter=2,kbps,bands=type=drop,rate=1000")
                .map(text -> SwitchMeter.of(FlowSyntax.meter(text)))
                .toList(),
            List.of(SwitchFlow.of(FlowSyntax.flow("actions=meter:2,output:1", Names.NONE))));
    try (OpenFlowSwitch real = connect(V13)) {
      assertThat(real.synchronise(want)).hasSize(3);
      assertThat(real.synchronise(want)).as("%s", real.readMeters()).isEmpty();
      assertThat(real.readFlows().getFirst().flow()).isPresent();
    }
  }

  /** A switch refuses a deletion whose match lacks what its fields need. */
  @Test
  void flowsOfOthersCanBeDeleted() throws IOException {
    List<String> foreign =
        List.of(
            "icmp6,icmp_type=135,nd_target=fd00::1,actions=drop",
            "udp6,tp_dst=53,actions=drop",
            "tcp6,ipv6_dst=fd00::/8,tcp_flags=+syn,actions=drop",
            "sctp6,tp_src=3,actions=drop",
            "rarp,arp_op=3,actions=drop",
            "dl_type=0x8847,mpls_label=5,mpls_bos=1,actions=drop",
            "dl_type=0x894f,nsh_spi=5,nsh_ttl=9,actions=drop",
            "ipv6,nw_proto=58,nw_frag=later,ipv6_label=3,actions=drop",
            "ip,ct_state=+trk+est,ct_nw_proto=17,ct_tp_dst=5,actions=drop",
            "ipv6,ct_state=+trk+est,ct_ipv6_src=fd00::1,actions=drop",
            "tun_id=5,tun_ipv6_src=fd00::1,actions=drop");
    for (OpenFlowVersion version : OpenFlowVersion.values()) {
      try (OpenFlowSwitch real = connect(version)) {
        for (String flow : foreign) {
          ovs.tool("ovs-ofctl", "-O", "OpenFlow13", "add-flow", "br0", flow);
          assertThat(real.synchronise(SwitchTables.EMPTY)).as(flow).hasSize(1);
          assertThat(real.readFlows()).as(flow).isEmpty();
        }
      }
    }
  }

  @Test
  void whatOnlyOpenFlow10TakesIsToldBeforeItIsSent() {
    SwitchFlow flow = SwitchFlow.of(FlowSyntax.flow("actions=mod_nw_dst:10.0.0.1", Names.NONE));
    try (OpenFlowSwitch old = connect(V10);
        OpenFlowSwitch real = connect(V13)) {
      assertThat(old.synchronise(only(flow))).hasSize(1);
      assertThatThrownBy(() -> real.synchronise(only(flow)))
          .isInstanceOf(InexpressibleException.class)
          .hasMessageContaining("can write nw_dst only if the match has its prerequisite");
    }
  }

  @Test
  void bucketsReadBackEqual() {
    List<String> texts =
        List.of(
            "group_id=1,type=all,bucket=actions=mod_tp_dst:5,mod_nw_dst:10.0.0.1,output:1",
            "group_id=1,type=select,bucket=weight:3,actions=output:1,bucket=weight:1,actions=output:2",
            "group_id=1,type=ff,bucket=watch_port:1,actions=output:1,bucket=watch_port:2,actions=IN_PORT",
            "group_id=1,type=indirect,bucket=actions=pop_vlan,mod_dl_dst:00:00:00:00:00:02,output:2",
            "group_id=1,type=all");
    try (OpenFlowSwitch real = connect(V13)) {
      for (String text : texts) {
        SwitchGroup group = SwitchGroup.of(FlowSyntax.group(text, Names.NONE));
        SwitchTables want = new SwitchTables(List.of(group), List.of(), List.of());
        assertThat(real.synchronise(want)).as(text).hasSize(1);
        assertThat(real.synchronise(want)).as(text + " is " + real.readGroups()).isEmpty();
        assertThat(real.readGroups().getFirst().group()).isPresent();
      }
    }
  }

  @Test
  void flowsOfOpenVswitchsOwnTestsReadBackEqual() throws IOException {
    for (OpenFlowVersion version : OpenFlowVersion.values()) {
      List<String> wrong = new ArrayList<>();
      int equal = 0;
      int refused = 0;
      try (OpenFlowSwitch real = connect(version)) {
        for (Map<?, ?> one : Recordings.upstream("flow-syntax.jsonl")) {
          SwitchFlow flow;
          try {
            flow = SwitchFlow.of(FlowSyntax.flow(one.get("input") + "", Names.NONE));
          } catch (FlowSyntaxException e) {
            continue;
          }
          try {
            real.synchronise(SwitchTables.EMPTY, new Scope(any -> true, any -> true, any -> true));
            real.synchronise(only(flow));
          } catch (ChangeRefusedException | InexpressibleException e) {
            refused++;
            continue;
          }
          if (real.synchronise(only(flow)).isEmpty()) {
            equal++;
          } else {
            wrong.add(flow + " is read as " + real.readFlows());
          }
        }
      }
      assertThat(wrong).as("%d equal, %d refused in %s", equal, refused, version).isEmpty();
      assertThat(equal).isGreaterThan(version == V10 ? 200 : 220);
      assertThat(refused).isLessThan(60);
    }
  }
}
