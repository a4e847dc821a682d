package io.quorate.sim;

import io.quorate.fabric.switchcontrol.SwitchInstance;
import io.quorate.fabric.switchprogram.Journal;
import io.quorate.paxos.Bootstrap;
import io.quorate.paxos.Counters;
import io.quorate.paxos.Replica;
import io.quorate.paxos.store.Recovered;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** Drives the member of a {@link SwitchInstance} with virtual time, a simulated disk and faults. */
final class SimulatedMember implements DiskOwner {

  /** A run creates each group once, so any id will do. */
  private static final int CLUSTER_ID = 0x51515151;

  /** The time that the operator takes to erase a disk which its member has reported as wrong. */
  private static final int TICKS_TO_ERASE = 50;

  private final Simulator simulator;
  private final SimulatedInstance instance;
  private final SwitchInstance logic;
  private final @Nullable SimulatedDisk disk;
  private final SwitchWatcher watcher;

  /** The factors of the active clock faults, oldest first. */
  private final List<Double> drifts = new ArrayList<>();

  /** The counters of replicas that have stopped. */
  private final List<Counters> earlier = new ArrayList<>();

  private int incarnation = 1;
  private boolean stopped;
  private boolean recovering;

  /** True if the disk was replaced since the last start. */
  private boolean exchanged;

  /** True while the operator is on the way to a wrong disk. */
  private boolean isEraseDue;

  /** A sync that completed while the switch was paused. */
  private @Nullable Runnable heldSync;

  /** {@code disk} is null in a volatile group. */
  SimulatedMember(
      Simulator simulator,
      SimulatedInstance instance,
      SwitchInstance logic,
      @Nullable SimulatedDisk disk,
      SwitchWatcher watcher) {
    this.simulator = simulator;
    this.instance = instance;
    this.logic = logic;
    this.disk = disk;
    this.watcher = watcher;
    if (disk != null) {
      disk.attach(this);
    }
    Journal journal = logic.journal();
    Replica replica = logic.replica();
    if (journal != null && replica != null) {
      journal.read(Bootstrap.newGroup(replica.config(), CLUSTER_ID));
    }
    logic.recover(_ -> incarnation);
  }

  /** Null in a volatile group. */
  @Nullable SimulatedDisk disk() {
    return disk;
  }

  /** The sum of a counter over all replicas that ran here. */
  long counted(ToLongFunction<Counters> figure) {
    Replica replica = logic.replica();
    long current = replica == null ? 0 : figure.applyAsLong(replica.counters());
    return current + earlier.stream().mapToLong(figure).sum();
  }

  // ---------------------------------------------------------------- start and stop

  /** Starts for the first time. */
  void boot(long firstTickNs) {
    logic.clock().start(firstTickNs - instance.tickNs());
    instance.boot();
  }

  /** Restarts with what the disk holds or, in a volatile group, with nothing. */
  void restart() {
    stopped = false;
    instance.forget();
    instance.forgetLeader();
    logic.clock().discard(simulator.nowNs() - 1);
    Replica before = logic.replica();
    incarnation = Math.max(incarnation, before == null ? 0 : before.incarnation()) + 1;
    Recovered found = logic.recover(this::countStart);
    if (found == null) {
      instance.conditionChanged("cannot start: " + logic.damage());
      instance.loadFastPath(); // The process still serves its hosts.
      return;
    }
    if (before != null) {
      earlier.add(before.counters());
    }
    if (logic.journal() == null) {
      recovering = before != null;
      watcher.started(instance, incarnation);
    } else if (exchanged && !instance.isForeign) {
      exchanged = false;
      watcher.diskExchanged(instance, found);
    }
    instance.boot();
  }

  /** The count of starts goes with the disk, which is the harder case for the protocol. */
  private int countStart(Recovered found) {
    if (exchanged && !instance.isForeign) {
      incarnation = found.incarnation() + 1;
    }
    return incarnation;
  }

