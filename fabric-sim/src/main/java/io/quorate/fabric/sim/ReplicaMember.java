package io.quorate.fabric.sim;

import io.quorate.fabric.switchprogram.Journal;
import io.quorate.fabric.switchprogram.PaxosProcess;
import io.quorate.fabric.switchprogram.SwitchPrograms;
import io.quorate.paxos.Bootstrap;
import io.quorate.paxos.Counters;
import io.quorate.paxos.Event;
import io.quorate.paxos.Replica;
import io.quorate.paxos.store.Recovered;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** A member that is a Paxos replica. */
final class ReplicaMember implements GroupMember, DiskOwner {

  /** Makes a replica of what the node's disk gave back. */
  @FunctionalInterface
  interface Starter {
    Replica start(int incarnation, Recovered recovered);
  }

  /** A run creates each group once, so any id will do. */
  private static final int CLUSTER_ID = 0x51515151;

  /** With less room than this on its disk a replica that found none does not start again. */
  private static final long ROOM_BYTES = 1 << 14;

  /** It takes somebody so long to see that a disk is to be emptied. */
  private static final int TICKS_TO_EMPTY = 50;

  private final SimulatedInstance instance;
  private final SwitchPrograms programs;
  private final PaxosProcess paxos;
  private final Starter starter;
  private final @Nullable SimulatedDisk disk;
  private final SwitchWatcher watcher;
  private int incarnation = 1;
  private boolean recovering;

  /** Of replicas that have stopped. */
  private final List<Counters> earlier = new ArrayList<>();

  /** True while the replica takes no part for want of room on its disk. */
  private boolean full;

  /** The disk is another one than when the replica was started last. */
  private boolean exchanged;

  /** Ticks since it has turned out that the disk holds what it should not. */
  private int ticksDisowned;

  /** True from when what runs the replica is stopped until it is started again. */
  private boolean stopped;

  private final HeldSync held;

  /**
   * @param programs have the replica's process
   * @param disk what the replica keeps; null in a volatile group
   */
  ReplicaMember(
      SimulatedInstance instance,
      SwitchPrograms programs,
      PaxosProcess paxos,
      Starter starter,
      @Nullable SimulatedDisk disk,
      SwitchWatcher watcher) {
    this.instance = instance;
    this.held = new HeldSync(instance);
    this.programs = programs;
    this.paxos = paxos;
    this.starter = starter;
    this.disk = disk;
    this.watcher = watcher;
    if (disk != null) {
      disk.attach(this);
      Recovered first =
          paxos.keepOn(disk).read(Bootstrap.newGroup(paxos.replica().config(), CLUSTER_ID));
      assert first != null : "a new disk is whole";
      programs.startAgainFromDisk(starter.start(incarnation, first));
    }
  }

  Replica replica() {
    return paxos.replica();
  }

  /** Where the replica's records go; null in a volatile group. */
  @Nullable Journal journal() {
    return paxos.journal();
  }

  /** A figure over all replicas that ran here. */
  long counted(ToLongFunction<Counters> figure) {
    return earlier.stream().mapToLong(figure).sum() + figure.applyAsLong(replica().counters());
  }

  @Override
  public void boot() {
    paxos.step(new Event.Booted());
  }

  /**
   * What runs the replica starts anew, with what its disk holds or, in a volatile group, with
   * nothing; flows stay as they are, but for those to the leader, whom it does not know.
   */
  @Override
  public void startAgain() {
    stopped = false;
    incarnation = Math.max(incarnation, replica().incarnation()) + 1;
    earlier.add(replica().counters());
    Journal journal = paxos.journal();
    if (journal == null) {
      recovering = true;
      programs.startAgain(starter.start(incarnation, Recovered.NOTHING));
      watcher.started(instance, incarnation);
    } else {
      full = false;
      Recovered found = journal.read(Bootstrap.existingGroup(replica().config()));
      if (found == null) {
        instance.takesNoPart(journal.damage());
        return;
      }
      if (exchanged) {
        exchanged = false;
        incarnation = found.incarnation() + 1; // The count of starts went with the disk.
        watcher.diskExchanged(instance, found);
      }
      programs.startAgainFromDisk(starter.start(incarnation, found));
    }
    step(new Event.Booted());
  }

  // ---------------------------------------------------------------- the disk

  @Override
  public @Nullable SimulatedDisk disk() {
    return disk;
  }

  @Override
  public void crash() {
    stop();
    if (disk != null) {
      disk.crash();
    }
  }

  @Override
  public void tearLog() {
    stop();
    if (disk != null) {
      disk.tear();
    }
  }

  @Override
  public void diskExchanged() {
    exchanged = disk != null;
  }

  private void stop() {
    Journal journal = paxos.journal();
    stopped = true;
    held.forget();
    if (journal != null) {
      journal.crash();
    }
  }

  @Override
  public void synced(Runnable done) {
    held.done(done);
  }

  @Override
  public void resume() {
    if (stopped) {
      startAgain();
    } else {
      held.takeIn();
    }
  }

  @Override
  public void durable(long from, byte[] bytes) {
    watcher.durable(instance, from, bytes);
  }

  @Override
  public void mindDisk() {
    mindRoom();
    mindTrouble();
  }

  /** A replica whose disk is full takes no part; when there is room again, it starts anew. */
  private void mindRoom() {
    Journal journal = paxos.journal();
    if (journal == null || disk == null) {
      return;
    }
    if (!full && journal.isFull()) {
      full = true;
      instance.conditionChanged("disk full");
    } else if (full && disk.hasRoom(ROOM_BYTES)) {
      full = false;
      instance.conditionChanged("disk has room");
      stop();
      startAgain();
    }
  }

  /** Whoever has the wrong disk says so; then somebody empties it. */
  private void mindTrouble() {
    ticksDisowned = replica().isDisowned() ? ticksDisowned + 1 : 0;
    if (disk != null && ticksDisowned == TICKS_TO_EMPTY) {
      instance.conditionChanged("has the wrong disk, which is emptied");
      stop();
      disk.clear();
      diskExchanged();
      startAgain();
    }
  }

  // ---------------------------------------------------------------- steps

  @Override
  public void step(Event event) {
    paxos.step(event);
    instance.drainEmitted();
  }

  @Override
  public void drained() {
    if (recovering && !replica().isRecovering()) {
      recovering = false;
      watcher.recovered(instance, replica());
    }
  }

  @Override
  public long nextSlot() {
    return replica().nextSlot();
  }
}
