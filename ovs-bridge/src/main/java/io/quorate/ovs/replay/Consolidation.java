package io.quorate.ovs.replay;

import io.quorate.fabric.Host;
import io.quorate.fabric.flow.Verdict;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Frame;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.packet.Udp;
import io.quorate.fabric.switchprogram.Directory;
import io.quorate.fabric.switchprogram.PaxosFrame;
import io.quorate.fabric.switchprogram.ProgramCounters;
import io.quorate.fabric.switchprogram.ProgramCounters.Reason;
import io.quorate.fabric.switchprogram.Registers;
import io.quorate.fabric.switchprogram.SessionId;
import io.quorate.paxos.Value;
import io.quorate.paxos.message.Message;
import io.quorate.paxos.wire.Decoded;

/**
 * Runs at the client's edge switch. Of the service hosts' replies, it unwraps one and forwards it
 * to the client as an ordinary packet from the service address.
 */
final class Consolidation {

  private final Directory directory;
  private final String switchName;
  private final ProgramCounters counters;
  private final Registers registers;
  private final ReplyLedger ledger;

  /**
   * @param registers hold the highest reply number seen before a restart
   */
  Consolidation(
      Directory directory, String switchName, ProgramCounters counters, Registers registers) {
    this.directory = directory;
    this.switchName = switchName;
    this.counters = counters;
    this.registers = registers;
    this.ledger =
        new ReplyLedger(
            directory.serviceHosts().size(),
            directory.fabric().service().agree(),
            registers.get(FormerRegisters.ANSWERED));
  }

  Verdict run(Frame frame) {
    switch (PaxosFrame.read(frame.bytes())) {
      case Decoded.Malformed malformed -> counters.count(Reason.MALFORMED_FRAME);
      case Decoded.Frame read -> {
        if (read.envelope().message() instanceof Message.Reply reply) {
          return consolidate(frame, reply.result());
        }
        counters.count(Reason.WRONG_PROGRAM);
      }
    }
    return Verdict.STOP;
  }

  private Verdict consolidate(Frame frame, Value reply) {
    int number = (int) (reply.sequence() >>> OnReply.NUMBER_BITS);
    byte[] packet = reply.bytes();
    Host client = directory.client(SessionId.ipv4(reply.session()));
    // No checksum covers the Ethernet destination, so a corrupted frame may be misrouted here.
    if (client == null || !client.attachedTo().equals(switchName)) {
      return drop(Reason.BAD_REPLY);
    }
    if (number >= directory.serviceHosts().size() || !Ipv4.isValid(packet, 0)) {
      return drop(Reason.BAD_REPLY);
    }
    int udp = Ipv4.payloadAt(packet, 0);
    if (Ipv4.protocol(packet, 0) != Ipv4.PROTOCOL_UDP || packet.length - udp < Udp.BYTES) {
      return drop(Reason.BAD_REPLY);
    }
    long count = reply.sequence() & ((1L << OnReply.NUMBER_BITS) - 1);
    registers.set(
        FormerRegisters.ANSWERED, Math.max(count, registers.get(FormerRegisters.ANSWERED)));
    // Compare only payloads: equal replies may differ in the optional UDP checksum (RFC 768).
    int payload = udp + Udp.BYTES;
    return switch (ledger.add(number, count, reply.session(), packet, payload, packet.length)) {
      case PASS_ON -> {
        frame.replace(unwrap(packet, client));
        yield Verdict.GO_ON;
      }
      case HOLD, REPEATED -> drop(Reason.REPEATED_REPLY);
      case LATE -> drop(Reason.LATE_REPLY);
    };
  }

  private byte[] unwrap(byte[] packet, Host client) {
    byte[] frame = new byte[Ethernet.HEADER_BYTES + packet.length];
    Ethernet.putHeader(frame, client.mac(), directory.fabric().service().mac(), Ethernet.TYPE_IPV4);
    System.arraycopy(packet, 0, frame, Ethernet.HEADER_BYTES, packet.length);
    return frame;
  }

  private Verdict drop(Reason reason) {
    counters.count(reason);
    return Verdict.STOP;
  }
}