  /** Loses the writes that wait for the disk, and part of those in progress. */
  void crash() {
    stop();
    if (disk != null) {
      disk.crash();
    }
  }

  /** Stops the member and tears the end of its log. */
  void tearLog() {
    stop();
    if (disk != null) {
      disk.tear();
    }
  }

  private void stop() {
    stopped = true;
    heldSync = null;
    instance.stop();
  }

  /**
   * The member, which has stopped, gets an empty disk. In a fabric on disks, all files are gone.
   */
  void loseDisk() {
    exchange(SimulatedDisk::clear);
    if (instance.machine != null) {
      instance.machine.replace(CLUSTER_ID);
    }
  }

  /** The member, which has stopped, gets the older copy of its disk. */
  void putImageBack() {
    exchange(SimulatedDisk::putImageBack);
  }

  private void exchange(Consumer<SimulatedDisk> change) {
    if (disk != null) {
      change.accept(disk);
      exchanged = true;
    }
  }

  /** The member, which has stopped, gets the disk of another group, or its own back. */
  void mountForeignDisk(boolean on) {
    Replica replica = logic.replica();
    if (disk == null || replica == null) {
      return;
    }
    instance.isForeign = on;
    if (on) {
      disk.setAside(() -> ForeignLog.write(disk, replica.config()));
    } else {
      disk.takeBack();
    }
  }

  boolean isStopped() {
    return stopped;
  }

  /** The switch resumes. The frames that waited come next. */
  void resume() {
    Runnable done = heldSync;
    heldSync = null;
    if (done != null) {
      synced(done);
    }
  }

  /** Everything that followed from the last event has happened. */
  void drained() {
    watcher.stepped(instance);
    if (hasWrongDisk() && !isEraseDue) {
      eraseLater();
    }
    Replica replica = recovering ? logic.replica() : null;
    if (replica != null && !replica.isRecovering()) {
      recovering = false;
      watcher.recovered(instance, replica);
    }
  }

  // ---------------------------------------------------------------- the clock

  /** Begins or ends a fault that multiplies the clock's rate. */
  void drift(double factor, boolean on) {
    boolean changed = on ? drifts.add(factor) : drifts.remove((Double) factor);
    assert changed : "a drift ends once";
    logic.clock().setRate(drifts.stream().reduce(1.0, (one, other) -> one * other));
  }

  // ---------------------------------------------------------------- the disk

  void diskChanged(SwitchInstance.DiskChange change) {
    switch (change) {
      case NONE -> {}
      case FULL -> instance.conditionChanged("disk full");
      case HAS_ROOM -> {
        instance.conditionChanged("disk has room");
        stop();
        restart();
      }
    }
  }

  private boolean hasWrongDisk() {
    Replica replica = logic.replica();
    return disk != null && replica != null && replica.isDisowned() && !instance.isForeign;
  }

  private void eraseLater() {
    isEraseDue = true;
    simulator.after(
        TICKS_TO_ERASE * instance.tickNs(),
        () -> {
          isEraseDue = false;
          if (hasWrongDisk() && instance.isRunning()) {
            instance.act(this::erase);
          }
        });
  }

  private void erase() {
    instance.conditionChanged("has the wrong disk, which is erased");
    stop();
    exchange(SimulatedDisk::clear);
    restart();
  }

  @Override
  public void written(long end, byte[] record) {
    watcher.written(instance, end, record);
  }

  @Override
  public void synced(Runnable done) {
    if (instance.isRunning()) {
      instance.act(() -> {
        watcher.synced(instance, Objects.requireNonNull(disk).durable());
        done.run();
      });
    } else {
      heldSync = done;
    }
  }

  @Override
  public void durable(long from, byte[] bytes) {
    if (logic.journal() != null && !instance.isForeign) {
      watcher.durable(instance, from, bytes);
    }
  }
}
