package io.quorate.fabric.switchprogram;

import static io.quorate.fabric.switchprogram.LoneSwitch.payload;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.packet.BigEndian;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Icmp;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.packet.Udp;
import io.quorate.fabric.plan.Addressing;
import io.quorate.fabric.plan.Programs;
import io.quorate.fabric.switchprogram.LoneSwitch.Ran;
import io.quorate.fabric.switchprogram.ProgramCounters.Reason;
import io.quorate.hosts.log.RequestPiece;
import io.quorate.hosts.site.Payloads;
import io.quorate.hosts.step.Step;
import io.quorate.paxos.Value;
import io.quorate.paxos.message.Message;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.pcap4j.packet.EthernetPacket;
import org.pcap4j.packet.IcmpV4CommonPacket;
import org.pcap4j.packet.IcmpV4DestinationUnreachablePacket;
import org.pcap4j.packet.IcmpV4EchoReplyPacket;
import org.pcap4j.packet.IpV4Packet;

/** A client's packet at the edge: stamped and wrapped, or refused so that its stack understands. */
class IngressTest {

  private static final int IP = Ethernet.HEADER_BYTES;

  private final LoneSwitch wan = LoneSwitch.of("wan-three", "WAN0");

  private Ran ingress(byte[] frame) {
    return wan.run(Programs.INGRESS, frame);
  }

  private static Value wrapped(Ran ran) {
    assertThat(ran.goesOn()).isTrue();
    return ((Message.Client) ran.message()).value();
  }

  @Test
  void aPacketIsWrappedWholeForWhoeverLeads() {
    byte[] packet = wan.request("c1", 0, "c1.0 1 get k");

    Ran ran = ingress(packet);

    assertThat(wrapped(ran).bytes()).isEqualTo(Arrays.copyOfRange(packet, IP, packet.length));
    assertThat(Ethernet.destination(ran.frame())).isEqualTo(Addressing.ofLeader(1));
    assertThat(Ethernet.source(ran.frame())).isEqualTo(wan.service().mac());
    assertThat(wan.submitted).containsExactly(wrapped(ran));
    assertThat(wan.programs.stamped()).isEqualTo(1);
  }

  @Test
  void ethernetPaddingIsNotOrdered() {
    byte[] packet = wan.request("c1", 0, "c1.0 1 get k");

    Value padded = wrapped(ingress(Arrays.copyOf(packet, packet.length + 20)));

    assertThat(padded.bytes()).isEqualTo(Arrays.copyOfRange(packet, IP, packet.length));
  }

  @Test
  void theSessionIsTheClientsAddressAndPort() {
    Value first = wrapped(ingress(wan.request("c2", 40_001, 1, "x")));

    assertThat(SessionId.ipv4(first.session())).isEqualTo(wan.host("c2").ipv4());
    assertThat(SessionId.low(first.session())).isEqualTo(40_001);
  }

  @Test
  void eachPacketOfASessionGetsTheNextSequence() {
    Value one = wrapped(ingress(wan.request("c1", 1, "a")));
    Value other = wrapped(ingress(wan.request("c2", 1, "b")));
    Value two = wrapped(ingress(wan.request("c1", 2, "c")));

    assertThat(two.session()).isEqualTo(one.session()).isNotEqualTo(other.session());
    assertThat(two.sequence()).isEqualTo(one.sequence() + 1);
  }

  @Test
  void aForgottenSessionNeverRepeatsASequence() {
    Value before = wrapped(ingress(wan.request("c1", 1, "a")));
    int identification = 2;
    for (int port = 0; port < 1 << 16; port++) {
      ingress(wan.request("c2", port, identification++ & 0xffff, "x"));
    }

    Value after = wrapped(ingress(wan.request("c1", 2, "b")));

    assertThat(after.sequence()).isGreaterThan(before.sequence());
  }

  private void expire(Value packet, long horizon) {
    Message refusal =
        new Message.Refusal(
            packet.session(), packet.sequence(), Message.Refusal.Reason.EXPIRED, 1, horizon);
    assertThat(ingress(wan.from(1, refusal)).goesOn()).isFalse();
  }

