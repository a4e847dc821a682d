package io.quorate.operations.machinerun;

import io.quorate.base.disk.FileTrees;
import io.quorate.base.file.TextFile;
import io.quorate.base.json.JsonText;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FaultFile;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.tally.FlowsFile;
import io.quorate.operations.OperationFailure;
import io.quorate.operations.machine.MachineRequest;
import io.quorate.operations.machine.MachineRequest.TellClients.Step;
import io.quorate.ovs.host.ClientStatus;
import io.quorate.ovs.launch.FabricProcesses;
import io.quorate.ovs.run.LinkFaultInjector;
import io.quorate.ovs.run.LiveClients;
import io.quorate.ovs.run.LiveLosses;
import io.quorate.ovs.run.PlayableFaults;
import io.quorate.ovs.run.Recordings;
import io.quorate.ovs.run.RunCounters;
import io.quorate.ovs.run.RunFaults;
import io.quorate.ovs.switchprocess.UnusedMark;
import io.quorate.ovs.topology.AgentFiles;
import io.quorate.ovs.topology.LiveFabric;
import io.quorate.trunk.socket.ControlSocket;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One machine's share in a live run that some machine conducts. Not thread-safe. */
public final class PartRun implements AutoCloseable {
  private final LiveFabric live;
  private final FabricProcesses processes;
  private final Consumer<String> logger;
  private final AgentFiles files;
  private final LinkFaultInjector links;
  private final RunFaults faults;

  /** By the conductor's numbers. */
  private final SequencedMap<Long, Fault> active = new LinkedHashMap<>();

  private long lastBegun;
  private @Nullable LiveClients clients;
  private Step lastStep = Step.STATUS;
  private List<ClientStatus> statuses = List.of();

  public PartRun(LiveFabric live, FabricProcesses processes, long seed, Consumer<String> logger) {
    this.live = live;
    this.processes = processes;
    this.logger = logger;
    this.files = new AgentFiles(live.runDirectory());
    this.links = new LinkFaultInjector(live);
    this.faults = new RunFaults(live, processes, seed, links::apply, logger);
  }

  /** {@code shiftsNs} is for {@link MachineRequest.Collect}. */
  public Record execute(MachineRequest.OfRun request, Map<String, Long> shiftsNs)
      throws IOException {
    switch (request) {
      case MachineRequest.Hold _, MachineRequest.Renew _, MachineRequest.End _ -> {} // The agent's.
      case MachineRequest.Halt _ -> {
        processes.killAll();
        UnusedMark.require(live); // A request may have come since the hold.
      }
      case MachineRequest.Inject inject -> inject(inject);
      case MachineRequest.Publish publish -> faults.switches().publish(publish.participants());
      case MachineRequest.OpenClients open -> openClients(open);
      case MachineRequest.Count _ -> count();
      case MachineRequest.TellClients tell -> {
        return new MachineRequest.TellClients.Answer(tellClients(tell.step()));
      }
      case MachineRequest.MissedFaults _ -> {
        return new MachineRequest.MissedFaults.Answer(links.missed());
      }
      case MachineRequest.Collect _ -> {
        return new MachineRequest.Collect.Answer(collect(), shiftsNs);
      }
      case MachineRequest.Read read -> {
        return new MachineRequest.Read.Answer(Base64.getEncoder().encodeToString(read(read)));
      }
    }
    return new ControlSocket.Done();
  }

  /** The end of a fault that began before this machine rebooted is ignored. */
  private void inject(MachineRequest.Inject request) {
    if (!request.begins()) {
      Optional.ofNullable(active.remove(request.number()))
          .ifPresent(fault -> faults.inject(fault, false));
    } else if (request.number() > lastBegun) {
      FaultSchedule one =
          PlayableFaults.LIVE.require(
              FaultFile.parse(new TextFile("fault", request.fault()), live.fabric()));
      Fault fault = one.faults().getFirst().fault();
      lastBegun = request.number();
      if (!fault.isInstant()) {
        active.put(request.number(), fault);
      }
      faults.inject(fault, true);
    }
  }

  private void openClients(MachineRequest.OpenClients request) throws IOException {
    if (clients == null) {
      clients =
          new LiveClients(
              live, Workload.parse(request.workload()), request.seed(), emptied("clients"));
    }
  }

  private List<ClientStatus> tellClients(Step step) {
    if (clients == null) {
      throw new OperationFailure(
          "the history of its clients is lost, because it restarted or was cut off for a minute;"
              + " repeat the run");
    }
    if (lastStep != Step.FINISH) {
      statuses =
          clients.all((step == lastStep ? Step.STATUS : step).name().toLowerCase(Locale.ROOT));
      lastStep = step == Step.STATUS ? lastStep : step;
    }
    return statuses;
  }

  private Path emptied(String folder) throws IOException {
    Path path = Files.createDirectories(folder(folder));
    FileTrees.deleteExcept(path, List.of(path));
    return path;
  }

  private Path folder(String name) {
    return name.equals("clients") || name.equals("counters")
        ? files.file(name)
        : live.runDirectory().resolve(name);
  }

  private List<String> collect() {
    Recordings.awaitFlushed(live);
    return Stream.of("inputs", "hosts", "clients")
        .flatMap(name -> files(folder(name)).stream().map(each -> name + "/" + each))
        .toList();
  }

  /** The names of the files in a folder, if it exists. */
  public static List<String> files(Path folder) {
    return Stream.ofNullable(folder.toFile().list()).flatMap(Stream::of).sorted().toList();
  }

  /** An unprivileged user owns the recordings, so links are not followed. */
  private void count() throws IOException {
    Path folder = emptied("counters");
    Files.writeString(
        folder.resolve(FlowsFile.NAME), FlowsFile.text(RunCounters.read(live, logger)));
    JsonText.write(
        folder.resolve(Path.of(MachineRequest.Count.LOST_FILE).getFileName()),
        new LiveLosses.Counted(new LiveLosses(live, logger).read().entries()));
  }

  private byte[] read(MachineRequest.Read request) throws IOException {
    Path named = Path.of(request.file());
    Path file = folder(named.getName(0).toString()).resolve(named.getName(1));
    try (FileChannel channel =
        FileChannel.open(file, StandardOpenOption.READ, LinkOption.NOFOLLOW_LINKS)) {
      return Channels.newInputStream(channel.position(request.offset()))
          .readNBytes(MachineRequest.Read.BYTES_MAX);
    }
  }

  /** Ends the clients, and the faults that are still active. */
  @Override
  public void close() {
    try (links) {
      if (clients != null) {
        clients.close();
      }
      while (!active.isEmpty()) {
        faults.inject(active.pollLastEntry().getValue(), false);
      }
    }
  }
}
