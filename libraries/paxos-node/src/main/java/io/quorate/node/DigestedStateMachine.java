package io.quorate.node;

import io.quorate.paxos.machine.StateMachine;
import java.util.function.LongSupplier;

/**
 * A state machine that computes its digest on another thread, and gives it a version. Members
 * compare that digest in place of {@link #digest}. Implement it if {@code digest} would hold up
 * commands for too long, or if a new release of your program computes other digests. It goes with
 * any other kind of state machine.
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
