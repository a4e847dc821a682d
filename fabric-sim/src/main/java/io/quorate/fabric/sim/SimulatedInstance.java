package io.quorate.fabric.sim;

import io.quorate.fabric.Host;
import io.quorate.fabric.switchprogram.Directory;
import io.quorate.fabric.switchprogram.Journal;
import io.quorate.fabric.switchprogram.MemberProgram;
import io.quorate.fabric.switchprogram.PaxosProcess;
import io.quorate.fabric.switchprogram.ProgramHost;
import io.quorate.fabric.switchprogram.ProtocolProcess;
import io.quorate.fabric.switchprogram.Registers;
import io.quorate.fabric.switchprogram.SwitchPrograms;
import io.quorate.fabric.time.EventTarget;
import io.quorate.paxos.Ballot;
import io.quorate.paxos.Counters;
import io.quorate.paxos.Effect;
import io.quorate.paxos.Event;
import io.quorate.paxos.Replica;
import io.quorate.paxos.Value;
import io.quorate.paxos.message.Message;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * One service on one switch: its programs and, on a group member, a replica with its clock. The
 * services of a switch share only ports and tables.
 */
public final class SimulatedInstance implements ProgramHost {

  /**
   * What an instance is made from.
   *
   * @param serviceIndex of the service among the fabric's services
   * @param directory of the fabric, as that service has it
   * @param node Paxos node id; 0 where there is no member
   * @param program makes what orders requests here; null where there is no member
   * @param starter makes its further replicas; not asked where there are none
   * @param valueBytesMax longest packet of a client that can be ordered
   * @param clock gives the member its ticks
   * @param disk what the member keeps; null where there is none, or the group is volatile
   * @param watcher is told what happens here
   */
  record Assignment(
      int serviceIndex,
      Directory directory,
      int node,
      MemberProgram.@Nullable Factory program,
      ReplicaMember.Starter starter,
      int valueBytesMax,
      SwitchClock clock,
      @Nullable SimulatedDisk disk,
      SwitchWatcher watcher) {}

  private final Simulator simulator;
  private final SwitchNode at;
  private final ControlPlane control;
  private final Assignment assignment;
  private final SwitchWatcher watcher;
  private final SwitchPrograms programs;

  /** The switch's member of the group; null if it has none. */
  private final @Nullable GroupMember member;

  private final EventTarget onTick = this::tick;

  private int leader;
  private boolean leaderPending;

  private Consumer<Message> operatorHears = message -> {};

  SimulatedInstance(
      Simulator simulator, SwitchNode at, ControlPlane control, Assignment assignment) {
    this.simulator = simulator;
    this.at = at;
    this.control = control;
    this.assignment = assignment;
    this.watcher = assignment.watcher();
    this.programs =
        new SwitchPrograms(
            assignment.directory(),
            at.description(),
            assignment.program(),
            assignment.valueBytesMax(),
            this,
            Registers.inMemory(Registers.Places.count(assignment.directory())));
    this.member = member(programs, assignment);
  }

  private @Nullable GroupMember member(SwitchPrograms made, Assignment from) {
    return switch (made.member()) {
      case null -> null;
      case PaxosProcess paxos ->
          new ReplicaMember(this, made, paxos, from.starter(), from.disk(), from.watcher());
      case ProtocolProcess protocol ->
          new ProtocolMember(this, protocol, Objects.requireNonNull(from.disk()), from.watcher());
    };
  }

  /** Name of the switch. */
  public String name() {
    return at.name();
  }

  /** Paxos node id; 0 where there is no replica. */
  public int node() {
    return assignment.node();
  }

  long tickNs() {
    return assignment.clock().tickNs();
  }

  /** Place of the service among the fabric's services. */
  public int serviceIndex() {
    return assignment.serviceIndex();
  }

  public SwitchPrograms programs() {
    return programs;
  }

  public @Nullable Replica replica() {
    return member instanceof ReplicaMember own ? own.replica() : null;
  }

  /** Where the replica's records go; null where there is none. */
  public @Nullable Journal journal() {
    return member instanceof ReplicaMember own ? own.journal() : null;
  }

  /** A figure over all replicas that ran here; 0 where there is none. */
  public long counted(ToLongFunction<Counters> figure) {
    return member instanceof ReplicaMember own ? own.counted(figure) : 0;
  }

  /** The slot that the member goes on with; 0 where there is none. */
  public long nextSlot() {
    return member == null ? 0 : member.nextSlot();
  }

  // ---------------------------------------------------------------- the switch

  /** True while the switch has neither crashed nor been paused. */
  public boolean isRunning() {
    return at.isRunning();
  }

  /** The member, if there is one, boots, and its clock begins to tick at this time. */
  void boot(long firstTickNs) {
    if (member != null) {
      member.boot();
      simulator.at(firstTickNs, onTick, 0, null);
      at.drainEmitted();
    }
  }

