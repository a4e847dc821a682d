package io.quorate.fabric.flow;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.packet.BigEndian;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Frame;
import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.fabric.packet.MacAddress;
import io.quorate.fabric.packet.Udp;
import io.quorate.fabric.packet.Vxlan;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Random flows with tunnel fields, on our VXLAN port and on one of Open vSwitch: the same bytes
 * leave, but for the outer UDP source port. Port 4 is the underlay.
 */
@Tag("real")
class OvsTunnelTest {
  private static final int TUNNEL = 9;
  private static final int UNDERLAY = 4;
  private static final int OWN = Ipv4Address.parse("192.168.77.1");
  private static final long NEIGHBOUR = 0x0200_0000_0077L;
  private static final int SOURCE_PORT_AT = 34;

  private static final List<String> MATCHES =
      List.of(
          "in_port=9",
          "tun_id=5",
          "tun_id=0x6/0xe",
          "tun_id=0",
          "tun_src=192.168.77.2",
          "tun_src=192.168.77.1/0.0.0.1",
          "tun_dst=192.168.77.1",
          "tun_dst=192.168.77.2/31",
          "tun_dst=0.0.0.0");

  /** None tunnels to the own address: Open vSwitch 3.1 drops that copy too, but zeroes tun_src. */
  private static final List<String> ACTIONS =
      List.of(
          "set_field:5->tun_id",
          "set_field:0x1000006->tun_id",
          "set_field:192.168.77.2->tun_dst",
          "set_field:192.168.77.3->tun_dst",
          "set_field:192.168.77.2->tun_dst,output:9",
          "move:tun_src->tun_dst,IN_PORT",
          "move:tun_src->nw_src",
          "move:tun_dst->nw_dst",
          "move:tun_id[0..23]->eth_src[0..23]",
          "clone(set_field:7->tun_id,set_field:192.168.77.3->tun_dst,output:9)",
          "push_vlan:0x8100,set_field:4103->vlan_vid,output:9,pop_vlan",
          "output:9",
          "set_field:192.168.77.3->tun_dst,IN_PORT",
          "output:2");

  @TempDir Path directory;
  private final Random random = new Random(1);
  private int encapsulated;
  private int decapsulated;

  @ParameterizedTest
  @CsvSource({"0.0.0.0, -1", "192.168.77.2, 5"})
  void theSameFramesLeave(String remote, int vni) throws IOException {
    VxlanPort port = new VxlanPort(OWN, 24, 0, Ipv4Address.parse(remote), vni);
    String mac = MacAddress.format(NEIGHBOUR);
    try (OvsBridge ovs = OvsBridge.start(directory)) {
      ovs.addTunnel(TUNNEL, port, Map.of("192.168.77.2", mac, "192.168.77.3", mac));
      for (int round = 0; round < Integer.getInteger("quorate.ovs.cases", 15); round++) {
        compare(ovs, port);
      }
    }
    assertThat(encapsulated).isGreaterThan(20);
    assertThat(decapsulated).isGreaterThan(10);
  }

  private void compare(OvsBridge ovs, VxlanPort port) throws IOException {
    OurSwitch ours = new OurSwitch(port);
    List<String> flows = flows();
    flows.forEach(text -> ours.pipeline.add(FlowSyntax.flow(text, Names.NONE), 0));
    ovs.load(List.of(), ours.pipeline.entries().stream().map(e -> e.flow().toString()).toList());
    for (int i = 0; i < 12; i++) {
      byte[] inner = Udp.frame(2, 4, 0x0a000001, 0x0a000002, 999, 53, new byte[18]);
      int inPort = random.nextInt(3) == 0 ? 1 : UNDERLAY;
      byte[] frame = inPort == 1 ? inner : outer(port, inner);
      Map<Integer, List<String>> expected = ovs.send(inPort, frame);
      expected.computeIfPresent(
          UNDERLAY, (_, sent) -> sent.stream().map(OvsTunnelTest::withoutSourcePort).toList());
      assertThat(ours.send(inPort, frame))
          .as("%s\nport %d: %s", String.join("\n", flows), inPort, HexFormat.of().formatHex(frame))
          .isEqualTo(expected);
      encapsulated += expected.containsKey(UNDERLAY) ? 1 : 0;
      decapsulated += inPort == UNDERLAY && !expected.isEmpty() ? 1 : 0;
    }
  }

