package io.quorate.ovs.replay;

import io.quorate.fabric.Host;
import io.quorate.fabric.flow.Verdict;
import io.quorate.fabric.packet.Frame;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.packet.Udp;
import io.quorate.fabric.plan.Addressing;
import io.quorate.fabric.switchprogram.Directory;
import io.quorate.fabric.switchprogram.PaxosFrame;
import io.quorate.fabric.switchprogram.ProgramCounters;
import io.quorate.fabric.switchprogram.ProgramCounters.Reason;
import io.quorate.fabric.switchprogram.SessionId;
import io.quorate.paxos.Value;
import io.quorate.paxos.message.Envelope;
import io.quorate.paxos.message.Message;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Wraps a service host's reply in a REPLY message for the client's edge switch, with the service
 * address as its source. Replies are numbered per host and edge, so that the edge can detect
 * duplicates and lagging hosts.
 */
final class OnReply {

  /**
   * The low bits of a REPLY's sequence hold the reply number; the high bits hold the host index.
   */
  static final int NUMBER_BITS = 48;

  private final Directory directory;
  private final ProgramCounters counters;
  private final @Nullable PacketDelivery delivery;
  private final int node;
  private final int valueBytesMax;

  private final AnswerNumbers numbers;
  private final @Nullable LocalReplies local;

  /**
   * @param local merges the local hosts' replies; null if the edge needs each of them
   * @param delivery knows which local hosts were given up
   * @param node Paxos node id of this switch
   * @param valueBytesMax longest packet, IPv4 header included, that a message can carry
   */
  OnReply(
      Directory directory,
      ProgramCounters counters,
      AnswerNumbers numbers,
      @Nullable LocalReplies local,
      @Nullable PacketDelivery delivery,
      int node,
      int valueBytesMax) {
    this.directory = directory;
    this.numbers = numbers;
    this.local = local;
    this.counters = counters;
    this.delivery = delivery;
    this.node = node;
    this.valueBytesMax = valueBytesMax;
  }

  Verdict run(Frame frame) {
    byte[] bytes = frame.bytes();
    int ip = Ipv4.at(bytes);
    int udp = ip < 0 ? -1 : Udp.at(bytes, ip);
    if (udp < 0 || !Ipv4.checksumVerifies(bytes, ip) || !Udp.isIntact(bytes, ip, udp)) {
      return drop();
    }
    Host from = directory.host(Ipv4.source(bytes, ip));
    Host client = directory.client(Ipv4.destination(bytes, ip));
    int number = from == null || isOutOfStep(from) ? -1 : directory.serviceNumber(from.ipv4());
    if (number < 0 || client == null || Ipv4.totalBytes(bytes, ip) > valueBytesMax) {
      return drop();
    }
    long count = numbers.next(number, client);
    if (count == AnswerNumbers.NO_ANSWER) {
      return drop();
    }
    byte[] packet = Arrays.copyOfRange(bytes, ip, Ipv4.end(bytes, ip));
    Ipv4.setSource(packet, 0, directory.fabric().service().ipv4());
    long session = SessionId.ofPacket(client.ipv4(), Udp.destinationPort(bytes, udp));
    if (local != null && !local.isFirst(number, client, count, session, packet)) {
      counters.count(Reason.REPEATED_REPLY);
      return Verdict.STOP;
    }
    long sequence = local == null ? sequence(number, count) : local.sequence(client, count);
    int group = directory.fabric().group().id();
    Envelope reply =
        new Envelope(group, node, 0, new Message.Reply(Value.of(session, sequence, packet)));
    frame.replace(PaxosFrame.of(client.mac(), Addressing.ofNode(group, node), reply));
    return Verdict.GO_ON;
  }

  static long sequence(int host, long number) {
    return (long) host << NUMBER_BITS | number;
  }

  private boolean isOutOfStep(Host host) {
    return delivery != null && delivery.hasGivenUp(host);
  }

  private Verdict drop() {
    counters.count(Reason.BAD_REPLY);
    return Verdict.STOP;
  }
}
