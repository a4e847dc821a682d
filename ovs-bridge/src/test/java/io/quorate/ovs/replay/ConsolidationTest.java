package io.quorate.ovs.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Icmp;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.packet.Udp;
import io.quorate.fabric.plan.Addressing;
import io.quorate.fabric.switchprogram.PaxosFrame;
import io.quorate.fabric.switchprogram.ProgramCounters.Reason;
import io.quorate.fabric.switchprogram.Registers;
import io.quorate.fabric.switchprogram.SessionId;
import io.quorate.ovs.replay.FormerSwitch.Ran;
import io.quorate.paxos.Value;
import io.quorate.paxos.message.Envelope;
import io.quorate.paxos.message.Message;
import java.util.Arrays;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.pcap4j.packet.EthernetPacket;
import org.pcap4j.packet.IpV4Packet;
import org.pcap4j.packet.UdpPacket;

/**
 * An answer on its way from a service host's switch to the client: wrapped, numbered, one let out.
 */
class ConsolidationTest {

  private static final int IP = Ethernet.HEADER_BYTES;

  private FormerSwitch s1 = new FormerSwitch("S1");
  private FormerSwitch s2 = new FormerSwitch("S2");
  private final FormerSwitch wan = new FormerSwitch("WAN0");

  private static byte[] reply(FormerSwitch at, String host, String client, String text) {
    Ran ran = at.onReply(at.answer(host, client, text));
    assertThat(ran.goesOn()).isTrue();
    return ran.frame();
  }

  private static boolean leaves(FormerSwitch at, String host, String text) {
    return at.onReply(at.answer(host, "c1", text)).goesOn();
  }

  private byte[] h1Says(String text) {
    return reply(s1, "h1", "c1", text);
  }

  private byte[] h4Says(String text) {
    return reply(s2, "h4", "c1", text);
  }

  private FormerSwitch edgeWhereSoManyAgree(int hosts) {
    Fabric fabric = FormerSwitch.agreeing(hosts);
    s1 = new FormerSwitch(fabric, "S1");
    s2 = new FormerSwitch(fabric, "S2");
    return new FormerSwitch(fabric, "WAN0");
  }

  private boolean passesOn(FormerSwitch edge, byte[] reply) {
    return edge.consolidate(reply).goesOn();
  }

  @Test
  void anAnswerTravelsAsReplyToTheClientsEdge() {
    byte[] frame = h1Says("c1.0 1 ok");

    assertThat(Ethernet.destination(frame)).isEqualTo(wan.host("c1").mac());
    assertThat(Ethernet.source(frame)).isEqualTo(Addressing.ofNode(1, 1));
    Value value = ((Message.Reply) FormerSwitch.message(frame)).result();
    assertThat(SessionId.ipv4(value.session())).isEqualTo(wan.host("c1").ipv4());
    assertThat(SessionId.low(value.session())).isEqualTo(40_000);
    assertThat(Ipv4.source(value.bytes(), 0)).isEqualTo(wan.service().ipv4());
  }

  @Test
  void theClientGetsAnOrdinaryPacketFromTheServiceAddress() throws Exception {
    Ran out = wan.consolidate(h4Says("c1.0 1 ok v"));

    assertThat(out.goesOn()).isTrue();
    byte[] frame = out.frame();
    assertThat(Ethernet.destination(frame)).isEqualTo(wan.host("c1").mac());
    assertThat(Ethernet.source(frame)).isEqualTo(wan.service().mac());
    assertThat(Ipv4.source(frame, IP)).isEqualTo(wan.service().ipv4());
    assertThat(Ipv4.destination(frame, IP)).isEqualTo(wan.host("c1").ipv4());
    assertThat(Udp.sourcePort(frame, Udp.at(frame))).isEqualTo(7000);
    assertThat(Udp.destinationPort(frame, Udp.at(frame))).isEqualTo(40_000);
    assertThat(FormerSwitch.payload(frame)).isEqualTo("c1.0 1 ok v");
    IpV4Packet ip = EthernetPacket.newPacket(frame, 0, frame.length).get(IpV4Packet.class);
    assertThat(ip.getHeader().hasValidChecksum(false)).isTrue();
    assertThat(
            ip.get(UdpPacket.class)
                .hasValidChecksum(ip.getHeader().getSrcAddr(), ip.getHeader().getDstAddr(), false))
        .isTrue();
  }

  @Test
  void theFirstAnswerIsPassedOnAndThoseOfOtherHostsAreNot() {
    assertThat(passesOn(wan, h4Says("ok"))).isTrue();
    assertThat(passesOn(wan, h1Says("ok"))).isFalse();
    assertThat(leaves(s1, "h2", "ok")).isFalse();
    assertThat(wan.count(Reason.REPEATED_REPLY)).isOne();
    assertThat(s1.count(Reason.REPEATED_REPLY)).isOne();
  }

