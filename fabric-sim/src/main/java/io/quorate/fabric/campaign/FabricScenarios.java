package io.quorate.fabric.campaign;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.app.Application;
import io.quorate.fabric.app.Protocol;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.run.Disturbed;
import io.quorate.fabric.run.Rehearsal;
import io.quorate.fabric.run.Scenario;
import io.quorate.paxos.Durability;
import io.quorate.sim.nemesis.Coverage;
import io.quorate.sim.nemesis.Nemesis;
import io.quorate.sim.swarm.DrawnServers;
import java.util.LinkedHashMap;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.function.LongFunction;
import java.util.function.UnaryOperator;

/**
 * The scenarios of a campaign on one fabric. Some have random faults ({@link Knobs}), a few have a
 * {@link SickMinority}, a {@link LastingService} or a {@link RefusingHost}, and the others have
 * faults that a {@link Nemesis} aims while it rehearses the run.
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
  private static final int LOTS = 4;
  private static final int MINORITY_ONE_IN = 10;
  private static final int LASTING_ONE_IN = 16;
  private static final int REFUSING_ONE_IN = 5;
  private static final int TACTICS_MOST = 20;

  /** Paxos is given short timeouts, so its runs need only a part of the duration. */
  private static final int PAXOS_SHARE = 4;

  private static final long MS = 1_000_000;
  private static final long MEASURING_NS = 5_000 * MS;
  private static final int TIMEOUTS_PER_RUN = 30;

  private final Fabric fabric;
  private final Workload workload;
  private final long durationNs;
  private final long aimedNs;
  private final Application application;
  private final boolean isDeterministic;
  private final LongFunction<Fabric> sizes;
  private final UnaryOperator<Scenario> filter;

  /** One of the first seeds of a block, and what it and those before it have covered. */
  private record Pilot(Scenario scenario, Coverage covered) {}

  /** By seed; guarded by itself. */
  private final SequencedMap<Long, Pilot> pilots = new LinkedHashMap<>();

  /**
   * @param workload if it is the default, the pace is drawn; any other is kept
   * @param durationNs how long the longest run may be
   */
  public FabricScenarios(
      Fabric fabric, Workload workload, long durationNs, Application application) {
    this(
        fabric,
        workload,
        durationNs,
        durationNs,
        application,
        false,
        _ -> fabric,
        UnaryOperator.identity());
  }

  private FabricScenarios(
      Fabric fabric,
      Workload workload,
      long durationNs,
      long aimedNs,
      Application application,
      boolean isDeterministic,
      LongFunction<Fabric> sizes,
      UnaryOperator<Scenario> filter) {
    this.fabric = fabric;
    this.workload = workload;
    this.durationNs = durationNs;
    this.aimedNs = aimedNs;
    this.application = application;
    this.isDeterministic = isDeterministic;
    this.sizes = sizes;
    this.filter = filter;
  }

  /** The same campaign, but aimed runs last longer if a user's protocol has long timeouts. */
  public FabricScenarios withTimeForElections() {
    long neededNs = TIMEOUTS_PER_RUN * Nemesis.startUpNs(calm(0, MEASURING_NS));
    return new FabricScenarios(
        fabric,
        workload,
        durationNs,
        Math.max(durationNs, neededNs),
        application,
        isDeterministic,
        sizes,
        filter);
  }

  /** The same campaign, but the servers of every run are under the log's clock. */
  public FabricScenarios deterministic() {
    return new FabricScenarios(
        fabric, workload, durationNs, aimedNs, application, true, sizes, filter);
  }

  /**
   * The same campaign for a trial of a protocol.
   *
   * @param bySeed gives the fabric, or one with the same members and fewer hosts
   * @param allowed removes faults from a scenario
   */
  public FabricScenarios narrowed(LongFunction<Fabric> bySeed, UnaryOperator<Scenario> allowed) {
    return new FabricScenarios(
        fabric, workload, durationNs, aimedNs, application, isDeterministic, bySeed, allowed);
  }

  private Scenario withClock(Scenario drawn) {
    if (application == Protocol.REDIS) {
      return drawn.with(DrawnServers.ofStreams(drawn.faults(), drawn.seed()));
    }
    return isDeterministic ? drawn.with(DrawnServers.deterministic(drawn.faults())) : drawn;
  }

  @Override
  public Scenario apply(long seed) {
    return draw(seed).drop();
  }

  /**
   * True if the fabric has durable groups with service hosts, and the clients speak kv or redis.
   */
  public boolean canLast() {
    return fabric.ownProtocol() == null && LastingService.suits(fabric, application);
  }

  /**
   * The seed's scenario with power cuts, images and fatal requests, whatever the seed would draw.
   */
  public Scenario lasting(long seed) {
    Scenario calm = Knobs.tight(fabric, workload, seed, Math.ceilDiv(durationNs, 2), application);
    return Disturbed.of(withClock(LastingService.of(calm)));
  }

  /** The seed's scenario with a host that refuses writes, whatever the seed would draw. */
  public Scenario refusing(long seed) {
    Scenario calm = Knobs.tight(fabric, workload, seed, durationNs, application);
    Scenario drawn = RefusingHost.of(calm, workload, application);
    return Disturbed.of(
        isDeterministic ? drawn.with(DrawnServers.deterministic(drawn.faults())) : drawn);
  }

  SeedRun draw(long seed) {
    SeedRun drawn = drawUnfiltered(seed);
    Scenario allowed = filter.apply(drawn.scenario());
    if (allowed.equals(drawn.scenario())) {
      return drawn;
    }
    var _ = drawn.drop();
    return new SeedRun(allowed, null);
  }

  private SeedRun drawUnfiltered(long seed) {
    if (canLast() && isDrawn(seed, "whether lasting", LASTING_ONE_IN)) {
      return new SeedRun(lasting(seed), null);
    }
    if (hasSickMinority(seed)) {
      Scenario calm = Knobs.tight(fabric, workload, seed, durationNs, application);
      return new SeedRun(Disturbed.of(withClock(Knobs.withServers(SickMinority.of(calm)))), null);
    }
    if (isDrawn(seed, "whether refusing", REFUSING_ONE_IN)
        && fabric.ownProtocol() == null
        && RefusingHost.suits(fabric, application, durationNs)) {
      return new SeedRun(refusing(seed), null);
    }
    if (!isAimed(seed)) {
      Scenario drawn = Knobs.drawn(sizes.apply(seed), workload, seed, durationNs, application);
      return new SeedRun(withClock(drawn), null);
    }
    long place = Math.floorMod(seed, BLOCK_SEEDS);
    return place < PILOT_SEEDS
        ? pilotRun(seed)
        : aimed(seed, covered(seed - place + PILOT_SEEDS - 1));
  }

  private boolean hasSickMinority(long seed) {
    return fabric.ownProtocol() == null && isDrawn(seed, "whether a minority", MINORITY_ONE_IN);
  }

  /** True for one in so many of the seeds that are no pilots. */
  private static boolean isDrawn(long seed, String question, int oneIn) {
    return Math.floorMod(seed, BLOCK_SEEDS) >= PILOT_SEEDS
        && new SeededRandom(seed).split(question).nextInt(oneIn) == 0;
  }

  /** A volatile group gets mostly random faults, which may restart several members at once. */
  private boolean isAimed(long seed) {
    if (!Nemesis.canAimAt(fabric)) {
      return false;
    }
    int lot = new SeededRandom(seed).split("whether aimed").nextInt(LOTS);
    boolean isVolatile = fabric.group().durability() == Durability.VOLATILE;
    return Math.floorMod(seed, BLOCK_SEEDS) < PILOT_SEEDS || lot >= (isVolatile ? LOTS - 1 : 1);
  }

  /** Each pilot is steered by those before it in its block. */
  private SeedRun pilotRun(long seed) {
    synchronized (pilots) {
      Pilot known = pilots.get(seed);
      if (known != null) {
        return new SeedRun(known.scenario(), null);
      }
      Coverage covered = Math.floorMod(seed, BLOCK_SEEDS) == 0 ? new Coverage() : covered(seed - 1);
      SeedRun run = aimed(seed, covered);
      if (pilots.size() == BLOCKS_KEPT * PILOT_SEEDS) {
        pilots.pollFirstEntry();
      }
      pilots.put(seed, new Pilot(run.scenario(), covered));
      return run;
    }
  }

  /** A copy of what this pilot and those before it have covered. */
  private Coverage covered(long pilotSeed) {
    synchronized (pilots) {
      var _ = pilotRun(pilotSeed).drop();
      return Objects.requireNonNull(pilots.get(pilotSeed)).covered().copy();
    }
  }

  private SeedRun aimed(long seed, Coverage coverage) {
    Rehearsal rehearsal = rehearse(seed, coverage);
    return new SeedRun(rehearsal.result(), rehearsal);
  }

  private Rehearsal rehearse(long seed, Coverage coverage) {
    if (fabric.ownProtocol() == null) {
      Scenario calm =
          Knobs.tight(fabric, workload, seed, Math.ceilDiv(durationNs, PAXOS_SHARE), application);
      return Nemesis.rehearse(withClock(calm), TACTICS_MOST, coverage);
    }
    int tactics = TACTICS_MOST >> new SeededRandom(seed).split("tactics").nextInt(2);
    return Nemesis.rehearse(withClock(calm(seed, aimedNs)), tactics, coverage);
  }

  private Scenario calm(long seed, long lengthNs) {
    return new Scenario(
        sizes.apply(seed), fewRequests(seed), FaultSchedule.NONE, seed, lengthNs, application);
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
