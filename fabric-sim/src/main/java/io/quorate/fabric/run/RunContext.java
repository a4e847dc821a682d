package io.quorate.fabric.run;

import io.quorate.base.random.SeededRandom;
import io.quorate.check.history.HistoryRecorder;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.PaxosGroup;
import io.quorate.fabric.Sampling;
import io.quorate.fabric.app.Application;
import io.quorate.fabric.app.OwnService;
import io.quorate.fabric.app.RealServer;
import io.quorate.fabric.breach.Breach;
import io.quorate.fabric.client.ClientCounts;
import io.quorate.fabric.client.ClientProcesses;
import io.quorate.fabric.controller.Controller;
import io.quorate.fabric.controller.Store;
import io.quorate.fabric.fault.Disturbances;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.GroupRoles;
import io.quorate.fabric.fault.RoleResolver;
import io.quorate.fabric.fault.ServerHabit;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.fabric.link.DropReason;
import io.quorate.fabric.observe.BreachLog;
import io.quorate.fabric.observe.Observer;
import io.quorate.fabric.observe.Violation;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.plan.Addressing;
import io.quorate.fabric.switchprogram.Classifier;
import io.quorate.fabric.switchprogram.Labels;
import io.quorate.fabric.switchprogram.PaxosFrame;
import io.quorate.fabric.switchprogram.ProtocolCode;
import io.quorate.fabric.trace.PcapngWriter;
import io.quorate.fabric.trace.TraceDigest;
import io.quorate.fabric.trace.TraceLog;
import io.quorate.paxos.message.Envelope;
import io.quorate.paxos.message.Message;
import io.quorate.paxos.wire.Decoded;
import io.quorate.sim.Cable;
import io.quorate.sim.FabricNode;
import io.quorate.sim.FaultInjection;
import io.quorate.sim.FaultWatcher;
import io.quorate.sim.HostNode;
import io.quorate.sim.Lane;
import io.quorate.sim.ProcessOptions;
import io.quorate.sim.SimulatedController;
import io.quorate.sim.SimulatedFabric;
import io.quorate.sim.SimulatedSampling;
import io.quorate.sim.Simulator;
import io.quorate.sim.WallClocks;
import io.quorate.sim.hosts.Setbacks;
import io.quorate.sim.invariant.RecoverySilence;
import io.quorate.sim.network.Network;
import io.quorate.sim.real.RealCopies;
import io.quorate.spi.Traceable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * A Paxos scenario set up in a simulator: fabric, clients, services, faults, invariants and
 * recorders.
 */
final class RunContext {

  private static final int ROUNDS_MIN = 8;

  /** A rehearsal that goes on as the run replaces its faults and its duration. */
  Scenario scenario;

  /**
   * True if the schedule asks for delays that no file names. {@link #scenario} lacks that entry.
   */
  final boolean hasDisturbances;

  final ClientsStart clientsStart = new ClientsStart(this);
  final Simulator simulator = new Simulator();
  final Setbacks setbacks = new Setbacks();
  final Saturation saturation = new Saturation(this);
  final WallClocks clocks;
  final TraceDigest digest = new TraceDigest();
  final List<Violation> violations = new ArrayList<>();

  /** One for each of the fabric's services, in their order. */
  final List<ServiceRun> serviceRuns = new ArrayList<>();

  final SimulatedFabric fabric;

  /** Null unless the fabric has ordinary hosts. */
  final @Nullable Network network;

  final @Nullable NetworkChecks networkChecks;

  final FlowTallies tallies;
  final @Nullable SimulatedSampling sampling;
  final FaultInjection faults;
  final Outputs outputs;
  final TraceLog timeline;
  final RequestNames requests;

  /** By the index of a service; filled only while a timeline is recorded. */
  final Map<Integer, FirstStates> firstStates = new TreeMap<>();

  private final Classifier classifier;

  /** Used only to describe frames; null for Paxos. */
  private final @Nullable Traceable protocol;

  private byte @Nullable [] wrongReply;

  /** See {@link #recordsFrames}. */
  long recordedFramesMax = Long.MAX_VALUE;