  @Test
  void aSessionThatTheGroupHasForgottenGoesOnAboveTheHorizon() {
    Value one = wrapped(ingress(wan.request("c1", 1, "a")));
    expire(one, 500);
    Value two = wrapped(ingress(wan.request("c1", 2, "b")));
    expire(one, 500);
    Value three = wrapped(ingress(wan.request("c1", 3, "c")));
    Value other = wrapped(ingress(wan.request("c2", 1, "d")));

    assertThat(two.sequence()).isEqualTo(501);
    assertThat(three.sequence()).as("a copy of the refusal says nothing new").isEqualTo(502);
    assertThat(other.sequence()).as("the next new one will not be told").isGreaterThan(500);
    assertThat(wan.count(Reason.SESSION_EXPIRED)).isEqualTo(1);
  }

  @Test
  void aRetryOfAnEvictedSessionIsAboveWhatOthersHaveUsedMeanwhile() {
    expire(wrapped(ingress(wan.request("c1", 1, "a"))), 500);
    wrapped(ingress(wan.request("c2", 1, "b")));
    Value meanwhile = wrapped(ingress(wan.request("c2", 2, "c")));

    Value retry = wrapped(ingress(wan.request("c1", 2, "a")));

    assertThat(retry.sequence()).isGreaterThan(meanwhile.sequence());
  }

  @Test
  void anEdgeFarAboveTheHorizonComesDownToIt() {
    Value one = wrapped(ingress(wan.request("c1", 1, "a")));
    expire(one, 1L << 40);
    Value two = wrapped(ingress(wan.request("c1", 2, "b")));
    expire(two, 7);

    assertThat(wrapped(ingress(wan.request("c1", 3, "c"))).sequence()).isEqualTo(8);
  }

  /** Sequences of a session come from one edge only. */
  @Test
  void aPacketInTheNameOfAClientAtAnotherEdgeIsNotStamped() {
    LoneSwitch s3 = LoneSwitch.of("wan-three", "S3");

    assertThat(s3.run(Programs.INGRESS, s3.request("c1", 1, "spoofed")).goesOn()).isFalse();
    assertThat(s3.count(Reason.UNKNOWN_CLIENT)).isEqualTo(1);
  }

  // ---------------------------------------------------------------- copies

  @Test
  void whoDoesNotCountItsPacketsMaySayTheSameAgain() {
    byte[] packet = wan.request("c1", 0, "again");

    assertThat(ingress(packet).goesOn()).isTrue();
    assertThat(ingress(packet).goesOn()).isTrue();
  }

  /** As some stacks draw them: at random, but for those used last. */
  @Test
  void whoDrawsIdentificationsAtRandomIsNearlyAlwaysHeard() {
    SplittableRandom random = new SplittableRandom(5);
    int packets = 20_000;
    for (int i = 0; i < packets; i++) {
      ingress(wan.request("c1", 1 + random.nextInt(65_535), "poll"));
    }

    assertThat(wan.count(Reason.DUPLICATE_PACKET)).isLessThan(packets / 50);
  }

  @Test
  void aCopyMadeByTheNetworkIsDroppedAndCounted() {
    byte[] packet = wan.request("c1", 77, "c1.0 1 put k v");

    assertThat(ingress(packet).goesOn()).isTrue();
    assertThat(ingress(packet).goesOn()).isFalse();
    assertThat(wan.count(Reason.DUPLICATE_PACKET)).isEqualTo(1);
    assertThat(wan.submitted).hasSize(1);
  }

  @Test
  void anApplicationsOwnRetryIsANewPacket() {
    Value first = wrapped(ingress(wan.request("c1", 77, "c1.0 1 put k v")));
    Value retry = wrapped(ingress(wan.request("c1", 78, "c1.0 1 put k v")));

    assertThat(retry.sequence()).isEqualTo(first.sequence() + 1);
  }

  @Test
  void aCopyIsKnownAfterManyOtherPackets() {
    byte[] early = wan.request("c1", 1, "early");
    ingress(early);
    for (int identification = 2; identification <= RecentPackets.PACKETS_MAX; identification++) {
      ingress(wan.request("c1", identification, "x"));
    }

    assertThat(ingress(early).goesOn()).isFalse();
    assertThat(ingress(wan.request("c1", RecentPackets.PACKETS_MAX + 1, "one more")).goesOn())
        .isTrue();
    assertThat(ingress(early).goesOn()).isTrue();
  }

