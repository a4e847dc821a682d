package io.quorate.operations.machinerun;

import io.quorate.base.disk.FileTrees;
import io.quorate.base.json.JsonRecords;
import io.quorate.base.json.JsonText;
import io.quorate.fabric.Host;
import io.quorate.fabric.Machine;
import io.quorate.fabric.Switch;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FaultFile;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.fabric.machines.Part;
import io.quorate.fabric.plan.Participants;
import io.quorate.fabric.report.LostFrames;
import io.quorate.fabric.tally.FlowsFile;
import io.quorate.fabric.tally.SwitchTally;
import io.quorate.operations.OperationFailure;
import io.quorate.operations.machine.JoinedFabric;
import io.quorate.operations.machine.MachineRequest;
import io.quorate.operations.machine.MachineRequest.TellClients;
import io.quorate.operations.machine.SilentMachine;
import io.quorate.ovs.host.ClientStatus;
import io.quorate.ovs.run.LiveLoad;
import io.quorate.ovs.run.LiveLosses;
import io.quorate.ovs.run.LiveOperators;
import io.quorate.ovs.switchprocess.SwitchRequest;
import io.quorate.ovs.topology.RunFile;
import io.quorate.ovs.topology.TopologyException;
import io.quorate.ovs.topology.Wait;
import io.quorate.paxos.Bootstrap;
import io.quorate.trunk.socket.ControlSocket;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The machines of a fabric, while a run holds them. A request to a machine that is silent or is
 * rebuilding its part waits for its return; a fault does not, because that would prolong the
 * others.
 */
final class HeldMachines implements LiveOperators.Switches, AutoCloseable {
  /** Long enough for a server to reboot. */
  private static final Duration PATIENCE = Duration.ofMinutes(10);

  private static final long RETRY_MS = 200;

  private final JoinedFabric joined;
  private final Consumer<String> logger;
  private final long run = new SecureRandom().nextLong(1, Long.MAX_VALUE);
  private final List<MachineWatch> watches = new CopyOnWriteArrayList<>();

  /** The numbers of the active faults. */
  private final Map<Fault, ArrayDeque<Long>> active = new HashMap<>();

  private final List<String> missed = new ArrayList<>();
  private final Map<String, Long> missedFaults = new TreeMap<>();
  private long begun;

  HeldMachines(JoinedFabric joined, Consumer<String> logger) {
    this.joined = joined;
    this.logger = logger;
  }

  /** Returns whether the run needs new processes. Throws if a machine is silent, or is held. */
  boolean hold(String requestId) {
    for (Machine each : joined.machines().all()) {
      watches.add(new MachineWatch(joined, each, run, logger));
    }
    boolean used = false;
    for (MachineWatch each : watches) {
      used |=
          ask(each, new MachineRequest.Hold(run, requestId), MachineRequest.Hold.Answer.class)
              .used();
    }
    return used;
  }

  /** The faults that a machine has not got, each with the reason. */
  List<String> missed() {
    return missed;
  }

  List<MachineWatch> watches() {
    return watches;
  }

  /** No process of the former groups runs when the first of the new ones starts. */
  void renew(String requestId, long seed) {
    int clusterId = Bootstrap.newClusterId(new SecureRandom());
    tellAll(new MachineRequest.Halt(run));
    tellAll(new MachineRequest.Renew(run, clusterId, requestId, seed));
  }

  void awaitAll() {
    watches.forEach(HeldMachines::await);
  }

  private static void await(MachineWatch machine) {
    long untilNs = System.nanoTime() + PATIENCE.toNanos();
    while (!machine.look()) {
      if (System.nanoTime() - untilNs > 0) {
        throw new OperationFailure(
            machine.machine().name()
                + " has not come back within ten minutes; `quorate live status` says why");
      }
      Wait.sleep(RETRY_MS);
    }
  }

  private <A extends Record> A ask(
      MachineWatch machine, MachineRequest request, Class<A> answerType) {
    while (true) {
      try {
        return joined.request(machine.machine().name(), request, answerType).answer();
      } catch (SilentMachine silent) {
        await(machine);
      } catch (TopologyException refused) {
        if (machine.look()) {
          throw refused;
        }
        await(machine);
      }
    }
  }

