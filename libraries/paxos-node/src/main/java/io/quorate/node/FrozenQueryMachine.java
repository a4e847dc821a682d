package io.quorate.node;

import io.quorate.paxos.machine.StateMachine;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A state machine that answers large queries from a frozen view, while the member goes on applying
 * commands. It may also implement any other kind of state machine.
 */
public interface FrozenQueryMachine extends StateMachine {

  /**
   * Captures what a question needs of the present state, such as the root of a persistent tree.
   * Commands wait for this call. Any number of such views may exist at a time.
   *
   * @return what computes the answer on another thread, unaffected by later commands and restores;
   *     it is dropped if the request ends first. Empty to have {@link #query} answer at once.
   */
  Optional<Supplier<byte[]>> freezeQuery(byte[] question);
}
