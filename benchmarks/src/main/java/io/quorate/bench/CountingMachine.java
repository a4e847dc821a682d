package io.quorate.bench;

import io.quorate.paxos.machine.StateMachine;
import java.nio.ByteBuffer;

/** A trivial state machine, so that only the core is measured. */
final class CountingMachine implements StateMachine {
  private static final byte[] DONE = {};
  private long commands;

  @Override
  public byte[] apply(byte[] command) {
    commands++;
    return DONE;
  }

  @Override
  public boolean changesCommands() {
    return false;
  }

  @Override
  public byte[] query(byte[] question) {
    return DONE;
  }

  @Override
  public long digest() {
    return commands;
  }

  @Override
  public byte[] snapshot() {
    return ByteBuffer.allocate(Long.BYTES).putLong(commands).array();
  }

  @Override
  public void restore(byte[] snapshot) {
    commands = ByteBuffer.wrap(snapshot).getLong();
  }
}
