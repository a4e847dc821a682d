package io.quorate.sim.shrink;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.GroupLimits;
import io.quorate.fabric.PaxosGroup;
import io.quorate.fabric.run.Scenario;
import java.util.ArrayList;
import java.util.List;

/** Lowers a group's limits, so that fewer requests fill a window or cause a checkpoint. */
final class SmallerLimits {

  private static final List<Integer> SIZES = List.of(2, 4, 8, 16, 64);

  private SmallerLimits() {}

  /** The scenario with smaller windows, the smallest first. */
  static List<Scenario> windows(Scenario scenario) {
    PaxosGroup group = scenario.fabric().group();
    return SIZES.stream()
        .filter(slots -> slots < group.windowSlots())
        .flatMap(slots -> with(scenario, slots, group.limits()).stream())
        .toList();
  }

  /** The scenario with fewer sessions, and with fewer slots in flight. */
  static List<Scenario> others(Scenario scenario) {
    PaxosGroup group = scenario.fabric().group();
    GroupLimits now = group.limits();
    List<Scenario> all = new ArrayList<>();
    // Only a limit that was set is lowered: the defaults are out of a short run's reach.
    if (now.sessionsMax() < GroupLimits.PLAIN.sessionsMax()) {
      all.addAll(with(scenario, group.windowSlots(), now.withSessionsMax(1)));
    }
    if (now.inFlightSlots() < group.windowSlots() / 2) {
      all.addAll(with(scenario, group.windowSlots(), now.withPipeline(1, now.batchValues())));
    }
    all.remove(scenario);
    return all;
  }

  /** Empty if a fabric file could not have these limits. */
  private static List<Scenario> with(Scenario scenario, int windowSlots, GroupLimits limits) {
    Fabric fabric = scenario.fabric();
    PaxosGroup group = fabric.group();
    try {
      PaxosGroup smaller =
          group.turned(
              group.heartbeatTicks(),
              group.electionTicksMin(),
              group.electionTicksMax(),
              group.retransmitTicks(),
              windowSlots,
              group.quorums(),
              limits,
              group.reads());
      return List.of(scenario.with(fabric.with(smaller, fabric.mtuBytes())));
    } catch (IllegalArgumentException invalid) {
      return List.of();
    }
  }
}
