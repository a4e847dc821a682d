package io.quorate.fabric.run;

import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FaultEffect;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.fabric.observe.Observer;
import io.quorate.fabric.observe.RecoveredState;
import io.quorate.fabric.switchprogram.Labels;
import io.quorate.fabric.switchprogram.LongMessages;
import io.quorate.fabric.tally.SlotLog;
import io.quorate.fabric.trace.TraceDigest;
import io.quorate.fabric.trace.TraceEvent;
import io.quorate.fabric.trace.TraceLog;
import io.quorate.hosts.driver.HostEvent;
import io.quorate.paxos.Ballot;
import io.quorate.paxos.Effect;
import io.quorate.paxos.Incarnations;
import io.quorate.paxos.Replica;
import io.quorate.paxos.Value;
import io.quorate.paxos.message.Message;
import io.quorate.paxos.store.LogReader;
import io.quorate.paxos.store.Recovered;
import io.quorate.paxos.store.StoreRecord;
import io.quorate.sim.FaultWatcher;
import io.quorate.sim.SimulatedInstance;
import io.quorate.sim.Simulator;
import io.quorate.sim.SwitchWatcher;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Passes switch events and faults to the digest, the observers and the timeline, and counts them
 * for the summary.
 */
final class RunWatch implements SwitchWatcher, FaultWatcher {

  private final Simulator simulator;
  private final TraceDigest digest;
  private final TraceLog timeline;
  private final SlotLog slotLog;
  private final int group;
  private final Observer observer;
  private final String suffix;
  private final ChangeWatch changes;
  private final Milestones milestones;
  private final Consumer<HostEvent> hostEvents;
  private final LeaderWatch leaders;
  private final Function<SimulatedInstance, MemberTrace> newTrace;
  private final Map<Integer, MemberTrace> traces = new TreeMap<>();
  private final SlotTally tally = new SlotTally();
  private final Set<Integer> reportLoss = new LinkedHashSet<>();

  /** The changes of the view that the timeline has. Every member reports each change. */
  private final Set<String> views = new LinkedHashSet<>();

  private long votesFound;
  private long snapshots;
  private long framesSent;
  private long faultsBegun;

  final LongMessages longMessages = new LongMessages();

  /** Null unless the run is a rehearsal. */
  @Nullable StepRecorder steps;

  /**
   * @param outputs get the timeline's events and what slots hold
   * @param group id of the Paxos group
   * @param changes sees what becomes of the group's configurations
   * @param milestones are told of who leads and what is decided
   * @param suffix behind what the timeline is told, where several groups are watched
   */
  RunWatch(
      Simulator simulator,
      TraceDigest digest,
      Outputs outputs,
      int group,
      Observer observer,
      ChangeWatch changes,
      Milestones milestones,
      Consumer<HostEvent> hostEvents,
      Function<SimulatedInstance, MemberTrace> newTrace,
      String suffix) {
    this.suffix = suffix;
    this.newTrace = newTrace;
    this.changes = changes;
    this.milestones = milestones;
    this.hostEvents = hostEvents;
    this.simulator = simulator;
    this.digest = digest;
    this.timeline = outputs.timeline();
    this.slotLog = outputs.slots();
    this.group = group;
    this.observer = observer;
    this.leaders = new LeaderWatch(simulator::nowNs, changes::leaderLost, milestones::led);
  }

  long nowNs() {
    return simulator.nowNs();
  }

  LeaderWatch leaders() {
    return leaders;
  }

  SlotTally tally() {
    return tally;
  }

  /** Snapshots that replicas installed. */
  long snapshots() {
    return snapshots;
  }

  long framesSent() {
    return framesSent;
  }

  /** Votes reported to candidates. */
  long votesFound() {
    return votesFound;
  }

  /** Nodes that report that too many have lost their memory, themselves among them. */
  Set<Integer> reportLoss() {
    return reportLoss;
  }

  ChangeWatch changes() {
    return changes;
  }

  long faultsBegun() {
    return faultsBegun;
  }

  // ---------------------------------------------------------------- switches

  @Override
  public void submitted(SimulatedInstance at, Value value) {
    observer.submitted(value);
  }

  @Override
  public void received(SimulatedInstance at, int from, Message message) {
    observer.received(at.node(), from, message);
    if (steps != null) {
      steps.received(at.node(), from, message);
    }
    if (message instanceof Message.Promise promise) {
      votesFound += promise.votes().size();
    }
  }

  @Override
  public void ticked(SimulatedInstance at) {
    observer.ticked(at.node());
    if (steps != null) {
      steps.ticked(at.node());
    }
    if (timeline.isOn()) {
      trace(at).ticked();
    }
  }

  private MemberTrace trace(SimulatedInstance at) {
    MemberTrace known = traces.get(at.node()); // Spares every step the lambda below.
    return known != null ? known : traces.computeIfAbsent(at.node(), _ -> newTrace.apply(at));
  }

  @Override
  public void booting(SimulatedInstance at) {
    if (at.journal() != null) {
      observer.resumed(at.node(), at.nextSlot());
    }
    if (steps != null) {
      steps.started(at.node());
    }
    if (timeline.isOn()) {
      trace(at).booting();
    }
  }

