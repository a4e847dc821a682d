package io.quorate.fabric.machines;

import io.quorate.base.random.SeededRandom;
import io.quorate.paxos.Bootstrap;
import java.util.List;

/**
 * The birth of a fabric's groups. A machine writes initial logs only for a founding that names its
 * disk, so one that has lost its files cannot pass for a member that has never voted.
 *
 * @param disks the {@link MachineReport#disk} of each machine, in file order
 * @param clusterId that of the groups' logs
 */
public record Founding(List<Long> disks, int clusterId) {
  public Founding {
    disks = List.copyOf(disks);
  }

  /** Every machine derives the same from the same disks, so none has to decide. */
  static Founding of(List<Long> disks) {
    long seed = disks.stream().reduce(0L, (sum, disk) -> SeededRandom.mix(sum ^ disk));
    return new Founding(disks, Bootstrap.newClusterId(new SeededRandom(seed)));
  }
}
