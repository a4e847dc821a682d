package io.quorate.sim.shrink;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.PaxosGroup;
import io.quorate.fabric.run.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

/**
 * Variants of a scenario that measure how reliably it fails: other seeds, and longer election
 * time-outs.
 */
final class Perturbations {

  /** Variants per candidate during the search. */
  static final int FEW = 8;

  /** Variants for the final result. */
  static final int MANY = 16;

  private final long seed;
  private final int count;

  /** How many variants differ in their seed only. */
  private final int seeds;

  /**
   * @param seed the first; others follow
   */
  Perturbations(long seed, int count) {
    this.seed = seed;
    this.count = count;
    this.seeds = count - count / 4;
  }

  /** A larger set with seeds that the search has not selected for. */
  Perturbations others() {
    return new Perturbations(seed + count, MANY);
  }

  int count() {
    return count;
  }

  List<Scenario> of(Scenario scenario) {
    List<Scenario> all = new ArrayList<>();
    for (int i = 0; i < seeds; i++) {
      all.add(reseeded(scenario, seed + i));
    }
    for (int i = seeds; i < count; i++) {
      all.add(reseeded(scenario.with(withLongerElections(scenario.fabric())), seed + i - seeds));
    }
    return all;
  }

  /** The variants that differ in their seed only. */
  List<Scenario> plain(Scenario scenario) {
    return of(scenario).subList(0, seeds);
  }

  /** True if the variant at this index differs in its seed only. */
  boolean isPlain(int index) {
    return index < seeds;
  }

  /** The scenario with {@code count} unused seeds. */
  static List<Scenario> manySeeds(Scenario scenario, int count) {
    long first = scenario.seed() + 1_000;
    return LongStream.range(first, first + count)
        .mapToObj(seed -> reseeded(scenario, seed))
        .toList();
  }

  static Scenario reseeded(Scenario now, long seed) {
    return new Scenario(
        now.fabric(), now.workload(), now.faults(), seed, now.durationNs(), now.application());
  }

  /** The fabric with election time-outs a tenth longer, rounded up. */
  static Fabric withLongerElections(Fabric fabric) {
    PaxosGroup group = fabric.group();
    return fabric.with(
        group.turned(
            group.heartbeatTicks(),
            longer(group.electionTicksMin()),
            longer(group.electionTicksMax()),
            group.retransmitTicks(),
            group.windowSlots(),
            group.quorums(),
            group.limits(),
            group.reads()),
        fabric.mtuBytes());
  }

  private static int longer(int ticks) {
    return ticks + Math.ceilDiv(ticks, 10);
  }
}