  private void tell(MachineWatch machine, MachineRequest request) {
    var _ = ask(machine, request, ControlSocket.Done.class);
  }

  /** Tells all at once, and waits for all. */
  private void tellAll(MachineRequest request) {
    try (ExecutorService callers = Executors.newVirtualThreadPerTaskExecutor()) {
      watches.stream()
          .map(each -> CompletableFuture.runAsync(() -> tell(each, request), callers))
          .toList()
          .forEach(CompletableFuture::join);
    } catch (CompletionException e) {
      throw e.getCause() instanceof TopologyException cause ? cause : e;
    }
  }

  void inject(Fault fault, boolean begins) {
    ArrayDeque<Long> numbers = active.computeIfAbsent(fault, _ -> new ArrayDeque<>());
    long number = begins ? ++begun : numbers.remove();
    if (begins && !fault.isInstant()) {
      numbers.add(number);
    }
    TimedFault now = new TimedFault(0, fault.isInstant() ? 0 : TimedFault.UNTIL_HEALED, fault);
    MachineRequest request =
        new MachineRequest.Inject(
            run, number, FaultFile.write(new FaultSchedule(List.of(now))), begins);
    for (MachineWatch each : watches) {
      if (injects(each.machine(), fault) && !tellIfPresent(each, request)) {
        if (begins) {
          logger.accept(each.machine().name() + " is away, and misses " + fault.describe());
          missed.add("the fault " + fault.describe() + ": " + each.machine().name() + " was away");
        } else {
          each.tellOnReturn(request);
        }
      } else if (!begins && fault instanceof Fault.Frames && injects(each.machine(), fault)) {
        countMissedFaults(each.machine().name(), fault);
      }
    }
  }

  private void countMissedFaults(String machine, Fault ended) {
    try {
      var request = new MachineRequest.MissedFaults(run);
      var answer = joined.request(machine, request, MachineRequest.MissedFaults.Answer.class);
      missedFaults.put(machine, answer.answer().count());
    } catch (TopologyException silent) {
      missed.add("whether the fault " + ended.describe() + " has hit: " + silent.getMessage());
    }
  }

  /** The faults that ended before any frame that they name had come. */
  long missedFaults() {
    return missedFaults.values().stream().mapToLong(each -> each).sum();
  }

  private boolean tellIfPresent(MachineWatch machine, MachineRequest request) {
    if (machine.isAway()) {
      return false;
    }
    try {
      var _ = joined.request(machine.machine().name(), request, ControlSocket.Done.class);
      return true;
    } catch (SilentMachine silent) {
      return false;
    } catch (TopologyException refused) {
      if (machine.look()) {
        throw refused;
      }
      return false;
    }
  }

  private boolean injects(Machine machine, Fault fault) {
    Part part = new Part(joined.machines(), machine.name());
    return switch (fault) {
      case Fault.OfSwitch of -> part.has(of.node());
      case Fault.OfHost of -> part.has(of.host());
      case Fault.OfLink of ->
          joined.fabric().links().stream()
              .anyMatch(link -> link.name().equals(of.link()) && part.emulates(link));
      default -> true;
    };
  }

  @Override
  public <A extends Record> @Nullable A send(
      String switchName, SwitchRequest request, Class<A> answerType) {
    boolean isPaused =
        !active.getOrDefault(new Fault.Pause(switchName), new ArrayDeque<>()).isEmpty();
    try {
      return isPaused ? null : joined.send(switchName, request, answerType);
    } catch (TopologyException silent) {
      return null;
    }
  }

  @Override
  public void publish(List<Participants> participants) {
    tellAll(new MachineRequest.Publish(run, participants));
  }

  /** The machines that run client hosts. */
  List<MachineWatch> withClients() {
    return watches.stream()
        .filter(each -> hosts(each).stream().anyMatch(host -> host.role() == Host.Role.CLIENT))
        .toList();
  }

  List<Host> hosts(MachineWatch of) {
    return new Part(joined.machines(), of.machine().name()).hosts(joined.fabric());
  }

