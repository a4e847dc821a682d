package io.quorate.node.engine;

import io.quorate.paxos.machine.StateMachine;

/**
 * The machine inside a node's replica. The user's state is kept outside, so that checkpoints stay
 * small; a query of this machine only tells when a read is safe.
 */
public final class EmptyMachine implements StateMachine {

  private static final byte[] EMPTY = new byte[0];

  @Override
  public byte[] apply(byte[] command) {
    return EMPTY;
  }

  @Override
  public boolean changesCommands() {
    return false;
  }

  @Override
  public byte[] query(byte[] question) {
    return EMPTY;
  }

  @Override
  public long digest() {
    return 0;
  }

  @Override
  public byte[] snapshot() {
    return EMPTY;
  }

  @Override
  public void restore(byte[] snapshot) {
    if (snapshot.length != 0) {
      throw new IllegalArgumentException("not the checkpoint of a node's replica");
    }
  }
}
