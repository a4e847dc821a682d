package io.quorate.sim;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.Link;
import io.quorate.fabric.LinkPorts;
import io.quorate.fabric.PaxosGroup;
import io.quorate.fabric.Switch;
import io.quorate.fabric.TopologyChange;
import io.quorate.fabric.app.Application;
import io.quorate.fabric.app.Protocol;
import io.quorate.fabric.controller.Controller;
import io.quorate.fabric.controller.Store;
import io.quorate.fabric.fastpath.FastPathCounts;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.report.LostFrames;
import io.quorate.fabric.switchcontrol.MemberFactory;
import io.quorate.fabric.switchprogram.Directory;
import io.quorate.fabric.switchprogram.ProtocolCode;
import io.quorate.fabric.switchprogram.ProtocolGroup;
import io.quorate.hosts.driver.HostSetup;
import io.quorate.paxos.Durability;
import io.quorate.spi.Feature;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A fabric, built from its description and wired up: switches with their flows and replicas, hosts,
 * and the cables between them. Nothing happens before {@link #powerOn}.
 */
public final class SimulatedFabric {

  private final Simulator simulator;
  private final SeededRandom random;
  private Fabric fabric;
  private final SimulatedKeeper.Settings hostSettings;
  private final SwitchControl control;

  /** Null in a run that measures. */
  private @Nullable BooleanSupplier races;

  /** Null in a plain network. */
  private @Nullable ControlPlane plane;

  private final Map<String, SwitchNode> switches = new LinkedHashMap<>();
  private final Map<String, HostNode> hosts = new LinkedHashMap<>();
  private final List<Cable> cables = new ArrayList<>();
  final LostFrames lostByRemovedParts = new LostFrames();

  private final List<Consumer<Cable>> cableWatchers = new ArrayList<>();
  private final List<GroupOperator> operators = new ArrayList<>();

  /** By service index. */
  private final List<MemberFactory> factories = new ArrayList<>();

  /** By service index; empty unless a user's protocol has reads, in a campaign. */
  private final List<ProtocolReaders> readers = new ArrayList<>();

  /**
   * Builds the fabric.
   *
   * @param random the run's generator; every component splits its own from it
   * @param watchers for each service, in their order
   * @param application what the servers, or the replicas' state machines, run
   * @param apps the controller of the pipeline; null for one that throws when an app fails
   * @param options of all switches' processes
   * @throws io.quorate.base.file.BadFile if a flow in the fabric file is wrong
   */
  public SimulatedFabric(
      Simulator simulator,
      SeededRandom random,
      Fabric fabric,
      List<? extends SwitchWatcher> watchers,
      Application application,
      SimulatedKeeper.Settings hostSettings,
      @Nullable SimulatedController apps,
      ProcessOptions options) {
    this.hostSettings = hostSettings;
    this.simulator = simulator;
    this.random = random;
    this.fabric = fabric;
    ControlPlane plane = new ControlPlane(simulator, fabric);
    this.plane = plane;
    if (ProtocolCode.features(fabric).contains(Feature.CHANGES)) {
      plane.includeStandby();
    }
    this.control =
        fabric.pipeline() == null
            ? plane
            : new CombinedControl(plane, apps == null ? appController() : apps);
    List<Fabric> serviceFabrics = fabric.perService();
    for (Fabric each : serviceFabrics) {
      factories.add(new MemberFactory(each, factories.size(), random, application::machine));
    }
    for (Switch each : fabric.switches()) {
      List<SimulatedInstance.Assignment> assignments = new ArrayList<>();
      for (int serviceIndex = 0; serviceIndex < serviceFabrics.size(); serviceIndex++) {
        assignments.add(
            assignment(each, serviceIndex, application, watchers.get(serviceIndex), options));
      }
      SwitchNode node =
          new SwitchNode(
              simulator,
              each,
              control,
              at -> new SimulatedProcess(simulator, at, fabric, options, plane, assignments));
      switches.put(each.name(), node);
    }
    wire();
    cables.forEach(plane::watch);
    for (int serviceIndex = 0; serviceIndex < serviceFabrics.size(); serviceIndex++) {
      PaxosGroup group = serviceFabrics.get(serviceIndex).group();
      List<SimulatedInstance> members = members(serviceIndex);
      SwitchWatcher watcher = watchers.get(serviceIndex);
      ProtocolGroup protocol = factories.get(serviceIndex).protocol();
      operators.add(
          protocol != null && protocol.has(Feature.CHANGES)
              ? new ProtocolOperator(simulator, group, protocol, members, watcher)
              : new SimulatedOperator(simulator, group, members, watcher));
    }
  }

  /** Builds a plain network, whose tables the controller fills. */
  public SimulatedFabric(
      Simulator simulator, SeededRandom random, Fabric fabric, SimulatedController controller) {
    this.hostSettings = SimulatedKeeper.Settings.DEFAULT;
    this.simulator = simulator;
    this.random = random;
    this.fabric = fabric;
    this.control = controller;
    fabric
        .switches()
        .forEach(each ->
            switches.put(each.name(), new SwitchNode(simulator, each, controller, _ -> null)));
    wire();
  }

  private SimulatedController appController() {
    return new SimulatedController(
        simulator,
        random,
        fabric.controllerLatency(),
        new Controller(fabric, Store.inMemory(), simulator.nowNs()),
        problem -> {
          throw new IllegalStateException(problem);
        });
  }

  private void wire() {
    switches.values().forEach(control::manage);
    connect(fabric.hosts(), fabric.links());
  }

  private void connect(List<Host> newHosts, List<Link> newLinks) {
    for (Host each : newHosts) {
      hosts.put(each.name(), new HostNode(simulator, random, each, fabric.mtuBytes()));
    }
    LinkPorts plugs = new LinkPorts(fabric);
    newLinks.forEach(link -> lay(link, plugs));
  }

  private SimulatedInstance.Assignment assignment(
      Switch at,
      int serviceIndex,
      Application application,
      SwitchWatcher watcher,
      ProcessOptions options) {
    String name = at.name();
    return new SimulatedInstance.Assignment(
        serviceIndex,
        factories
            .get(serviceIndex)
            .setup(
                at, disk(name, serviceIndex), hostSetup(name), application == Protocol.KEY_VALUE),
        watcher,
        options.mayLoadProgram(random.split("switch/" + name + "/kernel")),
        new SimulatedFastPath.Disturbance(
            () -> races != null && races.getAsBoolean(),
            random.split("switch/" + name + "/fast/" + serviceIndex)));
  }

  private HostSetup hostSetup(String switchName) {
    return SimulatedKeeper.setup(
        simulator,
        hostSettings,
        switchName,
        random.split("switch/" + switchName + "/keeper"),
        host -> Objects.requireNonNull(hosts.get(host.name())).server(),
        () -> Objects.requireNonNull(switches.get(switchName)).wake());
  }

  private @Nullable SimulatedDisk disk(String name, int serviceIndex) {
    PaxosGroup group = directory(serviceIndex).fabric().group();
    return group.durability() == Durability.DURABLE && group.node(name) > 0
        ? new SimulatedDisk(
            simulator, group.disk(), random.split("switch/" + name + "/disk/" + serviceIndex))
        : null;
  }

  private void lay(Link link, LinkPorts plugs) {
    int portA = plugs.port(link, link.a());
    int portB = plugs.port(link, link.b());
    FabricNode a = node(link.a());
    FabricNode b = node(link.b());
    Cable cable = new Cable(simulator, random, link, fabric.mtuBytes(), a, portA, b, portB);
    cables.add(cable);
    PlacedCosts.apply(simulator, fabric, cable);
    plug(a, portA, cable);
    plug(b, portB, cable);
    cableWatchers.forEach(watcher -> watcher.accept(cable));
  }

  private void plug(FabricNode node, int port, Cable cable) {
    switch (node) {
      case SwitchNode each -> each.plug(port, cable);
      case HostNode each -> each.plug(simulator, cable);
      default -> throw new AssertionError("a node is a switch or a host");
    }
  }

  private FabricNode node(String name) {
    @Nullable FabricNode found = switches.get(name);
    if (found == null) {
      found = hosts.get(name);
    }
    if (found == null) {
      throw new IllegalArgumentException("a link ends at " + name + ", which does not exist");
    }
    return found;
  }

  /** Fills the flow tables and boots the replicas; their clocks are offset at random. */
  public void powerOn() {
    control.installAll();
    for (SwitchNode node : switches.values()) {
      SeededRandom own = random.split("switch/" + node.name() + "/clock");
      node.powerOn(tickNs -> simulator.nowNs() + own.nextLong(tickNs));
    }
    readers.forEach(ProtocolReaders::start);
  }

  /**
   * Turns on the delays and the reads that no file names. While the condition holds, fast paths
   * race too.
   */
  public void disturb(BooleanSupplier condition) {
    races = condition;
    for (int index = 0; index < factories.size(); index++) {
      if (ProtocolCode.features(fabric).contains(Feature.READS)) {
        readers.add(new ProtocolReaders(simulator, random.split("reads/" + index), members(index)));
      }
    }
  }

  /** The sum over all switches and services. */
  public FastPathCounts fastPathCounts() {
    return switches.values().stream()
        .flatMap(each -> each.instances().stream())
        .map(SimulatedInstance::fastPathCounts)
        .reduce(FastPathCounts.NONE, FastPathCounts::plus);
  }

  /** What each member and each server with a processor of its own has done, if anything. */
  public List<NodeWork> work() {
    return Stream.concat(
            switches.values().stream().map(each -> each.process().cpu.work(each.name())),
            hosts.values().stream()
                .filter(each -> !each.work.isShared())
                .map(each -> each.work.cpu().work(each.name())))
        .filter(each -> each.received() + each.sent() > 0)
        .toList();
  }

  boolean isDisturbed() {
    return races != null;
  }

  /**
   * True if every switch that follows the leader of a service's group sends requests to this node.
   */
  public boolean pointsTo(int serviceIndex, int node) {
    return plane != null && plane.pointsTo(serviceIndex, node);
  }

  /** Passes every cable to the watcher: those that are there, and those that a reload adds. */
  public void forEveryCable(Consumer<Cable> watcher) {
    cables.forEach(watcher);
    cableWatchers.add(watcher);
  }

  /**
   * Gives a plain network's controller a changed description, and removes and adds what differs.
   *
   * @throws io.quorate.base.file.BadFile if the controller refuses it; nothing changes then
   */
  public void reload(TopologyChange change) {
    if (!(control instanceof SimulatedController controller)) {
      throw new IllegalStateException("only a plain network can be reloaded");
    }
    controller.reload(
        change.after(),
        () -> {
          fabric = change.after();
          remove(change.removed(), controller);
          add(change.added(), controller);
        });
  }

  private void remove(TopologyChange.Parts parts, SimulatedController controller) {
    Set<Link> links = new LinkedHashSet<>(parts.links());
    for (Cable cable : cables.stream().filter(each -> links.contains(each.link())).toList()) {
      cables.remove(cable);
      SimulatedLosses.add(cable, lostByRemovedParts);
      cable.watch(null);
      cable.takeDown();
      atSwitches(cable, (node, port) -> node.unplug(port, cable));
    }
    for (Host each : parts.hosts()) {
      SimulatedLosses.add(Objects.requireNonNull(hosts.remove(each.name())), lostByRemovedParts);
    }
    for (Switch each : parts.switches()) {
      SwitchNode removed = Objects.requireNonNull(switches.remove(each.name()));
      SimulatedLosses.add(removed, lostByRemovedParts);
      controller.release(removed);
    }
  }

  private void add(TopologyChange.Parts parts, SimulatedController controller) {
    for (Switch each : parts.switches()) {
      SwitchNode node = new SwitchNode(simulator, each, controller, _ -> null);
      switches.put(each.name(), node);
      controller.manage(node);
      controller.connectSoon(node);
      node.powerOn(_ -> 0);
    }
    for (Switch each : fabric.switches()) {
      Objects.requireNonNull(switches.get(each.name())).describeAs(each);
    }
    int first = cables.size();
    connect(parts.hosts(), parts.links());
    for (Cable cable : cables.subList(first, cables.size())) {
      atSwitches(cable, (node, port) -> node.announce(port, cable));
    }
  }

  private static void atSwitches(Cable cable, ObjIntConsumer<SwitchNode> action) {
    for (Lane lane : List.of(cable.forth(), cable.back())) {
      if (lane.from() instanceof SwitchNode node) {
        action.accept(node, lane.fromPort());
      }
    }
  }

  /** Requests a reconfiguration; the service's watcher gets the outcome. */
  public void reconfigure(Fault.Reconfigure requested) {
    for (int serviceIndex = 0; serviceIndex < operators.size(); serviceIndex++) {
      if (fabric.services().get(serviceIndex).group().id() == requested.group()) {
        operators.get(serviceIndex).want(requested.change());
      }
    }
  }

  /** True from when a change of a service's group is chosen until it is in force. */
  public boolean isChanging(int serviceIndex) {
    return plane != null && plane.isChanging(serviceIndex);
  }

  /** The names of the links that the flows of Paxos avoid because they are down. */
  public Set<String> linksDown() {
    return plane == null ? new LinkedHashSet<>() : plane.linksDown();
  }

  /** In the order of the fabric's services. */
  public List<GroupOperator> operators() {
    return List.copyOf(operators);
  }

  /** In the order of the fabric's services; empty unless a user's protocol has reads. */
  public List<ProtocolReaders> readers() {
    return List.copyOf(readers);
  }

  /** The directory of a service, which all its switches and clients share. */
  public Directory directory(int serviceIndex) {
    return factories.get(serviceIndex).directory();
  }

  public Fabric description() {
    return fabric;
  }

  /** Switches by name, in file order; not to be changed. */
  public Map<String, SwitchNode> switches() {
    return switches;
  }

  /** Hosts by name, in file order; not to be changed. */
  public Map<String, HostNode> hosts() {
    return hosts;
  }

  /** Cables in the order of the description's links. */
  public List<Cable> cables() {
    return List.copyOf(cables);
  }

  /** Members of the first service's Paxos group, by node id from 1. */
  public List<SwitchNode> members() {
    return switches.values().stream()
        .filter(each -> each.node() > 0)
        .sorted(Comparator.comparingInt(SwitchNode::node))
        .toList();
  }

  /**
   * Members of the Paxos group of a service, by node id from 1.
   *
   * @param serviceIndex of the service among the fabric's services
   */
  public List<SimulatedInstance> members(int serviceIndex) {
    return switches.values().stream()
        .map(each -> each.instances().get(serviceIndex))
        .filter(each -> each.node() > 0)
        .sorted(Comparator.comparingInt(SimulatedInstance::node))
        .toList();
  }
}
