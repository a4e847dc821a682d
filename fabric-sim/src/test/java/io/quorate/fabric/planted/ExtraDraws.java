package io.quorate.fabric.planted;

import io.quorate.base.random.SeededRandom;
import java.lang.reflect.Field;
import java.util.List;
import java.util.function.BiFunction;

/** Repeats a failed run with random draws added, as a change to the code might add them. */
final class ExtraDraws {

  /** The places at which a single extra draw is tried. */
  static final int PLACES = 10;

  private static final String GENERATOR = "base/random/SeededRandom";

  private ExtraDraws() {}

  /** True if it still fails when every generator begins one draw later, as with another seed. */
  static boolean failsWithOneInEveryStream(PlantedBug bug, List<String> run, String failure) {
    String last = "s3 = mix(x + GOLDEN_GAMMA);";
    Mutant shifted = Mutant.of(bug.in(GENERATOR, last, last + " nextLong();"));
    return shifted.make(RepeatTrial.class).apply(run, 0L).contains(failure);
  }

  /**
   * Adds one draw to whichever generator makes the run's n-th, for {@link #PLACES} values of n that
   * are spread evenly over all its draws. Returns how many of these runs still fail.
   */
  static int failuresWithOne(PlantedBug bug, List<String> run, String failure) {
    String first = "long result = Long.rotateLeft(s0 + s3, 23) + s0;";
    String seed = "private final long seed;";
    Mutant counting =
        Mutant.of(
            bug.in(GENERATOR, seed, seed + " public static long drawsLeft;")
                .in(GENERATOR, first, "if (drawsLeft-- == 0) nextLong(); " + first));
    BiFunction<List<String>, Long, List<String>> repeat = counting.make(RepeatTrial.class);
    try {
      Field drawsLeft = counting.loadClass(SeededRandom.class.getName()).getField("drawsLeft");
      drawsLeft.setLong(null, Long.MAX_VALUE);
      var _ = repeat.apply(run, 0L);
      long draws = Long.MAX_VALUE - drawsLeft.getLong(null);
      int failures = 0;
      for (int place = 0; place < PLACES; place++) {
        drawsLeft.setLong(null, draws * place / PLACES);
        failures += repeat.apply(run, 0L).contains(failure) ? 1 : 0;
        if (drawsLeft.getLong(null) >= 0) {
          throw new AssertionError("the run ended before its extra draw");
        }
      }
      return failures;
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }
}
