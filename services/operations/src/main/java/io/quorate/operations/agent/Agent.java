package io.quorate.operations.agent;

import io.quorate.base.disk.FileErrors;
import io.quorate.base.text.Printable;
import io.quorate.fabric.Switch;
import io.quorate.fabric.machines.Founding;
import io.quorate.fabric.machines.MachineReport;
import io.quorate.fabric.machines.Roster;
import io.quorate.openflow.OpenFlowException;
import io.quorate.operations.OperationFailure;
import io.quorate.operations.data.StoredKeys;
import io.quorate.operations.machine.AgentRequest;
import io.quorate.operations.machine.JoinedFabric;
import io.quorate.operations.machine.MachineRequest;
import io.quorate.operations.server.ChangedFiles;
import io.quorate.operations.server.HeldServers;
import io.quorate.operations.service.AutomaticRestart;
import io.quorate.operations.service.RunningService;
import io.quorate.ovs.server.ServerRequest;
import io.quorate.ovs.switchprocess.HostNotes;
import io.quorate.ovs.switchprocess.PeerRequest;
import io.quorate.ovs.switchprocess.ProcessStatus;
import io.quorate.ovs.switchprocess.SwitchRequest;
import io.quorate.ovs.topology.AgentFiles;
import io.quorate.ovs.topology.LiveFabric;
import io.quorate.ovs.topology.RunFile;
import io.quorate.ovs.topology.SystemPrograms;
import io.quorate.ovs.topology.TopologyException;
import io.quorate.ovs.topology.Wait;
import io.quorate.trunk.socket.ControlSocket;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Keeps this machine's part of a fabric, and speaks for it to the other machines. */
public final class Agent {
  /** Between two reports, unless something changes. */
  private static final long TICK_MS = 500;

  /**
   * Machines start at different times, so a problem is logged only when it has lasted this long.
   */
  private static final long PROBLEM_NS = 3_000_000_000L;

  /** A problem that is back within this time is not logged again; reasons often alternate. */
  private static final long REPEAT_NS = 60_000_000_000L;

  /** Changes that may wait for a slow switch. Leaders repeat theirs. */
  private static final int CHANGES_MAX = 64;

  private static final List<String> PROGRAMS = List.of("ip", "nsenter", "ethtool", "ovs-vswitchd");

  private final AgentOptions options;
  private final AgentFiles files;
  private final Consumer<String> logger;
  private final long life = new SecureRandom().nextLong();
  private final Semaphore news = new Semaphore(0);
  private final Peers peers;
  private final KeptPart kept;
  private final TunnelProbe probe;
  private final PendingChanges pending;

  /** Guarded by itself. */
  private final Roster roster;

  private final ExecutorService changes;

  private final Map<String, Long> problemsSinceNs = new HashMap<>();

  /** The problems that have been logged, and when each was last seen. */
  private final Map<String, Long> loggedSeenNs = new HashMap<>();

  private @Nullable Set<String> linksDown;
  private volatile MachineRequest.@Nullable Succeed succession;
  private volatile boolean deletesData;
  private volatile boolean stopping;

  /** Takes the control port, which also keeps a second agent away from the files. */
  public Agent(AgentOptions options, ChangedFiles changed, Consumer<String> logger) {
    this.options = options;
    this.files = options.files();
    this.logger = logger;
    PROGRAMS.forEach(SystemPrograms.ofThisProcess()::demand);
    var _ = options.up().datapath().resolve(options.fabric(), options.up().portType());
    MachineReport.Setup setup = options.setup();
    requireNoOtherLogs();
    StoredState state = StoredState.read(files, setup);
    requireSame(state.setup(), setup);
    ReplayOptions.of(options.launch()).requireSameAsStored(files);
    this.pending = new PendingChanges(options, changed, () -> stopping, logger);
    this.roster =
        new Roster(options.fabric(), options.part(), setup, state.disk(), state.founding());
    this.kept = new KeptPart(options, state, news::release, logger);
    this.probe = new TunnelProbe(options.fabric(), options.part());
    this.changes =
        new ThreadPoolExecutor(
            1,
            1,
            0,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(CHANGES_MAX),
            Thread.ofPlatform().daemon().name("changes").factory(),
            (_, _) -> logger.accept("a switch is slow; dropped a leader's redirect"));
    try {
      this.peers =
          new Peers(
              options.fabric().name(), options.part(), options.keys(), new Requests(), logger);
    } catch (UncheckedIOException e) {
      throw new OperationFailure(
          e.getMessage()
              + "; stop the other agent, or choose another port with \"underlay: {control-port:"
              + " N}\"",
          e);
    } catch (IllegalArgumentException e) {
      throw new OperationFailure(
          e.getMessage()
              + "; give --keys the directory that `quorate live keys` made for "
              + options.part().name(),
          e);
    }
    try {
      files.write(options.fabric(), options.part());
      var _ = state.store(files);
    } catch (IOException e) {
      peers.close();
      throw unwritable(e);
    }
  }

