package io.quorate.sim.explore;

import io.quorate.paxos.machine.StateMachine;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The state machine of an exploration. Its state lists the writes that it has executed, and every
 * reply is that whole list. So a write that is missing, repeated or out of order always shows.
 */
final class WriteList implements StateMachine {
  private byte[] writes = {};

  /** The numbers of the writes in a reply or a snapshot. */
  static List<Integer> writesIn(byte[] state) {
    return IntStream.range(0, state.length).mapToObj(at -> (int) state[at]).toList();
  }

  @Override
  public byte[] apply(byte[] command) {
    writes = Arrays.copyOf(writes, writes.length + 1);
    writes[writes.length - 1] = command[0];
    return writes;
  }

  @Override
  public byte[] query(byte[] question) {
    return writes;
  }

  @Override
  public long digest() {
    return Arrays.hashCode(writes);
  }

  @Override
  public byte[] snapshot() {
    return writes;
  }

  @Override
  public void restore(byte[] snapshot) {
    writes = snapshot.clone();
  }
}
