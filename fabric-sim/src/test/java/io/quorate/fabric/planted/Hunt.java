package io.quorate.fabric.planted;

import java.util.List;
import java.util.function.BiFunction;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** Looks for a planted bug, seed by seed. */
final class Hunt {

  /** Seeds within which a bug must be found; one that is not shows a hole in the net. */
  static final int SEEDS_MAX = Integer.getInteger("seeds", 300);

  /** Ends the name of a fabric whose clients use TCP. */
  static final String REDIS = "-redis";

  /** Ends the name of a fabric that is soaked with {@code --lasting}. */
  static final String LASTING = "-lasting";

  /**
   * Ends the name of a fabric whose only fault is one wrong datagram of one server. Other faults
   * may leave that server alone, and so excuse its datagram.
   */
  static final String STRAY = "-stray";

  /**
   * Ends the name of a fabric whose only fault is the restart of a server with the habit {@code
   * batches}. Few runs of a campaign have that habit, and also a long log of single requests.
   */
  static final String BATCHES = "-batches";

  /**
   * Ends the name of a fabric whose servers have the habit {@code quiet}, and whose hosts' links
   * lose frames. Few runs of a campaign lose a request just after one that got no reply.
   */
  static final String QUIET = "-quiet";

  /**
   * Ends the name of a fabric whose servers have the habits {@code greeting}, {@code quiet} and
   * {@code wrong-replay}, and one of which restarts. Few runs of a campaign spoil an unsure reply.
   */
  static final String UNSURE = "-unsure";

  /**
   * Ends the name of a fabric whose leader loses its frames for 20 ms, which must cost no election.
   * In a campaign, an election repairs a lost proposal in time.
   */
  static final String BRIEF_LOSS = "-brief-loss";

  /** Ends the name of a fabric on which every run has a host that refuses writes. */
  static final String REFUSING = "-refusing";

  /** The fabric whose steady state the fast path takes whole. */
  static final String FAST = "wan-three-fast";

  /** Ends the name of a fabric on which two busy servers restart at once, and agree by mistake. */
  static final String RESTARTS = "-restarts";

  /** Ends the name of a fabric whose only fault is a full disk, for which no server may end. */
  static final String FULL_DISK = "-full-disk";

  /** Ends the name of a fabric on which a server with a small socket and long replies pauses. */
  static final String STALLED = "-stalled";

  /** Each fabric has a range of seeds of its own, since a seed turns the same knobs on all. */
  private static final int RANGE = 1_024;

  /** Those that ship, seed by seed in turn. */
  private static final List<String> FABRICS =
      List.of(
          "wan-three-kv",
          "wan-three",
          "wan-three-kv-leases",
          "leaf-spine-five",
          "two-sites-kv",
          "wan-three-volatile",
          "server-backed",
          "leaf-spine-five-kv",
          "two-groups",
          "wan-three-standby-kv",
          "wan-three-standby");

  /**
   * A bug that was found.
   *
   * @param fabric on which a run showed it
   * @param seed of that run
   * @param seeds how many were run, this one included
   * @param problems what was wrong, each line beginning with the invariant and a colon
   */
  record Catch(String fabric, long seed, int seeds, List<String> problems) {

    /** The invariant that was violated first. */
    String invariant() {
      return problems.getFirst().substring(0, problems.getFirst().indexOf(':'));
    }
  }

  private record Place(String fabric, long seed) {}

  private Hunt() {}

  /**
   * Runs one seed after the other until one shows the bug; null if none of so many does.
   *
   * @param trial of a world with a bug
   */
  static @Nullable Catch from(long firstSeed, BiFunction<String, Long, List<String>> trial) {
    return among(run -> inTurn(firstSeed, run), trial);
  }

  /** As {@link #from}, for a bug that needs the runs of this kind. Here members are edges too. */
  static @Nullable Catch onMachines(
      String kind, long firstSeed, BiFunction<String, Long, List<String>> trial) {
    String fabric = kind.startsWith(FAST) ? kind : "three-machines" + kind;
    return among(run -> new Place(fabric, firstSeed * RANGE + run), trial);
  }

  /**
   * As {@link #from}, but begins with a run that once showed the bug. Every other run stays on its
   * fabric, which may be the only one where the bug can show, or a poor one that was lucky.
   */
  static @Nullable Catch fromHint(
      String fabric, long seed, BiFunction<String, Long, List<String>> trial) {
    long beyondHints = FABRICS.size();
    return among(
        run -> run % 2 == 0 ? new Place(fabric, seed + run / 2) : inTurn(beyondHints, run / 2),
        trial);
  }

  private static Place inTurn(long firstSeed, int run) {
    int turn = Math.floorMod(firstSeed + run, FABRICS.size());
    return new Place(FABRICS.get(turn), (firstSeed + turn) * RANGE + run / FABRICS.size());
  }

  private static @Nullable Catch among(
      IntFunction<Place> places, BiFunction<String, Long, List<String>> trial) {
    for (int run = 0; run < SEEDS_MAX; run++) {
      Place place = places.apply(run);
      List<String> problems = trial.apply(place.fabric(), place.seed());
      if (!problems.isEmpty()) {
        return new Catch(place.fabric(), place.seed(), run + 1, problems);
      }
    }
    return null;
  }
}
