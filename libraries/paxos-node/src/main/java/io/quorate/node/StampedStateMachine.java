package io.quorate.node;

import io.quorate.paxos.machine.StateMachine;

/**
 * A state machine that is told the slot and the logged time of each command. It may also implement
 * any other kind of state machine, such as {@link StreamingStateMachine}.
 */
public interface StampedStateMachine extends StateMachine {

  /** Executes one command, in place of {@link #apply(byte[])} and with the same rules. */
  byte[] apply(byte[] command, Stamp stamp);

  /**
   * Whether leaders advance logged time, which adds 49 bytes to each slot, and one slot to each
   * change of leader. A machine that needs only the slot may return false. It is asked once.
   */
  default boolean needsTime() {
    return true;
  }

  /** A node never calls this. */
  @Override
  default byte[] apply(byte[] command) {
    throw new UnsupportedOperationException(
        "a StampedStateMachine needs a stamp with each command, so it runs only in a Node");
  }
}
