package io.quorate.sim;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.Service;
import io.quorate.fabric.fastpath.FastPathChoice;
import io.quorate.fabric.fastpath.FastPathCounts;
import io.quorate.fabric.fastpath.JournalEntry.Fate;
import io.quorate.fabric.plan.Programs;
import io.quorate.fabric.switchcontrol.SwitchInstance;
import io.quorate.fabric.switchprogram.ClientReads;
import io.quorate.fabric.switchprogram.Journal;
import io.quorate.fabric.switchprogram.ProgramCounters;
import io.quorate.fabric.switchprogram.ProtocolProcess;
import io.quorate.fabric.switchprogram.Registers;
import io.quorate.hosts.LogStatus;
import io.quorate.hosts.driver.HostEvent;
import io.quorate.hosts.driver.HostSetup;
import io.quorate.hosts.driver.RestartOrder;
import io.quorate.hosts.supervision.HostStatus;
import io.quorate.paxos.Ballot;
import io.quorate.paxos.Configuration;
import io.quorate.paxos.Counters;
import io.quorate.paxos.Effect;
import io.quorate.paxos.Event;
import io.quorate.paxos.Replica;
import io.quorate.paxos.Value;
import io.quorate.paxos.machine.Execution;
import io.quorate.paxos.message.Message;
import io.quorate.spi.Traceable;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Connects a {@link SwitchInstance} to a simulated switch, its control plane and the run's watcher.
 * The services of a switch share only ports and tables.
 */
public final class SimulatedInstance implements SwitchInstance.Driver {

  /**
   * What a switch does for one service. The setup's disk, if any, is a {@link SimulatedDisk}.
   *
   * @param mayLoadProgram false for a member on a machine that has no fast path
   */
  record Assignment(
      int serviceIndex,
      SwitchInstance.Setup setup,
      SwitchWatcher watcher,
      boolean mayLoadProgram,
      SimulatedFastPath.Disturbance disturbance) {}

  public final Inbox inbox;

  /** True while the replica belongs to another group, so that its doings are not this group's. */
  boolean isForeign;

  /** For each socket of a client's connection, what the kernel does when the process ends. */
  final List<Runnable> sockets = new ArrayList<>();

  /** Null unless the fabric is on disks. */
  final @Nullable SimulatedMachine machine;

  private final Simulator simulator;
  private final SwitchNode at;
  private final SimulatedProcess process;
  private final ControlPlane control;
  private final Assignment assignment;
  private final SwitchWatcher watcher;
  private final SwitchInstance logic;
  private final @Nullable SimulatedMember member;

  /** Null unless a program runs ahead of the replica. */
  private @Nullable SimulatedFastPath fastPath;

  private @Nullable ByteBuffer programMemory;
  private FastPathCounts earlierCounts = FastPathCounts.NONE;
  private long executed;
  private int leader;
  private int round;
  private boolean leaderPending;
  private boolean isRemoved;
  private ObjLongConsumer<Host> steps = (_, _) -> {};

  private Consumer<Message> operator = message -> {};

  /** Null unless a user's protocol has reads, or changes. */
  private @Nullable ProtocolReaders readers;

  private @Nullable Consumer<Configuration> changes;

  SimulatedInstance(
      Simulator simulator,
      SwitchNode at,
      SimulatedProcess process,
      ControlPlane control,
      Assignment assignment) {
    this.process = process;
    this.simulator = simulator;
    this.at = at;
    this.control = control;
    this.assignment = assignment;
    this.watcher = assignment.watcher();
    SwitchInstance.Setup setup = assignment.setup();
    this.inbox = new Inbox(simulator, at, setup.directory().fabric().group().members());
    this.machine = SimulatedMachine.of(simulator, setup);
    Registers registers =
        machine != null ? machine : Registers.inMemory(Registers.Places.count(setup.directory()));
    this.logic = new SwitchInstance(setup, registers, this, process.port);
    this.member =
        logic.node() == 0
            ? null
            : new SimulatedMember(simulator, this, logic, (SimulatedDisk) setup.disk(), watcher);
  }