  /** A machine without its own state would begin anew, and delete the logs that it finds. */
  private void requireNoOtherLogs() {
    String[] logs = RunFile.SWITCHES.in(files.runDirectory()).toFile().list();
    if (logs != null && logs.length > 0 && !Files.exists(files.file("state.json"))) {
      throw new OperationFailure(
          "%s holds data that this machine does not know as its own; move that folder away"
              .formatted(files.runDirectory()));
    }
  }

  private void requireSame(MachineReport.Setup stored, MachineReport.Setup given) {
    boolean isOtherMachine = files.exist() && !files.part().name().equals(options.part().name());
    boolean hasSameMachines =
        files.exist() && files.part().machines().equals(options.part().machines());
    Optional<String> key = Optional.empty();
    if (!stored.file().equals(given.file())) {
      key =
          hasSameMachines
              ? StoredKeys.firstChanged(files.fabric(), options.fabric())
              : Optional.of("machines");
    }
    if (key.isPresent() || (isOtherMachine && hasSameMachines)) {
      throw new OperationFailure(
          "%s holds the logs of another fabric file or machine, and \"%s\" cannot change; write that key as in %s. `quorate live down %s --delete-data` would delete the data on all machines"
              .formatted(
                  files.runDirectory(),
                  key.orElse("machines"),
                  files.file("fabric.yaml"),
                  options.fabric().name()));
    }
  }

  private OperationFailure unwritable(IOException e) {
    return new OperationFailure(
        "cannot use %s: %s; run as root, and check the disk"
            .formatted(files.runDirectory(), FileErrors.of(files.runDirectory(), e)),
        e);
  }

  /** Returns when {@code live down} has ended the part, or after {@link #stop}. */
  public void run() {
    try (ControlSocket _ = ControlSocket.listen(files.socket(), AgentRequest.class, this::answer);
        ControlSocket _ = ControlSocket.listen(files.peersSocket(), PeerRequest.class, this::pass);
        AgentPages _ = AgentPages.serve(options.metrics(), this::health);
        peers;
        probe) {
      peers.start();
      Thread watcher = Thread.ofPlatform().daemon().name("roster").start(this::watch);
      try {
        pending.admit(() -> kept.built() != null);
        Thread.ofPlatform().daemon().name("options").start(this::storeOptions);
        AutomaticRestart.notice(options.launch().hosts()).ifPresent(logger);
        AutomaticRestart.start(options.launch().hosts(), this::service, logger);
        keepPart();
      } finally {
        stop();
        join(watcher);
      }
    } catch (IOException e) {
      throw unwritable(e);
    }
    if (deletesData) {
      var _ = LiveFabric.down(files.runDirectory());
    }
  }

  private Optional<RunningService> service() {
    return Optional.ofNullable(kept.built())
        .map(each ->
            new RunningService(
                each.live(), new JoinedFabric(files.runDirectory()), options.launch()));
  }

  private void storeOptions() {
    while (!Wait.atMost(Duration.ofMillis(TICK_MS), () -> stopping)) {
      if (health().fault().isEmpty()) {
        try {
          ReplayOptions.of(options.launch()).store(files);
        } catch (IOException e) {
          logger.accept(unwritable(e).getMessage());
        }
        return;
      }
    }
  }

  private static void join(Thread thread) {
    Wait.until("the agent does not stop", () -> !thread.isAlive());
  }

  /** Ends the part, and keeps its logs. Any thread may call. */
  public void stop() {
    stopping = true;
    news.release();
    kept.stop();
  }

