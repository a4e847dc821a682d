package io.quorate.ovs.run;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.PaxosGroup;
import io.quorate.fabric.Tenant;
import io.quorate.fabric.fault.Change;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.fabric.scenario.DiskTolerance;
import io.quorate.fabric.scenario.Spared;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.random.RandomGenerator;

/**
 * Draws the faults of a live fabric that need an operator, with the operator's steps: a lost disk,
 * an older copy of a disk, or the replacement of a member. Each group ends with its first
 * configuration.
 */
public final class RandomRepairs {

  /** A killed process has started, and has heard the other members, within this time. */
  private static final long STEP_NS = 4_000_000_000L;

  private static final int STEPS = 3;

  private RandomRepairs() {}

  /**
   * Adds one repair to most schedules that are long enough. No schedule can tell when a repair has
   * ended, so a second one could take the disks of a quorum.
   */
  public static FaultSchedule addTo(
      FaultSchedule drawn, Fabric fabric, long seed, long durationNs) {
    List<TimedFault> faults = new ArrayList<>(drawn.faults());
    add(faults, fabric, new Random(new SeededRandom(seed).split("repairs").nextLong()), durationNs);
    return FaultSchedule.inOrder(faults);
  }

  private static void add(
      List<TimedFault> faults, Fabric fabric, RandomGenerator random, long durationNs) {
    if (durationNs <= STEPS * STEP_NS) {
      return;
    }
    long atNs = STEP_NS * (1 + random.nextLong(durationNs / STEP_NS - STEPS + 1));
    List<String> spare = DiskTolerance.dispensable(fabric, faults);
    int lot = random.nextInt(4);
    if (lot == 0) {
      replace(faults, fabric.group(), random, atNs);
    } else if (lot < 3 && !spare.isEmpty()) {
      String member = spare.get(random.nextInt(spare.size()));
      // A log that is put back would be an older copy.
      faults.removeIf(
          each -> each.fault().equals(new Fault.LogLost(member)) && isAround(each, atNs));
      if (lot == 2) {
        faults.removeIf(
            each -> DiskTolerance.maySilence(fabric, each.fault()) && isAround(each, atNs));
        faults.add(new TimedFault(atNs - STEP_NS, STEP_NS, new Fault.DiskSetBack(member)));
      }
      emptyDisk(faults, fabric, member, atNs + STEP_NS);
    }
  }

  private static boolean isAround(TimedFault fault, long atNs) {
    return Spared.SILENT_WITNESSES.when(
        fault.atNs() <= atNs + STEP_NS && fault.endNs() >= atNs - STEP_NS);
  }

  private static void replace(
      List<TimedFault> faults, PaxosGroup group, RandomGenerator random, long atNs) {
    List<String> reserve = new ArrayList<>(group.members());
    reserve.removeAll(group.acceptors());
    if (!reserve.isEmpty()) {
      List<String> leaving =
          List.of(group.acceptors().get(random.nextInt(group.acceptors().size())));
      List<String> joining = List.of(reserve.get(random.nextInt(reserve.size())));
      faults.add(change(group, atNs, new Change.Steps(leaving, joining, List.of())));
      faults.add(change(group, atNs + STEP_NS, DiskTolerance.firstConfiguration(group)));
    }
  }

  private static void emptyDisk(List<TimedFault> faults, Fabric fabric, String member, long atNs) {
    faults.add(new TimedFault(atNs, 0, new Fault.DiskLost(member)));
    for (Tenant each : fabric.services()) {
      if (each.group().acceptors().contains(member)) {
        DiskTolerance.renewal(each.group(), member)
            .forEach(step -> faults.add(change(each.group(), atNs + STEP_NS / 2, step)));
      }
    }
  }

  private static TimedFault change(PaxosGroup group, long atNs, Change change) {
    return new TimedFault(atNs, 0, new Fault.Reconfigure(group.id(), change));
  }
}