  @Test
  void equalIdentificationsOfTwoClientsOrTwoProcessesAreNoCopies() {
    assertThat(ingress(wan.request("c1", 40_000, 5, "same")).goesOn()).isTrue();
    assertThat(ingress(wan.request("c1", 40_001, 5, "same")).goesOn()).isTrue();
    assertThat(ingress(wan.request("c2", 40_000, 5, "same")).goesOn()).isTrue();
  }

  @Test
  void aCopyThatLostItsChecksumIsACopyAllTheSame() {
    byte[] packet = wan.request("c1", 77, "c1.0 1 put k v");
    byte[] without = packet.clone();
    Arrays.fill(without, IP + 26, IP + 28, (byte) 0);

    assertThat(ingress(packet).goesOn()).isTrue();
    assertThat(ingress(without).goesOn()).isFalse();
    assertThat(wan.count(Reason.DUPLICATE_PACKET)).isEqualTo(1);
  }

  @Test
  void theFirstPacketIsNoCopyWhateverItsFieldsAre() {
    assertThat(new RecentPackets().add(0xffff, 0xffff_ffff, 0xffff)).isTrue();
    assertThat(new RecentPackets().add(0, 0, 0)).isTrue();
  }

  @Test
  void whereFragmentationIsForbiddenTheIdentificationTellsNothing() {
    byte[] packet = wan.request("c1", 0, "c1.0 1 get k");
    Ipv4.setIdentification(packet, IP, 0, true);

    assertThat(ingress(packet).goesOn()).isTrue();
    assertThat(ingress(packet).goesOn()).isTrue();
  }

  // ---------------------------------------------------------------- refusals

  private void assertDropped(byte[] frame, Reason reason) {
    assertThat(ingress(frame).goesOn()).isFalse();
    assertThat(wan.count(reason)).as("%s", reason).isEqualTo(1);
    assertThat(wan.submitted).isEmpty();
  }

  @Test
  void aWrongHeaderChecksumIsDropped() {
    byte[] packet = wan.request("c1", 1, "x");
    packet[IP + 8] ^= 1;
    assertDropped(packet, Reason.BAD_PACKET);
    assertThat(wan.emitted).isEmpty();
  }

  @Test
  void aWrongUdpChecksumIsDropped() {
    byte[] packet = wan.request("c1", 1, "x");
    packet[packet.length - 1] ^= 1;
    assertDropped(packet, Reason.BAD_PACKET);
    assertThat(wan.emitted).isEmpty();
  }

  @Test
  void aPacketFromAnUnknownAddressIsDropped() {
    byte[] packet = wan.request("c1", 1, "x");
    Ipv4.setSource(packet, IP, 0x0a0000fe);
    assertDropped(packet, Reason.UNKNOWN_CLIENT);
  }

  @Test
  void aServiceHostIsNoClient() {
    byte[] packet = wan.request("h1", 1, "x");
    assertDropped(packet, Reason.UNKNOWN_CLIENT);
  }

  @Test
  void aFrameOfAnotherProtocolIsNoDamagedPacket() {
    byte[] frame = wan.request("c1", 1, "x");
    Ethernet.putHeader(frame, wan.service().mac(), wan.host("c1").mac(), Ethernet.TYPE_ARP);
    assertDropped(frame, Reason.NOT_IPV4);
  }

  @Test
  void aPacketThatIsCutShortIsDamaged() {
    assertDropped(Arrays.copyOf(wan.request("c1", 1, "x"), IP + 24), Reason.BAD_PACKET);
  }

  @Test
  void fragmentsAreOrderedOnceAsOnePacketEvenIfTheNetworkDoublesThemAll() {
    String text = "x".repeat(5_000);
    List<byte[]> fragments = Ipv4.fragments(wan.request("c1", 1, text), IP, 1_500);

    fragments.reversed().forEach(this::ingress);
    fragments.forEach(this::ingress);

    assertThat(orderedInPieces()).isEqualTo(text);
    assertThat(wan.count(Reason.DUPLICATE_PACKET)).isEqualTo(1);
    assertThat(wan.programs.stamped()).isEqualTo(1);
  }

