package io.quorate.ovs.switchprocess;

import io.quorate.base.program.LogDisk;
import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.ServiceClass;
import io.quorate.fabric.Switch;
import io.quorate.fabric.flow.Verdict;
import io.quorate.fabric.packet.Frame;
import io.quorate.fabric.plan.Programs;
import io.quorate.fabric.server.UserClasses;
import io.quorate.fabric.switchcontrol.MemberFactory;
import io.quorate.fabric.switchcontrol.SwitchInstance;
import io.quorate.fabric.switchprogram.Journal;
import io.quorate.fabric.switchprogram.Registers;
import io.quorate.fabric.trace.TraceDigest;
import io.quorate.hosts.driver.HostEvent;
import io.quorate.hosts.driver.HostSetup;
import io.quorate.node.log.LogIdentity;
import io.quorate.paxos.Ballot;
import io.quorate.paxos.Durability;
import io.quorate.paxos.Effect;
import io.quorate.paxos.Event;
import io.quorate.paxos.Replica;
import io.quorate.paxos.machine.KeyValueMachine;
import io.quorate.paxos.machine.StateMachine;
import io.quorate.paxos.message.Message;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The deterministic part of a {@link LiveInstance}: a {@link SwitchInstance} and the digest of its
 * effects. Replaying its recorded inputs must give the same digest. The host side depends on files,
 * time-outs and looks at the hosts, so it is in neither the digest nor a replay. Not thread-safe.
 */
public final class InstanceMachine implements SwitchInstance.Driver {

  /** Kinds of record in the digest. */
  private static final int EMITTED = 1;

  private static final int DELIVERED = 3;
  private static final int INSTALLED = 4;
  private static final int LEADER = 5;
  private static final int RECONFIGURED = 6;
  private static final int MEMORY_LOST = 7;
  private static final int VERDICT = 8;
  private static final byte[] NOTHING = {};

  /** Identifies an instance by its switch and its service. */
  public record Position(Fabric fabric, int serviceIndex, String switchName) {

    /** The fabric with this service only. */
    public Fabric serviceFabric() {
      return fabric.perService().get(serviceIndex);
    }

    public Switch at() {
      return fabric.switches().stream()
          .filter(each -> each.name().equals(switchName))
          .findFirst()
          .orElseThrow(() -> new IllegalArgumentException("no switch " + switchName));
    }

    public int node() {
      return serviceFabric().group().node(switchName);
    }

    /** True if the instance has a log. */
    public boolean isDurable() {
      return node() > 0 && serviceFabric().group().durability() == Durability.DURABLE;
    }

    public LogIdentity logIdentity() {
      return new LogIdentity(fabric.name(), serviceFabric().group().id(), node());
    }
  }

  /** Receives what arises inside the machine. */
  public interface Recorder {
    Recorder NONE = new Recorder() {};

    /** Called before the step. */
    default void stepped(Event event) {}

    /** Called before the program runs. */
    default void arrived(int program, Frame frame) {}

    default void syncStarted() {}

    /** The host side has sent a frame. */
    default void relayed(byte[] frame) {}

    default void noted(HostEvent event) {}
  }

  private final int node;
  private final SwitchInstance instance;
  private final InstanceOutput output;
  private final Recorder recorder;
  private final TraceDigest digest = new TraceDigest();
  private long nowNs;
  private int trusted;
  private boolean memoryLost;
  private long answered;
  private Message.@Nullable Refusal refusal;

  /**
   * Restores the programs and, on a member, the replica, without booting it.
   *
   * @param disk null for a volatile member
   * @param hosts null to leave the host side out, as a replay does
   */
  public InstanceMachine(
      Position position,
      long startNs,
      long seed,
      int incarnation,
      @Nullable LogDisk disk,
      @Nullable HostSetup hosts,
      boolean hasBuiltInServers,
      Registers registers,
      InstanceOutput output,
      Recorder recorder) {
    this.output = output;
    this.nowNs = startNs;
    this.recorder = recorder;
    this.node = position.node();
    Fabric fabric = position.serviceFabric();
    ServiceClass own = fabric.ownService();
    Supplier<StateMachine> machines =
        own == null ? KeyValueMachine::new : () -> UserClasses.service(own).machine();
    SwitchInstance.Setup setup =
        new MemberFactory(fabric, position.serviceIndex(), new SeededRandom(seed), machines)
            .setup(position.at(), disk, hosts, hasBuiltInServers && own == null);
    this.instance = new SwitchInstance(setup, registers, this, output);
    instance.recover(_ -> incarnation);
  }

