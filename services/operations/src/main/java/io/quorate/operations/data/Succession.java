package io.quorate.operations.data;

import io.quorate.fabric.Switch;
import io.quorate.fabric.switchprogram.Directory;
import io.quorate.fabric.switchprogram.Registers;
import io.quorate.ovs.switchprocess.InstanceMachine;
import io.quorate.ovs.switchprocess.Privileges;
import io.quorate.ovs.switchprocess.SwitchFiles;
import io.quorate.ovs.topology.Deployment;
import java.util.List;

/**
 * Where the switches of an empty machine begin to count, so that they repeat no number of the dead
 * machine that it replaces. They get no logs, and so know that they have lost their votes.
 *
 * @param generation higher for each replacement of a member
 * @param sequences by service, the highest that a client has used
 */
public record Succession(int generation, List<Long> sequences) {

  /** A generation has so many epochs of hosts, and starts of a switch. */
  private static final int NUMBERS = 1 << 22;

  public static final int GENERATION_MAX = Integer.MAX_VALUE / NUMBERS - 1;

  public Succession {
    sequences = List.copyOf(sequences);
    if (generation < 0 || generation > GENERATION_MAX) {
      throw new IllegalArgumentException("no machine can begin with generation " + generation);
    }
  }

  /**
   * Writes the registers and the counts of starts of this machine's switches.
   *
   * @param clusterId that of the groups' logs. Without the id, a switch would take the first log
   *     that it finds for its group's, even a foreign one.
   */
  public void write(Deployment live, int clusterId) {
    Privileges.withTheirFiles(
        live, () -> live.switches().forEach(each -> write(live, each, clusterId)));
  }

  void write(Deployment live, Switch of, int clusterId) {
    SwitchFiles files = new SwitchFiles(live, of.name());
    for (int serviceIndex = 0; serviceIndex < sequences.size(); serviceIndex++) {
      Directory directory = new Directory(live.fabric().perService().get(serviceIndex));
      int count = Registers.Places.count(directory);
      files.create(serviceIndex, count, generation * NUMBERS);
      Registers registers = files.openRegisters(serviceIndex, count);
      if (new InstanceMachine.Position(live.fabric(), serviceIndex, of.name()).isDurable()) {
        Registers.joinCluster(registers, clusterId);
      }
      Registers.succeed(
          registers,
          directory.serviceHosts().size(),
          sequences.get(serviceIndex),
          generation * NUMBERS + 1);
    }
  }
}