  private String orderedInPieces() {
    List<RequestPiece> pieces = new ArrayList<>();
    for (Message each : wan.emittedMessages()) {
      byte[] value = ((Message.Client) each).value().bytes();
      assertThat(value.length).isLessThanOrEqualTo(LoneSwitch.VALUE_BYTES_MAX);
      pieces.add(RequestPiece.read(value));
    }
    return new String(Payloads.of(RequestPiece.join(pieces)), StandardCharsets.ISO_8859_1);
  }

  @Test
  void tcpIsRefusedWithProtocolUnreachableThatQuotesThePacket() throws Exception {
    byte[] packet = wan.request("c1", 1, "looks like TCP to IP");
    BigEndian.put8(packet, IP + 9, Ipv4.PROTOCOL_TCP);
    Ipv4.fillChecksum(packet, IP);

    assertDropped(packet, Reason.NOT_UDP);

    assertUnreachable(packet, Icmp.CODE_PROTOCOL);
  }

  @Test
  void anotherPortIsRefusedWithPortUnreachable() throws Exception {
    byte[] packet = wan.request("c1", 1, "x");
    Udp.setDestinationPort(packet, Udp.at(packet), 53);

    assertDropped(packet, Reason.NOT_UDP);

    assertUnreachable(packet, Icmp.CODE_PORT);
  }

  @Test
  void whatDoesNotFitAMessageIsOrderedInPiecesWithSequencesOfTheirOwn() {
    String fits = "x".repeat(LoneSwitch.VALUE_BYTES_MAX - 28);
    assertThat(ingress(wan.request("c1", 1, fits)).goesOn()).isTrue();

    assertThat(ingress(wan.request("c1", 2, fits + "x")).goesOn()).isFalse();

    assertThat(orderedInPieces()).isEqualTo(fits + "x");
    assertThat(wan.submitted).extracting(Value::sequence).containsExactly(1L, 2L, 3L);
  }

  /** Read by Pcap4J: back to the sender, checksums right, and the packet's beginning quoted. */
  private void assertUnreachable(byte[] packet, int code) throws Exception {
    assertThat(wan.emitted).hasSize(1);
    byte[] frame = wan.lastEmitted();
    EthernetPacket answer = EthernetPacket.newPacket(frame, 0, frame.length);
    assertThat(Ethernet.destination(frame)).isEqualTo(wan.host("c1").mac());
    assertThat(Ethernet.source(frame)).isEqualTo(wan.service().mac());
    IpV4Packet ip = answer.get(IpV4Packet.class);
    assertThat(ip.getHeader().hasValidChecksum(false)).isTrue();
    assertThat(Ipv4.source(frame, IP)).isEqualTo(wan.service().ipv4());
    assertThat(Ipv4.destination(frame, IP)).isEqualTo(wan.host("c1").ipv4());
    IcmpV4CommonPacket icmp = answer.get(IcmpV4CommonPacket.class);
    assertThat(icmp.hasValidChecksum(false)).isTrue();
    assertThat(icmp.getHeader().getCode().value().intValue()).isEqualTo(code);
    byte[] quote = answer.get(IcmpV4DestinationUnreachablePacket.class).getPayload().getRawData();
    assertThat(quote).isEqualTo(Arrays.copyOfRange(packet, IP, IP + 28));
  }

  // ---------------------------------------------------------------- under the log's clock

  @Test
  void withAWallClockAPacketToAnyPortIsOrderedWithTheTimeBehindIt() {
    wan.programs.useWallClock(() -> 0x0102030405060708L);
    wan.programs.forget();
    byte[] packet = wan.request("c1", 0, "x");
    Udp.setDestinationPort(packet, Udp.at(packet), 53);

    byte[] value = wrapped(ingress(Arrays.copyOf(packet, packet.length + 20))).bytes();

    assertThat(value).hasSize(packet.length - IP + 8).endsWith(1, 2, 3, 4, 5, 6, 7, 8);
    assertThat(Payloads.of(value)).containsExactly('x');
  }

