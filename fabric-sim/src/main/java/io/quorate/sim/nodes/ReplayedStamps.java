package io.quorate.sim.nodes;

import io.quorate.node.Stamp;
import io.quorate.paxos.machine.StateMachine;
import java.util.List;

/**
 * A copy of the user's machine for the check of a run's history, which has no stamps. Whichever
 * command comes at a position gets the stamp that the run had there.
 */
final class ReplayedStamps implements StateMachine {

  private final StateMachine machine;
  private final List<Stamp> stamps;
  private int position;
  private Stamp stamp = new Stamp(0, 0);

  ReplayedStamps(StateMachine machine, List<Stamp> stamps) {
    this.machine = machine;
    this.stamps = stamps;
  }

  @Override
  public byte[] apply(byte[] command) {
    stamp = position < stamps.size() ? stamps.get(position++) : stamp;
    return WatchedMachine.applyTo(machine, command, stamp);
  }

  @Override
  public byte[] query(byte[] question) {
    return machine.query(question);
  }

  @Override
  public long digest() {
    return machine.digest();
  }

  @Override
  public byte[] snapshot() {
    return machine.snapshot();
  }

  @Override
  public void restore(byte[] snapshot) {
    machine.restore(snapshot);
  }
}
