package io.quorate.operations.agent;

import io.quorate.fabric.machines.Founding;
import io.quorate.net.socket.ControlSocket;
import io.quorate.operations.machine.JoinedFabric;
import io.quorate.operations.machine.MachineRequest;
import io.quorate.operations.machinerun.PartRun;
import io.quorate.ovs.launch.FabricProcesses;
import io.quorate.ovs.switchprocess.MachineSwitches;
import io.quorate.ovs.switchprocess.PowerFailure;
import io.quorate.ovs.topology.AgentFiles;
import io.quorate.ovs.topology.LiveFabric;
import io.quorate.ovs.topology.RunFile;
import io.quorate.ovs.topology.RunUser;
import io.quorate.ovs.topology.Shell;
import io.quorate.ovs.topology.TopologyException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Builds one machine's part, starts again what has ended, and lends the part to one live run at a
 * time. Thread-safe; only the synchronized methods wait for each other.
 */
final class KeptPart {
  /** A run that is silent for this long has been killed; its faults end. */
  private static final long HOLD_NS = 60_000_000_000L;

  /** A part that is built. */
  record Built(LiveFabric live, FabricProcesses processes, MachineSwitches switches) {}

  private final AgentOptions options;
  private final AgentFiles files;
  private final Runnable portsChanged;
  private final Consumer<String> logger;
  private volatile StoredState state;
  private volatile @Nullable Built built;
  private volatile boolean stopped;
  private @Nullable PartRun run;
  private volatile long runId;
  private long endedRunId;
  private volatile long heardNs;
  private String obstacle = "";
  private long repairedNs = System.nanoTime();

  /** See {@link OuterEnds#indexes}; as they were when the part was built. */
  private Map<String, Integer> interfaces = Map.of();

  KeptPart(
      AgentOptions options, StoredState state, Runnable portsChanged, Consumer<String> logger) {
    this.options = options;
    this.files = options.files();
    this.state = state;
    this.portsChanged = portsChanged;
    this.logger = logger;
  }

  @Nullable Built built() {
    return built;
  }

  Built requireBuilt() {
    Built now = built;
    if (now == null) {
      throw new TopologyException("its part is not built; `quorate live status` says why");
    }
    return now;
  }

  @Nullable Founding founding() {
    return state.founding();
  }

  synchronized void found(Founding founding) throws IOException {
    state = state.founded(founding, "").store(files);
  }

  MachineRequest.Origin.Answer origin() {
    return new MachineRequest.Origin.Answer(state.founding(), state.requestId());
  }

  /** Stores the founding last and as one that has its logs, so that no initial log is written. */
  synchronized void succeed(MachineRequest.Succeed order) throws IOException {
    if (stopped) {
      return;
    }
    LiveFabric live = up();
    new FabricProcesses(live, options.launch(order.requestId())).erase();
    order.succession().write(live, order.founding().clusterId());
    sync();
    state = state.founded(order.founding(), order.requestId()).withLogs().store(files);
    start(live);
  }

  /** Call it once a second after the founding. Processes that a run has killed stay dead. */
  synchronized void keep() throws IOException {
    Built now = built;
    if (stopped) {
      return;
    }
    if (now == null) {
      build();
      return;
    }
    if (run != null && System.nanoTime() - heardNs > HOLD_NS) {
      logger.accept("the live run has been silent for a minute; its faults end");
      endRun();
    }
    if (run == null && System.nanoTime() - repairedNs > Repair.PAUSE_MS * 1_000_000) {
      try {
        repair(now);
        obstacle = "";
      } catch (Repair.Postponed e) {
        String line = "cannot repair the part: " + e.getMessage();
        if (!line.equals(obstacle)) {
          logger.accept(line);
        }
        obstacle = line;
      }
    }
    PowerFailure.prepare(now.live());
    ProcessLogs.trim(files.runDirectory());
  }

  private void repair(Built now) throws IOException, Repair.Postponed {
    repairedNs = System.nanoTime();
    Repair repair =
        new Repair(now.live(), now.processes(), () -> new JoinedFabric(files.runDirectory()));
    Map<String, Integer> present = options.outerEnds().indexes();
    if (present.size() == interfaces.size() && !present.equals(interfaces)) {
      repair.requireOtherCopy();
      logger.accept(
          "building the part again, because one of " + present.keySet() + " was replaced");
    } else if (repair.restartEnded(files.runDirectory(), logger)) {
      return;
    }
    tearDown();
    build();
  }