  private List<String> flows() {
    List<String> flows = new ArrayList<>();
    for (int table = 0; table < 2; table++) {
      for (int priority = 0; priority < 4; priority++) {
        String match = priority == 0 ? "" : "," + any(MATCHES);
        String last = table == 0 ? "resubmit(,1)" : "output:3";
        flows.add(
            "table=%d,priority=%d,ip%s,actions=%s,%s,%s,%s"
                .formatted(table, priority, match, any(ACTIONS), any(ACTIONS), any(ACTIONS), last));
      }
    }
    return flows;
  }

  private String any(List<String> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  /** Some are for another endpoint or UDP port, or have a damaged header. */
  private byte[] outer(VxlanPort to, byte[] inner) {
    int source = OWN + (random.nextInt(4) == 0 ? 2 : 1);
    int destination = random.nextInt(12) == 0 ? OWN + 7 : OWN;
    int vni = random.nextInt(4) == 0 ? 6 : 5;
    byte[] frame = Vxlan.frame(NEIGHBOUR, source, destination, vni, inner);
    Ethernet.setDestination(frame, to.mac());
    switch (random.nextInt(16)) {
      case 0 -> frame[42] = 0; // The I flag.
      case 1 -> frame[49] = 1; // A reserved bit.
      case 2 -> frame[24] ^= 1; // The IPv4 checksum.
      case 3 -> BigEndian.put16(frame, SOURCE_PORT_AT + 2, 4790);
      case 4 -> BigEndian.put16(frame, SOURCE_PORT_AT + 6, 1); // The UDP checksum.
      case 5 -> Udp.fillChecksum(frame, Ethernet.HEADER_BYTES, SOURCE_PORT_AT);
      default -> {}
    }
    return frame;
  }

  private static String withoutSourcePort(String hex) {
    return hex.substring(0, 2 * SOURCE_PORT_AT) + "...." + hex.substring(2 * SOURCE_PORT_AT + 4);
  }

  private static final class OurSwitch implements Datapath {
    final Pipeline pipeline = new Pipeline(this);
    private final VxlanPort vxlan;
    private Map<Integer, List<String>> out = new TreeMap<>();

    OurSwitch(VxlanPort vxlan) {
      this.vxlan = vxlan;
    }

    Map<Integer, List<String>> send(int inPort, byte[] frame) {
      out = new TreeMap<>();
      TunnelKey key = vxlan.accept(frame);
      if (inPort != UNDERLAY) {
        pipeline.process(frame, inPort, 0);
      } else if (key != null) {
        pipeline.process(Vxlan.inner(frame, Vxlan.at(frame)), TUNNEL, key, 0, 0);
      }
      return out;
    }

    @Override
    public void output(int port, byte[] frame, TunnelKey tunnel) {
      byte[] outer = vxlan.encapsulate(frame, tunnel);
      if (port != TUNNEL) {
        output(port, frame);
      } else if (outer != null) {
        Ethernet.setDestination(outer, NEIGHBOUR);
        output(UNDERLAY, outer);
      }
    }

    @Override
    public void output(int port, byte[] frame) {
      String hex = HexFormat.of().formatHex(frame);
      out.computeIfAbsent(port, _ -> new ArrayList<>())
          .add(port == UNDERLAY ? withoutSourcePort(hex) : hex);
    }

    @Override
    public Verdict run(int program, Frame frame, int inPort) {
      return Verdict.STOP;
    }

    @Override
    public boolean isLive(int port) {
      return true;
    }

    @Override
    public int[] ports() {
      return new int[] {1, 2, 3, TUNNEL};
    }
  }
}
