package io.quorate.fabric.flow;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.packet.Udp;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Actions of Open vSwitch that are more than a rewritten header and a port. */
class SwitchActionsTest {
  private static final byte[] UDP = frame(2, 1, 4);

  private static byte[] frame(long to, long from, int address) {
    return Udp.frame(to, from, 3, address, 1000, 2000, new byte[20]);
  }

  @Test
  void normalForwardsToWhereTheReceiverWasHeard() {
    RecordingSwitch s1 = RecordingSwitch.with("actions=NORMAL");
    assertThat(s1.send(1, frame(2, 1, 4))).containsOnlyKeys(2, 3, 4);
    assertThat(s1.send(2, frame(1, 2, 4))).containsOnlyKeys(1);
    assertThat(s1.send(1, frame(2, 1, 4))).containsOnlyKeys(2);
    assertThat(s1.send(2, frame(2, 3, 4))).as("back by its own port").isEmpty();
    assertThat(s1.send(4, frame(1, 2, 4))).as("the receiver moved").containsOnlyKeys(1);
    assertThat(s1.send(1, frame(2, 1, 4))).containsOnlyKeys(4);
    assertThat(s1.send(3, frame(0x0180_c200_0000L, 9, 4))).as("spanning tree").isEmpty();
    byte[] elsewhere = Ethernet.pushTag(frame(2, 1, 4), Ethernet.TYPE_VLAN, 5);
    assertThat(s1.send(1, elsewhere)).as("another VLAN").containsOnlyKeys(2, 3, 4);
    long later = 301_000_000_000L;
    assertThat(s1.send(1, frame(2, 1, 4), later)).as("forgotten").containsOnlyKeys(2, 3, 4);
  }

  @Test
  void normalLeavesOutATagThatSaysNothing() {
    RecordingSwitch s1 = RecordingSwitch.with("actions=NORMAL,output:4");
    Map<Integer, List<String>> out = s1.send(1, Ethernet.pushTag(UDP, Ethernet.TYPE_VLAN, 0));
    assertThat(out.get(2)).containsExactly(HexFormat.of().formatHex(UDP));
    assertThat(out.get(4)).hasSize(2).doesNotHaveDuplicates();
  }

  @Test
  void controllersGetWhatTheyAreSent() {
    RecordingSwitch s1 =
        RecordingSwitch.with(
            "cookie=7,ip,nw_ttl=64,actions=CONTROLLER:20,controller(id=3),output:2",
            "ip,nw_ttl=1,actions=dec_ttl,output:2");
    assertThat(s1.send(1, UDP)).containsOnlyKeys(2);
    String whole = HexFormat.of().formatHex(UDP);
    assertThat(s1.packetIns)
        .containsEntry(
            new PacketIn(62, 1, 0, 7, PacketIn.ACTION, 0, TunnelKey.NONE), whole.substring(0, 40))
        .containsEntry(new PacketIn(62, 1, 0, 7, PacketIn.ACTION, 3, TunnelKey.NONE), whole);
    s1.packetIns.clear();
    byte[] last = UDP.clone();
    Ipv4.setTtl(last, 14, 1);
    assertThat(s1.send(1, last)).isEmpty();
    assertThat(s1.packetIns)
        .containsOnlyKeys(new PacketIn(62, 1, 0, 0, PacketIn.INVALID_TTL, 0, TunnelKey.NONE));
  }

  @Test
  void aMeterDropsWhatGoesBeyondItsRate() {
    RecordingSwitch s1 =
        RecordingSwitch.with(
            "meter=1,pktps,burst,bands=type=drop,rate=1000,burst_size=2",
            "actions=meter:1,output:2,resubmit(,1)",
            "table=1,actions=learn(table=2,dl_src=dl_dst),output:3");
    assertThat(s1.send(1, UDP)).containsOnlyKeys(2, 3);
    assertThat(s1.send(1, UDP)).containsOnlyKeys(2, 3);
    assertThat(s1.send(1, frame(9, 1, 4))).isEmpty();
    assertThat(s1.pipeline.entries()).as("learned all the same").hasSize(4);
    assertThat(s1.send(1, UDP, 1_000_000)).containsOnlyKeys(2, 3);
    assertThat(s1.send(1, UDP, 1_900_000)).isEmpty();
  }

