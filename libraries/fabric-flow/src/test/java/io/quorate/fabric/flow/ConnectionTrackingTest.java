package io.quorate.fabric.flow;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.packet.BigEndian;
import io.quorate.fabric.packet.Icmp;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.fabric.packet.Tcp;
import io.quorate.fabric.packet.Udp;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code ct} knows of connections, and how it translates them. */
class ConnectionTrackingTest {
  private static final int IP = 14;
  private static final int PORTS = 34;
  private static final int CLIENT = Ipv4Address.parse("10.0.0.1");
  private static final int SERVER = Ipv4Address.parse("10.0.0.2");
  private static final int SYN = 2;
  private static final int ACK = 16;
  private static final int FIN = 1;
  private static final long SECOND = 1_000_000_000L;

  /** Who is behind port 1 may open connections, who is behind port 2 may answer. */
  private static final String[] FIREWALL = {
    "priority=9,ip,ct_state=-trk,actions=ct(table=1)",
    "table=1,priority=9,in_port=1,ip,ct_state=+trk+new,actions=ct(commit,exec(set_field:7->ct_mark)),output:2",
    "table=1,priority=9,ip,ct_state=+trk+est,ct_mark=7,actions=output:3",
    "table=1,priority=8,ip,ct_state=+trk+inv,actions=output:4"
  };

  private static byte[] udp(int from, int to, int source, int destination) {
    return Udp.frame(2, 1, from, to, source, destination, new byte[4]);
  }

  static byte[] tcp(int from, int to, int ports, int number, int acknowledged, int flags) {
    byte[] frame = Udp.frame(2, 1, from, to, ports >>> 16, ports & 0xffff, new byte[12]);
    BigEndian.put8(frame, 23, Ipv4.PROTOCOL_TCP);
    BigEndian.put32(frame, PORTS + 4, number);
    BigEndian.put32(frame, PORTS + 8, acknowledged);
    BigEndian.put16(frame, PORTS + 12, 0x5000 | flags);
    BigEndian.put16(frame, PORTS + 14, 1000);
    Ipv4.fillChecksum(frame, IP);
    Tcp.fillChecksum(frame, IP, PORTS);
    return frame;
  }

  @Test
  void onlyAnswersComeBack() {
    RecordingSwitch s1 = RecordingSwitch.with(FIREWALL);
    assertThat(s1.send(2, udp(SERVER, CLIENT, 53, 999))).isEmpty();
    assertThat(s1.send(1, udp(CLIENT, SERVER, 999, 53))).containsOnlyKeys(2);
    assertThat(s1.send(1, udp(CLIENT, SERVER, 999, 53))).as("still new").containsOnlyKeys(2);
    assertThat(s1.send(2, udp(SERVER, CLIENT, 53, 999))).containsOnlyKeys(3);
    assertThat(s1.send(1, udp(CLIENT, SERVER, 999, 53))).containsOnlyKeys(3);
    assertThat(s1.send(2, udp(SERVER, CLIENT, 53, 998))).isEmpty();
    assertThat(s1.send(2, udp(SERVER, CLIENT, 53, 999), 31 * SECOND)).as("over").isEmpty();
  }

  @Test
  void aTcpConnectionIsFollowedFromItsOpeningToItsEnd() {
    RecordingSwitch s1 = RecordingSwitch.with(FIREWALL);
    int there = 999 << 16 | 80;
    int back = 80 << 16 | 999;
    assertThat(s1.send(2, tcp(SERVER, CLIENT, back, 500, 101, SYN | ACK))).containsOnlyKeys(4);
    assertThat(s1.send(1, tcp(CLIENT, SERVER, there, 100, 0, SYN))).containsOnlyKeys(2);
    assertThat(s1.send(2, tcp(SERVER, CLIENT, back, 500, 101, SYN | ACK))).containsOnlyKeys(3);
    assertThat(s1.send(1, tcp(CLIENT, SERVER, there, 101, 501, ACK))).containsOnlyKeys(3);
    assertThat(s1.send(1, tcp(CLIENT, SERVER, there, 900_000, 501, ACK | FIN)))
        .as("outside the window")
        .containsOnlyKeys(4);
    assertThat(s1.send(1, tcp(CLIENT, SERVER, there, 101, 501, SYN | FIN))).containsOnlyKeys(4);
    assertThat(s1.send(2, tcp(SERVER, CLIENT, back, 501, 101, ACK), 3600 * SECOND))
        .as("an hour later")
        .containsOnlyKeys(3);
  }