  @Test
  void withAWallClockARequestMustFitAStep() {
    wan.programs.useWallClock(() -> 1);
    String fits = "x".repeat(Step.PAYLOAD_BYTES_MAX);
    assertDropped(wan.request("c1", 1, fits + "x"), Reason.PACKET_TOO_LONG);

    ingress(wan.request("c1", 2, fits));

    assertThat(orderedInPieces()).isEqualTo(fits);
  }

  @Test
  void withAWallClockAClientsIcmpErrorIsNoDamagedPacket() {
    wan.programs.useWallClock(() -> 1);

    assertDropped(icmpError(), Reason.CLIENT_GONE);
  }

  private byte[] icmpError() {
    byte[] error = Icmp.unreachable(wan.request("c1", 1, "x"), IP, Icmp.CODE_PORT, 0);
    Ipv4.setSource(error, IP, wan.host("c1").ipv4());
    Ipv4.setDestination(error, IP, wan.service().ipv4());
    return error;
  }

  // ---------------------------------------------------------------- ping

  private byte[] echoRequest() {
    return Icmp.echoRequest(
        wan.service().mac(),
        wan.host("c1").mac(),
        wan.host("c1").ipv4(),
        wan.service().ipv4(),
        7,
        8,
        new byte[] {1, 2, 3});
  }

  @Test
  void theServiceAddressAnswersPings() throws Exception {
    assertThat(ingress(echoRequest()).goesOn()).isFalse();

    byte[] frame = wan.lastEmitted();
    EthernetPacket answer = EthernetPacket.newPacket(frame, 0, frame.length);
    assertThat(Ethernet.destination(frame)).isEqualTo(wan.host("c1").mac());
    assertThat(Ethernet.source(frame)).isEqualTo(wan.service().mac());
    assertThat(Ipv4.source(frame, IP)).isEqualTo(wan.service().ipv4());
    assertThat(answer.get(IcmpV4CommonPacket.class).hasValidChecksum(false)).isTrue();
    IcmpV4EchoReplyPacket echo = answer.get(IcmpV4EchoReplyPacket.class);
    assertThat(echo.getHeader().getIdentifierAsInt()).isEqualTo(7);
    assertThat(echo.getHeader().getSequenceNumberAsInt()).isEqualTo(8);
    assertThat(echo.getPayload().getRawData()).containsExactly(1, 2, 3);
  }

  @ParameterizedTest
  @ValueSource(ints = {Icmp.DESTINATION_UNREACHABLE, Icmp.TIME_EXCEEDED})
  void anIcmpErrorIsNoLossAndIsNeverAnsweredWithAnother(int type) {
    byte[] error = icmpError();
    Icmp.setType(error, Icmp.at(error), type);

    assertDropped(error, Reason.CLIENT_GONE);
    assertThat(wan.programs.counters().nonZero().keySet()).noneMatch(Reason::isLoss);
    assertThat(wan.emitted).isEmpty();
  }

  @Test
  void aDamagedIcmpErrorIsDamaged() {
    wan.programs.useWallClock(() -> 1);
    byte[] error = icmpError();
    error[error.length - 1] ^= 1;

    assertDropped(error, Reason.BAD_PACKET);
  }

  @Test
  void anIcmpMessageThatIsNeitherAPingNorAnErrorIsNotAnswered() {
    byte[] reply = echoRequest();
    Icmp.setType(reply, Icmp.at(reply), Icmp.ECHO_REPLY);

    assertDropped(reply, Reason.NOT_UDP);
    assertThat(wan.emitted).isEmpty();
  }

  @Test
  void aDamagedPingIsNotAnswered() {
    byte[] ping = echoRequest();
    ping[ping.length - 1] ^= 1;

    assertDropped(ping, Reason.BAD_PACKET);
    assertThat(wan.emitted).isEmpty();
  }

  @Test
  void theWrappedPacketIsWhatTheClientSent() {
    byte[] inside = wrapped(ingress(wan.request("c1", 9, "c1.0 1 get k"))).bytes();
    byte[] frame = new byte[IP + inside.length];
    Ethernet.putHeader(frame, 0, 0, Ethernet.TYPE_IPV4);
    System.arraycopy(inside, 0, frame, IP, inside.length);

    assertThat(payload(frame)).isEqualTo("c1.0 1 get k");
    assertThat(Udp.isIntact(frame, IP, Udp.at(frame))).isTrue();
  }
}
