package io.quorate.fabric.switchprogram;

import io.quorate.fabric.Host;
import io.quorate.fabric.PaxosGroup;
import io.quorate.fabric.flow.Verdict;
import io.quorate.fabric.packet.Frame;
import io.quorate.fabric.plan.Addressing;
import io.quorate.fabric.switchprogram.ProgramCounters.Reason;
import io.quorate.hosts.LogStatus;
import io.quorate.hosts.ServiceHosts;
import io.quorate.hosts.driver.HostEvent;
import io.quorate.hosts.driver.HostOutput;
import io.quorate.hosts.driver.HostSetup;
import io.quorate.hosts.driver.RestartOrder;
import io.quorate.hosts.stream.StreamEdge;
import io.quorate.hosts.supervision.HostStatus;
import io.quorate.paxos.Configuration;
import io.quorate.paxos.Effect;
import io.quorate.paxos.Value;
import io.quorate.paxos.machine.Execution;
import io.quorate.paxos.message.Envelope;
import io.quorate.paxos.message.Message;
import io.quorate.paxos.wire.Decoded;
import io.quorate.paxos.wire.EtherType;
import java.util.ArrayDeque;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Runs {@link ServiceHosts} in a switch: its notes are REPLY messages. */
final class LoggedHostSide implements HostSide, HostOutput {

  private static final byte[] NOTHING = {};

  private final SwitchPrograms.Setup setup;
  private final HostSetup hostSetup;
  private final PaxosGroup group;
  private final int node;
  private final ProgramHost host;
  private final ProgramCounters counters;
  private final Registers registers;

  /** Notes from this switch to itself, which need no frame. */
  private final ArrayDeque<Value> own = new ArrayDeque<>();

  private final ArrayDeque<byte[]> segments = new ArrayDeque<>();

  /** Gives null where a user's protocol runs. */
  private final Supplier<@Nullable PaxosProcess> paxos;

  private final long tickSession;

  /** The highest that this member's ticks are known to have had. */
  private long tickSequence;

  private ServiceHosts hosts;
  private boolean isServing = true;
  private @Nullable Configuration changed;

  LoggedHostSide(
      SwitchPrograms.Setup setup,
      HostSetup hostSetup,
      ProgramHost host,
      ProgramCounters counters,
      Registers registers,
      Supplier<@Nullable PaxosProcess> paxos) {
    this.setup = setup;
    this.hostSetup = hostSetup;
    this.group = setup.directory().fabric().group();
    this.node = group.node(setup.at().name());
    this.host = host;
    this.counters = counters;
    this.registers = registers;
    this.paxos = paxos;
    this.tickSession = SessionId.ofTicks(setup.directory().fabric(), node);
    this.hosts = open();
  }

  private ServiceHosts open() {
    ServiceHosts opened =
        new ServiceHosts(
            setup.directory().fabric(), setup.at().name(), hostSetup, setup.valueBytesMax(), this);
    if (registers.get(Registers.Places.GIVEN_UP) != 0) {
      opened.distrust();
      registers.set(Registers.Places.GIVEN_UP, 0);
    }
    return opened;
  }

  /** Loses all that is not in a register or a file. */
  void forget() {
    own.clear();
    segments.clear();
    hosts = open();
    hosts.serve(isServing);
    if (changed != null) {
      hosts.configure(changed);
    }
  }

  @Override
  public void configure(Configuration inForce) {
    changed = inForce;
    hosts.configure(inForce);
  }

  @Override
  public ServiceHosts serviceHosts() {
    return hosts;
  }

  @Override
  public Directory directory() {
    return setup.directory();
  }

  @Override
  public void delivered(Effect.Deliver delivery, boolean isNew) {
    if (delivery.value().isRange()) {
      hosts.deliveredRange(delivery.slot(), delivery.value().slots());
      return;
    }
    boolean isExecuted = delivery.outcome() == Execution.Outcome.EXECUTED;
    byte[] value = isExecuted ? delivery.value().bytes() : NOTHING;
    if (isExecuted && delivery.value().session() == tickSession) {
      tickSequence = Math.max(tickSequence, delivery.value().sequence());
    }
    hosts.delivered(delivery.slot(), delivery.index(), delivery.last(), value);
  }

