package io.quorate.ovs.switchprocess;

import io.quorate.base.disk.AtomicFile;
import io.quorate.base.json.JsonText;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.Switch;
import io.quorate.fabric.switchprogram.Directory;
import io.quorate.fabric.switchprogram.Registers;
import io.quorate.ovs.topology.Deployment;
import io.quorate.ovs.topology.RunUser;
import io.quorate.ovs.topology.TopologyException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Lets the switches of one machine outlast its power failure while the others go on. Only their
 * write-ahead logs are synced before use; the registers may lag, and the clock starts again.
 */
public final class PowerFailure {
  private PowerFailure() {}

  /** Call it every second, so that the registers lag by less than {@link #recover} adds. */
  public static void prepare(Deployment live) throws IOException {
    for (Switch each : live.switches()) {
      for (int serviceIndex = 0; serviceIndex < live.fabric().services().size(); serviceIndex++) {
        MappedRegisters.sync(new SwitchFiles(live, each.name()).registers(serviceIndex));
      }
    }
  }

  /** Call it before the processes start again, however they have ended. */
  public static void recover(Deployment live) throws IOException {
    for (Switch each : live.switches()) {
      SwitchFiles files = new SwitchFiles(live, each.name());
      RunUser.of(live.runDirectory()).ownAll(files.own());
      Privileges.withTheirFiles(live, () -> recover(live.fabric(), files));
    }
    prepare(live);
  }

  private static void recover(Fabric fabric, SwitchFiles files) {
    long nowNs = System.nanoTime();
    try {
      Files.deleteIfExists(files.cacheLease());
      Files.deleteIfExists(files.cachedCounts());
      for (int serviceIndex = 0; serviceIndex < fabric.services().size(); serviceIndex++) {
        Directory directory = new Directory(fabric.perService().get(serviceIndex));
        Registers.afterPowerFailure(
            files.openRegisters(serviceIndex, Registers.Places.count(directory)),
            directory.serviceHosts().size());
        // Only the time of day relates the two clocks, and by it a note could precede its cause.
        Path notes = files.hostNotes(serviceIndex);
        AtomicFile.replace(
            notes,
            JsonText.write(HostNotebook.read(notes, System.err::println).retimed(_ -> nowNs)));
      }
    } catch (IOException e) {
      throw new TopologyException("cannot write into " + files.own() + ": " + e.getMessage(), e);
    }
  }
}
