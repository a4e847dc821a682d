package io.quorate.fabric.flow;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.packet.Arp;
import io.quorate.fabric.packet.BigEndian;
import io.quorate.fabric.packet.Bits128;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.InternetChecksum;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.fabric.packet.Ipv6;
import io.quorate.fabric.packet.Ipv6Address;
import io.quorate.fabric.packet.Udp;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Headers are rewritten as by Open vSwitch, where the details surprise; also of IPv6. */
class RewritingTest {
  private static final int IP = Ethernet.HEADER_BYTES;
  private static final int UDP6 = IP + Ipv6.HEADER_BYTES;
  private static final byte[] UDP = Udp.frame(2, 1, 3, 4, 1000, 2000, new byte[] {1, 2, 3});
  private static final byte[] SEVENTH = Ethernet.pushTag(UDP, Ethernet.TYPE_VLAN, 0x6007);

  @Test
  void aBucketRewritesIpv6AsItDoesIpv4() {
    byte[] out =
        sent(
            Ipv6Frames.udp("fd00::1", "fd00::2", 1000, 2000, 5),
            "actions=group:1",
            "group_id=1,type=all,bucket=dec_ttl,mod_nw_tos:16,mod_nw_ecn:1,mod_tp_dst:53,output:2");
    assertThat(Ipv6.hopLimit(out, IP)).isEqualTo(63);
    assertThat(Ipv6.trafficClass(out, IP)).isEqualTo(17);
    assertThat(Udp.destinationPort(out, UDP6)).isEqualTo(53);
    assertThat(Ipv6Frames.checksumVerifies(out)).isTrue();
  }

  @Test
  void addressesAndLabelOfIpv6AreMatchedAndWritten() {
    byte[] out =
        sent(
            Ipv6Frames.udp("fd00::1", "fd00::2", 1000, 2000, 6),
            "udp6,ipv6_src=fd00::/16,ipv6_dst=fd00::2,tp_dst=2000,"
                + "actions=set_field:fd00::9->ipv6_dst,move:ipv6_dst[0..31]->ipv6_src[32..63],"
                + "load:0xabc->NXM_NX_IPV6_LABEL[],output:2");
    assertThat(Ipv6.destination(out, IP)).isEqualTo(Ipv6Address.parse("fd00::9"));
    assertThat(Ipv6.source(out, IP)).isEqualTo(Ipv6Address.parse("fd00::9:0:1"));
    assertThat(Ipv6.flowLabel(out, IP)).isEqualTo(0xabc);
    assertThat(Ipv6Frames.checksumVerifies(out)).isTrue();
  }

  @Test
  void neighbourSolicitationsAreMatchedAndWritten() {
    byte[] out =
        sent(
            Ipv6Frames.solicitation("fd00::1", "fd00::2", 7),
            "icmp6,icmp_type=135,nd_target=fd00::2,nd_sll=00:00:00:00:00:07,"
                + "actions=set_field:fd00::3->nd_target,set_field:00:00:00:00:00:08->nd_sll,output:2");
    assertThat(Bits128.read(out, UDP6 + 8)).isEqualTo(Ipv6Address.parse("fd00::3"));
    assertThat(BigEndian.u48(out, UDP6 + 26)).isEqualTo(8);
    assertThat(Ipv6Frames.checksumVerifies(out)).isTrue();
  }

  @Test
  void aVlanIdHasTwelveBitsWhereActionsNameIt() {
    assertThat(
            all(
                SEVENTH,
                "dl_vlan=7,actions=move:OXM_OF_VLAN_VID[]->reg0[0..11],resubmit(,1)",
                "table=1,dl_vlan=7,reg0=7,actions=load:4->OXM_OF_VLAN_VID[],output:2,"
                    + "set_field:0/0x1000->vlan_vid,output:3"))
        .isEqualTo(Map.of(2, List.of(hex(tagged(0x6004))), 3, List.of(hex(tagged(0x6004)))));
    assertThat(all(tagged(3), "actions=output:OXM_OF_VLAN_VID[]")).containsOnlyKeys(3);
    assertThat(all(UDP, "actions=output:OXM_OF_VLAN_VID[]")).isEmpty();
  }

  @Test
  void anyFrameMayBeStrippedOrGivenItsVlan() {
    assertThat(sent(SEVENTH, "actions=strip_vlan,output:2")).isEqualTo(UDP);
    assertThat(sent(UDP, "actions=strip_vlan,output:2")).isEqualTo(UDP);
    assertThat(sent(SEVENTH, "udp,actions=set_vlan_vid:9,output:2")).isEqualTo(tagged(0x6009));
    assertThat(sent(UDP, "udp,actions=set_vlan_vid:9,output:2")).isEqualTo(tagged(9));
  }

  @Test
  void theServiceClassLeavesTheBitsOfCongestion() {
    byte[] marked = UDP.clone();
    Ipv4.setTos(marked, IP, 0x17);
    assertThat(Ipv4.tos(sent(marked, "ip,actions=load:0x2b->NXM_OF_IP_TOS[],output:2"), IP))
        .isEqualTo(0x2b);
    assertThat(Ipv4.tos(sent(marked, "ip,actions=set_field:40->nw_tos,output:2"), IP))
        .isEqualTo(0x2b);
  }

  @Test
  void onlyEightBitsOfAnArpOperationCount() {
    byte[] request = Arp.request(1, 2, 3);
    byte[] strange = request.clone();
    BigEndian.put16(strange, IP + 6, 0x101);
    String[] rewrite = {"arp,actions=set_field:10.0.0.9->arp_spa,output:2"};
    assertThat(Arp.senderIp(sent(request, rewrite), IP)).isEqualTo(Ipv4Address.parse("10.0.0.9"));
    assertThat(sent(strange, rewrite)).isEqualTo(strange);
    String[] match = {"arp,arp_op=257,actions=output:2", "priority=1,actions=output:3"};
    assertThat(all(request, match)).containsOnlyKeys(2);
    assertThat(all(strange, match)).containsOnlyKeys(3);
  }

  @Test
  void aPortOfOneTransportIsLeftAloneInAnother() {
    byte[] out =
        sent(
            UDP,
            "actions=group:1",
            "group_id=1,type=all,bucket=set_field:7->tcp_dst,set_field:8->udp_src,output:2");
    assertThat(Udp.destinationPort(out, 34)).isEqualTo(2000);
    assertThat(Udp.sourcePort(out, 34)).isEqualTo(8);
    assertThat(InternetChecksum.verifies(out, IP, IP + 20) && Udp.isIntact(out, IP, 34)).isTrue();
  }

  private static byte[] tagged(int control) {
    return Ethernet.pushTag(UDP, Ethernet.TYPE_VLAN, control);
  }

  private static Map<Integer, List<String>> all(byte[] frame, String... lines) {
    return RecordingSwitch.with(lines).send(1, frame);
  }

  /** What leaves by port 2. */
  private static byte[] sent(byte[] frame, String... lines) {
    List<String> out = all(frame, lines).getOrDefault(2, List.of());
    return HexFormat.of().parseHex(assertThat(out).singleElement().actual());
  }

  private static String hex(byte[] frame) {
    return HexFormat.of().formatHex(frame);
  }
}