  private void build() throws IOException {
    start(up());
  }

  private LiveFabric up() {
    interfaces = options.outerEnds().indexes();
    LiveFabric.stop(files.runDirectory());
    LiveFabric live = LiveFabric.up(options.fabric(), files.file("fabric.yaml"), options.up());
    Stream.concat(live.warnings().stream(), options.outerEnds().warnings().stream())
        .forEach(each -> logger.accept("warning: " + each));
    RunUser.of(files.runDirectory()).ownSockets(List.of(files.peersSocket()));
    return live;
  }

  private void start(LiveFabric live) throws IOException {
    FabricProcesses processes = startProcesses(live);
    MachineSwitches switches =
        new MachineSwitches(live, options.launch(state.requestId()).hosts(), portsChanged);
    built = new Built(live, processes, switches);
    logger.accept(
        "%s runs %s, with %s"
            .formatted(
                options.part().name(),
                String.join(", ", options.part().machine().runs()),
                live.datapath().description()));
  }

  private FabricProcesses startProcesses(LiveFabric live) throws IOException {
    FabricProcesses processes = new FabricProcesses(live, options.launch(state.requestId()));
    if (state.hasLogs()) {
      PowerFailure.recover(live);
      state = state.restarted(PartRun.files(RunFile.INPUTS.in(files.runDirectory()))).store(files);
    } else {
      processes.erase();
      processes.writeLogs(Objects.requireNonNull(state.founding()).clusterId());
      sync();
      state = state.withLogs().store(files);
    }
    processes.startPart();
    return processes;
  }

  private void sync() {
    new Shell(files.runDirectory()).run("sync", "--file-system", files.runDirectory().toString());
  }

  void heard(long id) {
    if (id == runId) {
      heardNs = System.nanoTime();
    }
  }

  synchronized Record execute(MachineRequest.OfRun request) throws IOException {
    Built now = requireBuilt();
    if (run != null && request.run() != runId) {
      throw new TopologyException(
          "another `quorate live run` is using it; wait for that to finish");
    }
    if (request.run() == endedRunId) {
      throw new TopologyException("that run has ended");
    }
    runId = request.run();
    heard(runId);
    if (run == null) {
      run = new PartRun(now.live(), now.processes(), 0, logger);
    }
    switch (request) {
      case MachineRequest.Hold(long _, String requestId) -> {
        boolean isOther = !options.launch(requestId).equals(options.launch(state.requestId()));
        return new MachineRequest.Hold.Answer(isOther || now.processes().isUsed());
      }
      case MachineRequest.Renew renew -> renew(now, renew);
      case MachineRequest.End _ -> {
        endedRunId = runId;
        endRun();
      }
      default -> {
        return run.execute(request, state.shiftsNs());
      }
    }
    return new ControlSocket.Done();
  }

  private void renew(Built now, MachineRequest.Renew renew) throws IOException {
    Founding next =
        new Founding(Objects.requireNonNull(state.founding()).disks(), renew.clusterId());
    if (!next.equals(state.founding())) {
      var _ = options.launch(renew.requestId()); // A wrong one must not be stored.
      endRun();
      state = state.founded(next, renew.requestId()).store(files);
      FabricProcesses processes = startProcesses(now.live());
      built = new Built(now.live(), processes, now.switches());
      run = new PartRun(now.live(), processes, renew.seed(), logger);
    }
  }

  private void endRun() {
    PartRun ending = run;
    run = null;
    if (ending != null) {
      ending.close();
    }
  }

  private void tearDown() {
    Built now = built;
    built = null;
    if (now != null) {
      now.processes().endSwitches();
      now.switches().close();
    }
    LiveFabric.stop(files.runDirectory());
  }

  /** Ends all that runs, for good; the logs stay. */
  synchronized void stop() {
    if (!stopped) {
      stopped = true;
      try {
        endRun();
      } finally {
        tearDown();
      }
    }
  }
}