  @Override
  public void written(SimulatedInstance at, long end, byte[] record) {
    if (steps != null) {
      steps.saved(at.node());
    }
    if (timeline.isOn()) {
      trace(at).written(end, record);
    }
  }

  @Override
  public void synced(SimulatedInstance at, long durable) {
    if (steps != null) {
      steps.synced(at.node());
    }
    if (timeline.isOn()) {
      trace(at).synced(durable);
    }
  }

  @Override
  public void stepped(SimulatedInstance at) {
    if (timeline.isOn()) {
      trace(at).stepped();
    }
  }

  @Override
  public void sent(SimulatedInstance at, int to, Message message) {
    if (timeline.isOn()) {
      trace(at).sent(to, message);
    }
    framesSent++;
    observer.sent(at.node(), to, message);
    if (steps != null) {
      steps.sent(at.node(), to);
    }
  }

  @Override
  public void sendsInParts(SimulatedInstance at, Message.Custom first, byte[] message) {
    if (timeline.isOn()) {
      longMessages.add(
          at.node(), first, new Labels(Objects.requireNonNull(at.protocol())).describe(message));
    }
  }

  @Override
  public void snapshotTaken(SimulatedInstance at, long nextSlot) {
    mark(at, MemberStep.Mark.TAKES_A_SNAPSHOT);
    act(at, () -> "takes a snapshot of the state before slot " + nextSlot);
  }

  @Override
  public void readAsked(SimulatedInstance at, long read) {
    observer.readAsked(at.node(), read);
    mark(at, MemberStep.Mark.GETS_A_READ);
    act(at, () -> "gets read " + read);
  }

  @Override
  public void readAnswered(SimulatedInstance at, long read, long nextSlot) {
    digest.add(RecordKind.STATE, at.node(), simulator.nowNs(), nextSlot);
    act(at, () -> "answers read " + read + " from the state before slot " + nextSlot);
    observer.readAnswered(at.node(), read, nextSlot);
  }

  @Override
  public void votersAsked(SimulatedInstance at) {
    changes.asked(at);
  }

  /** Steps of Paxos have no marks. */
  private void mark(SimulatedInstance at, MemberStep.Mark mark) {
    if (steps != null && at.protocol() != null) {
      steps.marked(at.node(), mark);
    }
  }

  private void act(SimulatedInstance at, Supplier<String> text) {
    if (timeline.isOn()) {
      trace(at).act(TraceEvent.at(nowNs(), at.name(), TraceEvent.Kind.NOTE, text.get() + suffix));
    }
  }

  @Override
  public void deliveredAhead(SimulatedInstance at, Effect.Deliver delivery) {
    observer.deliveredAhead(at.node(), delivery);
  }

  @Override
  public void delivered(SimulatedInstance at, Effect.Deliver delivery) {
    digest.add(RecordKind.DELIVERED, at.node(), simulator.nowNs(), delivery.slot());
    digest.add(RecordKind.STATE, at.node(), simulator.nowNs(), delivery.stateDigest());
    if (tally.delivered(delivery)) {
      slotLog.delivered(group, delivery.slot(), delivery.value());
      milestones.decided(delivery.slot());
    }
    if (timeline.isOn()) {
      trace(at).delivered(delivery);
    }
    observer.delivered(at.node(), delivery);
    if (steps != null) {
      steps.decided(at.node());
    }
  }

  @Override
  public void installed(SimulatedInstance at, Effect.Installed installed) {
    snapshots++;
    digest.add(RecordKind.INSTALLED, at.node(), simulator.nowNs(), installed.slot());
    digest.add(RecordKind.STATE, at.node(), simulator.nowNs(), installed.stateDigest());
    if (timeline.isOn()) {
      trace(at).installed(installed);
    }
    observer.installed(at.node(), installed);
    mark(at, MemberStep.Mark.RESTORES);
  }

  @Override
  public void reconfigured(SimulatedInstance at, Effect.Reconfigured told) {
    observer.reconfigured(at.node(), told);
    changes.reconfigured(at, told);
    mark(at, MemberStep.Mark.DECIDES_VOTERS);
  }

  @Override
  public void changeAsked(SimulatedInstance at, Value change) {
    observer.submitted(change);
    changes.asked(at);
  }

  @Override
  public void changeSettled(String requested, @Nullable String outcome) {
    changes.settled(requested, outcome);
  }

  @Override
  public void memoryLost(SimulatedInstance at, List<Integer> members) {
    String found =
        members.isEmpty()
            ? "finds that memory was not lost after all"
            : "finds that too many have lost their memory: nodes " + members;
    if (members.isEmpty()) {
      reportLoss.remove(at.node());
    } else {
      reportLoss.add(at.node());
    }
    digest.add(RecordKind.CONDITION, at.node(), simulator.nowNs(), found);
    note(at.name(), TraceEvent.Kind.NOTE, found);
  }

  @Override
  public void durable(SimulatedInstance at, long from, byte[] bytes) {
    observer.durable(at.node(), LogReader.part(from, bytes));
  }