  @Override
  public void reached(long slot, boolean hasSkipped) {
    hosts.reached(slot);
  }

  @Override
  public boolean maySkipTo(long slot) {
    boolean may = hosts.maySkipTo(slot);
    if (!may) {
      counters.count(Reason.EARLY_SNAPSHOT);
    }
    return may;
  }

  /**
   * A snapshot has no packets, so it must skip only slots that some member's files have. A member
   * that takes no further deliveries is deaf, so that another leads if it has room.
   */
  @Override
  public boolean holdsBack(int etherType) {
    if (etherType == EtherType.REPAIR.code() || etherType == EtherType.FETCH.code()) {
      return !hosts.writeDeliveries();
    }
    return hosts.isBacklogFull()
        && EtherType.of(etherType) != null
        && etherType != EtherType.REPLY.code()
        && etherType != EtherType.REFUSAL.code();
  }

  @Override
  public void secure(Runnable done) {
    hosts.secure(done);
  }

  @Override
  public boolean needsDeliveriesAgain() {
    return hosts.needsDeliveriesAgain();
  }

  @Override
  public void serve(boolean on) {
    isServing = on;
    hosts.serve(on);
  }

  @Override
  public Verdict onReply(Frame frame) {
    hosts.fromHost(frame.bytes());
    return Verdict.STOP;
  }

  @Override
  public Verdict consolidate(Frame frame) {
    if (!(PaxosFrame.read(frame.bytes()) instanceof Decoded.Frame read)) {
      counters.count(Reason.MALFORMED_FRAME);
    } else if (read.envelope().message() instanceof Message.Reply(Value note)
        && read.envelope().group() == group.id()) {
      hosts.fromSwitch(read.envelope().sender(), note.session(), note.sequence(), note.bytes());
    } else {
      counters.count(Reason.WRONG_PROGRAM);
    }
    return Verdict.STOP;
  }

  @Override
  public void pump() {
    hosts.pump();
    while (!own.isEmpty()) {
      for (Value note = own.poll(); note != null; note = own.poll()) {
        hosts.fromSwitch(node, note.session(), note.sequence(), note.bytes());
      }
      hosts.pump();
    }
  }

  @Override
  public long dueNs() {
    return hosts.dueNs();
  }

  @Override
  public @Nullable StreamEdge streams() {
    return hosts.streams();
  }

  /** A datagram must not overtake those that wait for the end of the turn. */
  @Override
  public boolean gathers(byte[] frame) {
    return !segments.isEmpty() || hosts.gathers(frame);
  }

  @Override
  public void gather(byte[] frame) {
    hosts.gather(frame);
  }

  @Override
  public byte @Nullable [] nextSegment() {
    return segments.poll();
  }

  @Override
  public void doubt() {
    hosts.doubt();
  }

  @Override
  public boolean isWaiting() {
    return hosts.isWaiting();
  }

  @Override
  public List<HostStatus> hosts() {
    return hosts.status();
  }

  @Override
  public boolean resync(String name) {
    return hosts.resync(name);
  }

  @Override
  public boolean trust(String name) {
    return hosts.trust(name);
  }

  @Override
  public @Nullable LogStatus logStatus() {
    return hosts.logStatus();
  }

  @Override
  public boolean skip() {
    return hosts.skip();
  }

  @Override
  public void restartServers(RestartOrder order) {
    hosts.restartServers(order);
  }

  // ---------------------------------------------------------------- what the hosts' logic asks for

  @Override
  public long nowNs() {
    return host.nowNs();
  }

  @Override
  public void toEdge(Host client, long socket, long number, byte[] note) {
    send(
        client.attachedTo().equals(setup.at().name()),
        client.mac(),
        Value.of(socket, number, note));
  }

  @Override
  public void toMember(int to, byte[] note) {
    send(to == node, Addressing.ofNode(group.id(), to), Value.of(0, 0, note));
  }