  /**
   * @throws io.quorate.base.file.BadFile if a flow in the fabric file is wrong
   */
  RunContext(Scenario given, Outputs outputs) {
    this.scenario = Disturbed.without(given);
    this.hasDisturbances = Disturbances.areIn(given.faults());
    this.outputs = outputs;
    this.clocks =
        isPlain()
            ? new WallClocks(simulator, 0)
            : WallClocks.skewed(simulator, new SeededRandom(scenario.seed()).split("wall clocks"));
    ProtocolCode code = ProtocolCode.of(scenario.fabric());
    this.protocol = code == null ? null : new Labels(code.members().get());
    this.timeline = outputs.timeline();
    this.requests = new RequestNames(timeline, scenario.application() instanceof RealServer);
    for (Fabric serviceFabric : scenario.fabric().perService()) {
      serviceRuns.add(new ServiceRun(this, serviceFabric, serviceRuns.size()));
    }
    SeededRandom random = new SeededRandom(scenario.seed());
    List<RunWatch> watches = serviceRuns.stream().map(each -> each.watch).toList();
    Function<@Nullable SimulatedController, SimulatedFabric> build =
        apps ->
            new SimulatedFabric(
                simulator,
                random,
                scenario.fabric(),
                watches,
                scenario.application(),
                HostSettings.of(scenario, habits(), clocks),
                apps,
                processOptions());
    this.network = scenario.fabric().hasNetwork() ? network(random, build) : null;
    this.fabric = network == null ? build.apply(null) : network.fabric();
    this.tallies = new FlowTallies(fabric);
    this.classifier = new Classifier(scenario.fabric());
    watchLanes(outputs);
    Sampling settings = scenario.fabric().sampling();
    this.sampling =
        settings == null
            ? null
            : new SimulatedSampling(simulator, random, fabric, settings, outputs.samples());
    this.faults =
        new FaultInjection(
            simulator,
            fabric.cables(),
            fabric.switches(),
            fabric::reconfigure,
            recorded(outputs.capture()));
    faults.resolveRolesBy(new RoleResolver(scenario.fabric(), scenario.seed(), this::roles));
    if (hasDisturbances) {
      fabric.disturb(() -> this.faults.begunCount() > 0);
    } else {
      fabric.hosts().values().forEach(HostNode::widenArpQueue);
    }
    // Campaigns draw runs that are shorter than the usual round.
    long roundNs = Math.min(NetworkChecks.ROUND_NS, scenario.durationNs() / ROUNDS_MIN);
    this.networkChecks = network == null ? null : new NetworkChecks(network, faults, roundNs);
    populate(random);
  }

  private GroupRoles roles(PaxosGroup group) {
    ServiceRun run =
        serviceRuns.stream()
            .filter(each -> each.serviceFabric.group().id() == group.id())
            .findFirst()
            .orElseThrow();
    return run.watch.leaders().roles(run.members(), run.watch.changes().newest());
  }

  private boolean isPlain() {
    return !hasDisturbances || scenario.faults().faults().isEmpty();
  }

  /** The drawn options of processes are about Paxos. */
  private ProcessOptions processOptions() {
    if (isPlain() || protocol != null) {
      return ProcessOptions.PLAIN;
    }
    return scenario.application() instanceof OwnService
        ? ProcessOptions.forUsersService(scenario.seed())
        : ProcessOptions.of(scenario.seed());
  }

  Set<ServerHabit> habits() {
    Application application = scenario.application();
    return ServerHabit.in(
        scenario.faults(),
        application.hasStreams()
            || OwnService.isTimed(application)
            || application instanceof RealServer);
  }

  /**
   * True if no link is lossy or has overflowed, no fault has begun but the servers' habits, and
   * those habits have harmed nothing yet.
   */
  boolean isUndisturbed() {
    return hasHadNoFault() && setbacks.isEmpty();
  }

  /** As {@link #isUndisturbed}, whatever the habits have caused. */
  boolean hasHadNoFault() {
    long habits =
        scenario.faults().faults().stream().filter(e -> e.fault() instanceof Fault.Servers).count();
    return faults.begunCount() <= habits && !losesFrames();
  }

  /**
   * True if frames may have been lost for a reason outside the fault schedule: a lossy link, a full
   * queue, or a disruption such as a restart of the servers.
   */
  boolean losesFramesWithoutFaults() {
    return !setbacks.isEmpty() || losesFrames();
  }