  void startAgain() {
    if (member != null) {
      member.startAgain();
    }
  }

  /** The member stays down, because its log lacks synced records. */
  void takesNoPart(String why) {
    conditionChanged("takes no part: " + why);
    leader = 0;
    leaderPending = true;
    at.drainEmitted();
  }

  void crash() {
    if (member != null) {
      member.crash();
    }
  }

  void tearLog() {
    if (member != null) {
      member.tearLog();
    }
  }

  void diskExchanged() {
    if (member != null) {
      member.diskExchanged();
    }
  }

  void resume() {
    if (member != null) {
      member.resume();
    }
  }

  /** The disk of the member; null where there is none. */
  @Nullable SimulatedDisk disk() {
    return member == null ? null : member.disk();
  }

  /** Sends the frames that programs have emitted. */
  void drainEmitted() {
    at.drainEmitted();
  }

  /** All that followed from the last event has happened. */
  void drained() {
    programs.pump();
    if (member != null) {
      member.drained();
    }
  }

  private void tick(long code, @Nullable Object payload) {
    SwitchClock clock = assignment.clock();
    if (clock.ticks()) {
      if (at.isRunning()) {
        if (member != null) {
          member.mindDisk();
        }
        giveTicks(1);
      } else {
        clock.miss();
      }
    }
    simulator.after(clock.intervalNs(), onTick, 0, null);
  }

  /** After a pause, delivers the ticks that the replica must not miss. */
  void giveOwedTicks() {
    giveTicks(assignment.clock().takeOwed());
  }

  /** After a restart, discards the missed ticks. */
  void forgetOwedTicks() {
    assignment.clock().takeOwed();
  }

  private void giveTicks(int count) {
    for (int left = count; left > 0; left--) {
      watcher.ticked(this);
      step(new Event.Ticked());
    }
  }

  /** The clock runs so many times as fast; or no longer does. */
  void drift(double factor, boolean on) {
    if (on) {
      assignment.clock().drift(factor);
    } else {
      assignment.clock().undrift(factor);
    }
  }

  /** The clock jumps by so many ticks, ahead or back. */
  void jump(int ticks) {
    if (ticks < 0) {
      assignment.clock().fallBehind(-ticks);
    } else {
      giveTicks(ticks);
    }
  }

  /** The direct link to a peer went up or down. */
  void hint(SimulatedInstance peer, boolean up) {
    if (peer.node() > 0) {
      step(new Event.Link(peer.node(), up));
    }
  }

  /** Proposes an operator's reconfiguration. */
  void propose(Value change) {
    watcher.changeAsked(this, change);
    step(new Event.Proposed(change));
  }

  /** Sets the receiver of the replica's answers to {@link #propose}. */
  void answerTo(Consumer<Message> operator) {
    operatorHears = operator;
  }

  /** If the replica leads, it is to hand over to that of the switch, if it has one. */
  void handOverTo(String switchName) {
    int successor = control.node(serviceIndex(), switchName);
    if (successor > 0) {
      step(new Event.HandOver(successor));
    }
  }

  private void step(Event event) {
    if (member != null) {
      member.step(event);
    }
  }

  /** Applies a leader change between frames, since flows must not change during one. */
  void repoint() {
    if (leaderPending) {
      leaderPending = false;
      control.leaderChanged(at, serviceIndex(), leader);
    }
  }

  void conditionChanged(String condition) {
    watcher.conditionChanged(this, condition);
  }

  // ---------------------------------------------------------------- what the programs ask

  @Override
  public void emit(byte[] frame) {
    at.emit(frame);
  }

  @Override
  public boolean handOver(Host to, byte[] frame) {
    return at.handOut(to, frame);
  }

  @Override
  public void submitted(Value value) {
    watcher.submitted(this, value);
  }

  @Override
  public void leaderChanged(int trusted, Ballot ballot) {
    leader = trusted;
    leaderPending = true;
    watcher.leaderChanged(this, trusted, ballot);
  }

  @Override
  public void delivered(Effect.Deliver delivery) {
    watcher.delivered(this, delivery);
  }

  @Override
  public void installed(Effect.Installed installed) {
    watcher.installed(this, installed);
  }

  @Override
  public void reconfigured(Effect.Reconfigured now) {
    control.configured(node(), serviceIndex(), now.configuration(), now.inForce());
    watcher.reconfigured(this, now);
  }

  @Override
  public void operatorAnswered(Message message) {
    operatorHears.accept(message);
  }

  @Override
  public void memoryLost(List<Integer> members) {
    watcher.memoryLost(this, members);
  }

  @Override
  public void sent(int to, Message message) {
    watcher.sent(this, to, message);
  }

  @Override
  public void received(int from, Message message) {
    watcher.received(this, from, message);
  }
}
