package io.quorate.ovs.mininet;

import io.quorate.base.file.TextFile;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.Link;
import io.quorate.fabric.Switch;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.ovs.mininet.AttachedState.HostEnd;
import io.quorate.ovs.topology.Deployment;
import io.quorate.ovs.topology.FileLocks;
import io.quorate.ovs.topology.NetworkInterface;
import io.quorate.ovs.topology.PortNumbers;
import io.quorate.ovs.topology.RunFile;
import io.quorate.ovs.topology.RunFiles;
import io.quorate.ovs.topology.RunUser;
import io.quorate.ovs.topology.RunningProcess;
import io.quorate.ovs.topology.Shell;
import io.quorate.ovs.topology.Teardown;
import io.quorate.ovs.topology.TopologyException;
import io.quorate.ovs.xdp.CachedPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A fabric on existing switches, such as Mininet's. It adds one veth port to each named bridge and
 * changes settings of the participating hosts; {@link #down(Path)} undoes both, even after a crash.
 * Needs root. Thread-safe.
 */
public final class AttachedFabric implements Deployment {

  private static final Path OWN_NAMESPACE = Path.of("/proc/self/ns/net");

  private final Path directory;
  private final Fabric fabric;
  private final Shell shell;
  private final OvsCommands ovs;
  private final AttachedPorts ports;
  private final AttachedTables tables;
  private final AddedHosts added;
  private final boolean amongSwitches;
  private AttachedVariant variant = AttachedVariant.NONE;
  private AttachedState state;
  private @Nullable AttachedLinks links;
  private @Nullable TreeWatch tree;
  private @Nullable OrderedLinks ordered;
  private boolean over;

  private AttachedFabric(
      Path directory, Fabric fabric, AttachedState state, boolean amongSwitches) {
    this.amongSwitches = amongSwitches;
    this.directory = directory;
    this.fabric = fabric;
    this.state = state;
    this.shell = new Shell(directory);
    this.ovs = new OvsCommands(shell, state.ovsDirectory());
    this.ports = new AttachedPorts(fabric, shell, ovs);
    this.tables = new AttachedTables(ovs);
    this.added = new AddedHosts(fabric, shell, ovs);
  }

  /**
   * Finds the switches and their hosts and adds the ports. A failure leaves nothing behind.
   *
   * @param startsServers true unless the servers are the user's; Quorate may then add a host
   * @param needsOrder true outside deterministic mode; see {@link OrderedLinks}
   * @param faults throws for a fabric that they do not fit
   */
  public static AttachedFabric up(
      AttachOptions options,
      boolean startsServers,
      boolean needsOrder,
      Function<Fabric, FaultSchedule> faults,
      AttachListener listener) {
    Path directory = options.runDirectory().toAbsolutePath().normalize();
    try (FileLocks.Held held = FileLocks.ofRun(directory, "is attaching or detaching")) {
      assert held.lock().isValid();
      if (AttachedState.exists(directory)) {
        throw new TopologyException(
            "already attached, or an earlier attach was not cleaned up; run quorate attach"
                + " --clean");
      }
      Shell shell = new Shell(directory);
      String name = String.valueOf(directory.getFileName());
      Discovery discovery = Discovery.of(name, options, startsServers, shell, faults, listener);
      Fabric fabric = discovery.fabric();
      AttachedState state = AttachedState.planned(discovery, options.ovsDirectory(), shell);
      AttachedFabric attached = new AttachedFabric(directory, fabric, state, false);
      attached.refuseWhatIsInTheWay(discovery.found());
      attached.links = new AttachedLinks(discovery);
      attached.variant = options.variant();
      attached.tree = discovery.tree();
      attached.ordered = new OrderedLinks(shell, fabric, needsOrder);
      try {
        attached.build(options.cache(), PinnedRoutes.of(discovery), listener);
      } catch (TopologyException e) {
        discovery.tree().close();
        attached.orderedLinks().close();
        attached.tearDown();
        throw e;
      }
      return attached;
    }
  }

  private void refuseWhatIsInTheWay(Mininet found) {
    added.refuseTaken(found);
    fabric.switches().forEach(each -> ports.refuseTaken(found, each.name()));
    foundSwitches().forEach(tables::refuseTaken);
  }

  private Stream<String> foundSwitches() {
    return fabric.switches().stream().map(Switch::name).filter(each -> !added.isBridge(each));
  }

  // ---------------------------------------------------------------- coming and going

  private void build(boolean hasCache, List<PinnedRoutes> routes, AttachListener listener) {
    try {
      RunUser.closeToOthers(directory);
      Files.createDirectories(RunFile.LOGS.in(directory));
      new RunFiles(directory).describe(fabric);
    } catch (IOException e) {
      throw new TopologyException("cannot write to " + directory + ": " + e.getMessage(), e);
    }
    state.write(directory);
    added.build(variant, links(), host -> remember(state.with(host)));
    for (Switch each : fabric.switches()) {
      ports.add(each.name(), portNumbers(each.name()));
    }
    for (HostEnd each : state.hosts()) {
      if (each.offload()) {
        each.setOffload(shell, "off");
      }
    }
    routes.forEach(each -> each.install(shell, undo -> remember(state.with(undo))));
    orderedLinks().secure(links(), this::namespace, undo -> remember(state.with(undo)));
    tree().publishIn(directory, links().trunks());
    remember(
        state.readyNow(
            hasCache ? AttachedCaches.of(fabric, links(), ports, ovs, listener::tell) : Map.of()));
  }

  /** Undoes {@link #up} and returns whether there was anything. Throws if its owner still runs. */
  public static boolean down(Path runDirectory) {
    Path directory = runDirectory.toAbsolutePath().normalize();
    if (!AttachedState.exists(directory)) {
      return false;
    }
    AttachedState state = AttachedState.read(directory);
    boolean own = state.owner().pid() == ProcessHandle.current().pid();
    if (!own && state.owner().isAlive()) {
      throw new TopologyException(
          "quorate attach is still running as process %s; stop it first"
              .formatted(state.owner().pid()));
    }
    try (FileLocks.Held held = FileLocks.ofRun(directory, "is attaching or detaching")) {
      Path description = RunFile.DESCRIPTION.in(directory);
      new AttachedFabric(directory, read(description), state, false).tearDown();
      held.remove();
    }
    return true;
  }

  /** Detaches; no process can be started afterwards. */
  public synchronized void down() {
    if (!over) {
      over = true;
      tree().close();
      orderedLinks().close();
      down(directory);
    }
  }

  /** Stops the processes first, or they would reinstall their flows. */
  private void tearDown() {
    endProcesses();
    if (ovs.answers()) {
      List<String> there = ovs.vsctl("list-br").lines().toList();
      fabric.switches().stream()
          .map(Switch::name)
          .filter(there::contains)
          .forEach(this::leaveSwitch);
      added.removeBridgesAndPorts();
    }
    added.removeVeths(portsNamespace());
    ports.removeVeths(portsNamespace());
    state.diversions().forEach(each -> namespaceOf(each).ifPresent(at -> each.remove(shell, at)));
    for (Undo each : state.undo()) {
      namespaceOf(each.host()).ifPresent(at -> shell.attemptIn(at, each.script(), "sh -s"));
    }
    state.interfacesDown().forEach(each -> AttachedLinks.set(shell, portsNamespace(), each, true));
    state.hosts().stream()
        .filter(each -> each.offload() && each.process().isAlive())
        .forEach(each -> each.setOffload(shell, "on"));
    Teardown.removeFiles(directory, directory.resolve(AttachedState.FILE));
    AttachedRoot.removeIfEmpty(directory);
  }

  private void leaveSwitch(String name) {
    if (Files.exists(ovs.socket(name))) {
      tables.clear(name);
    }
    ports.remove(name);
  }

  private Path portsNamespace() {
    try {
      return ovs.namespace();
    } catch (TopologyException gone) {
      return OWN_NAMESPACE; // where Mininet's switches usually are
    }
  }

  private void endProcesses() {
    List<RunningProcess> alive = processes();
    for (RunningProcess each : alive) {
      ProcessHandle.of(each.pid()).ifPresent(ProcessHandle::destroy);
    }
    for (RunningProcess each : alive) {
      each.end(true);
    }
    RunningProcess.allOf(directory, Set.of()).forEach(each -> each.end(false));
  }

  // ---------------------------------------------------------------- what is there

  public static boolean isAt(Path runDirectory) {
    return AttachedState.exists(runDirectory);
  }

  /** For child processes in the switches' namespace, which may not inspect ovs-vswitchd. */
  public static AttachedFabric open(Path runDirectory) {
    Path directory = runDirectory.toAbsolutePath().normalize();
    AttachedState state = AttachedState.read(directory);
    if (!state.ready()) {
      throw new TopologyException(
          directory + " is incomplete; remove it with quorate attach --clean");
    }
    return new AttachedFabric(directory, read(RunFile.DESCRIPTION.in(directory)), state, true);
  }

  private static Fabric read(Path description) {
    return FabricFile.parse(TextFile.read(description));
  }

  @Override
  public Fabric fabric() {
    return fabric;
  }

  @Override
  public Path runDirectory() {
    return directory;
  }

  @Override
  public Path openFlowSocket(String switchName) {
    return ovs.socket(switchName);
  }

  public List<String> hostsWithOffloadDisabled() {
    return state.hosts().stream().filter(HostEnd::offload).map(HostEnd::name).toList();
  }

  /** False once Mininet has ended: all its switches or all its hosts are gone. */
  public synchronized boolean isPresent() {
    List<String> addedNodes = AttachedVariant.addedNodes(fabric);
    return foundSwitches().anyMatch(this::hasBridge)
        && state.hosts().stream()
            .anyMatch(each -> !addedNodes.contains(each.name()) && each.process().isAlive());
  }

  public boolean hasBridge(String switchName) {
    return Files.exists(ovs.socket(switchName));
  }

  /** Gives our port back to a bridge that its owner has deleted and created again. */
  public void rejoin(String switchName) {
    ports.plug(switchName, portNumbers(switchName));
    added.plugInto(switchName);
  }

  /** Known only to the process that attached. */
  public AttachedLinks links() {
    return Objects.requireNonNull(links);
  }

  /** The delay that a relay must add to a link. Known only to the process that attached. */
  public long addedDelayNs(Link link) {
    return variant.addedDelayNs(link, fabric);
  }

  /** Known only to the process that attached. */
  public TreeWatch tree() {
    return Objects.requireNonNull(tree);
  }

  /** Known only to the process that attached. */
  public OrderedLinks orderedLinks() {
    return Objects.requireNonNull(ordered);
  }

  @Override
  public synchronized PortNumbers portNumbers(String switchName) {
    return state.numbers().getOrDefault(switchName, PortNumbers.AS_PLANNED);
  }

  @Override
  public Set<String> blockedLinks() {
    return TreeWatch.blockedLinks(directory);
  }

  public synchronized List<RoutedClient> routedClients() {
    return state.routed();
  }

  /** Prepares to divert both directions of a link, in the order of its nodes. */
  public synchronized List<Diversion> prepareDiversions(String link) {
    List<Diversion> both = new ArrayList<>();
    for (AttachedLinks.End end : links().bothEnds(link)) {
      Path namespace = namespace(end.host());
      both.add(Diversion.of(shell, namespace, end));
      remember(state.with(both.getLast()));
      both.getLast().create(shell, namespace);
      if (orderedLinks().includes(link)) {
        for (String device : List.of(both.getLast().nearEnd(), both.getLast().farEnd())) {
          var _ = orderedLinks().steer(link, namespace, device, _ -> {});
        }
      }
    }
    return both;
  }

  public void divert(Diversion diversion, boolean on) {
    namespaceOf(diversion).ifPresent(namespace -> diversion.set(shell, namespace, on));
  }

  /** Empty if the host has ended, since another process may have its id by now. */
  public Optional<Path> namespaceOf(Diversion diversion) {
    return namespaceOf(diversion.host());
  }

  private Path namespace(String host) {
    return host.isEmpty() ? portsNamespace() : hostNamespace(host);
  }

  private synchronized Optional<Path> namespaceOf(String host) {
    return host.isEmpty()
        ? Optional.of(portsNamespace())
        : state.hosts().stream()
            .filter(each -> each.name().equals(host) && each.process().isAlive())
            .map(HostEnd::namespace)
            .findFirst();
  }

  /** Sets a link's ends at switches up or down. A host's end stays up, and so keeps its routes. */
  public synchronized void setLink(String link, boolean up) {
    List<String> ends = links().ends(link).stream().map(NetworkInterface::name).toList();
    List<String> down = new ArrayList<>(state.interfacesDown());
    down.addAll(ends);
    remember(state.withDown(down));
    ends.forEach(each -> AttachedLinks.set(shell, portsNamespace(), each, up));
    if (up) {
      down.removeAll(ends);
      remember(state.withDown(down));
    }
  }

  private void remember(AttachedState next) {
    state = next;
    state.write(directory);
  }

  @Override
  public void wipe(String switchName) {
    tables.clear(switchName);
  }

  @Override
  public void awaitCounters() {
    ovs.awaitCounters();
  }

  @Override
  public String processInterface(String switchName) {
    return ports.processEnd(switchName);
  }

  @Override
  public String paxosInterface(String switchName) {
    return ports.port(switchName);
  }

  @Override
  public synchronized CachedPorts cachedPorts(String switchName) {
    return state.caches().getOrDefault(switchName, CachedPorts.NONE);
  }

  @Override
  public Path switchNamespace() {
    return amongSwitches ? OWN_NAMESPACE : ovs.namespace();
  }

  @Override
  public boolean isShared() {
    return true;
  }

  @Override
  public Process startBesideSwitches(String name, List<String> command) {
    return start(name, ovs.namespace(), command);
  }

  @Override
  public Process startOn(String host, String name, List<String> command) {
    return start(name, hostNamespace(host), command);
  }

  @Override
  public Path hostNamespace(String host) {
    return state.hosts().stream()
        .filter(each -> each.name().equals(host))
        .map(HostEnd::namespace)
        .findFirst()
        .orElseThrow(
            () -> new TopologyException("host " + host + " is not part of the attached fabric"));
  }

  private synchronized Process start(String name, Path namespace, List<String> command) {
    if (over) {
      throw new TopologyException("detached");
    }
    Process process = shell.start(name, namespace, command);
    adopt(name, process.toHandle());
    return process;
  }

  @Override
  public synchronized void adopt(String name, ProcessHandle process) {
    remember(state.with(RunningProcess.of(name, process.pid())));
  }

  /** A process that has ended is not listed, so there is nothing to do. */
  @Override
  public void release(String name) {}

  @Override
  public synchronized List<RunningProcess> processes() {
    return state.processes().stream().filter(RunningProcess::isAlive).toList();
  }

  /** The first log line of a dead process; empty if there is none. */
  public String exitMessage() {
    for (RunningProcess each : startedProcesses()) {
      String first = each.isAlive() ? "" : shell.firstLogLine(each.name());
      if (!first.isEmpty()) {
        return each.name() + " said \"" + first + "\"";
      }
    }
    return "";
  }

  /** True once any process was started. */
  public boolean hasStarted() {
    return !startedProcesses().isEmpty();
  }

  private synchronized List<RunningProcess> startedProcesses() {
    return state.processes();
  }
}
