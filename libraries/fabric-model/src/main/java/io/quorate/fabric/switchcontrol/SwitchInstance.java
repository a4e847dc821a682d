package io.quorate.fabric.switchcontrol;

import io.quorate.base.program.LogDisk;
import io.quorate.fabric.PaxosGroup;
import io.quorate.fabric.Switch;
import io.quorate.fabric.breach.ServiceFailure;
import io.quorate.fabric.fastpath.FastPath;
import io.quorate.fabric.fastpath.FastPathCounts;
import io.quorate.fabric.fastpath.JournalEntry;
import io.quorate.fabric.fastpath.LoadedProgram;
import io.quorate.fabric.flow.Verdict;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Frame;
import io.quorate.fabric.plan.Programs;
import io.quorate.fabric.switchprogram.Directory;
import io.quorate.fabric.switchprogram.HostSide;
import io.quorate.fabric.switchprogram.Journal;
import io.quorate.fabric.switchprogram.MemberProgram;
import io.quorate.fabric.switchprogram.PaxosProcess;
import io.quorate.fabric.switchprogram.ProgramCounters;
import io.quorate.fabric.switchprogram.ProgramHost;
import io.quorate.fabric.switchprogram.ProtocolProcess;
import io.quorate.fabric.switchprogram.Registers;
import io.quorate.fabric.switchprogram.ReplicaFactory;
import io.quorate.fabric.switchprogram.SwitchPrograms;
import io.quorate.fabric.switchprogram.WayToLeader;
import io.quorate.hosts.driver.HostSetup;
import io.quorate.paxos.Bootstrap;
import io.quorate.paxos.Event;
import io.quorate.paxos.Replica;
import io.quorate.paxos.store.Recovered;
import io.quorate.paxos.wire.EtherType;
import java.util.function.LongSupplier;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * One service on one switch: its programs and, if the switch belongs to the group, the member with
 * its log, clock and fast path. A member's life is {@link #recover}, {@link #boot}, events, and
 * {@link #stop}; then it may recover again. On other switches these calls do nothing. A {@link
 * SwitchTurn} puts the events in order. Not thread-safe.
 */
public final class SwitchInstance {

  /** Free log space that a member needs to restart after a full disk. */
  private static final long ROOM_BYTES = 1 << 14;

  /**
   * What an instance is made from.
   *
   * @param directory of the fabric with this service only
   * @param member creates the replica or the user's protocol; null if the switch is no member
   * @param disk null unless the switch is a durable member
   * @param hosts null in a replay
   * @param takesReads true if a user's protocol gets the clients' reads as reads
   */
  public record Setup(
      Directory directory,
      Switch at,
      ReplicaFactory replicas,
      MemberProgram.@Nullable Factory member,
      int valueBytesMax,
      @Nullable LogDisk disk,
      @Nullable HostSetup hosts,
      boolean takesReads) {}

  /**
   * Sees each input of an instance, and carries out its effects. Frames are only shown to it: those
   * that must be sent go to the {@link Outlet}.
   */
  public interface Driver extends ProgramHost {

    void beforeStep(Event event);

    default void afterStep() {}

    /** Also called for the frames of the fast path's journal. */
    default void beforeProgram(int program, Frame frame) {}

    default void afterProgram(int program, Frame frame, Verdict verdict) {}

    default void beforeSync() {}

    /** Is given what the user's protocol or state machine has thrown; false to have it rethrown. */
    default boolean reports(Throwable thrown) {
      return false;
    }
  }

  /** Sends the frames of an instance. */
  public interface Outlet {

    void emit(byte[] frame);

    /** Takes a frame of the host side. */
    void relay(byte[] frame);
  }

  /** The result of {@link #checkDisk}. */
  public enum DiskChange {
    NONE,
    /** A record did not fit, and the member has stopped taking part. Reported once. */
    FULL,
    /** The driver should restart the member. Reported until it does. */
    HAS_ROOM
  }