  @Override
  public void diskExchanged(SimulatedInstance at, Recovered holds) {
    long nextSlot = 0;
    for (StoreRecord record : holds.records()) {
      if (record instanceof StoreRecord.Checkpoint checkpoint) {
        nextSlot = checkpoint.nextSlot();
      } else if (record instanceof StoreRecord.Delivered delivered) {
        nextSlot = delivered.nextSlot();
      }
    }
    digest.add(RecordKind.CONDITION, at.node(), simulator.nowNs(), "disk exchanged");
    observer.diskExchanged(at.node(), nextSlot);
    observer.durable(at.node(), holds.records());
  }

  @Override
  public void started(SimulatedInstance at, int incarnation) {
    digest.add(RecordKind.CONDITION, at.node(), simulator.nowNs(), "incarnation " + incarnation);
    reportLoss.remove(at.node());
    observer.started(at.node(), incarnation);
    note(
        at.name(),
        TraceEvent.Kind.FAULT,
        (at.replica() == null ? "starts again" : "starts without memory")
            + ", incarnation "
            + Integer.toUnsignedString(incarnation));
  }

  @Override
  public void recovered(SimulatedInstance at, Replica replica) {
    Incarnations known = replica.incarnations();
    observer.recovered(
        at.node(),
        new RecoveredState(known, replica.promised(), replica.nextSlot(), replica::votedBallot));
    note(at.name(), TraceEvent.Kind.NOTE, "has recovered its state, knows incarnations " + known);
  }

  @Override
  public void leaderChanged(SimulatedInstance at, int leader, Ballot ballot) {
    digest.add(RecordKind.LEADER, at.node(), simulator.nowNs(), leader);
    boolean elected = leaders.changed(at.node(), leader, ballot, at.replica() != null);
    if (at.protocol() != null && tally.slots() == 0) {
      leaders.lossesNs().clear(); // Its first election is no fail-over.
    }
    if (steps != null) {
      steps.followed(at.node(), leader);
    }
    if (timeline.isOn()) {
      trace(at)
          .act(
              TraceEvent.at(
                  simulator.nowNs(),
                  at.name(),
                  elected ? TraceEvent.Kind.ELECTION : TraceEvent.Kind.NOTE,
                  TraceEvent.NO_SLOT,
                  ballot.toString(),
                  (leader == 0 ? "knows no leader" : elected ? "leads" : "trusts node " + leader)
                      + suffix));
    }
  }

  @Override
  public void noted(SimulatedInstance at, HostEvent event) {
    digest.add(RecordKind.CONDITION, at.node(), simulator.nowNs(), event.text());
    hostEvents.accept(event);
    if (event.kind() != HostEvent.Kind.VIEW) {
      note(at.name(), TraceEvent.Kind.NOTE, event.text());
    } else if (views.add(at.serviceIndex() + event.text())) {
      note("", TraceEvent.Kind.NOTE, event.text());
    }
  }

  @Override
  public void conditionChanged(SimulatedInstance at, String condition) {
    if (!at.isRunning()) {
      leaders.stopped(at.node());
    }
    if (at.serviceIndex() == 0) { // A switch has several instances, and one condition.
      digest.add(RecordKind.CONDITION, at.node(), simulator.nowNs(), condition);
      note(at.name(), TraceEvent.Kind.FAULT, condition);
    }
    if (timeline.isOn() && condition.equals("crashed")) {
      trace(at).crashed();
    }
  }

  // ---------------------------------------------------------------- faults

  @Override
  public void began(TimedFault fault) {
    faultsBegun++;
    digest.add(RecordKind.FAULT_BEGAN, 0, simulator.nowNs(), fault.fault().describe());
    note(fault.fault(), "");
  }

  @Override
  public void ended(TimedFault fault) {
    digest.add(RecordKind.FAULT_ENDED, 0, simulator.nowNs(), fault.fault().describe());
    note(fault.fault(), "over: ");
  }

  /** Crashes and pauses are logged when the switch's condition changes. */
  private void note(Fault fault, String before) {
    switch (fault) {
      case Fault.OfSwitch _ when FaultEffect.STOPS_FORWARDING.isOf(fault) -> {}
      case Fault.Reconfigure _ ->
          note("", TraceEvent.Kind.CONFIGURATION, "wanted: " + fault.target());
      case Fault.HandOver _ -> note("", TraceEvent.Kind.FAULT, "requested: " + fault.describe());
      case Fault.OfSwitch each ->
          note(each.node(), TraceEvent.Kind.FAULT, before + fault.describe());
      case Fault.OfHost each -> note(each.host(), TraceEvent.Kind.FAULT, before + fault.describe());
      case Fault.OfLink _,
          Fault.Messages _,
          Fault.Partition _,
          Fault.DataPlaneDown _,
          Fault.Servers _,
          Fault.Disturb _,
          Fault.Reload _ ->
          note("", TraceEvent.Kind.FAULT, before + fault.describe());
    }
  }

  private void note(String node, TraceEvent.Kind kind, String text) {
    if (timeline.isOn()) {
      timeline.log(TraceEvent.at(simulator.nowNs(), node, kind, text));
    }
  }
}