  @Test
  void equalAnswersToTwoRequestsAreTwoAnswersWhicheverHostOfASwitchIsFirst() {
    assertThat(passesOn(wan, h1Says("ok"))).isTrue();
    assertThat(leaves(s1, "h2", "ok")).isFalse();
    assertThat(passesOn(wan, reply(s1, "h2", "c1", "ok"))).isTrue();
    assertThat(leaves(s1, "h1", "ok")).isFalse();
    assertThat(passesOn(wan, h4Says("ok"))).isFalse();
    assertThat(passesOn(wan, h4Says("ok"))).isFalse();
  }

  @Test
  void anAnswerPassesThoughItsHostHasLostTheOneBefore() {
    assertThat(passesOn(wan, h1Says("first"))).isTrue();
    assertThat(passesOn(wan, reply(s1, "h2", "c1", "second"))).isTrue();
  }

  /** As a switch of e45452b7 does, and one of a fabric in which two hosts must agree. */
  @Test
  void aSwitchThatSendsTheAnswersOfAllItsHostsCanBeBesideOneThatMerges() {
    FormerSwitch sendsAll = new FormerSwitch(FormerSwitch.agreeing(2), "S2");

    assertThat(passesOn(wan, reply(sendsAll, "h4", "c1", "ok"))).isTrue();
    assertThat(passesOn(wan, reply(sendsAll, "h5", "c1", "ok"))).isFalse();
    assertThat(passesOn(wan, h1Says("ok"))).isFalse();
    assertThat(passesOn(wan, reply(s1, "h1", "c1", "ok"))).isTrue();
    assertThat(passesOn(wan, reply(sendsAll, "h6", "c1", "ok"))).isFalse();
  }

  @Test
  void aSwitchThatStartsAgainSendsNoAnswerThatItMayHaveSent() {
    Fabric fabric = FormerSwitch.agreeing(1);
    Registers kept = FormerSwitch.asked(2, fabric);
    assertThat(leaves(new FormerSwitch(fabric, "S1", kept), "h1", "ok")).isTrue();

    FormerSwitch again = new FormerSwitch(fabric, "S1", kept);

    assertThat(leaves(again, "h2", "ok")).isFalse();
    assertThat(leaves(again, "h2", "news")).isTrue();
  }

  @Test
  void anAnswerWithoutUdpChecksumIsTheSameAnswer() {
    byte[] unchecked = s1.answer("h1", "c1", "ok");
    int checksum = Udp.at(unchecked) + 6;
    unchecked[checksum] = 0;
    unchecked[checksum + 1] = 0;

    assertThat(passesOn(wan, s1.onReply(unchecked).frame())).isTrue();
    assertThat(passesOn(wan, h4Says("ok"))).isFalse();
  }

  @Test
  void aCopyMadeByTheNetworkIsNotPassedOn() {
    byte[] reply = h1Says("ok");

    assertThat(passesOn(wan, reply)).isTrue();
    assertThat(passesOn(wan, reply)).isFalse();
  }

  @Test
  void equalAnswersToTwoRequestsAreTwoAnswers() {
    assertThat(passesOn(wan, h1Says("ok"))).isTrue();
    assertThat(passesOn(wan, h1Says("ok"))).isTrue();
    assertThat(passesOn(wan, h4Says("ok"))).isFalse();
    assertThat(passesOn(wan, h4Says("ok"))).isFalse();
    assertThat(passesOn(wan, h4Says("ok"))).isTrue();
  }

  @Test
  void equalAnswersToTwoClientsAreTwoAnswers() {
    assertThat(passesOn(wan, reply(s1, "h1", "c1", "ok"))).isTrue();
    assertThat(passesOn(wan, reply(s1, "h1", "c2", "ok"))).isTrue();
  }

  @Test
  void whereTwoMustAgreeTheSecondEqualAnswerIsPassedOn() {
    FormerSwitch edge = edgeWhereSoManyAgree(2);

    assertThat(passesOn(edge, h1Says("ok"))).isFalse();
    assertThat(passesOn(edge, h1Says("ok"))).as("one host is one witness").isFalse();
    assertThat(passesOn(edge, h4Says("different"))).isFalse();
    assertThat(passesOn(edge, h4Says("ok"))).isTrue();
    assertThat(passesOn(edge, reply(s1, "h2", "c1", "ok"))).isFalse();
  }

  @Test
  void whereThreeMustAgreeTheThirdEqualAnswerIsPassedOn() {
    FormerSwitch edge = edgeWhereSoManyAgree(3);

    assertThat(passesOn(edge, h1Says("ok"))).isFalse();
    assertThat(passesOn(edge, h4Says("ok"))).isFalse();
    assertThat(passesOn(edge, reply(s1, "h2", "c1", "ok"))).isTrue();
    assertThat(passesOn(edge, reply(s1, "h3", "c1", "ok"))).isFalse();
  }

