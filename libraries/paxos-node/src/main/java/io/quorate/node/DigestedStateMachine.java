package io.quorate.node;

import io.quorate.paxos.machine.StateMachine;
import java.util.function.LongSupplier;

/**
 * A state machine whose digests the members of a group compare. A member stops if its digest
 * differs from the majority's. It may also implement any other kind of state machine.
 *
 * <p>Members never call {@link #digest}. Without this interface they compare the bytes of
 * snapshots. So implement it if equal states can have different snapshots, as when a new release of
 * your program writes them in another way.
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