  @Test
  void aMeterCountsBitsToo() {
    RecordingSwitch s1 =
        RecordingSwitch.with("meter=1,kbps,bands=type=drop,rate=1", "actions=meter:1,output:2");
    assertThat(s1.send(1, UDP)).containsOnlyKeys(2);
    assertThat(s1.send(1, UDP)).as("62 bytes of 125 a second").containsOnlyKeys(2);
    assertThat(s1.send(1, UDP)).isEmpty();
  }

  @Test
  void aConjunctionFitsWhereAFlowOfEachClauseDoes() {
    String[] table = {
      "priority=9,ip,nw_dst=0.0.0.4,actions=conjunction(5,1/2)",
      "priority=9,ip,nw_dst=0.0.0.5,actions=conjunction(5,1/2),conjunction(6,1/2)",
      "priority=9,udp,tp_dst=2000,actions=conjunction(5,2/2)",
      "priority=9,udp,tp_src=1000/0xfff8,actions=conjunction(7,2/2)",
      "priority=1,conj_id=5,ip,actions=output:2",
      "priority=2,conj_id=6,ip,actions=output:4",
      "priority=0,actions=output:3"
    };
    assertThat(RecordingSwitch.with(table).send(1, frame(2, 1, 4))).containsOnlyKeys(2);
    assertThat(RecordingSwitch.with(table).send(1, frame(2, 1, 5))).containsOnlyKeys(2);
    assertThat(RecordingSwitch.with(table).send(1, frame(2, 1, 6))).containsOnlyKeys(3);
    RecordingSwitch hidden = RecordingSwitch.with(table);
    hidden.pipeline.add(FlowSyntax.flow("priority=9,in_port=1,actions=output:4", Names.NONE), 0);
    assertThat(hidden.send(1, frame(2, 1, 4))).as("an ordinary flow first").containsOnlyKeys(4);
    RecordingSwitch covered = RecordingSwitch.with(table);
    covered.pipeline.add(
        FlowSyntax.flow("priority=5,ip,nw_dst=0.0.0.4,actions=output:4", Names.NONE), 0);
    assertThat(covered.send(1, frame(2, 1, 4))).as("a part hides its match").containsOnlyKeys(2);
  }

  @Test
  void multipathSpreadsFlowsAndKeepsEachOnItsWay() {
    for (String algorithm : List.of("modulo_n", "hash_threshold", "hrw", "iter_hash")) {
      RecordingSwitch s1 =
          RecordingSwitch.with(
              "actions=multipath(symmetric_l3,7," + algorithm + ",3,0,reg0[0..15]),resubmit(,1)",
              "table=1,reg0=0,actions=output:2",
              "table=1,reg0=1,actions=output:3",
              "table=1,reg0=2,actions=output:4");
      TreeSet<Integer> used = new TreeSet<>();
      for (int address = 10; address < 60; address++) {
        Map<Integer, List<String>> there = s1.send(1, Udp.frame(2, 1, 3, address, 5, 6, UDP));
        Map<Integer, List<String>> back = s1.send(1, Udp.frame(2, 1, address, 3, 8, 9, UDP));
        assertThat(there.keySet()).as(algorithm).hasSize(1).isEqualTo(back.keySet());
        used.addAll(there.keySet());
      }
      assertThat(used).as(algorithm).containsExactly(2, 3, 4);
    }
  }

  @Test
  void theStackGivesBackWhatWasPutOnItLast() {
    RecordingSwitch s1 =
        RecordingSwitch.with(
            "actions=load:2->reg0[],push:reg0[],load:3->reg0[],push:reg0[],clone(pop:reg1[]),"
                + "pop:reg2[],output:reg2[],pop:reg2[],output:reg2[],pop:reg2[]");
    assertThat(s1.send(1, UDP)).containsOnlyKeys(2, 3);
  }

  @Test
  void framesAreCutAndMeasured() {
    RecordingSwitch s1 =
        RecordingSwitch.with(
            "actions=output(port=2,max_len=20),output:3,check_pkt_larger(61)->reg0[4],"
                + "check_pkt_larger(62)->reg0[5],resubmit(,1)",
            "table=1,reg0=0x10,actions=output:4");
    Map<Integer, List<String>> out = s1.send(1, UDP);
    String whole = HexFormat.of().formatHex(UDP);
    assertThat(out)
        .isEqualTo(
            Map.of(2, List.of(whole.substring(0, 40)), 3, List.of(whole), 4, List.of(whole)));
  }
}
