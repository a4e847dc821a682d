package io.quorate.fabric.campaign;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.app.Application;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.nemesis.Coverage;
import io.quorate.fabric.nemesis.Nemesis;
import io.quorate.fabric.random.SeededRandom;
import io.quorate.fabric.run.Scenario;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongFunction;

/**
 * The scenarios of a campaign on one fabric. Some have random faults ({@link Knobs}), and the
 * others have faults that a {@link Nemesis} aims while it rehearses the run.
 *
 * <p>A seed's scenario depends on that seed, the constructor's arguments and the code under test,
 * and not on which other seeds are run, where, or in which order. Steering is confined to fixed
 * blocks of {@value #BLOCK_SEEDS} seeds: the first {@value #PILOT_SEEDS} of a block are rehearsed
 * whenever one of its seeds is asked for, and the others aim at what those have left uncovered.
 *
 * <p>Thread-safe.
 */
public final class FabricScenarios implements LongFunction<Scenario> {
  private static final int BLOCK_SEEDS = 256;
  private static final int PILOT_SEEDS = 4;
  private static final int BLOCKS_KEPT = 64;
  private static final int TACTICS_LEAST = 5;
  private static final long MS = 1_000_000;

  private final Fabric fabric;
  private final Workload workload;
  private final long durationNs;
  private final Application application;

  /** What the pilots have covered, by the seed after the last of them. Guarded by itself. */
  private final Map<Long, Coverage> pilots = new LinkedHashMap<>();

  /**
   * @param workload if it is the default, the pace is drawn; any other is kept
   * @param durationNs how long the longest run may be
   */
  public FabricScenarios(
      Fabric fabric, Workload workload, long durationNs, Application application) {
    this.fabric = fabric;
    this.workload = workload;
    this.durationNs = durationNs;
    this.application = application;
  }

  @Override
  public Scenario apply(long seed) {
    if (!isAimed(seed)) {
      return Knobs.drawn(fabric, workload, seed, durationNs, application);
    }
    long first = Math.floorDiv(seed, BLOCK_SEEDS) * BLOCK_SEEDS;
    return aimed(seed, before(first + Math.min(seed - first, PILOT_SEEDS)));
  }

  private boolean isAimed(long seed) {
    return Nemesis.canAimAt(fabric)
        && application.protocol() != null
        && Math.floorMod(seed, 4) != 0;
  }

  /** A copy of what the seeds of a block have covered that are below this one. */
  private Coverage before(long seed) {
    if (Math.floorMod(seed, BLOCK_SEEDS) == 0) {
      return new Coverage();
    }
    synchronized (pilots) {
      Coverage covered = pilots.get(seed);
      if (covered == null) {
        covered = before(seed - 1);
        if (isAimed(seed - 1)) {
          var _ = aimed(seed - 1, covered);
        }
        if (pilots.size() == BLOCKS_KEPT * PILOT_SEEDS) {
          pilots.clear();
        }
        pilots.put(seed, covered);
      }
      return covered.copy();
    }
  }

  private Scenario aimed(long seed, Coverage coverage) {
    Scenario calm =
        new Scenario(fabric, fewRequests(seed), FaultSchedule.NONE, seed, durationNs, application);
    return Nemesis.aim(
        calm, TACTICS_LEAST << new SeededRandom(seed).split("tactics").nextInt(3), coverage);
  }

  /** Keeps logs short, and yet gives a leader a request soon after it has won. */
  private Workload fewRequests(long seed) {
    SeededRandom random = new SeededRandom(seed).split("pace");
    long timeoutNs = (5 * MS) << random.nextInt(4);
    return workload.equals(Workload.DEFAULT)
        ? workload.withPace(
            1, 0, workload.keys(), (4 * MS) << random.nextInt(4), timeoutNs, 2 * timeoutNs)
        : workload;
  }
}
