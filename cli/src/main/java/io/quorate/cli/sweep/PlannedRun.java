package io.quorate.cli.sweep;

import java.util.List;

/**
 * One run of a sweep, as a command line.
 *
 * @param words the arguments of {@code quorate}, without those that say where the output goes
 */
public record PlannedRun(Grid.Point point, Driver driver, long seed, List<String> words) {
  public PlannedRun {
    words = List.copyOf(words);
  }
}