  private void send(boolean isOwn, long mac, Value note) {
    if (isOwn) {
      own.add(note);
      return;
    }
    long source =
        node == 0
            ? setup.directory().fabric().service().mac()
            : Addressing.ofNode(group.id(), node);
    host.relay(
        PaxosFrame.of(mac, source, new Envelope(group.id(), node, 0, new Message.Reply(note))));
  }

  @Override
  public void toClient(byte[] frame) {
    host.relay(frame);
  }

  @Override
  public boolean propose(byte[] tick) {
    PaxosProcess member = paxos.get();
    if (member != null) {
      if (member.replica().trusted() == 0) {
        return false;
      }
      // The group may have forgotten the session, or know it from before a restart.
      tickSequence = Math.max(tickSequence, member.replica().highestSequence(tickSession));
    }
    Value value = Value.of(tickSession, ++tickSequence, tick);
    host.submitted(value);
    host.relay(Ingress.toLeader(setup.directory().fabric(), value));
    return true;
  }

  @Override
  public void order(byte[] frame) {
    segments.add(frame);
  }

  @Override
  public boolean toHost(Host to, byte[] frame) {
    return host.handOver(to, frame);
  }

  @Override
  public void noted(HostEvent event) {
    host.noted(event);
  }

  @Override
  public void finished(Host at, long step) {
    host.finished(at, step);
  }

  @Override
  public void count(Count what) {
    counters.count(
        switch (what) {
          case MALFORMED_NOTE -> Reason.MALFORMED_FRAME;
          case UNDELIVERABLE -> Reason.UNDELIVERABLE;
          case NOT_LOGGED -> Reason.NOT_LOGGED;
          case LOG_DAMAGED -> Reason.PACKET_LOG_DAMAGED;
          case ENTRY_REPAIRED -> Reason.PACKET_LOG_REPAIRED;
          case BAD_REPLY -> Reason.BAD_REPLY;
          case UNFINISHED_REPLY -> Reason.UNFINISHED_REPLY;
          case UNASKED_REPLY -> Reason.UNASKED_REPLY;
          case WITHHELD_REPLY -> Reason.WITHHELD_REPLY;
          case LATE_REPLY -> Reason.LATE_REPLY;
          case UNDECIDED_REPLY -> Reason.UNDECIDED_REPLY;
          case DIFFERING_REPLIES -> Reason.DIFFERING_REPLIES;
          case RETRY_ANSWERED -> Reason.RETRY_ANSWERED;
          case RETRY_UNANSWERED -> Reason.RETRY_UNANSWERED;
          case OTHER_PORT -> Reason.OTHER_PORT;
          case UNCHECKED_REPLY -> Reason.UNCHECKED_REPLY;
          case DIGEST_DAMAGED -> Reason.DIGEST_DAMAGED;
          case DIGESTS_NOT_KEPT -> Reason.DIGESTS_NOT_KEPT;
          case EARLY_REQUEST -> Reason.EARLY_REQUEST;
          case OPTION_DIFFERS -> Reason.OPTION_DIFFERS;
          case LOST_REPORT -> Reason.LOST_REPORT;
          case NO_RECIPIENT -> Reason.NO_RECIPIENT;
          case NO_SOCKET -> Reason.NO_SOCKET;
          case DROPPED_DATAGRAM -> Reason.DROPPED_DATAGRAM;
          case UNCOVERED_CALL -> Reason.UNCOVERED_CALL;
          case CONNECTION_REFUSED -> Reason.CONNECTION_REFUSED;
          case CONNECTION_LOST -> Reason.CONNECTION_LOST;
          case CONNECTION_DISPUTED -> Reason.CONNECTION_DISPUTED;
          case SEGMENT_REPEATED -> Reason.SEGMENT_REPEATED;
          case SKIPPED_NEIGHBOUR -> Reason.SKIPPED_NEIGHBOUR;
          case REQUEST_IN_RESTART -> Reason.REQUEST_IN_RESTART;
        });
  }

  @Override
  public long register(int index) {
    return registers.get(Registers.Places.HOSTS + index);
  }

  @Override
  public void setRegister(int index, long value) {
    registers.set(Registers.Places.HOSTS + index, value);
  }
}
