package io.quorate.sim;

import io.quorate.fabric.switchcontrol.SwitchInstance;
import io.quorate.fabric.switchprogram.Registers;
import io.quorate.hosts.driver.HostSetup;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The machine of one switch and its service hosts, in a fabric that is on disks. It has the
 * switch's registers, which are synced once a second.
 */
final class SimulatedMachine implements Registers {

  private static final long SYNC_NS = 1_000_000_000;
  private static final int LEAP = 1 << 22;

  private final Simulator simulator;
  private final SwitchInstance.Setup setup;
  private final SimulatedFiles files;
  private final SimulatedKeeper keeper;

  private long[] values;
  private long[] synced;
  private long syncNs = 1;
  private int generation;

  private SimulatedMachine(
      Simulator simulator,
      SwitchInstance.Setup setup,
      SimulatedFiles files,
      SimulatedKeeper keeper) {
    this.simulator = simulator;
    this.setup = setup;
    this.files = files;
    this.keeper = keeper;
    this.values = new long[Places.count(setup.directory())];
    this.synced = values.clone();
  }

  /** Null unless the fabric is on disks. */
  static @Nullable SimulatedMachine of(Simulator simulator, SwitchInstance.Setup setup) {
    HostSetup hosts = setup.hosts();
    return hosts != null
            && hosts.upkeep().isOnDisk()
            && hosts.files() instanceof SimulatedFiles files
        ? new SimulatedMachine(simulator, setup, files, (SimulatedKeeper) hosts.keeper())
        : null;
  }

  @Override
  public long get(int index) {
    return values[index];
  }

  @Override
  public void set(int index, long value) {
    syncIfDue();
    values[index] = value;
  }

  private void syncIfDue() {
    if (simulator.nowNs() >= syncNs) {
      syncNs = simulator.nowNs() + SYNC_NS;
      synced = values.clone();
    }
  }

  void failNextSync(BooleanSupplier endProcess) {
    files.failNextSync(endProcess);
  }

  void fillDisk(boolean on) {
    files.fill(on);
  }

  /**
   * Cuts the power, or brings it back and prepares the registers as a machine does at its start.
   */
  void cutPower(boolean on) {
    if (on) {
      syncIfDue();
      files.cutPower();
      values = synced.clone();
    } else {
      Registers.afterPowerFailure(this, setup.directory().serviceHosts().size());
      synced = values.clone();
    }
    stopServers(on);
  }

  /** Replaces the machine by one that has no files, and numbers beyond those of the old machine. */
  void replace(int clusterId) {
    long sequence = values[Places.STAMPED];
    files.lose();
    values = new long[values.length];
    Registers.succeed(
        this, setup.directory().serviceHosts().size(), sequence + LEAP, ++generation * LEAP);
    Registers.joinCluster(this, clusterId);
    synced = values.clone();
    stopServers(true);
    stopServers(false);
  }

  private void stopServers(boolean on) {
    setup.directory().serviceHosts().stream()
        .filter(each -> each.attachedTo().equals(setup.at().name()))
        .forEach(each -> keeper.cutPower(each, on));
  }
}