  public SwitchInstance instance() {
    return instance;
  }

  /** Paxos node id; 0 if the switch is not a member. */
  int node() {
    return node;
  }

  public @Nullable Replica replica() {
    return instance.replica();
  }

  public long digest() {
    return digest.value();
  }

  /** The node that the replica trusts to lead; 0 for none. */
  int trusted() {
    return trusted;
  }

  boolean isMemoryLost() {
    return memoryLost;
  }

  /** Number of the operator's request that the replica answered last; 0 if it answered none. */
  long answered() {
    return answered;
  }

  /** That answer, if it was a refusal. */
  Message.@Nullable Refusal refusal() {
    return refusal;
  }

  /** Sets the time of the next input. */
  public void advanceTo(long timeNs) {
    nowNs = timeNs;
  }

  /** Gives clients' packets the time of their input plus this offset. */
  public void setWallClock(long offsetNs) {
    instance.useWallClock(() -> nowNs + offsetNs);
  }

  /** Repeats a recorded start of a sync. */
  public void startSync() {
    Journal journal = instance.journal();
    if (journal != null) {
      journal.startSync();
    }
  }

  // ---------------------------------------------------------------- effects

  @Override
  public void beforeStep(Event event) {
    recorder.stepped(event);
  }

  @Override
  public void beforeProgram(int program, Frame frame) {
    recorder.arrived(program, frame);
  }

  @Override
  public void afterProgram(int program, Frame frame, Verdict verdict) {
    boolean isOfHostSide = program == Programs.ON_REPLY || program == Programs.CONSOLIDATE;
    if (!isOfHostSide) {
      digest.add(VERDICT, node, 0, verdict == Verdict.STOP ? 1 : 0, frame.bytes());
    }
  }

  @Override
  public boolean reports(Throwable thrown) {
    output.failed(thrown);
    return true;
  }

  @Override
  public void beforeSync() {
    recorder.syncStarted();
  }

  /** The digest is the same whether the process or the fast path sends the frame. */
  @Override
  public void emit(byte[] frame) {
    digest.add(EMITTED, node, 0, 0, frame);
  }

  @Override
  public boolean handOver(Host to, byte[] frame) {
    return output.handOver(to, frame);
  }

  @Override
  public long nowNs() {
    return nowNs;
  }

  @Override
  public void relay(byte[] frame) {
    recorder.relayed(frame);
  }

  @Override
  public void noted(HostEvent event) {
    recorder.noted(event);
  }

  @Override
  public void leaderChanged(int leader, Ballot ballot) {
    digest.add(LEADER, node, ballot.packed(), leader, NOTHING);
    trusted = leader;
    output.leaderChanged(leader, ballot);
  }

  @Override
  public void delivered(Effect.Deliver delivery) {
    digest.add(DELIVERED, node, delivery.stateDigest(), delivery.slot(), delivery.value().bytes());
    output.delivered(delivery);
  }

  @Override
  public void installed(Effect.Installed installed) {
    digest.add(INSTALLED, node, installed.stateDigest(), installed.slot(), NOTHING);
    output.installed(installed);
  }

  @Override
  public void memoryLost(List<Integer> members) {
    digest.add(MEMORY_LOST, node, 0, members.hashCode(), NOTHING);
    memoryLost = !members.isEmpty();
    output.memoryLost(members);
  }

  @Override
  public void reconfigured(Effect.Reconfigured reconfigured) {
    long version = reconfigured.configuration().version();
    digest.add(RECONFIGURED, node, reconfigured.fromSlot(), version, NOTHING);
    output.reconfigured(reconfigured);
  }

  @Override
  public void operatorAnswered(Message message) {
    refusal = message instanceof Message.Refusal no ? no : null;
    answered =
        refusal != null
            ? refusal.sequence()
            : message instanceof Message.Reply reply ? reply.result().sequence() : answered;
  }
}
