package io.quorate.ovs.switchprocess;

import io.quorate.base.file.BadFile;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.switchprogram.Directory;
import io.quorate.fabric.switchprogram.Registers;
import io.quorate.hosts.driver.HostSetup;
import io.quorate.hosts.driver.MajorityClock;
import io.quorate.hosts.driver.RequestId;
import io.quorate.hosts.process.PreloadedLibrary;
import io.quorate.hosts.step.Step;
import io.quorate.node.log.WriteAheadLog;
import io.quorate.ovs.server.HostOptions;
import io.quorate.ovs.server.PortSockets;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Opens a {@link LiveInstance}: opens its registers, counts the start, and opens its log. {@code
 * failed} is called on the loop when a log fails permanently.
 */
record InstanceFactory(
    Fabric fabric,
    String switchName,
    SwitchFiles files,
    LaunchOptions options,
    boolean isOnSeveralMachines,
    Map<String, PortSockets> sockets,
    Executor loop,
    Consumer<String> failed,
    Consumer<String> logger) {

  LiveInstance open(int serviceIndex, InstanceOutput output) {
    InstanceMachine.Position position =
        new InstanceMachine.Position(fabric, serviceIndex, switchName);
    MappedRegisters registers =
        files.openRegisters(
            serviceIndex, Registers.Places.count(new Directory(position.serviceFabric())));
    int start = files.countStart(serviceIndex);
    return new LiveInstance(
        new LiveInstance.Config(
            position,
            FabricFile.write(fabric),
            // A restored image repeats the count of starts, but must not repeat the nonce.
            start == 1 ? options.seed() : new SecureRandom().nextLong(),
            start,
            log(position),
            registers,
            hosts(serviceIndex),
            options.record() ? files.inputs(serviceIndex, start) : null,
            options.limits(),
            logger),
        output);
  }

  private LiveInstance.Hosts hosts(int serviceIndex) {
    HostOptions wanted = options.hosts();
    String requestId = wanted.requestId();
    String mayDiffer = wanted.mayDiffer();
    DiskHostFiles disk =
        new DiskHostFiles(files.hosts(serviceIndex), wanted.upkeep().isOnDisk(), loop, failed);
    LiveKeeper keeper = new LiveKeeper(files.runDirectory(), options, sockets, disk, loop);
    return new LiveInstance.Hosts(
        new HostSetup(
            options.limits().logBytes(wanted.logBytes()),
            requestId == null ? null : RequestId.parse(requestId),
            mayDiffer == null ? null : HostOptions.pattern(mayDiffer),
            disk,
            keeper,
            wanted.isDeterministic() ? ofThisMachine(wanted) : null,
            wanted.upkeep(),
            isOnSeveralMachines),
        options.hasBuiltInServers(),
        keeper,
        new HostNotebook(files.hostNotes(serviceIndex), logger));
  }

  private HostSetup.Deterministic ofThisMachine(HostOptions wanted) {
    SecureRandom random = new SecureRandom();
    return new HostSetup.Deterministic(
        () -> ChronoUnit.NANOS.between(Instant.EPOCH, Instant.now()),
        () -> new Step.Seed(random.nextLong(), random.nextLong()),
        wanted.hasStreams(),
        PreloadedLibrary.newestRevision(),
        wanted.start().revisionUpTo(PreloadedLibrary.newestRevision()),
        isOnSeveralMachines
            ? new MajorityClock(fabric.group().initial().acceptors().size() / 2 + 1)
            : null);
  }

  private LiveInstance.Log log(InstanceMachine.Position position) {
    if (!position.isDurable()) {
      return LiveInstance.Log.NONE;
    }
    try {
      return LiveInstance.Log.of(
          WriteAheadLog.open(
              files.log(position.serviceIndex()),
              position.logIdentity(),
              options.log(),
              loop,
              failed));
    } catch (BadFile refused) {
      return LiveInstance.Log.refused(String.valueOf(refused.getMessage()));
    }
  }
}
