package io.quorate.sim.swarm;

import io.quorate.fabric.PaxosGroup;
import io.quorate.fabric.fault.Change;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.TimedFault;
import java.util.List;

/**
 * A voter is replaced, and at about that time one member gets an empty disk, an older copy of its
 * own, or one of another group. It may be the one that leaves, the one that joins, or one that
 * stays. There are no other faults, so that every witness of what the disk lacks keeps answering.
 */
final class DiskDuringAChange {
  private static final int SCENE_ONE_IN = 4;
  private static final int LENGTH_SCALES = 8;

  private DiskDuringAChange() {}

  /** Empty in most runs. The group must tolerate the loss of any one vote. */
  static List<TimedFault> draw(PaxosGroup group, FaultRandom random, long startNs, long endNs) {
    random.turnTo("a disk during a change");
    List<String> spare =
        group.members().stream().filter(each -> !group.acceptors().contains(each)).toList();
    if (spare.isEmpty() || startNs >= endNs || !random.oneIn(SCENE_ONE_IN)) {
      return List.of();
    }
    FaultTimes script = new FaultTimes(group.tickNs(), startNs, endNs);
    List<String> voters = random.shuffled(group.acceptors());
    String joining = random.pick(spare);
    String victim = random.pick(List.of(voters.getFirst(), voters.getLast(), joining));
    Fault disk =
        random.pick(
            List.of(
                new Fault.DiskLost(victim),
                new Fault.DiskSetBack(victim),
                new Fault.DiskForeign(victim)));
    long changeNs = startNs + shortTime(group, random, script);
    long diskNs = random.oneIn(2) ? startNs : changeNs + shortTime(group, random, script);
    Change change = new Change.Steps(voters.subList(0, 1), List.of(joining), List.of());
    script.add(changeNs, 0, new Fault.Reconfigure(group.id(), change));
    long lengthNs = Math.max(0, changeNs - diskNs) + shortTime(group, random, script);
    script.add(diskNs, disk.isInstant() ? 0 : lengthNs, disk);
    return script.faults();
  }

  /** From a round trip to a few elections, each scale as likely as the next. */
  private static long shortTime(PaxosGroup group, FaultRandom random, FaultTimes times) {
    long scaleNs = (group.tickNs() / 2) << random.below(LENGTH_SCALES);
    return times.rounded(scaleNs + random.below(scaleNs + 1));
  }
}