  private final Setup setup;
  private final PaxosGroup group;
  private final int node;
  private final Driver driver;
  private final Registers registers;
  private final InstanceEffects effects;
  private final SwitchPrograms programs;
  private final TickClock clock;
  private final Rest rest;
  private final @Nullable MemberProgram member;
  private final @Nullable PaxosProcess paxos;
  private boolean reportedFull;
  private boolean hasFailed;

  /** {@code registers} may hold what an earlier process left. */
  public SwitchInstance(Setup setup, Registers registers, Driver driver, Outlet outlet) {
    this.setup = setup;
    this.driver = driver;
    this.registers = registers;
    this.effects = new InstanceEffects(driver, outlet);
    this.group = setup.directory().fabric().group();
    this.node = group.node(setup.at().name());
    this.clock = new TickClock(group);
    this.rest = new Rest(group);
    this.programs =
        new SwitchPrograms(
            new SwitchPrograms.Setup(
                setup.directory(), setup.at(), setup.valueBytesMax(), setup.hosts()),
            setup.member(),
            effects,
            registers);
    this.paxos = programs.paxos();
    this.member = programs.member();
    if (paxos != null && setup.disk() != null) {
      paxos.keepOn(setup.disk());
    }
  }

  WayToLeader newWayToLeader() {
    return setup.directory().wayToLeader(setup.at().name());
  }

  /** Paxos node id; 0 if the switch is not a member. */
  public int node() {
    return node;
  }

  /** Null unless the member runs a user's protocol. */
  public @Nullable ProtocolProcess protocol() {
    return member instanceof ProtocolProcess own ? own : null;
  }

  public ProgramCounters counters() {
    return programs.counters();
  }

  /** Client packets stamped here so far. */
  public long stamped() {
    return programs.stamped();
  }

  public TickClock clock() {
    return clock;
  }

  public @Nullable Replica replica() {
    return paxos == null ? null : paxos.replica();
  }

  /** Null unless the member is a durable replica. */
  public @Nullable Journal journal() {
    return paxos == null ? null : paxos.journal();
  }

  /** The slot that the member delivers next; 0 if there is no member. */
  public long nextSlot() {
    return member == null ? 0 : member.nextSlot();
  }

  // ---------------------------------------------------------------- start and stop

  /**
   * Creates the replica from its log, without booting it.
   *
   * @param incarnation the number of this start, from 1, given what the log holds
   * @return what the log holds; null if it has lost synced records, in which case the member
   *     ignores all events and {@link #damage} says why
   */
  public @Nullable Recovered recover(ToIntFunction<Recovered> incarnation) {
    reportedFull = false;
    if (member instanceof ProtocolProcess own) {
      own.recover(incarnation.applyAsInt(Recovered.NOTHING));
    }
    if (paxos == null) {
      return Recovered.NOTHING;
    }
    String name = setup.at().name();
    Journal journal = paxos.journal();
    if (journal == null) {
      int start = incarnation.applyAsInt(Recovered.NOTHING);
      if (start != 1) {
        programs.startAgain(setup.replicas().start(name, start, Recovered.NOTHING));
      }
      return Recovered.NOTHING;
    }
    Recovered found = journal.read(Bootstrap.existingGroup(setup.replicas().config(name)));
    if (found != null) {
      Replica replica = setup.replicas().start(name, incarnation.applyAsInt(found), found);
      HostSetup hosts = setup.hosts();
      if (hosts != null && hosts.upkeep().isOnDisk()) {
        hosts.keeper().keptValueBytes().ifPresent(replica::limitKeptValues);
      }
      programs.startAgainFromDisk(replica);
      paxos.repeatSuperseded(records -> setup.replicas().reader(name, records));
    }
    return found;
  }

  /** Why the member's log is unusable; empty if it is usable. */
  public String damage() {
    Journal journal = journal();
    return journal == null ? "" : journal.damage();
  }

  public void boot() {
    writeOffFormerProgram();
    step(new Event.Booted());
  }

  /** No host is fed by registers that lag behind what a program has sent. */
  private void writeOffFormerProgram() {
    if (effects.fastPath == null && Registers.isProgramAhead(registers)) {
      FastPath.writeOff(registers, hostSide().serviceHosts());
    }
  }

