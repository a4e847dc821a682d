package io.quorate.operations.agent;

import io.quorate.fabric.machines.Founding;
import io.quorate.operations.OperationFailure;
import io.quorate.operations.data.DataFiles;
import io.quorate.operations.machine.JoinedFabric;
import io.quorate.operations.machine.MachineRequest;
import io.quorate.operations.machinerun.PartRun;
import io.quorate.operations.plan.DataPlan;
import io.quorate.ovs.launch.FabricProcesses;
import io.quorate.ovs.launch.SwitchProcesses;
import io.quorate.ovs.switchprocess.MachineSwitches;
import io.quorate.ovs.switchprocess.PowerFailure;
import io.quorate.ovs.switchprocess.UnusedMark;
import io.quorate.ovs.topology.AgentFiles;
import io.quorate.ovs.topology.LiveFabric;
import io.quorate.ovs.topology.RunFile;
import io.quorate.ovs.topology.RunUser;
import io.quorate.ovs.topology.Shell;
import io.quorate.trunk.socket.ControlSocket;
import java.io.IOException;
import java.nio.file.Path;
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
  private final Keeper keeper;

  /** See {@link OuterEnds#indexes}; as they were when the part was built. */
  private Map<String, Integer> interfaces = Map.of();

  KeptPart(
      AgentOptions options, StoredState state, Runnable portsChanged, Consumer<String> logger) {
    this.options = options;
    this.files = options.files();
    this.state = state;
    this.portsChanged = portsChanged;
    this.logger = logger;
    this.keeper = new Keeper(new OwnPart(), logger);
  }

  @Nullable Built built() {
    return built;
  }

  Built requireBuilt() {
    Built now = built;
    if (now == null) {
      throw new OperationFailure("its part is not built; `quorate live status` says why");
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
    prepareFiles(new FabricProcesses(live, options.launch(order.requestId())), false);
    order.succession().write(live, order.founding().clusterId());
    sync();
    state = state.founded(order.founding(), order.requestId()).withLogs().store(files);
    start(live);
  }

  /** Call it once a second after the founding. Processes that a run has killed stay dead. */
  synchronized void keep() throws IOException {
    if (stopped) {
      return;
    }
    if (run != null && System.nanoTime() - heardNs > HOLD_NS) {
      logger.accept("the live run has been silent for a minute; its faults end");
      endRun();
    }
    keeper.round();
  }

  private final class OwnPart implements Keeper.Kept {
    @Override
    public @Nullable LiveFabric live() {
      Built now = built;
      return now == null ? null : now.live();
    }

    @Override
    public FabricProcesses processes() {
      return requireBuilt().processes();
    }

    @Override
    public SwitchProcesses allMachines() {
      return new JoinedFabric(files.runDirectory());
    }

    @Override
    public Path disk() {
      return files.runDirectory();
    }

    @Override
    public String staleness() {
      Map<String, Integer> present = options.outerEnds().indexes();
      return present.size() == interfaces.size() && !present.equals(interfaces)
          ? "one of " + present.keySet() + " was replaced"
          : "";
    }

    @Override
    public LiveFabric.@Nullable RunLock takeTurn() {
      return run == null ? () -> {} : null;
    }

    @Override
    public void rebuild() throws IOException {
      if (built != null) {
        tearDown();
      }
      start(up());
    }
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
    prepareFiles(processes, state.hasLogs());
    if (state.hasLogs()) {
      PowerFailure.recover(live);
      state = state.restarted(PartRun.files(RunFile.INPUTS.in(files.runDirectory()))).store(files);
    } else {
      processes.writeLogs(Objects.requireNonNull(state.founding()).clusterId());
      sync();
      state = state.withLogs().store(files);
    }
    processes.startPart();
    return processes;
  }

  private void prepareFiles(FabricProcesses processes, boolean hasLogs) throws IOException {
    DataFiles data = new DataFiles(files.runDirectory());
    DataPlan.Means means = DataFiles.meansOf(options.launch().hosts());
    if (!hasLogs) {
      processes.killAll();
    }
    DataPlan.Start start = data.accept(DataPlan.startPart(data.read(), means, hasLogs));
    Keeper.warnOf(start, logger);
    data.apply(start.steps());
    if (start.origin() == DataPlan.Origin.NEW) {
      processes.erase(); // The recordings and the faults of the former group.
    }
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
      throw new OperationFailure("another `quorate live run` is using it; wait for that to finish");
    }
    if (request.run() == endedRunId) {
      throw new OperationFailure("that run has ended");
    }
    runId = request.run();
    heard(runId);
    if (run == null) {
      run = new PartRun(now.live(), now.processes(), 0, logger);
    }
    switch (request) {
      case MachineRequest.Hold(long _, String requestId) -> {
        UnusedMark.require(now.live());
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