  @Test
  void anEchoIsAnsweredOnce() {
    RecordingSwitch s1 = RecordingSwitch.with(FIREWALL);
    byte[] request = Icmp.echoRequest(2, 1, CLIENT, SERVER, 5, 6, new byte[4]);
    byte[] reply = Icmp.echoReply(request, IP, PORTS);
    assertThat(s1.send(2, reply)).as("of nothing").containsOnlyKeys(4);
    assertThat(s1.send(1, request)).containsOnlyKeys(2);
    assertThat(s1.send(2, reply)).containsOnlyKeys(3);
  }

  @Test
  void aDamagedPacketIsInvalid() {
    RecordingSwitch s1 = RecordingSwitch.with(FIREWALL);
    byte[] damaged = udp(CLIENT, SERVER, 999, 53);
    damaged[44] ^= 1;
    assertThat(s1.send(1, damaged)).containsOnlyKeys(4);
  }

  @Test
  void sendersGetAnotherAddressAndAnswersFindThem() {
    RecordingSwitch s1 =
        RecordingSwitch.with(
            "in_port=1,ip,actions=ct(commit,zone=3,nat(src=10.0.0.9:2000-2001)),output:2",
            "in_port=2,ip,actions=ct(zone=3,nat,table=1)",
            "table=1,ip,ct_state=+dnat+rpl,ct_nw_src=10.0.0.1,ct_nw_proto=17,ct_tp_src=999,"
                + "actions=output:1");
    byte[] first = only(s1.send(1, udp(CLIENT, SERVER, 999, 53)), 2);
    byte[] second = only(s1.send(1, udp(CLIENT, SERVER, 998, 53)), 2);
    for (byte[] out : List.of(first, second)) {
      assertThat(Ipv4.source(out, IP)).isEqualTo(Ipv4Address.parse("10.0.0.9"));
      assertThat(Ipv4.checksumVerifies(out, IP) && Udp.isIntact(out, IP, PORTS)).isTrue();
    }
    assertThat(Udp.sourcePort(first, PORTS)).isNotEqualTo(Udp.sourcePort(second, PORTS));
    assertThat(s1.send(1, udp(CLIENT, SERVER, 997, 53))).as("no port is free").containsOnlyKeys(2);
    byte[] answer = udp(SERVER, Ipv4Address.parse("10.0.0.9"), 53, Udp.sourcePort(first, PORTS));
    byte[] back = only(s1.send(2, answer), 1);
    assertThat(Ipv4.destination(back, IP)).isEqualTo(CLIENT);
    assertThat(Udp.destinationPort(back, PORTS)).isEqualTo(999);
  }

  @Test
  void aServiceIsReachedByAnotherAddress() {
    RecordingSwitch s1 =
        RecordingSwitch.with(
            "in_port=1,ip,actions=ct(commit,nat(dst=10.0.0.2:8053),table=1)",
            "in_port=2,ip,actions=ct(nat,table=1)",
            "table=1,ip,nw_dst=10.0.0.2,udp,tp_dst=8053,ct_state=+dnat,actions=output:2",
            "table=1,ip,nw_src=10.0.0.8,ct_state=+snat+est,actions=output:1");
    int service = Ipv4Address.parse("10.0.0.8");
    assertThat(s1.send(1, udp(CLIENT, service, 999, 53))).containsOnlyKeys(2);
    byte[] back = only(s1.send(2, udp(SERVER, CLIENT, 8053, 999)), 1);
    assertThat(Udp.sourcePort(back, PORTS)).isEqualTo(53);
    assertThat(Udp.isIntact(back, IP, PORTS)).isTrue();
  }