  /** Name of the switch. */
  public String name() {
    return at.name();
  }

  /** Paxos node id; 0 if the switch is not a member. */
  public int node() {
    return logic.node();
  }

  public int serviceIndex() {
    return assignment.serviceIndex();
  }

  public ProgramCounters counters() {
    return logic.counters();
  }

  /** The service hosts of this switch. */
  public List<HostStatus> hosts() {
    return logic.hostSide().hosts();
  }

  /** Null unless the switch is a member that keeps a packet log. */
  public @Nullable LogStatus logStatus() {
    return logic.hostSide().logStatus();
  }

  /** The operator's command to skip a fatal request. */
  public void skip() {
    act(logic.hostSide()::skip);
  }

  public void restartServers(RestartOrder order) {
    act(() -> logic.hostSide().restartServers(order));
  }

  /** Restarts the simulated switch's process. Returns false if the switch is not running. */
  public boolean restartProcess() {
    if (isRunning()) {
      at.reboot();
    }
    return isRunning();
  }

  /**
   * Makes the next disk sync of the packet log fail. At that failure, the callback {@code failed}
   * runs, and the switch's process restarts.
   */
  public void failNextSync(Runnable failed) {
    Objects.requireNonNull(machine)
        .failNextSync(() -> {
          failed.run();
          return restartProcess();
        });
  }

  /** Begins or ends a time in which the packet log has no room; for the habit {@code full-disk}. */
  public void fillPacketLogDisk(boolean on) {
    ((SimulatedFiles) Objects.requireNonNull(assignment.setup().hosts()).files()).fill(on);
    at.wake();
  }

  /** Sets who is told of each step that a local host has finished. */
  public void reportStepsTo(ObjLongConsumer<Host> receiver) {
    steps = receiver;
  }

  public @Nullable Replica replica() {
    return logic.replica();
  }

  /** The current instance of a user's protocol; null for Paxos. */
  public @Nullable Traceable protocol() {
    ProtocolProcess own = logic.protocol();
    return own == null ? null : own.protocol();
  }

  boolean hasProtocol() {
    return logic.protocol() != null;
  }

  /** True if the service runs inside the members. */
  boolean hasMachine() {
    return assignment.setup().directory().fabric().service().delivery()
        == Service.Delivery.STATE_MACHINE;
  }

  /** The requests that the member has answered itself, in all starts. */
  long executions() {
    ProtocolProcess own = logic.protocol();
    if (own != null) {
      return own.readsServed();
    }
    return hasMachine() ? executed + counted(Counters::readsAnswered) : 0;
  }

  /** Null unless the member is a durable replica. */
  public @Nullable Journal journal() {
    return logic.journal();
  }

  /** The sum of a counter over all replicas that ran here. */
  public long counted(ToLongFunction<Counters> figure) {
    return member == null ? 0 : member.counted(figure);
  }

  /** The slot that the member delivers next; 0 if there is no member. */
  public long nextSlot() {
    return logic.nextSlot();
  }

  /** True while the switch is neither down nor paused. */
  public boolean isRunning() {
    return at.isRunning();
  }

  /**
   * True if the switch is running and can take part in Paxos: its disk is not full, not damaged,
   * and not from another group.
   */
  public boolean isUp() {
    return isRunning() && !isForeign && !logic.isFull() && logic.damage().isEmpty();
  }

  /** True if this member believes that it is the leader, even if another member has taken over. */
  public boolean claimsToLead() {
    Replica replica = replica();
    return replica == null ? leader == node() : replica.isLeader();
  }

  /** True if the member has its state, its log and its ticks. */
  public boolean isWell() {
    return logic.isWell();
  }

  SwitchInstance logic() {
    return logic;
  }

