package io.quorate.sim.nemesis;

import io.quorate.base.random.SeededRandom;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * Counts which moves were made in which situations. Situations in which a move was seldom made get
 * it more often. Not thread-safe, but any number of threads may copy one that no longer changes.
 */
public final class Coverage {
  private static final double CHANCE_MAX = 0.75;

  /** What the nemesis does at a moment that it is free to choose. */
  enum Move {
    CUT,
    RESTART,
    HOLD
  }

  /** For each move, the situations in which it was possible, and how often it was made. */
  private final Map<Move, Map<Situation, Integer>> made = new TreeMap<>();

  private final Map<Move, Integer> totals = new TreeMap<>();

  /** A copy that goes on counting by itself. */
  public Coverage copy() {
    Coverage copy = new Coverage();
    made.forEach((move, counts) -> copy.made.put(move, new LinkedHashMap<>(counts)));
    copy.totals.putAll(totals);
    return copy;
  }

  /**
   * Decides whether to make the move now, and counts it if so.
   *
   * @param chance for a situation that has had the move as often as the average one
   */
  boolean takes(Move move, Situation situation, double chance, SeededRandom random) {
    Map<Situation, Integer> counts = made.computeIfAbsent(move, _ -> new LinkedHashMap<>());
    int count = counts.computeIfAbsent(situation, _ -> 0);
    double mean = (double) totals.getOrDefault(move, 0) / counts.size();
    double thinness = (1 + mean) / (1 + count);
    if (!random.chance(Math.min(CHANCE_MAX, chance * thinness * thinness))) {
      return false;
    }
    counts.put(situation, count + 1);
    totals.merge(move, 1, Integer::sum);
    return true;
  }
}
