package io.quorate.fabric.sim;

import io.quorate.fabric.switchprogram.ProtocolProcess;
import io.quorate.paxos.Event;

/** A member that runs a user's protocol. */
final class ProtocolMember implements GroupMember, DiskOwner {

  private final SimulatedInstance instance;
  private final ProtocolProcess process;
  private final SimulatedDisk disk;
  private final SwitchWatcher watcher;
  private int incarnation = 1;

  /** True from when the member is stopped until it starts again. */
  private boolean stopped;

  private final HeldSync held;

  ProtocolMember(
      SimulatedInstance instance,
      ProtocolProcess process,
      SimulatedDisk disk,
      SwitchWatcher watcher) {
    this.instance = instance;
    this.held = new HeldSync(instance);
    this.process = process;
    this.disk = disk;
    this.watcher = watcher;
    disk.attach(this);
  }

  @Override
  public void boot() {
    process.start();
  }

  @Override
  public void startAgain() {
    stopped = false;
    incarnation++;
    watcher.started(instance, incarnation);
    boot();
    instance.drainEmitted();
  }

  @Override
  public SimulatedDisk disk() {
    return disk;
  }

  @Override
  public void crash() {
    stop();
    disk.crash();
  }

  @Override
  public void tearLog() {
    stop();
    disk.tear();
  }

  private void stop() {
    stopped = true;
    held.forget();
    process.stop();
  }

  /** A user's protocol must detect lost state itself. */
  @Override
  public void diskExchanged() {}

  @Override
  public void synced(Runnable done) {
    held.done(done);
  }

  @Override
  public void durable(long from, byte[] bytes) {}

  @Override
  public void resume() {
    if (stopped) {
      startAgain();
    } else {
      held.takeIn();
    }
  }

  /** A member whose disk was full starts again when there is room. */
  @Override
  public void mindDisk() {
    if (process.isOut() && disk.hasRoom(ProtocolProcess.ROOM_BYTES)) {
      startAgain();
    }
  }

  /** A user's protocol gets only ticks. */
  @Override
  public void step(Event event) {
    if (event instanceof Event.Ticked) {
      process.tick();
      instance.drainEmitted();
    }
  }

  @Override
  public void drained() {}

  @Override
  public long nextSlot() {
    return process.nextSlot();
  }
}