  private void keepPart() throws IOException {
    while (!stopping) {
      synchronized (roster) {
        roster
            .refusal()
            .ifPresent(why -> {
              throw new OperationFailure(why);
            });
      }
      MachineRequest.Succeed order = succession;
      if (kept.founding() == null && order != null) {
        probe.close();
        new SharedEnvironment(options, peers).adopt();
        kept.succeed(order);
      }
      if (kept.founding() == null) {
        tryToFound();
      }
      if (kept.founding() != null) {
        probe.close();
        keepOrWait();
      }
      var _ =
          Wait.atMost(
              Duration.ofMillis(kept.founding() == null ? TICK_MS : Keeper.ROUND_MS),
              () -> stopping);
    }
  }

  /** After a reboot an interface may come late, or not at all; all machines then say so. */
  private void keepOrWait() throws IOException {
    List<String> obstacles = kept.built() == null ? options.outerEnds().obstacles() : List.of();
    synchronized (roster) {
      roster.obstaclesChanged(obstacles);
    }
    if (obstacles.isEmpty()) {
      if (kept.built() == null) {
        new SharedEnvironment(options, peers).adopt();
      }
      kept.keep();
    }
  }

  private void tryToFound() throws IOException {
    List<String> obstacles = new ArrayList<>(obstacles());
    Founding founding;
    synchronized (roster) {
      obstacles.addAll(probe.receive(roster::probed));
      roster.obstaclesChanged(obstacles);
      founding = roster.founding();
    }
    if (founding != null) {
      kept.found(founding);
    }
    news.release();
  }

  private List<String> obstacles() {
    return Stream.concat(options.outerEnds().obstacles().stream(), probe.send().stream()).toList();
  }

  // ---------------------------------------------------------------- the roster's thread

  private void watch() {
    while (!stopping) {
      try {
        tick();
      } catch (IOException | TopologyException | OpenFlowException e) {
        logger.accept("cannot tell the switches about the other machines: " + e.getMessage());
      }
      try {
        var _ = news.tryAcquire(TICK_MS, TimeUnit.MILLISECONDS);
        news.drainPermits();
      } catch (InterruptedException e) {
        return;
      }
    }
  }

  private void tick() throws IOException {
    KeptPart.Built built = kept.built();
    Optional<Set<String>> ownDown =
        Optional.ofNullable(built).map(each -> each.switches().linksDown());
    Set<String> down;
    boolean needsClearFrames;
    synchronized (roster) {
      peers.silences().forEach(roster::lost);
      Optional.ofNullable(kept.founding()).ifPresent(roster::founded);
      ownDown.ifPresentOrElse(roster::portsChanged, roster::partStopped);
      peers.announce(roster.report());
      log(roster.problems());
      down = roster.linksDown();
      needsClearFrames = roster.needsClearFrames();
    }
    if (!down.equals(linksDown)) {
      files.writeLinksDown(down);
      linksDown = down;
      if (built != null) {
        built
            .live()
            .switches()
            .forEach(each -> Thread.startVirtualThread(() -> notice(built, each)));
      }
    }
    files.writeClearFrames(needsClearFrames);
  }

  private static void notice(KeptPart.Built built, Switch at) {
    try {
      built.processes().tell(at.name(), new SwitchRequest.Notice());
    } catch (TopologyException silent) {
      // A process also reads the file when it starts, and twice a second.
    }
  }

  private void log(List<String> problems) {
    long nowNs = System.nanoTime();
    problemsSinceNs.keySet().retainAll(problems);
    loggedSeenNs.values().removeIf(seenNs -> nowNs - seenNs > REPEAT_NS);
    for (String each : problems) {
      boolean isDue = nowNs - problemsSinceNs.computeIfAbsent(each, _ -> nowNs) > PROBLEM_NS;
      if (isDue && loggedSeenNs.put(each, nowNs) == null) {
        logger.accept((kept.founding() == null ? "waiting: " : "warning: ") + Printable.line(each));
      }
    }
    if (problems.isEmpty() && !loggedSeenNs.isEmpty()) {
      loggedSeenNs.clear();
      logger.accept("all machines answer");
    }
  }

  // ---------------------------------------------------------------- requests

  private MachineHealth health() {
    KeptPart.Built built = kept.built();
    List<Switch> own = options.part().switches(options.fabric());
    Map<String, ProcessStatus> statuses =
        built == null ? Map.of() : built.processes().answering(own);
    synchronized (roster) {
      return new MachineHealth(
          options.fabric(), own, statuses, roster.problems().size(), roster.linksDown().size());
    }
  }

