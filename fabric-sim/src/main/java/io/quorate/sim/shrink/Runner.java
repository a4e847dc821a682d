package io.quorate.sim.shrink;

import io.quorate.fabric.run.RunResult;
import io.quorate.fabric.run.Scenario;
import java.util.List;

/**
 * Runs the candidates of a search. A runner may begin those that are expected before they are asked
 * for. The search sees only what it asks for, so its result does not depend on that.
 */
@FunctionalInterface
public interface Runner {

  /** Ends an expectation. */
  interface Expected extends AutoCloseable {
    @Override
    void close();
  }

  RunResult run(Scenario scenario);

  /** How many candidates are worth announcing at a time. */
  default int lookahead() {
    return 1;
  }

  /** Announces the next candidates, which come before any that were announced earlier. */
  default Expected expect(List<Scenario> candidates) {
    return () -> {};
  }

  /** Is told after each run how far the search has come. */
  default void progressed(int runs, Size smallest) {}
}
