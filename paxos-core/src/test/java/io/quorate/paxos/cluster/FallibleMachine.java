package io.quorate.paxos.cluster;

import io.quorate.paxos.machine.KeyValueMachine;
import io.quorate.paxos.machine.PiecewiseStateMachine;

/** The key-value machine, which throws instead of executing a command when it is told to. */
final class FallibleMachine implements PiecewiseStateMachine {

  /** What it throws. */
  static final class Failure extends RuntimeException {
    Failure() {
      super("the machine has failed");
    }
  }

  private final KeyValueMachine store = new KeyValueMachine();
  boolean failsNext;

  @Override
  public byte[] apply(byte[] command) {
    if (failsNext) {
      failsNext = false;
      throw new Failure();
    }
    return store.apply(command);
  }

  @Override
  public byte[] query(byte[] question) {
    return store.query(question);
  }

  @Override
  public long digest() {
    return store.digest();
  }

  @Override
  public Saving save() {
    return store.save();
  }

  @Override
  public Loading load() {
    return store.load();
  }
}