  private boolean losesFrames() {
    return scenario.fabric().links().stream().anyMatch(link -> link.loss() > 0)
        || fabric.switches().values().stream().anyMatch(each -> each.messagesOverflowed() > 0)
        || overflows() > 0;
  }

  /** Frames that links have dropped because their queues were full. */
  long overflows() {
    return fabric.cables().stream()
        .mapToLong(each ->
            each.forth().dropped(DropReason.QUEUE_FULL)
                + each.back().dropped(DropReason.QUEUE_FULL))
        .sum();
  }

  private Network network(
      SeededRandom random, Function<@Nullable SimulatedController, SimulatedFabric> build) {
    Controller controller = new Controller(scenario.fabric(), Store.inMemory(), 0);
    return new Network(simulator, random, scenario.fabric(), controller, build, this::keep);
  }

  /** Starts the fabric, the faults and the clients. */
  void start() {
    if (network == null) {
      fabric.powerOn();
    } else {
      network.powerOn();
    }
    faults.schedule(scenario.faults());
    clientsStart.begin();
  }

  /** False while a user's protocol repeats itself after the healing, which would fill the disk. */
  boolean recordsFrames() {
    return protocol == null || counted(RunWatch::framesSent) <= recordedFramesMax;
  }

  /** What a user's protocol says of the message in this frame; empty for any other frame. */
  String describe(byte[] frame) {
    return protocol != null
            && PaxosFrame.read(frame) instanceof Decoded.Frame(Envelope envelope)
            && envelope.message() instanceof Message.Custom message
        ? serviceRuns
            .get(classifier.serviceIndexOf(frame))
            .watch
            .longMessages
            .label(envelope.sender(), message, protocol)
        : "";
  }

  private @Nullable String comment(byte[] frame) {
    return recordsFrames() ? describe(frame) : null;
  }

  private void watchLanes(Outputs outputs) {
    LaneRecorder.attach(fabric.cables(), simulator, digest, outputs.capture(), this::comment);
    Map<Long, String> names = names();
    for (Cable cable : fabric.cables()) {
      watch(cable.forth(), names);
      watch(cable.back(), names);
    }
    if (timeline.isOn()) {
      LaneWatch inside = new LaneWatch(this, LaneWatch.Edge.INSIDE, classifier, List.of(), names);
      fabric
          .switches()
          .forEach(
              (name, node) -> node.watchTableLosses(frame -> inside.lostInTables(name, frame)));
    }
  }

  private void watch(Lane lane, Map<Long, String> names) {
    LaneWatch.Edge edge =
        isClient(lane.from())
            ? LaneWatch.Edge.IN
            : isClient(lane.to()) ? LaneWatch.Edge.OUT : LaneWatch.Edge.INSIDE;
    if (edge == LaneWatch.Edge.INSIDE && !timeline.isOn()) {
      return;
    }
    List<Observer> observers = serviceRuns.stream().map(each -> each.invariants.all()).toList();
    if (timeline.isOn()) {
      lane.recordDepartures();
    }
    lane.addWatcher(new LaneWatch(this, edge, classifier, observers, names));
  }

  /** The names of members and hosts, by their MAC addresses. */
  private Map<Long, String> names() {
    Map<Long, String> names = new TreeMap<>();
    scenario.fabric().hosts().forEach(host -> names.put(host.mac(), host.name()));
    for (ServiceRun each : serviceRuns) {
      PaxosGroup group = each.serviceFabric.group();
      for (String member : group.members()) {
        names.put(Addressing.ofNode(group.id(), group.node(member)), member);
      }
    }
    return names;
  }

  private static boolean isClient(FabricNode node) {
    return node instanceof HostNode host && host.host().role() == Host.Role.CLIENT;
  }

  private void populate(SeededRandom random) {
    for (HostNode host : fabric.hosts().values()) {
      for (ServiceRun serviceRun : serviceRuns) {
        if (host.host().role() == Host.Role.CLIENT) {
          serviceRun.addClient(random, host);
        } else if (serviceRun.serviceFabric.serves(host.host())) {
          serviceRun.hosts.serve(host);
        }
      }
    }
  }