  @Tag("slow")
  @Test
  void aHostThatFellFarBehindIsNotPassedOnBeforeItHasCaughtUp() {
    for (int i = 0; i <= ReplyLedger.LAG_MAX; i++) {
      assertThat(passesOn(wan, h1Says("answer " + i))).isTrue();
    }

    assertThat(passesOn(wan, h4Says("answer 0"))).isFalse();
    assertThat(wan.count(Reason.LATE_REPLY)).isEqualTo(1);
    for (int i = 1; i <= ReplyLedger.LAG_MAX; i++) {
      assertThat(passesOn(wan, h4Says("answer " + i))).isFalse();
    }
    assertThat(passesOn(wan, h4Says("news"))).isTrue();
    assertThat(passesOn(wan, h1Says("news"))).isFalse();
  }

  /** Else its numbers would run ahead, and all others would seem to be far behind. */
  @Test
  void aHostThatSaysMoreThanItWasAskedIsNotHeard() {
    Fabric fabric = FormerSwitch.agreeing(1);
    Registers askedTwice = FormerSwitch.asked(2, fabric);
    FormerSwitch chatty = new FormerSwitch(fabric, "S1", askedTwice);

    assertThat(passesOn(wan, reply(chatty, "h1", "c1", "one"))).isTrue();
    assertThat(passesOn(wan, reply(chatty, "h1", "c1", "two"))).isTrue();
    byte[] noise = chatty.answer("h1", "c1", "noise");
    assertThat(chatty.onReply(noise).goesOn()).isFalse();
    assertThat(chatty.count(Reason.BAD_REPLY)).isEqualTo(1);
  }

  /** What runs an edge's programs was stopped, and its memory of answers with it. */
  @Test
  void anEdgeThatStartsAgainPassesNothingOnThatItMayHavePassedOn() {
    Fabric fabric = FormerSwitch.agreeing(1);
    Registers kept = FormerSwitch.asked(0, fabric);
    assertThat(passesOn(new FormerSwitch(fabric, "WAN0", kept), h1Says("ok"))).isTrue();

    FormerSwitch again = new FormerSwitch(fabric, "WAN0", kept);

    assertThat(passesOn(again, h4Says("ok"))).isFalse();
    assertThat(passesOn(again, h4Says("news"))).isTrue();
  }

  /** One wrong bit in the Ethernet destination takes a reply to another client's switch. */
  @Test
  void anAnswerForAClientOfAnotherEdgeIsNotPassedOn() {
    FormerSwitch elsewhere = new FormerSwitch("S3");

    assertThat(passesOn(elsewhere, h1Says("ok"))).isFalse();
    assertThat(elsewhere.count(Reason.BAD_REPLY)).isEqualTo(1);
  }

  // ---------------------------------------------------------------- what is no answer

  private void assertRefused(byte[] frame) {
    assertThat(s1.onReply(frame).goesOn()).isFalse();
    assertThat(s1.count(Reason.BAD_REPLY)).isEqualTo(1);
  }

  @Test
  void aDamagedAnswerIsNotWrapped() {
    byte[] frame = s1.answer("h1", "c1", "ok");
    frame[frame.length - 1] ^= 1;
    assertRefused(frame);
  }

  @Test
  void anAnswerToAServiceHostIsNotWrapped() {
    byte[] frame = s1.answer("h1", "c1", "ok");
    Ipv4.setDestination(frame, IP, s1.host("h2").ipv4());
    assertRefused(frame);
  }

  @Test
  void aClientIsNoServiceHost() {
    byte[] frame = s1.answer("h1", "c1", "ok");
    Ipv4.setSource(frame, IP, s1.host("c2").ipv4());
    assertRefused(frame);
  }

  @Test
  void aLongAnswerIsNotWrapped() {
    assertRefused(s1.answer("h1", "c1", "x".repeat(FormerSwitch.VALUE_BYTES_MAX - 27)));
  }

  @Test
  void icmpIsNoAnswer() {
    assertRefused(Icmp.portUnreachable(s1.answer("h1", "c1", "ok"), IP));
  }

  @Test
  void aReplyThatHoldsNoPacketForAClientIsNotPassedOn() {
    long c1 = SessionId.ofPacket(wan.host("c1").ipv4(), 40_000);
    byte[] packet = new byte[40];
    long unknownHost = 9L << OnReply.NUMBER_BITS | 1;
    byte[] real = s1.answer("h1", "c1", "ok");
    byte[] inside = Arrays.copyOfRange(real, IP, real.length);
    long unknownClient = SessionId.ofPacket(0x0a0000fe, 40_000);

    for (Value bad :
        new Value[] {
          Value.of(c1, 1, packet),
          Value.of(c1, 2, new byte[0]),
          Value.of(c1, unknownHost, inside),
          Value.of(unknownClient, 3, inside)
        }) {
      Envelope envelope = new Envelope(1, 1, 1, new Message.Reply(bad));
      assertThat(passesOn(wan, PaxosFrame.of(wan.host("c1").mac(), 0, envelope))).isFalse();
    }
    assertThat(wan.count(Reason.BAD_REPLY)).isEqualTo(4);
  }
}
