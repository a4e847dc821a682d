package io.quorate.fabric.planted;

import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.IntStream;

/**
 * The smallest run that was found in which a planted bug shows, and how well it keeps.
 *
 * @param failure what goes wrong, as in the first run
 * @param faultsBefore faults of the first run
 * @param faults of the smallest
 * @param requestsBefore requests of the first run
 * @param requests of the smallest
 * @param seconds of processor time that it took
 * @param runs that it took
 * @param odds with how many other seeds the shrinker saw it fail
 * @param described for people
 * @param isNeeded true if none of the faults can be taken away alone
 * @param isSound true if nothing goes wrong without the bug
 * @param afterOneDraw in how many of {@link ExtraDraws#PLACES} runs with one extra draw it fails
 * @param whenShifted true if it fails where each stream of random numbers is shifted by a draw
 * @param whenPatient true if it fails where members wait a tenth longer before an election
 */
record ShrunkBug(
    String name,
    String failure,
    int faultsBefore,
    int faults,
    int requestsBefore,
    int requests,
    double seconds,
    int runs,
    String odds,
    String described,
    boolean isNeeded,
    boolean isSound,
    int afterOneDraw,
    boolean whenShifted,
    boolean whenPatient) {

  /** Seconds of the processor's time that each may take; without it 60. */
  static final String SECONDS = "shrunk.seconds";

  /** Runs that each may take; without it as many as there is time for. */
  static final String RUNS = "shrunk.runs";

  /** The code that ships. */
  private static final Mutant SOUND = Mutant.sound();

  /**
   * Of a bug.
   *
   * @param fabric on which it shows
   * @param seed with which it shows there, or soon after
   * @throws IllegalStateException if it does not
   */
  static ShrunkBug of(PlantedBug bug, String fabric, long seed) {
    Mutant mutant = Mutant.of(bug);
    List<String> found = mutant.make(ShrinkTrial.class).apply(fabric, seed);
    if (found.isEmpty()) {
      throw new IllegalStateException(bug + " does not show from seed " + seed + " on");
    }
    String failure = found.getFirst();
    int faults = Integer.parseInt(found.get(2));
    List<String> written = found.subList(5, 11);
    BiFunction<List<String>, Long, List<String>> here = mutant.make(RepeatTrial.class);
    return new ShrunkBug(
        bug.name(),
        failure,
        Integer.parseInt(found.get(1)),
        faults,
        Integer.parseInt(found.get(11)),
        Integer.parseInt(found.get(12)),
        Double.parseDouble(found.get(13)),
        Integer.parseInt(found.get(3)),
        found.get(4),
        found.getLast(),
        IntStream.rangeClosed(1, faults)
            .noneMatch(place -> here.apply(written, (long) place).contains(failure)),
        SOUND.make(RepeatTrial.class).apply(written, 0L).isEmpty(),
        ExtraDraws.failuresWithOne(bug, written, failure),
        ExtraDraws.failsWithOneInEveryStream(bug, written, failure),
        here.apply(written, RepeatTrial.PATIENT).contains(failure));
  }

  @Override
  public String toString() {
    return "%s: %s; faults %d -> %d, requests %d -> %d, %.1f s, needed %s, sound %s, a draw more %d, all shifted %s, patient %s, odds %s, %d runs%n%s"
        .formatted(
            name,
            failure,
            faultsBefore,
            faults,
            requestsBefore,
            requests,
            seconds,
            isNeeded,
            isSound,
            afterOneDraw,
            whenShifted,
            whenPatient,
            odds,
            runs,
            described.indent(2));
  }
}
