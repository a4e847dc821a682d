package io.quorate.paxos.cluster;

import io.quorate.paxos.machine.KeyValueMachine;
import io.quorate.paxos.machine.PiecewiseStateMachine;

/** The key-value machine, in a class whose methods a test can override. */
public class WrappedStore implements PiecewiseStateMachine {

  private final KeyValueMachine store = new KeyValueMachine();

  @Override
  public byte[] apply(byte[] command) {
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
