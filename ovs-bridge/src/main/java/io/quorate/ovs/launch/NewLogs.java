package io.quorate.ovs.launch;

import io.quorate.base.file.BadFile;
import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.Switch;
import io.quorate.fabric.switchprogram.Directory;
import io.quorate.fabric.switchprogram.Registers;
import io.quorate.fabric.switchprogram.ReplicaFactory;
import io.quorate.node.log.LogIdentity;
import io.quorate.node.log.LogImage;
import io.quorate.node.log.LogOptions;
import io.quorate.node.log.WriteAheadLog;
import io.quorate.ovs.switchprocess.InstanceMachine;
import io.quorate.ovs.switchprocess.SwitchFiles;
import io.quorate.ovs.switchprocess.UnusedMark;
import io.quorate.ovs.topology.Deployment;
import io.quorate.paxos.Bootstrap;
import io.quorate.paxos.store.LogReader;
import io.quorate.paxos.store.RecordCodec;
import io.quorate.paxos.store.StoreRecord.Checkpoint;
import java.nio.file.Path;
import java.util.List;

/** Writes the initial logs and registers of a new group, so that a missing one is a lost one. */
public final class NewLogs {

  private NewLogs() {}

  /** All machines of a fabric must be given the same {@code clusterId}. */
  static void write(Deployment live, LogOptions options, int clusterId) {
    Fabric fabric = live.fabric();
    for (int serviceIndex = 0; serviceIndex < fabric.services().size(); serviceIndex++) {
      ReplicaFactory replicas =
          new ReplicaFactory(
              fabric.perService().get(serviceIndex), serviceIndex, new SeededRandom(0));

      int registers = Registers.Places.count(new Directory(fabric.perService().get(serviceIndex)));
      for (Switch each : live.switches()) {
        SwitchFiles files = new SwitchFiles(live, each.name());
        files.create(serviceIndex, registers);
        InstanceMachine.Position position =
            new InstanceMachine.Position(fabric, serviceIndex, each.name());
        if (position.isDurable() && fabric.ownProtocol() == null) {
          Registers.joinCluster(files.openRegisters(serviceIndex, registers), clusterId);
          write(
              Bootstrap.newGroup(replicas.config(each.name()), clusterId),
              files.log(serviceIndex),
              position.logIdentity(),
              options);
        }
      }
    }
    live.switches().forEach(each -> new UnusedMark(new SwitchFiles(live, each.name())).create());
  }

  /** Writes a log that holds one record, and reads it back. */
  public static void write(
      Checkpoint first, Path folder, LogIdentity identity, LogOptions options) {
    try (WriteAheadLog log =
        WriteAheadLog.open(folder, identity, options, Runnable::run, _ -> {})) {
      if (!log.append(RecordCodec.encode(first, 0, log.salt()))) {
        throw BadFile.whole(
            folder.toString(),
            "there is no room for the log",
            "free some disk space; nothing has changed");
      }
    }
    LogImage written = LogImage.of(folder, identity);
    if (!(LogReader.read(written.start(), written.read(), written.salt())
            instanceof LogReader.Intact intact)
        || !intact.recovered().records().equals(List.of(first))) {
      throw BadFile.whole(
          folder.toString(), "the log does not hold what was written", "check the disk for errors");
    }
  }
}
