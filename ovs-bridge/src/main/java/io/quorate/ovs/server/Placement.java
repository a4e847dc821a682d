package io.quorate.ovs.server;

import io.quorate.ovs.port.Affinity;
import java.util.Arrays;
import java.util.function.Consumer;

/**
 * Keeps the switches' shared event loops and the built-in servers on different processors, where
 * there are fewer processors than switches. Left alone, Linux wakes a server on the loop's
 * processor, and the other hosts wait for their packets until that one has answered.
 */
public enum Placement {
  LOOPS,
  SERVERS;

  /** Places the calling thread, on a machine with so many switches. */
  public void join(int switches, Consumer<String> logger) {
    int[] allowed = Affinity.allowed();
    int[] chosen = processors(switches, allowed);
    if (chosen.length < allowed.length && !Affinity.keepOn(chosen)) {
      logger.accept("cannot stay on processors " + Arrays.toString(chosen) + "; continuing");
    }
  }

  int[] processors(int switches, int... allowed) {
    if (allowed.length < 2 || allowed.length >= switches) {
      return allowed;
    }
    int half = allowed.length / 2;
    return this == LOOPS
        ? Arrays.copyOfRange(allowed, 0, half)
        : Arrays.copyOfRange(allowed, half, allowed.length);
  }
}