  /** Null if the switch is not a member. */
  @Nullable SimulatedMember member() {
    return member;
  }

  long tickNs() {
    return assignment.setup().directory().fabric().group().tickNs();
  }

  /** Gives the switch's process an event other than a frame. */
  void act(Runnable event) {
    process.act(event);
  }

  /** Null unless a program runs ahead of the replica. */
  @Nullable SimulatedFastPath fastPath() {
    return fastPath;
  }

  /** Of all starts of the switch's process. */
  public FastPathCounts fastPathCounts() {
    return earlierCounts.plus(logic.fastPathCounts());
  }

  /** The program ends with its process, and its memory stays. */
  void stop() {
    if (fastPath != null) {
      fastPath.stop();
      earlierCounts = fastPathCounts();
    }
    fastPath = null;
    logic.stop();
  }

  void boot() {
    loadFastPath();
    logic.boot();
  }

  void loadFastPath() {
    SwitchInstance.Setup setup = assignment.setup();
    Fabric fabric = setup.directory().fabric();
    HostSetup hosts = setup.hosts();
    boolean isDeterministic = hosts != null && hosts.deterministic() != null;
    if (assignment.mayLoadProgram()
        && FastPathChoice.of(fabric, name(), isDeterministic, false).isLoaded()) {
      ByteBuffer memory = programMemory == null ? SimulatedFastPath.newMemory() : programMemory;
      programMemory = memory;
      ToLongFunction<Host> sockets =
          host -> hosts == null ? 0 : ((SimulatedKeeper) hosts.keeper()).socketOf(host);
      fastPath = new SimulatedFastPath(this, process, assignment, memory, sockets);
      process.runBehind(serviceIndex(), fastPath);
    }
  }

  /** A frame for this program meets the fast path first, if there is one. */
  boolean passesFastPath(int program) {
    // The rest of a user's flow cannot wait for the process.
    return fastPath != null
        && (program != Programs.INGRESS
            || assignment.setup().directory().fabric().flows().isEmpty());
  }

  /** In a fabric on disks, a switch crashes with its machine. */
  void cutPower() {
    if (machine != null) {
      machine.cutPower(true);
      programMemory = null;
    }
  }

  /** Everything that followed from the last event has happened. */
  void drained() {
    if (member != null) {
      member.drained();
    }
  }

  /** Proposes an operator's reconfiguration. */
  void propose(Value change) {
    act(() -> {
      watcher.changeAsked(this, change);
      logic.step(new Event.Proposed(change));
    });
  }

  /** Sets the receiver of the replica's answers to {@link #propose}. */
  void answerTo(Consumer<Message> receiver) {
    operator = receiver;
  }

  /** Gives a user's protocol a read. */
  void read(long read) {
    act(() -> Objects.requireNonNull(logic.protocol()).read(read));
  }

  void reportReadsTo(ProtocolReaders receiver) {
    readers = receiver;
  }

  /** Tells a user's protocol which voters are wanted. */
  void change(List<Integer> voters) {
    act(() -> {
      watcher.votersAsked(this);
      Objects.requireNonNull(logic.protocol()).change(voters);
    });
  }

  /** The receiver gets the changes instead of the control plane, so the flows stay as they are. */
  void reportChangesTo(Consumer<Configuration> receiver) {
    changes = receiver;
  }

  /**
   * A member of a user's protocol may never learn that it was removed, or who leads after that. It
   * must not keep the clients, so its switch goes by the claims of others from now on.
   */
  void removed() {
    isRemoved = true;
    forgetLeader();
  }

  /** The process restarts, with only its registers and files. */
  void forget() {
    logic.forget();
    sockets.forEach(Runnable::run);
    sockets.clear();
  }

  /** A member that restarts knows no leader. */
  void forgetLeader() {
    leader = 0;
    leaderPending = true;
  }