  /** Keeps a violation and stops the simulator. */
  void violated(Breach breach) {
    if (network == null) {
      keep(breach);
    } else {
      network.violated(breach);
    }
  }

  private void keep(Breach breach) {
    if (violations.isEmpty()) {
      wrongReply = breach.reply();
    }
    if (violations.size() < RunResult.VIOLATIONS_MAX) {
      String what = requests.withNames(breach.what());
      violations.add(new Violation(breach.invariant().name(), simulator.nowNs(), what));
      if (timeline.isOn()) {
        BreachLog.note(
            timeline,
            simulator.nowNs(),
            breach.nameRequests(requests::of).nameCommand(this::onlyPendingWith),
            what);
      }
    }
    simulator.stop();
  }

  /** The name of the pending request with this text; empty if there are several. */
  private String onlyPendingWith(String command) {
    List<String> names =
        serviceRuns.stream()
            .flatMap(each -> each.clients.stream())
            .flatMap(each -> each.pendingNames(command).stream())
            .toList();
    return names.size() == 1 ? names.getFirst() : "";
  }

  /** Gives a client the reply at which the run has stopped, so that the history shows it. */
  void deliverWrongReply() {
    for (HostNode host : fabric.hosts().values()) {
      if (wrongReply != null && host.host().mac() == Ethernet.destination(wrongReply)) {
        host.receive(1, wrongReply);
      }
    }
  }

  /** The real server of each service; none for a service in Java. */
  List<RealCopies> realServers() {
    return serviceRuns.stream()
        .map(each -> each.hosts.clocked == null ? null : each.hosts.clocked.real)
        .filter(Objects::nonNull)
        .toList();
  }

  /** What all clients did so far. */
  ClientCounts counts() {
    return serviceRuns.stream()
        .map(ServiceRun::counts)
        .reduce(ClientCounts.NONE, ClientCounts::plus);
  }

  /** When the liveness bound begins: at healing, or with the last overdue request after it. */
  long drainingSinceNs() {
    return serviceRuns.stream()
        .flatMap(each -> each.clients.stream())
        .mapToLong(ClientProcesses::lastRequestNs)
        .reduce(clientsStart.loadEndNs(), Math::max);
  }

  /** As above, or the last answer to an open loop, whose backlog may take any time. */
  long progressNs() {
    return serviceRuns.stream()
        .flatMap(each -> each.clients.stream())
        .mapToLong(ClientProcesses::progressNs)
        .reduce(drainingSinceNs(), Math::max);
  }

  /** What happened to members without memory, over all services. */
  long recovery(ToLongFunction<RecoverySilence> figure) {
    return serviceRuns.stream()
        .mapToLong(each -> figure.applyAsLong(each.invariants.recovery()))
        .sum();
  }

  /** A figure over all services. */
  long counted(ToLongFunction<RunWatch> figure) {
    return serviceRuns.stream().mapToLong(each -> figure.applyAsLong(each.watch)).sum();
  }

  private Recorded recorded(@Nullable PcapngWriter capture) {
    int textInterface =
        capture == null ? 0 : capture.addTextInterface("faults", "faults that begin and end");
    List<HistoryRecorder> histories = serviceRuns.stream().map(each -> each.history).toList();
    return new Recorded(serviceRuns.getFirst().watch, histories, capture, textInterface);
  }

  /** Writes faults to the history, as Jepsen nemesis events, and to the capture. */
  private record Recorded(
      RunWatch watch,
      List<HistoryRecorder> histories,
      @Nullable PcapngWriter capture,
      int textInterface)
      implements FaultWatcher {
    @Override
    public void began(TimedFault fault) {
      watch.began(fault);
      histories.forEach(history -> history.fault("start", fault.fault().describe(), watch.nowNs()));
      note("begins: " + fault.fault().describe());
    }

    @Override
    public void ended(TimedFault fault) {
      watch.ended(fault);
      histories.forEach(history -> history.fault("stop", fault.fault().describe(), watch.nowNs()));
      note("ends: " + fault.fault().describe());
    }

    private void note(String text) {
      if (capture != null) {
        capture.text(textInterface, watch.nowNs(), text);
      }
    }
  }
}
