package io.quorate.fabric.switchcontrol;

import io.quorate.fabric.PaxosGroup;
import io.quorate.fabric.Switch;
import io.quorate.fabric.hosts.HostSetup;
import io.quorate.fabric.program.LogDisk;
import io.quorate.fabric.switchprogram.Directory;
import io.quorate.fabric.switchprogram.Journal;
import io.quorate.fabric.switchprogram.MemberProgram;
import io.quorate.fabric.switchprogram.PaxosProcess;
import io.quorate.fabric.switchprogram.ProgramHost;
import io.quorate.fabric.switchprogram.ProtocolProcess;
import io.quorate.fabric.switchprogram.Registers;
import io.quorate.fabric.switchprogram.ReplicaFactory;
import io.quorate.fabric.switchprogram.SwitchPrograms;
import io.quorate.paxos.Bootstrap;
import io.quorate.paxos.Event;
import io.quorate.paxos.Replica;
import io.quorate.paxos.store.Recovered;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * One service on one switch: its programs and, if the switch belongs to the group, the member with
 * its log and clock. A member's life is {@link #recover}, {@link #boot}, events, and {@link #stop};
 * then it may recover again. On other switches these calls do nothing. Not thread-safe.
 */
public final class SwitchInstance {

  /** Free log space that a member needs to restart after a full disk. */
  private static final long ROOM_BYTES = 1 << 14;

  /**
   * What an instance is made from.
   *
   * @param directory of the fabric with this service only
   * @param protocol creates a user's protocol in place of the replica; null for Paxos
   * @param disk null unless the switch is a durable member
   * @param hosts null in a replay
   */
  public record Setup(
      Directory directory,
      Switch at,
      ReplicaFactory replicas,
      MemberProgram.@Nullable Factory protocol,
      int valueBytesMax,
      @Nullable LogDisk disk,
      @Nullable HostSetup hosts) {}

  /** Carries out an instance's effects, and sees each event that is not a frame. */
  public interface Driver extends ProgramHost {

    void beforeStep(Event event);

    /** May run programs. */
    default void afterStep() {}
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
  private final SwitchPrograms programs;
  private final TickClock clock;
  private final @Nullable PaxosProcess paxos;
  private final @Nullable ProtocolProcess protocol;
  private boolean reportedFull;

  /** {@code registers} may hold what an earlier process left. */
  public SwitchInstance(Setup setup, Registers registers, Driver driver) {
    this.setup = setup;
    this.driver = driver;
    this.group = setup.directory().fabric().group();
    this.node = group.node(setup.at().name());
    this.clock = new TickClock(group);
    MemberProgram.Factory member =
        node == 0 || setup.protocol() != null
            ? setup.protocol()
            : MemberProgram.paxos(setup.replicas().start(setup.at().name(), 1, Recovered.NOTHING));
    this.programs =
        new SwitchPrograms(
            new SwitchPrograms.Setup(
                setup.directory(),
                setup.at(),
                setup.replicas().revision(),
                setup.valueBytesMax(),
                setup.hosts()),
            member,
            driver,
            registers);
    this.paxos = programs.paxos();
    this.protocol = programs.member() instanceof ProtocolProcess own ? own : null;
    if (paxos != null && setup.disk() != null) {
      paxos.keepOn(setup.disk(), setup.replicas().revision());
    }
  }

  /** Paxos node id; 0 if the switch is not a member. */
  public int node() {
    return node;
  }

  public SwitchPrograms programs() {
    return programs;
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
    return paxos != null ? paxos.replica().nextSlot() : protocol != null ? protocol.nextSlot() : 0;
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
      programs.startAgainFromDisk(
          setup.replicas().start(name, incarnation.applyAsInt(found), found));
    }
    return found;
  }

  /** Why the member's log is unusable; empty if it is usable. */
  public String damage() {
    Journal journal = journal();
    return journal == null ? "" : journal.damage();
  }

  public void boot() {
    step(new Event.Booted());
  }

  /** Stops the member and drops the effects that wait for the disk. */
  public void stop() {
    Journal journal = journal();
    if (journal != null) {
      journal.crash();
    } else if (protocol != null) {
      protocol.stop();
    }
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
    Journal journal = journal();
    return journal != null ? journal.isFull() : protocol != null && protocol.isOut();
  }

  /** Call this periodically. */
  public DiskChange checkDisk() {
    LogDisk disk = setup.disk();
    if (disk == null || !isFull()) {
      return DiskChange.NONE;
    }
    if (!reportedFull) {
      reportedFull = true;
      return DiskChange.FULL;
    }
    return disk.hasRoom(ROOM_BYTES) ? DiskChange.HAS_ROOM : DiskChange.NONE;
  }

  // ---------------------------------------------------------------- ticks

  /** Delivers the ticks that must precede other events. Call it first after a sleep or a pause. */
  public void wake(long nowNs) {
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
    if (node == 0) {
      return;
    }
    driver.beforeStep(event);
    if (paxos != null) {
      paxos.step(event);
    } else if (protocol != null && event instanceof Event.Booted) {
      protocol.start();
    } else if (protocol != null && event instanceof Event.Ticked) {
      protocol.tick();
    }
    driver.afterStep();
  }
}
