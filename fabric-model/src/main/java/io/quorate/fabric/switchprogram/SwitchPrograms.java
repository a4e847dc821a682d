package io.quorate.fabric.switchprogram;

import io.quorate.fabric.Host;
import io.quorate.fabric.PaxosGroup;
import io.quorate.fabric.Service;
import io.quorate.fabric.Switch;
import io.quorate.fabric.flow.Verdict;
import io.quorate.fabric.packet.Frame;
import io.quorate.fabric.plan.Programs;
import io.quorate.fabric.switchprogram.ProgramCounters.Reason;
import io.quorate.paxos.Replica;
import io.quorate.paxos.message.Envelope;
import io.quorate.paxos.wire.Decoded;
import io.quorate.paxos.wire.EtherType;
import java.util.EnumSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Dispatches frames to a switch's programs by number. An unknown number drops the frame. */
public final class SwitchPrograms {

  private static final Set<EtherType> CLIENT = EnumSet.of(EtherType.CLIENT, EtherType.READ);
  private static final Set<EtherType> ANSWERS = EnumSet.of(EtherType.REPLY, EtherType.REFUSAL);
  private static final Set<EtherType> ACCEPT = EnumSet.of(EtherType.ACCEPT);
  private static final Set<EtherType> LEARN = EnumSet.of(EtherType.LEARN);

  private final ProgramCounters counters = new ProgramCounters();
  private final boolean packets;
  private final PaxosGroup group;
  private final ProxyArp proxyArp;
  private final Ingress ingress;
  private final Consolidation consolidation;
  private final @Nullable PacketDelivery delivery;
  private final @Nullable MemberProgram member;
  private final @Nullable OnReply onReply;

  /**
   * Creates the programs of a switch for one service.
   *
   * @param member null if the switch is not a member of the group
   * @param valueBytesMax longest value that a message can carry
   * @param registers this service's registers, which may hold state from an earlier process
   */
  public SwitchPrograms(
      Directory directory,
      Switch of,
      ProgramRevision revision,
      MemberProgram.@Nullable Factory member,
      int valueBytesMax,
      ProgramHost host,
      Registers registers) {
    this.packets = directory.fabric().service().delivery() == Service.Delivery.PACKETS;
    this.group = directory.fabric().group();
    this.proxyArp = new ProxyArp(directory);
    this.ingress = new Ingress(directory, of.name(), host, counters, registers, valueBytesMax);
    this.consolidation = new Consolidation(directory, of.name(), counters, registers);
    if (member == null) {
      this.delivery = null;
      this.member = null;
      this.onReply = null;
    } else {
      AnswerNumbers numbers = new AnswerNumbers(directory, registers);
      this.delivery =
          packets
              ? new PacketDelivery(directory, of.name(), host, counters, registers, numbers)
              : null;
      this.member = member.make(host, counters, registers, delivery);
      boolean merges = packets && LocalReplies.areMerged(directory, revision);
      LocalReplies local = merges ? new LocalReplies(directory, of.name(), numbers) : null;
      this.onReply =
          new OnReply(
              directory, counters, numbers, local, delivery, group.node(of.name()), valueBytesMax);
    }
  }

  /**
   * Installs a replica that restarted without its state. Delivery progress is unknown, so the local
   * service hosts are given up. The edge programs keep their counters.
   */
  public void startAgain(Replica replica) {
    startAgainFromDisk(replica);
    if (delivery != null) {
      delivery.skip();
    }
  }

  /** Installs a replica that restarted from disk. Delivery progress and queued packets are kept. */
  public void startAgainFromDisk(Replica replica) {
    PaxosProcess paxos = paxos();
    if (paxos == null) {
      throw new IllegalStateException("this switch has no replica");
    }
    paxos.startAgain(replica);
  }

  /** Runs a program; the contract is that of {@code Datapath.run}. */
  public Verdict run(int program, Frame frame) {
    return switch (program) {
      case Programs.ON_CLIENT -> order(frame, CLIENT);
      case Programs.ON_ACCEPT -> order(frame, ACCEPT);
      case Programs.ON_LEARN -> order(frame, LEARN);
      case Programs.ON_CONTROL -> order(frame, Programs.control());
      case Programs.INGRESS -> ingress.run(frame);
      case Programs.ON_REPLY -> onReply == null ? Verdict.STOP : onReply.run(frame);
      case Programs.CONSOLIDATE -> packets ? consolidation.run(frame) : passOn(frame);
      case Programs.PROXY_ARP -> proxyArp.run(frame);
      default -> Verdict.STOP;
    };
  }

  /** Forwards a member's REPLY or REFUSAL unchanged, because a native client reads it directly. */
  private Verdict passOn(Frame frame) {
    switch (PaxosFrame.read(frame.bytes())) {
      case Decoded.Malformed malformed -> counters.count(Reason.MALFORMED_FRAME);
      case Decoded.Frame read -> {
        Envelope envelope = read.envelope();
        boolean member = envelope.sender() >= 1 && envelope.sender() <= group.members().size();
        if (member
            && envelope.group() == group.id()
            && ANSWERS.contains(EtherType.of(envelope.message()))) {
          return Verdict.GO_ON;
        }
        counters.count(Reason.BAD_REPLY);
      }
    }
    return Verdict.STOP;
  }

  private Verdict order(Frame frame, Set<EtherType> expected) {
    return member == null ? Verdict.STOP : member.run(frame, expected);
  }

  /** Sends queued packets to the local service hosts. Call after each frame and periodically. */
  public void pump() {
    if (delivery != null) {
      delivery.pump();
    }
  }

  /** Gives up the local service hosts because packets sent to them may not have left the switch. */
  public void doubt() {
    if (delivery != null) {
      delivery.skip();
    }
  }

  /** True if ordered packets wait to be handed over. */
  public boolean isWaiting() {
    return delivery != null && delivery.isWaiting();
  }

  /**
   * Confirms that the packets sent by {@link #pump} have left the switch. Required if the process
   * can be killed without warning.
   */
  public void handedOver() {
    if (delivery != null) {
      delivery.handedOver();
    }
  }

  /**
   * Resumes from the registers of a killed process. If packets were in flight, it is unknown which
   * were sent, so the service hosts are given up.
   */
  public void resume() {
    if (delivery != null) {
      delivery.resume();
    }
  }

  /** True if a service host of this switch has missed packets and is handed no more. */
  public boolean hasGivenUp(Host host) {
    return delivery != null && delivery.hasGivenUp(host);
  }

  /** True if ordered packets are handed to the service hosts of this switch. */
  public boolean isServing() {
    return delivery != null && delivery.isServing();
  }

  /** The ordering program; null if the switch is not a member of the group. */
  public @Nullable MemberProgram member() {
    return member;
  }

  /** The Paxos process, or null if the switch has none. */
  public @Nullable PaxosProcess paxos() {
    return member instanceof PaxosProcess paxos ? paxos : null;
  }

  public ProgramCounters counters() {
    return counters;
  }

  /** Client packets stamped here so far. */
  public long stamped() {
    return ingress.stamped();
  }
}