  @Test
  void aFlushedZoneTranslatesAnewAndOtherZonesKeepTheirConnections() {
    RecordingSwitch s1 =
        RecordingSwitch.with(
            "in_port=1,ip,actions=ct(commit,zone=1,nat(dst=10.0.0.2)),output:3",
            "in_port=2,ip,actions=ct(commit,zone=2,nat(dst=10.0.0.2)),output:3");
    byte[] stream = udp(CLIENT, Ipv4Address.parse("10.0.0.8"), 999, 53);
    for (int port = 1; port <= 2; port++) {
      s1.send(port, stream);
      String moved =
          "in_port=%d,ip,actions=ct(commit,zone=%<d,nat(dst=10.0.0.3)),3".formatted(port);
      s1.pipeline.add(FlowSyntax.flow(moved, Names.NONE), 0);
    }
    s1.pipeline.flushConnections(1);
    assertThat(Ipv4.destination(only(s1.send(1, stream), 3), IP)).isEqualTo(SERVER + 1);
    assertThat(Ipv4.destination(only(s1.send(2, stream), 3), IP)).isEqualTo(SERVER);
  }

  @Test
  void aFinShortensALearnedEntryAndLearningItAgainDoesNotUndoThat() {
    RecordingSwitch s1 =
        RecordingSwitch.with(
            "in_port=1,actions=learn(table=1,idle_timeout=60,fin_idle_timeout=2,eth_src)",
            "in_port=2,actions=resubmit(,1)");
    s1.send(1, tcp(CLIENT, SERVER, 1, 1, 1, FIN));
    s1.send(2, tcp(SERVER, CLIENT, 1, 1, 1, ACK));
    s1.send(2, udp(SERVER, CLIENT, 1, 1));
    assertThat(s1.pipeline.nextExpiryNs()).isEqualTo(60 * SECOND);
    s1.send(2, tcp(SERVER, CLIENT, 1, 1, 1, FIN | ACK));
    s1.send(1, tcp(CLIENT, SERVER, 1, 1, 1, ACK));
    assertThat(s1.pipeline.nextExpiryNs()).isEqualTo(2 * SECOND);
  }

  @Tag("real")
  @ParameterizedTest
  @ValueSource(strings = {"src=10.0.0.9:2000", "dst=10.0.0.8:8053"})
  void anErrorIsTranslatedAsByOpenVSwitch(String nat, @TempDir Path directory) throws IOException {
    String[] flows = {
      "in_port=1,udp,actions=ct(commit,nat(" + nat + ")),output:2",
      "in_port=2,ip,actions=ct(nat,table=1)",
      "table=1,ip,ct_state=+trk+rel+rpl,actions=output:1",
      "table=1,ip,ct_state=+trk+inv,actions=output:4"
    };
    RecordingSwitch ours = RecordingSwitch.with(flows);
    try (OvsBridge real = OvsBridge.start(directory)) {
      real.load(List.of(), List.of(flows));
      byte[] request = udp(CLIENT, SERVER, 999, 53);
      byte[] sent = only(ours.send(1, request), 2);
      assertThat(only(real.send(1, request), 2)).isEqualTo(sent);
      byte[] error = Icmp.routerError(sent, IP, SERVER + 5, Icmp.TIME_EXCEEDED, 0);
      assertThat(ours.send(2, error)).containsOnlyKeys(1).isEqualTo(real.send(2, error));
      byte[] stray = Icmp.portUnreachable(udp(CLIENT, SERVER, 998, 53), IP);
      assertThat(ours.send(2, stray)).containsOnlyKeys(4).isEqualTo(real.send(2, stray));
    }
  }

  private static byte[] only(Map<Integer, List<String>> out, int port) {
    return HexFormat.of()
        .parseHex(assertThat(out.getOrDefault(port, List.of())).singleElement().actual());
  }
}
