package io.quorate.operations.machinerun;

import io.quorate.base.file.BadFile;
import io.quorate.base.text.Printable;
import io.quorate.check.history.History;
import io.quorate.check.verdict.Budget;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.Host;
import io.quorate.fabric.Switch;
import io.quorate.fabric.client.BrokenConnection;
import io.quorate.fabric.client.RetryIds;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.fault.RoleResolver;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.fabric.machines.Part;
import io.quorate.fabric.machines.RemoteClock;
import io.quorate.fabric.report.Label;
import io.quorate.fabric.report.Report;
import io.quorate.fabric.scenario.WaitCauses;
import io.quorate.fabric.verdict.JudgedHistory;
import io.quorate.operations.OperationFailure;
import io.quorate.operations.machine.JoinedFabric;
import io.quorate.operations.machine.MachineRequest;
import io.quorate.ovs.replay.RecordingClocks;
import io.quorate.ovs.run.FaultPlayer;
import io.quorate.ovs.run.GroupProgress;
import io.quorate.ovs.run.HostVerdict;
import io.quorate.ovs.run.LiveLoad;
import io.quorate.ovs.run.LiveOperators;
import io.quorate.ovs.run.LiveResult;
import io.quorate.ovs.run.LiveRunDirectory;
import io.quorate.ovs.run.LiveScenario;
import io.quorate.ovs.run.LiveSettings;
import io.quorate.ovs.run.MergedHistory;
import io.quorate.ovs.run.Outage;
import io.quorate.ovs.run.PlayableFaults;
import io.quorate.ovs.run.RunCounters;
import io.quorate.ovs.run.RunEnding;
import io.quorate.ovs.run.SwitchFaultInjector;
import io.quorate.ovs.run.WidenedHistory;
import io.quorate.ovs.switchprocess.HostNotes;
import io.quorate.ovs.switchprocess.SwitchRequest;
import io.quorate.ovs.topology.LinkMode;
import io.quorate.ovs.topology.RunFile;
import io.quorate.ovs.topology.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Runs a scenario on a fabric that spans machines, collects what they have recorded, and checks it
 * as a {@code LiveRun} does. All times of the result are those of this machine's clock.
 */
public final class MachineRun implements AutoCloseable {
  private static final Duration LEADER_TIMEOUT = Duration.ofMinutes(2);
  private static final Duration LINK_TIMEOUT = Duration.ofMinutes(1);

  private final JoinedFabric joined;
  private final Fabric fabric;
  private final Consumer<String> logger;
  private final HeldMachines machines;
  private final LiveOperators operators;
  private final GroupProgress progress;
  private final List<String> unchecked = new ArrayList<>();
  private final List<TimedFault> outages = new ArrayList<>();
  private long originNs;

  /** Changes nothing yet. Throws if the machines have found a problem. */
  public MachineRun(JoinedFabric joined, Consumer<String> logger) {
    this.joined = joined;
    this.fabric = joined.fabric();
    this.logger = logger;
    this.machines = new HeldMachines(joined, logger);
    this.operators = new LiveOperators(fabric, machines, logger);
    this.progress = new GroupProgress(joined, operators);
    List<String> problems = joined.survey().problems();
    if (!problems.isEmpty()) {
      throw new OperationFailure(Printable.line(problems.getFirst()));
    }
  }

  /** The same on all machines. */
  public LinkMode links() {
    return joined
        .request(
            joined.machines().names().getFirst(),
            new MachineRequest.Ping(0),
            MachineRequest.Ping.Answer.class)
        .answer()
        .links();
  }