  /** Stops the member and drops its fast path and the effects that wait for the disk. */
  public void stop() {
    effects.fastPath = null;
    if (member != null) {
      member.stop();
    }
  }

  /** Loses what a process loses when it ends, in an instance that outlives its process. */
  public void forget() {
    programs.forget();
    clock.forgetSetback();
  }

  /** True if the member has its state, its log and its ticks. */
  public boolean isWell() {
    Replica replica = replica();
    return replica != null
        && !(isFull()
            || !damage().isEmpty()
            || replica.isRecovering()
            || replica.isDisowned()
            || clock.isBehind());
  }

  /** True if a record did not fit. The member ignores all events until it restarts. */
  public boolean isFull() {
    return member != null && member.isFull();
  }

  DiskChange checkDisk() {
    LogDisk disk = setup.disk();
    if (!damage().isEmpty()) {
      return DiskChange.NONE; // A restart would fail again, and ask for the next one.
    }
    if (paxos != null && paxos.needsRestart()) {
      return DiskChange.HAS_ROOM; // Even a full journal: only the restart lets it be trimmed.
    }
    if (disk == null || !isFull()) {
      return DiskChange.NONE;
    }
    if (!reportedFull) {
      reportedFull = true;
      return DiskChange.FULL;
    }
    return disk.hasRoom(ROOM_BYTES) ? DiskChange.HAS_ROOM : DiskChange.NONE;
  }

  /** From now on only {@link #sync} starts a sync, so that one can cover many steps. */
  public void syncOnRequest() {
    Journal journal = journal();
    if (journal != null) {
      journal.syncOnRequest();
    }
  }

  /** Starts one sync for all records so far, if anything waits for them. */
  void sync() {
    Journal journal = journal();
    if (journal != null && journal.needsSync()) {
      driver.beforeSync();
      journal.startSync();
    }
  }

  // ---------------------------------------------------------------- frames

  /** Takes a frame from the port. The frames of the fast path's journal came before it. */
  Verdict receive(int program, int tag, Frame frame) {
    if (effects.fastPath != null) {
      effects.fastPath.beforeFrame(program, tag, frame.bytes());
    }
    // A replay has no packet log, so this frame is dropped before the driver records it.
    if (paxos != null && paxos.isEarly(frame.bytes())) {
      return Verdict.STOP;
    }
    // Nor can a replay decide which datagrams wait, so the recorded program says that.
    boolean waits = program == Programs.INGRESS && hostSide().gathers(frame.bytes());
    boolean mayRead = program == Programs.ON_CLIENT && setup.takesReads();
    return run(waits ? Programs.GATHER : mayRead ? Programs.ON_KEY_VALUE : program, frame);
  }

  /** Runs a program on a frame. Only for a driver that has neither turns nor a fast path. */
  public Verdict run(int program, Frame frame) {
    if (program == Programs.PROPOSED
        || (program <= Programs.ON_CONTROL && !isHeartbeat(frame.bytes()))) {
      rest.end();
    }
    driver.beforeProgram(program, frame);
    Verdict verdict = Verdict.STOP;
    try {
      verdict = hasFailed ? verdict : programs.run(program, frame);
    } catch (RuntimeException | AssertionError thrown) {
      if (!isReported(thrown)) {
        throw thrown;
      }
    }
    driver.afterProgram(program, frame, verdict);
    return verdict;
  }

  /** True if it came from the user's code and the driver has taken it, which ends the member. */
  private boolean isReported(Throwable thrown) {
    hasFailed = (protocol() != null || thrown instanceof ServiceFailure) && driver.reports(thrown);
    return hasFailed;
  }

  private static boolean isHeartbeat(byte[] frame) {
    int type = Ethernet.type(frame);
    return type == EtherType.TRUST.code() || type == EtherType.ACK.code();
  }

  // ---------------------------------------------------------------- the fast path

  /** Lets a program run ahead of this instance until it stops. Call it before {@link #boot}. */
  void runBehind(LoadedProgram program, FastPath.Driver behind) {
    FastPath.Parts parts =
        new FastPath.Parts(
            setup.directory().fabric(),
            setup.valueBytesMax(),
            replica(),
            hostSide().serviceHosts(),
            programs::recentPacketsOf,
            registers);
    effects.fastPath = new FastPath(parts, program, behind);
  }

