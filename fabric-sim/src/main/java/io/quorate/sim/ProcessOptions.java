package io.quorate.sim;

import io.quorate.base.random.SeededRandom;

/**
 * How the switches' processes of a simulated run are started. Live, this depends on options and on
 * the machine, and not on the fabric file.
 *
 * @param sharesFrames whether messages that leave in one turn may share a frame
 * @param hasKey whether messages are authenticated, which rules out the fast path
 * @param someLackProgram whether about half of the switches cannot load the fast path's program
 */
public record ProcessOptions(boolean sharesFrames, boolean hasKey, boolean someLackProgram) {

  /** A frame for each message, no key, and the fast path wherever it is possible. */
  public static final ProcessOptions PLAIN = new ProcessOptions(false, false, false);

  /** Any eight seeds in a row have all useful combinations. The default seed, 1, is plain. */
  public static ProcessOptions of(long seed) {
    int place = Math.floorMod(seed, 8);
    return new ProcessOptions(place % 2 == 0, place >= 6, place == 3 || place == 4);
  }

  /** {@code own} is the generator of one switch. */
  boolean mayLoadProgram(SeededRandom own) {
    return !hasKey && !(someLackProgram && own.nextBoolean());
  }
}
