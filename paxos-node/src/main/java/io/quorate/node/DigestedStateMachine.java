package io.quorate.node;

import io.quorate.paxos.machine.StateMachine;
import java.util.function.LongSupplier;

/**
 * A state machine whose digests the members of a group compare; one that differs is a {@linkplain
 * GroupStatus#problem problem}. It may also implement any other kind of state machine.
 *
 * <p>Members never call {@link #digest}. Without this interface they compare the bytes of
 * snapshots, and only warn of a difference, since equal states may be written in different orders.
 */
public interface DigestedStateMachine extends StateMachine {

  /**
   * Captures the present state, or a digest that is kept up to date. Commands wait for this call.
   *
   * @return what computes the digest on another thread, unaffected by later commands and restores.
   *     Equal states must have equal digests in every JVM.
   */
  LongSupplier freezeDigest();

  /**
   * Only digests of the same version are compared. Raise it when a release of your program computes
   * another digest after the same commands. Not negative.
   */
  default int digestVersion() {
    return 0;
  }
}
