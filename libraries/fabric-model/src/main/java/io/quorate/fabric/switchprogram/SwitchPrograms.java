package io.quorate.fabric.switchprogram;

import io.quorate.fabric.PaxosGroup;
import io.quorate.fabric.Service;
import io.quorate.fabric.Switch;
import io.quorate.fabric.flow.Verdict;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Frame;
import io.quorate.fabric.packet.Udp;
import io.quorate.fabric.plan.Programs;
import io.quorate.fabric.switchprogram.ProgramCounters.Reason;
import io.quorate.hosts.driver.HostSetup;
import io.quorate.paxos.Replica;
import io.quorate.paxos.message.Envelope;
import io.quorate.paxos.message.Message;
import io.quorate.paxos.wire.Decoded;
import io.quorate.paxos.wire.EtherType;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Dispatches frames to a switch's programs by number. An unknown number drops the frame. */
public final class SwitchPrograms {

  private static final Set<EtherType> CLIENT = EnumSet.of(EtherType.CLIENT, EtherType.READ);
  private static final Set<EtherType> ANSWERS = EnumSet.of(EtherType.REPLY, EtherType.REFUSAL);
  private static final Set<EtherType> ACCEPT = EnumSet.of(EtherType.ACCEPT, EtherType.CUSTOM);
  private static final Set<EtherType> LEARN = EnumSet.of(EtherType.LEARN);

  /**
   * What the programs of one service are made from.
   *
   * @param valueBytesMax longest value that a message can carry
   * @param hosts null with state-machine delivery, and in a replay
   */
  public record Setup(
      Directory directory, Switch at, int valueBytesMax, @Nullable HostSetup hosts) {}

  private final ProgramCounters counters = new ProgramCounters();
  private final ProgramHost host;
  private final boolean packets;
  private final PaxosGroup group;
  private final ProxyArp proxyArp;
  private final Supplier<Ingress> ingresses;
  private final HostSide hosts;
  private final @Nullable MemberProgram member;
  private Ingress ingress;
  private @Nullable LongSupplier wallNs;
  private long stampedBefore;

  /**
   * Creates the programs of a switch for one service.
   *
   * @param member null if the switch is not a member of the group
   * @param registers this service's registers, which may hold state from an earlier process
   */
  public SwitchPrograms(
      Setup setup, MemberProgram.@Nullable Factory member, ProgramHost host, Registers registers) {
    Directory directory = setup.directory();
    this.packets = directory.fabric().service().delivery() == Service.Delivery.PACKETS;
    this.host = host;
    this.group = directory.fabric().group();
    this.proxyArp = new ProxyArp(directory);
    HostSetup hostSetup = setup.hosts();
    if (packets && hostSetup != null) {
      this.hosts = new LoggedHostSide(setup, hostSetup, host, counters, registers, this::paxos);
    } else {
      this.hosts = HostSide.idle(directory);
    }
    int packetBytesMax = hosts.packetBytesMax();
    this.ingresses = () -> new Ingress(setup, packetBytesMax, host, counters, registers);
    this.ingress = ingresses.get();
    HostSetup.Deterministic sources = hostSetup == null ? null : hostSetup.deterministic();
    if (sources != null) {
      useWallClock(() -> sources.stampNs(host.nowNs()));
    }
    this.member =
        member == null ? null : member.make(host, counters, registers, packets ? hosts : null);
  }

  /** Gives clients' packets the time of this clock, in place of that of the {@link HostSetup}. */
  public void useWallClock(LongSupplier clock) {
    wallNs = clock;
    ingress.useWallClock(clock);
  }

  /** Loses what a process loses when it ends: all but the registers, the files and the counters. */
  public void forget() {
    stampedBefore += ingress.stamped();
    ingress = ingresses.get();
    ingress.useWallClock(wallNs);
    if (hosts instanceof LoggedHostSide logged) {
      logged.forget();
    }
  }

  /** Installs a replica that restarted without its state. */
  public void startAgain(Replica replica) {
    startAgainFromDisk(replica);
    hosts.doubt();
  }

  /** Installs a replica that restarted from disk. */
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
      case Programs.ON_KEY_VALUE ->
          member instanceof ProtocolProcess own ? own.run(frame, CLIENT, true) : Verdict.STOP;
      case Programs.ON_ACCEPT -> order(frame, ACCEPT);
      case Programs.ON_LEARN -> order(frame, LEARN);
      case Programs.ON_CONTROL -> order(frame, Programs.control());
      case Programs.INGRESS -> ingress.run(frame, null);
      case Programs.GATHER -> ingress.run(frame, hosts);
      case Programs.STREAM -> ingress.segment(frame);
      case Programs.STAMPED -> ingress.stampedAhead(frame);
      case Programs.PROPOSED, Programs.WAITING ->
          member instanceof PaxosProcess paxos ? paxos.proposeAtOnce(frame) : Verdict.STOP;
      case Programs.ON_REPLY -> hosts.onReply(frame);
      case Programs.CONSOLIDATE -> packets ? consolidate(frame) : passOn(frame);
      case Programs.PROXY_ARP -> proxyArp.run(frame);
      default -> Verdict.STOP;
    };
  }

  /** The reply to a read without a slot needs no vote. */
  private Verdict consolidate(Frame frame) {
    if (frame.bytes().length < Ethernet.HEADER_BYTES
        || Ethernet.type(frame.bytes()) != EtherType.CUSTOM.code()) {
      return hosts.consolidate(frame);
    }
    if (PaxosFrame.read(frame.bytes()) instanceof Decoded.Frame read
        && read.envelope().message() instanceof Message.Custom reply
        && MessageParts.isAboutRead(reply)
        && Udp.at(reply.value().bytes()) >= 0) {
      host.relay(reply.value().bytes().clone());
    } else {
      counters.count(Reason.MALFORMED_FRAME);
    }
    return Verdict.STOP;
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

  /** Null before the client's first packet that may be fragmented. */
  public @Nullable RecentPackets recentPacketsOf(int client) {
    return ingress.recentOf(client);
  }

  public HostSide hostSide() {
    return hosts;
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
    return stampedBefore + ingress.stamped();
  }
}