  /** Applies a leader change between frames, since flows must not change during one. */
  void repoint() {
    if (leaderPending) {
      leaderPending = false;
      control.leaderChanged(at, serviceIndex(), leader, round);
    }
  }

  void conditionChanged(String condition) {
    watcher.conditionChanged(this, condition);
  }

  // ---------------------------------------------------------------- effects

  @Override
  public void beforeStep(Event event) {
    if (event instanceof Event.Ticked) {
      watcher.ticked(this);
    } else if (event instanceof Event.Booted && !isForeign) {
      watcher.booting(this);
    }
  }

  @Override
  public void afterStep() {
    drained();
  }

  /** Observers hear of messages by {@link #sent}, and of frames on the links. */
  @Override
  public void emit(byte[] frame) {}

  @Override
  public boolean handOver(Host to, byte[] frame) {
    return at.handOut(to, frame);
  }

  boolean writeTo(Host to, byte[] frame, int bufferBytes) {
    return at.writeTo(to, frame, bufferBytes);
  }

  @Override
  public long nowNs() {
    return simulator.nowNs();
  }

  @Override
  public void noted(HostEvent event) {
    watcher.noted(this, event);
  }

  @Override
  public void finished(Host host, long step) {
    steps.accept(host, step);
  }

  @Override
  public void submitted(Value value) {
    if (logic.repeating() != Fate.STAMPED) {
      watcher.submitted(this, value);
    }
  }

  @Override
  public void leaderChanged(int trusted, Ballot ballot) {
    if (readers != null && trusted == node() && leader != trusted) {
      readers.leads(this);
    }
    leader = isRemoved ? 0 : trusted;
    round = ballot.round();
    leaderPending = true;
    if (!isForeign) {
      watcher.leaderChanged(this, trusted, ballot);
    }
  }

  @Override
  public void delivered(Effect.Deliver delivery) {
    executed += delivery.outcome() == Execution.Outcome.EXECUTED ? 1 : 0;
    if (!isForeign) {
      watcher.delivered(this, delivery);
    }
  }

  @Override
  public void installed(Effect.Installed installed) {
    if (!isForeign) {
      watcher.installed(this, installed);
    }
  }

  @Override
  public void reconfigured(Effect.Reconfigured now) {
    if (changes != null) {
      changes.accept(now.configuration());
      watcher.reconfigured(this, now);
    } else if (!isForeign) {
      control.configured(node(), serviceIndex(), now.configuration(), now.inForce());
      watcher.reconfigured(this, now);
    }
  }

  @Override
  public void snapshotTaken(long nextSlot) {
    watcher.snapshotTaken(this, nextSlot);
  }

  @Override
  public void readAsked(long read) {
    watcher.readAsked(this, read);
  }

  @Override
  public void readAnswered(long read, long nextSlot) {
    watcher.readAnswered(this, read, nextSlot);
    if (readers != null && ClientReads.originOf(read) == 0) {
      readers.answered(read);
    }
  }

  @Override
  public void sendsInParts(Message.Custom first, byte[] message) {
    watcher.sendsInParts(this, first, message);
  }

  @Override
  public void operatorAnswered(Message message) {
    operator.accept(message);
  }

  @Override
  public void memoryLost(List<Integer> members) {
    watcher.memoryLost(this, members);
  }

  @Override
  public void sent(int to, Message message) {
    if (isNews(message)) {
      watcher.sent(this, to, message);
    }
  }

  @Override
  public void received(int from, Message message) {
    if (isNews(message)) {
      watcher.received(this, from, message);
    }
  }

  /** Observers heard of a step of the fast path when the program took it. */
  private boolean isNews(Message message) {
    boolean isRoutine =
        message instanceof Message.Client
            || message instanceof Message.Accept
            || message instanceof Message.Learn;
    Fate fate = logic.repeating();
    return !isForeign && !(isRoutine && (fate == Fate.PROPOSED || fate == Fate.VOTED));
  }
}