  /**
   * Runs the scenario and finishes the directory. Erases the logs of earlier runs first, and
   * refuses a fabric that an application has used.
   *
   * @param cancelled true ends the load early; what has happened until then is checked
   */
  public Report execute(
      LiveScenario scenario, LiveRunDirectory directory, Budget budget, BooleanSupplier cancelled) {
    var _ = PlayableFaults.LIVE.require(scenario.faults());
    SwitchFaultInjector.check(scenario.faults(), links());
    if (fabric.hosts().stream()
        .noneMatch(host ->
            host.role() == Host.Role.CLIENT
                && joined.machines().running(host.name()).isPresent())) {
      throw BadFile.whole(
          fabric.name(), "has only clients outside the fabric", "add one without an interface");
    }
    String requestId = Objects.toString(RetryIds.of(scenario.application()), "");
    if (!Wait.atMost(
        LINK_TIMEOUT,
        "the links between the machines",
        () -> joined.survey().linksDown().isEmpty())) {
      throw new OperationFailure(
          "nothing was run or erased, because these links are down: %s; `quorate doctor` may say why"
              .formatted(String.join(", ", joined.survey().linksDown())));
    }
    boolean used = machines.hold(requestId);
    if (scenario.application().hasStreams()
        && !machines.watches().stream()
            .allMatch(each -> Boolean.TRUE.equals(each.last().hasStreams()))) {
      throw BadFile.whole(
          "workload " + scenario.workload().protocol().text(),
          "needs TCP",
          "give `live join` the option --tcp");
    }
    machines.watches().stream()
        .filter(each ->
            machines.hosts(each).stream().anyMatch(host -> host.role() == Host.Role.SERVICE))
        .forEach(each -> scenario.requireServer(each.last().server()));
    if (used) {
      logger.accept("restarting the processes of all machines with empty logs");
      machines.renew(requestId, scenario.seed());
    }
    Wait.until(
        LEADER_TIMEOUT,
        "no leader has been elected, or a link stays down",
        () -> joined.isLed() && joined.survey().linksDown().isEmpty());
    FaultPlayer player =
        new FaultPlayer(
            new RoleResolver(fabric, scenario.seed(), operators::roles), this::inject, logger);
    player.discount(machines::missedFaults);
    try {
      LiveResult result = run(scenario, player, directory.draft(), budget, cancelled);
      return directory.finish(LiveRunDirectory.Heading.of(scenario).with(result.faults()), result);
    } catch (IOException e) {
      throw new OperationFailure(
          "cannot write into " + directory.draft() + ": " + e.getMessage(), e);
    }
  }

  private void inject(Fault fault, boolean begins) {
    if (fault instanceof Fault.Reconfigure change) {
      operators.want(change);
    } else {
      machines.inject(fault, begins);
    }
  }

  private LiveResult run(
      LiveScenario scenario,
      FaultPlayer player,
      Path directory,
      Budget budget,
      BooleanSupplier cancelled)
      throws IOException {
    LiveLoad load = new LiveLoad(scenario, player, operators, progress, () -> "");
    RunCounters counters =
        new RunCounters(
            fabric,
            () -> machines.counters(directory),
            RunCounters.both(() -> machines.lostFrames(directory), progress::lostFrames),
            progress.nextSlots());
    LiveLoad.Clients clients = machines.openClients(scenario.workload(), scenario.seed());
    machines.awaitAll();
    // A machine that reboots after the load has another clock than its clients had.
    Map<MachineWatch, RemoteClock> clocks = new LinkedHashMap<>();
    machines.withClients().forEach(each -> clocks.put(each, each.clock()));
    load.run(clients, this::begin, cancelled, machines::awaitAll);
    machines.awaitAll();
    var _ = counters.writeFlows(directory);
    Map<String, String> figures = load.figures();
    collect(directory);
    List<Outage> seen =
        machines.watches().stream().flatMap(each -> each.outages().stream()).toList();
    outages.addAll(
        Outage.asFaults(seen, fabric, new Part(joined.machines(), joined.self()), originNs));
    FaultSchedule faults = withOutages(player.played().played());
    RunEnding ending =
        new RunEnding(
            fabric, scenario.workload(), faults, WaitCauses.Setting.LIVE, progress, directory);
    ending.addFigures(figures);
    ending.addFigures(
        Map.of(Label.FAULTS.word(), Long.toString(player.injected() + outages.size())));
    boolean widens = machines.withClients().size() > 1;
    int stride = fabric.hosts().size() * scenario.workload().processesPerClient();
    for (int serviceIndex = 0; serviceIndex < fabric.services().size(); serviceIndex++) {
      List<WidenedHistory.Recorded> recorded = recorded(directory, serviceIndex, clocks);
      History estimate =
          MergedHistory.ofEvents(WidenedHistory.estimated(recorded), marks(player), originNs);
      History history =
          widens
              ? MergedHistory.ofEvents(
                  WidenedHistory.widened(recorded, stride), marks(player), originNs)
              : estimate;
      ending.addService(
          new RunEnding.Seen(history, estimate, hostVerdict(serviceIndex, player), true),
          merged -> JudgedHistory.of(merged, scenario.application(), budget));
      if (widens && serviceIndex == 0) {
        double errorMs = WidenedHistory.errorNs(recorded) / 1e6;
        ending.addFigures(
            Map.of(
                Label.CLOCKS.word(),
                String.format(Locale.ROOT, "operations are widened by up to %.1f ms", errorMs)));
      }
    }
    ending.measure(scenario, load, originNs);
    load.addLostFrames(counters.lost());
    ending.add(new LiveSettings(fabric, links(), null).ignored(scenario));
    List<String> problems = new ArrayList<>(load.problems());
    unchecked.addAll(load.unchecked());
    unchecked.addAll(machines.missed());
    problems.addAll(
        ending.judge(breaks(load, clocks), withOutages(player.begun()).faults(), originNs));
    return ending.finish(counters, scenario.workload(), originNs, problems, unchecked);
  }

