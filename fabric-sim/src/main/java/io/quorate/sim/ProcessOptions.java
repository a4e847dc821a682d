package io.quorate.sim;

import io.quorate.base.random.SeededRandom;

/**
 * How the switches' processes of a simulated run are started. Live, this depends on options and on
 * the machine, and not on the fabric file.
 *
 * @param sharesFrames whether messages that leave in one turn may share a frame
 * @param hasKey whether messages are authenticated, which rules out the fast path
 * @param kernels which switches have the fast path
 */
public record ProcessOptions(boolean sharesFrames, boolean hasKey, Kernels kernels) {

  /** Which switches can load the fast path's program. */
  public enum Kernels {
    NONE,
    ABOUT_HALF,
    ALL
  }

  /** A frame for each message, and no key. No fast path either, which would only take longer. */
  public static final ProcessOptions PLAIN = new ProcessOptions(false, false, Kernels.NONE);

  /** Any eight seeds in a row have all useful combinations. The default seed, 1, is plain. */
  public static ProcessOptions of(long seed) {
    int place = Math.floorMod(seed, 8);
    Kernels kernels =
        switch (place) {
          case 2, 5 -> Kernels.ALL;
          case 3, 4 -> Kernels.ABOUT_HALF;
          default -> Kernels.NONE;
        };
    return new ProcessOptions(place % 2 == 0, place >= 6, kernels);
  }

  /** The fast path tests no code of a user's service, so only one seed in eight pays for it. */
  public static ProcessOptions forUsersService(long seed) {
    Kernels kernels =
        switch (Math.floorMod(seed, 16)) {
          case 4 -> Kernels.ALL;
          case 12 -> Kernels.ABOUT_HALF;
          default -> Kernels.NONE;
        };
    ProcessOptions usual = of(seed);
    return new ProcessOptions(usual.sharesFrames, usual.hasKey, kernels);
  }

  /** {@code own} is the generator of one switch. */
  boolean mayLoadProgram(SeededRandom own) {
    return kernels == Kernels.ALL || (kernels == Kernels.ABOUT_HALF && own.nextBoolean());
  }
}