  private Record pass(PeerRequest request) {
    peers.pass(request);
    return new ControlSocket.Done();
  }

  private Record answer(AgentRequest request) {
    return switch (request) {
      case AgentRequest.Relay(String machine, String text) -> peers.call(machine, text);
      case AgentRequest.Survey() -> {
        List<String> obstacles = kept.founding() == null ? List.of() : obstacles();
        synchronized (roster) {
          yield new AgentRequest.Survey.Answer(
              Stream.concat(obstacles.stream(), roster.problems().stream()).distinct().toList(),
              kept.founding() == null ? List.of() : List.copyOf(roster.linksDown()));
        }
      }
    };
  }

  private Record ask(String switchName, SwitchRequest request) {
    if (!options.part().has(switchName)) {
      throw new OperationFailure("it does not run " + Printable.quoted(switchName));
    }
    Class<? extends Record> answerType =
        switch (request) {
          case SwitchRequest.Status _ -> ProcessStatus.class;
          case SwitchRequest.HighestSequence _ -> SwitchRequest.HighestSequence.Answer.class;
          case SwitchRequest.Skip _ -> SwitchRequest.Skip.Answer.class;
          case SwitchRequest.Notes _ -> HostNotes.class;
          case SwitchRequest.Objection _ -> SwitchRequest.Objection.Answer.class;
          default -> ControlSocket.Done.class;
        };
    return kept.requireBuilt().processes().send(switchName, request, answerType);
  }

  private final class Requests implements Peers.Listener {
    @Override
    public void heard(String machine, MachineReport report) {
      boolean isNews;
      synchronized (roster) {
        isNews = roster.heard(machine, report);
      }
      if (isNews) {
        news.release();
      }
    }

    @Override
    public void changed() {
      news.release();
    }

    @Override
    public void apply(PeerRequest request) {
      KeptPart.Built built = kept.built();
      if (built != null && options.part().has(request.switchName())) {
        changes.execute(() -> {
          try {
            built.switches().apply(request);
          } catch (RuntimeException e) {
            logger.accept("cannot redirect " + request.switchName() + ": " + e.getMessage());
          }
        });
      }
    }

    @Override
    public Record execute(MachineRequest request) {
      try {
        return switch (request) {
          case MachineRequest.Ping(long run) -> ping(run);
          case MachineRequest.Ask(String switchName, String text) ->
              ask(switchName, ControlSocket.request(SwitchRequest.class, text));
          case MachineRequest.AskServers(ServerRequest.ForRestart step) ->
              HeldServers.ask(files.runDirectory(), step);
          case MachineRequest.Environment() -> new SharedEnvironment(options, peers).offer();
          case MachineRequest.Changes() -> pending.answer();
          case MachineRequest.Versions() ->
              new MachineRequest.Versions.Answer(ChangedFiles.in(files.runDirectory()).checksum());
          case MachineRequest.Origin() -> kept.origin();
          case MachineRequest.CanSucceed(Founding founding) -> canSucceed(founding);
          case MachineRequest.Succeed order -> succeed(order);
          case MachineRequest.OfRun step -> kept.execute(step);
          case MachineRequest.Stop() -> leave(false);
          case MachineRequest.Down() -> leave(true);
        };
      } catch (IOException e) {
        throw unwritable(e);
      }
    }

    private Record leave(boolean withData) {
      kept.stop();
      if (withData) {
        deletesData = true;
      }
      stop();
      return new ControlSocket.Done();
    }

    private Record succeed(MachineRequest.Succeed order) {
      var _ = options.launch(order.requestId()); // A wrong one must not be stored.
      if (order.succession().sequences().size() != options.fabric().services().size()) {
        throw new OperationFailure("the fabric has another number of services");
      }
      Record done = canSucceed(order.founding());
      succession = order;
      return done;
    }

    private Record canSucceed(Founding founding) {
      synchronized (roster) {
        String objection = roster.objectionToSucceeding(founding);
        if (!objection.isEmpty()) {
          throw new OperationFailure(objection);
        }
      }
      return new ControlSocket.Done();
    }

    private Record ping(long run) {
      kept.heard(run);
      KeptPart.Built built = kept.built();
      return new MachineRequest.Ping.Answer(
          System.nanoTime(),
          life,
          built == null ? null : built.live().datapath(),
          options.up().links(),
          options.launch().server(),
          options.launch().hosts().hasStreams());
    }
  }
}