  /** The connections that broke, on this machine's clock. */
  private List<BrokenConnection> breaks(LiveLoad load, Map<MachineWatch, RemoteClock> clocks) {
    Map<String, RemoteClock> ofHosts = new TreeMap<>();
    clocks.forEach((machine, clock) ->
        machines.hosts(machine).forEach(host -> ofHosts.put(host.name(), clock)));
    List<BrokenConnection> all = new ArrayList<>();
    for (BrokenConnection each : load.breaks()) {
      RemoteClock clock = Objects.requireNonNull(ofHosts.get(each.host()));
      long openedNs = clock.earliestNs(each.openedNs());
      long timeNs = clock.latestNs(each.timeNs());
      all.add(new BrokenConnection(each.host(), each.process(), openedNs, timeNs, each.reason()));
    }
    return all;
  }

  private FaultSchedule withOutages(List<TimedFault> injected) {
    return FaultSchedule.inOrder(Stream.concat(injected.stream(), outages.stream()).toList());
  }

  private long begin() {
    logger.accept("the clients begin");
    originNs = System.nanoTime();
    return originNs;
  }

  /** Afterwards the machines' clocks are final. */
  private void collect(Path directory) throws IOException {
    Files.createDirectories(RunFile.INPUTS.in(directory));
    Files.writeString(directory.resolve(LiveRunDirectory.FABRIC), FabricFile.write(fabric));
    Map<String, Long> offsetsNs = new TreeMap<>();
    for (MachineWatch each : machines.watches()) {
      Map<String, Long> shiftsNs = machines.collect(each, directory);
      shiftsNs.forEach((recording, shiftNs) -> offsetsNs.put(recording, shiftNs + each.offsetNs()));
    }
    machines.watches().forEach(MachineWatch::close);
    RecordingClocks.write(RunFile.INPUTS.in(directory), offsetsNs);
  }

  private List<WidenedHistory.Recorded> recorded(
      Path directory, int serviceIndex, Map<MachineWatch, RemoteClock> clocks) {
    List<WidenedHistory.Recorded> all = new ArrayList<>();
    clocks.forEach((machine, clock) ->
        LiveLoad.histories(machines.hosts(machine), directory.resolve("clients"), serviceIndex)
            .forEach(history -> all.add(new WidenedHistory.Recorded(history, clock))));
    return all;
  }

  private List<MergedHistory.FaultMark> marks(FaultPlayer player) {
    return Stream.concat(
            player.marks().stream(),
            machines.watches().stream().flatMap(each -> each.marks().stream()))
        .filter(each -> each.timeNs() >= originNs)
        .sorted(Comparator.comparingLong(MergedHistory.FaultMark::timeNs))
        .toList();
  }

  /**
   * A note counts at its latest possible time, so none seems to precede the fault that caused it.
   */
  private HostVerdict hostVerdict(int serviceIndex, FaultPlayer player) {
    HostNotes notes = HostNotes.NONE;
    for (MachineWatch machine : machines.watches()) {
      for (Switch each : new Part(joined.machines(), machine.machine().name()).switches(fabric)) {
        HostNotes own =
            machines.send(each.name(), new SwitchRequest.Notes(serviceIndex), HostNotes.class);
        if (own == null) {
          unchecked.add(
              "what %s has noted of the hosts: it does not answer".formatted(each.name()));
        } else {
          notes = notes.plus(own.retimed(machine.clock()::latestNs));
        }
      }
    }
    return HostVerdict.of(
        fabric.perService().get(serviceIndex),
        progress.hosts(serviceIndex),
        notes,
        withOutages(player.begun()).faults(),
        originNs,
        Long.MAX_VALUE);
  }

  /** Ends the faults and the clients on all machines. Any thread may call. */
  @Override
  public void close() {
    machines.close();
  }
}
