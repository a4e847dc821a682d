package io.quorate.operations.data;

import io.quorate.base.disk.AtomicFile;
import io.quorate.fabric.Switch;
import io.quorate.fabric.switchprogram.Directory;
import io.quorate.fabric.switchprogram.Registers;
import io.quorate.ovs.switchprocess.Privileges;
import io.quorate.ovs.switchprocess.SwitchFiles;
import io.quorate.ovs.topology.Deployment;
import io.quorate.ovs.topology.RunFile;
import io.quorate.ovs.topology.RunUser;
import io.quorate.ovs.topology.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Lets a fabric on one machine start although some switches have lost the files with their
 * persistent counters (registers). Each such switch gets new counters that repeat no earlier
 * number, and keeps its other files.
 */
public final class LostSwitches {
  /**
   * A switch that has lost its stored counters numbers its clients' packets from the next multiple
   * of this value. The gap is so large that no sequence number is used twice.
   */
  private static final long SEQUENCES = 1L << 44;

  private LostSwitches() {}

  /**
   * Creates new files of persistent counters (registers) for the switches that have lost those
   * files. Call while no switch process runs.
   */
  public static void replace(Deployment live) throws IOException {
    List<Switch> lost = live.switches().stream().filter(each -> !isIntact(live, each)).toList();
    if (lost.isEmpty()) {
      return;
    }
    int generation = countLoss(live);
    Succession succession =
        new Succession(
            generation,
            Collections.nCopies(live.fabric().services().size(), generation * SEQUENCES));
    RunUser.of(live.runDirectory()).ownAll(RunFile.SWITCHES.in(live.runDirectory()));
    Privileges.withTheirFiles(
        live,
        () -> {
          int clusterId = clusterId(live);
          lost.forEach(each -> succession.write(live, each, clusterId));
        });
    new Shell(live.runDirectory())
        .run("sync", "--file-system", RunFile.SWITCHES.in(live.runDirectory()).toString());
  }

  private static int registers(Deployment live, int serviceIndex) {
    return Registers.Places.count(new Directory(live.fabric().perService().get(serviceIndex)));
  }

  private static boolean isIntact(Deployment live, Switch of) {
    return IntStream.range(0, live.fabric().services().size())
        .allMatch(
            index -> new SwitchFiles(live, of.name()).isIntact(index, registers(live, index)));
  }

  /**
   * Reads the cluster's id from the switches whose files are intact, so that a switch that has lost
   * its files can get the same id. Returns 0 if no switch knows the id.
   */
  private static int clusterId(Deployment live) {
    return live.switches().stream()
        .filter(each -> isIntact(live, each))
        .map(each ->
            Registers.clusterOf(
                new SwitchFiles(live, each.name()).openRegisters(0, registers(live, 0))))
        .filter(id -> id != 0)
        .findFirst()
        .orElse(0);
  }

  /**
   * Records one more loss of switches' stored counters, and returns the number of losses so far.
   * Each loss leaves an empty marker file, so that no number is returned twice.
   */
  private static int countLoss(Deployment live) throws IOException {
    Path kept = RunFile.KEPT.in(live.runDirectory());
    int generation = 1;
    while (Files.exists(kept.resolve("loss-" + generation))) {
      generation++;
    }
    AtomicFile.replaceDurably(kept.resolve("loss-" + generation), "");
    return generation;
  }
}