  @Nullable FastPath fastPath() {
    return effects.fastPath;
  }

  long nowNs() {
    return driver.nowNs();
  }

  /** What the fast path has done with the frame that a program now runs on. */
  public JournalEntry.Fate repeating() {
    return effects.fastPath == null ? JournalEntry.Fate.LEFT : effects.fastPath.repeating();
  }

  /** Since the fast path was loaded. */
  public FastPathCounts fastPathCounts() {
    return effects.fastPath == null ? FastPathCounts.NONE : effects.fastPath.counts();
  }

  // ---------------------------------------------------------------- service hosts

  /** As {@link SwitchPrograms#useWallClock}, for a driver that records or replays the time. */
  public void useWallClock(LongSupplier wallNs) {
    programs.useWallClock(wallNs);
  }

  /** Feeds the hosts and passes on replies. The driver sees segments as inputs, like datagrams. */
  public void pump() {
    writeOffFormerProgram();
    hostSide().pump();
    for (byte[] frame = hostSide().nextSegment(); frame != null; frame = hostSide().nextSegment()) {
      var _ = run(Programs.STREAM, new Frame(frame));
    }
  }

  /**
   * Returns the part of this switch that manages service hosts and TCP connections. Callers use it
   * to read the hosts' status and to pass on an operator's commands.
   */
  public HostSide hostSide() {
    return programs.hostSide();
  }

  // ---------------------------------------------------------------- ticks

  /** Returns the nanoseconds until the next tick or time-out that may have an effect. */
  long sleep(long nowNs) {
    long hostsNs = Math.max(nowNs, hostSide().dueNs()) - nowNs;
    if (node == 0) {
      return hostsNs;
    }
    if (paxos != null) {
      if (paxos.replica().trusted() == 0) {
        rest.end();
      }
      clock.setSlowdown(rest.slowdown(paxos.replica().isLeader()), nowNs);
    }
    clock.expectQuiet(paxos == null || isFull() ? 0 : paxos.replica().quietTicks());
    return Math.min(hostsNs, clock.dueInNs(nowNs));
  }

  /** Delivers the ticks that must precede other events. Call it first after a sleep or a pause. */
  void wake(long nowNs) {
    if (node > 0) {
      giveTicks(clock.slept(nowNs));
    }
  }

  /** Delivers the ticks that are due. Call it after the events that were waiting. */
  public void tick(long nowNs) {
    if (node > 0) {
      giveTicks(clock.due(nowNs));
    }
  }

  /** Delivers this many ticks at once or, if negative, skips them. */
  public void jump(int ticks) {
    if (ticks < 0) {
      clock.fallBehind(-ticks);
    } else {
      giveTicks(ticks);
    }
  }

  private void giveTicks(int count) {
    for (int left = count; left > 0; left--) {
      step(new Event.Ticked());
    }
  }

  // ---------------------------------------------------------------- other events

  /** The direct link to another switch went up or down. */
  public void linkChanged(String peer, boolean up) {
    if (group.node(peer) > 0) {
      step(new Event.Link(group.node(peer), up));
    }
  }

  /** If the replica leads, it hands over to the member on that switch. */
  public void handOver(String successor) {
    if (group.node(successor) > 0) {
      step(new Event.HandOver(group.node(successor)));
    }
  }

  /** Steps the member with an event other than a frame. A user's protocol only boots and ticks. */
  public void step(Event event) {
    if (member == null || hasFailed) {
      return;
    }
    if (effects.fastPath != null) {
      effects.fastPath.hold();
    }
    if (event instanceof Event.Ticked) {
      rest.ticked();
    } else {
      rest.end();
    }
    driver.beforeStep(event);
    try {
      member.step(event);
    } catch (RuntimeException | AssertionError thrown) {
      if (!isReported(thrown)) {
        throw thrown;
      }
    }
    driver.afterStep();
  }
}