  LiveLoad.Clients openClients(Workload workload, long seed) {
    withClients()
        .forEach(
            each -> tell(each, new MachineRequest.OpenClients(run, workload.toString(), seed)));
    return new LiveLoad.Clients() {
      @Override
      public List<ClientStatus> all(String command) {
        var request =
            new TellClients(run, TellClients.Step.valueOf(command.toUpperCase(Locale.ROOT)));
        return withClients().stream()
            .flatMap(each -> ask(each, request, TellClients.Answer.class).hosts().stream())
            .toList();
      }

      @Override
      public void close() {
        // They end with the run.
      }
    };
  }

  /** The flow counters in the fabric's order; empty if a switch cannot be read. */
  List<SwitchTally> counters(Path scratch) {
    tellAll(new MachineRequest.Count(run));
    List<String> names = joined.fabric().switches().stream().map(Switch::name).toList();
    List<SwitchTally> all = new ArrayList<>();
    try {
      for (MachineWatch each : watches) {
        Path file = fetch(each, MachineRequest.Count.FILE, scratch);
        Path folder = Objects.requireNonNull(file.getParent());
        if (Files.size(file) > 0) {
          all.addAll(FlowsFile.read(folder, Set.copyOf(names)));
        }
        FileTrees.delete(folder);
      }
    } catch (IOException e) {
      throw new OperationFailure("cannot write into " + scratch + ": " + e.getMessage(), e);
    }
    if (all.size() != names.size()) {
      logger.accept("the flow counters could not be read; the machines' agents have logged why");
      return List.of();
    }
    all.sort(Comparator.comparingInt(each -> names.indexOf(each.switchName())));
    return all;
  }

  /**
   * Copies a machine's files, and returns for each recording what takes it to the present clock.
   */
  Map<String, Long> collect(MachineWatch machine, Path directory) throws IOException {
    var listed = ask(machine, new MachineRequest.Collect(run), MachineRequest.Collect.Answer.class);
    Map<String, Long> shiftsNs = new TreeMap<>();
    for (String each : listed.files()) {
      Path file = fetch(machine, each, directory);
      if (file.startsWith(RunFile.INPUTS.in(directory))) {
        String name = String.valueOf(file.getFileName());
        shiftsNs.put(name, listed.shiftsNs().getOrDefault(name, 0L));
      }
    }
    return shiftsNs;
  }

  /** The frames that the machines had lost at the latest call of {@link #counters}. */
  LostFrames lostFrames(Path scratch) {
    LostFrames lost = new LostFrames();
    for (MachineWatch each : watches) {
      try {
        try {
          Path file = fetch(each, MachineRequest.Count.LOST_FILE, scratch);
          lost.addAll(
              LostFrames.in(
                  JsonRecords.of(LiveLosses.Counted.class, JsonText.read(file)).entries()));
        } finally {
          FileTrees.delete(
              Objects.requireNonNull(scratch.resolve(MachineRequest.Count.LOST_FILE).getParent()));
        }
      } catch (IOException | IllegalArgumentException | TopologyException e) {
        logger.accept(
            "the frames lost on " + each.machine().name() + " are not counted: " + e.getMessage());
      }
    }
    return lost;
  }

  private Path fetch(MachineWatch machine, String name, Path directory) throws IOException {
    MachineRequest.Read request = new MachineRequest.Read(run, name, 0);
    Path file = directory.resolve(request.file());
    Files.createDirectories(Objects.requireNonNull(file.getParent()));
    try (OutputStream out = Files.newOutputStream(file)) {
      while (true) {
        byte[] piece =
            Base64.getDecoder()
                .decode(ask(machine, request, MachineRequest.Read.Answer.class).base64());
        out.write(piece);
        if (piece.length < MachineRequest.Read.BYTES_MAX) {
          return file;
        }
        request = new MachineRequest.Read(run, name, request.offset() + piece.length);
      }
    }
  }

  /** A machine that does not hear of the end notices it after a minute. Any thread may call. */
  @Override
  public synchronized void close() {
    for (MachineWatch each : watches) {
      each.close();
      try {
        var _ =
            joined.request(
                each.machine().name(), new MachineRequest.End(run), ControlSocket.Done.class);
      } catch (TopologyException e) {
        // It is silent, or was never held.
      }
    }
  }
}
