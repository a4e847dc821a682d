package io.quorate.ovs.topology;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.FixedRouting;
import io.quorate.fabric.Switch;
import io.quorate.fabric.export.Endpoint;
import io.quorate.fabric.export.Ipfix;
import io.quorate.fabric.machines.Part;
import io.quorate.fabric.plan.FlowPlan;
import io.quorate.openflow.OpenFlowSwitch;
import io.quorate.openflow.Scope;
import io.quorate.openflow.SwitchTables;
import io.quorate.ovs.link.LinkControl;
import io.quorate.ovs.link.LinkProcess;
import io.quorate.ovs.port.SocketBuffers;
import io.quorate.ovs.xdp.CachedPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Builds a fabric on this machine: bridges of a private Open vSwitch, a network namespace for each
 * host, veth pairs for links. The bridges start without flows.
 *
 * <p>The state file is written first, so {@link #down(Path)} can clean up after any crash. Needs
 * root. Not thread-safe; a file lock excludes other processes.
 */
public final class LiveFabric implements Deployment {

  public static final String LINKS = "links";

  /** Where bridges send samples, in their own network namespace. */
  public static final Endpoint IPFIX_TARGET = new Endpoint("127.0.0.1", Ipfix.UDP_PORT);

  /** Longest path of a unix socket, and what the longest of ours adds to the run directory. */
  private static final int SOCKET_PATH_BYTES_MAX = 107;

  private static final String BUILDS = "is building or removing";

  /** Suffix of the lock that a run holds. */
  private static final String RUNS = "-run";

  private static final int SOCKET_NAME_BYTES_MAX = "/ovs/ovs-vswitchd.4194304.ctl".length();

  private final Fabric fabric;
  private final Part part;
  private final Path directory;
  private final LiveNames names;
  private final Shell shell;
  private final OvsDaemons daemons;
  private final Bridges bridges;
  private final HostBonds bonds;
  private final RunFiles files;
  private final List<String> warnings = new ArrayList<>();
  private RunState state;

  private LiveFabric(Fabric fabric, Path directory, RunState state) {
    this.directory = directory;
    this.state = state;
    this.part = new AgentFiles(directory).part();
    // A machine that an earlier release has begun lacks the key in its stored file.
    this.fabric = part.isWhole() ? fabric : FixedRouting.of(fabric);
    this.names = new LiveNames(fabric, directory);
    this.shell = new Shell(directory);
    this.files = new RunFiles(directory);
    this.daemons = new OvsDaemons(shell, directory, names.switchNamespace());
    this.bridges = new Bridges(fabric, names, state.portType(), state.datapath(), daemons, shell);
    this.bonds = new HostBonds(fabric, names, state.portType(), daemons);
  }

  /** Builds a fabric and keeps a copy of {@code fabricFile}. A failure leaves nothing behind. */
  public static LiveFabric up(Fabric fabric, Path fabricFile, UpOptions options) {
    return up(fabric, fabricFile, options, List.of());
  }

  /** The links with these names are direct, even if the others are emulated. */
  public static LiveFabric up(
      Fabric fabric, Path fabricFile, UpOptions options, List<String> directLinks) {
    assert directLinks.isEmpty() || options.capture() == null : "a capture would lack links";
    return up(fabric, fabricFile, options, directLinks, _ -> {});
  }

  /** Reports the name of each step before it runs. */
  static LiveFabric up(
      Fabric fabric,
      Path fabricFile,
      UpOptions options,
      List<String> directLinks,
      Consumer<String> beforeStep) {
    Path directory = options.runDirectory(fabric.name());
    if (directory.toString().length() > SOCKET_PATH_BYTES_MAX - SOCKET_NAME_BYTES_MAX) {
      throw new TopologyException(
          directory + " is too long a path for unix sockets; choose a shorter root");
    }
    try (FileLocks.Held held = FileLocks.ofRun(directory, BUILDS)) {
      assert held.lock().isValid();
      if (RunState.exists(directory)) {
        throw new TopologyException(
            "a live fabric " + fabric.name() + " already exists; stop it with quorate live down");
      }
      LiveFabric live =
          new LiveFabric(
              fabric, directory, RunState.planned(fabric, directory, options, directLinks));
      Namespaces.refuseTaken(live.shell, live.state.namespaces());
      try {
        live.build(fabricFile, options, beforeStep);
      } catch (TopologyException e) {
        String kept = live.files.complaint();
        if (live.part.isWhole() && DataMounts.folderOf(directory).isEmpty()) {
          new Teardown(directory).run();
        } else {
          new Teardown(directory).keepingState();
        }
        throw kept.isEmpty() ? e : new TopologyException(e.getMessage() + " (" + kept + ")", e);
      }
      return live;
    }
  }

  private void build(Path fabricFile, UpOptions options, Consumer<String> beforeStep) {
    beforeStep.accept("state");
    try {
      RunUser.closeToOthers(directory);
    } catch (IOException e) {
      throw new TopologyException("cannot write to " + directory + ": " + e.getMessage(), e);
    }
    files.write(fabric, fabricFile);
    state.write(directory);
    beforeStep.accept("namespaces");
    Namespaces.create(shell, directory, state.namespaces());
    beforeStep.accept("wires");
    wiring().lay();
    beforeStep.accept("links");
    if (state.links() == LinkMode.EMULATED) {
      startLinks(capture(options));
    }
    beforeStep.accept("database");
    note(daemons.startDatabase());
    beforeStep.accept("switch");
    startSwitch(beforeStep);
    if (state.links() == LinkMode.EMULATED) {
      files.awaitLinks(state.process(LINKS).orElseThrow(), shell);
    }
    if (part.isWhole()) {
      bridges.awaitBfd();
    }
    beforeStep.accept("ready");
    remember(state.readyNow());
  }

  private void startLinks(@Nullable Path capture) {
    List<String> command = new ArrayList<>(Shell.URGENT);
    command.addAll(
        LinkProcess.command(
            RunFile.DESCRIPTION.in(directory), files.linkSocket(), state.seed(), capture));
    if (!part.isWhole() || !directLinks().isEmpty()) {
      command.add(LinkProcess.only(fabric.links().stream().filter(wiring()::isRelayed).toList()));
    }
    start(LINKS, names.linkNamespace(), command);
  }

  /**
   * Replaces links on demand, or the {@link #directLinks}, with emulated links. End the switches'
   * processes and the servers first. The namespaces stay, with the user's programs in them.
   */
  public void emulateLinks() {
    assert links() == LinkMode.ON_DEMAND || !directLinks().isEmpty();
    VethPairs direct = wiring();
    remember(state.emulating().describing(fabric, directory));
    state.process(LINKS).ifPresent(each -> each.end(true));
    stopSwitchDaemon(true);
    direct.removeAll();
    wiring().lay();
    startLinks(null);
    startSwitchDaemon();
    files.awaitLinks(state.process(LINKS).orElseThrow(), shell);
    bridges.awaitBfd();
    remember(state.readyNow());
  }

  private static @Nullable Path capture(UpOptions options) {
    Path file = options.capture();
    return file == null ? null : file.toAbsolutePath();
  }

  private void startSwitch(Consumer<String> beforeStep) {
    note(daemons.startSwitch());
    beforeStep.accept("bridges");
    bridges.create(switches());
    bridges.verify(switches());
    bonds.install();
    giveSockets();
    enlargeBuffers();
  }

  /** Connects to the link process, which exists with emulated links only. The caller closes it. */
  public LinkControl linkControl() {
    return LinkControl.connect(files.linkSocket());
  }

  /** Call it when Open vSwitch has opened new ports. */
  void enlargeBuffers() {
    int bytes = state.socketBufferBytes();
    state
        .process(OvsDaemons.SWITCH)
        .filter(_ -> bytes > 0)
        .map(each -> SocketBuffers.enlarge(each.pid(), bytes))
        .filter(obstacle -> !obstacle.isEmpty())
        .ifPresent(obstacle ->
            warnings.add("cannot enlarge the socket buffers, so bursts may be lost: " + obstacle));
  }

  private synchronized void remember(RunState next) {
    next.write(directory);
    state = next;
  }

  private synchronized void note(RunningProcess process) {
    remember(state.with(process));
  }

  /** True if the directory is a live fabric's, finished or not, or a {@link NamespaceGroup}'s. */
  public static boolean isOne(Path directory) {
    return RunState.exists(directory)
        || Files.exists(RunFile.DESCRIPTION.in(directory))
        || DataMounts.folderOf(directory).isPresent()
        || NamespaceGroup.isOne(directory);
  }

  /** A fabric that was built before, perhaps by another process. */
  public static LiveFabric open(Path runDirectory) {
    Path directory = runDirectory.toAbsolutePath().normalize();
    RunState state = RunState.read(directory);
    if (!state.ready()) {
      throw new TopologyException(directory + " is incomplete; stop it with quorate live down");
    }
    return new LiveFabric(FabricFile.read(RunFile.DESCRIPTION.in(directory)), directory, state);
  }

  /**
   * Removes a fabric's processes, namespaces and files, even without its state file, and kills what
   * users started in its namespaces. Returns whether there was anything.
   */
  public static boolean down(Path runDirectory) {
    Path directory = runDirectory.toAbsolutePath().normalize();
    try (FileLocks.Held held = FileLocks.ofRun(directory, BUILDS)) {
      boolean any = new Teardown(directory).run();
      FileLocks.forget(FileLocks.nameOfRun(directory) + RUNS);
      held.remove();
      return any;
    }
  }

  /**
   * Removes one machine's part or a fabric on disk, but for the files with which it can be built
   * again.
   */
  public static void stop(Path runDirectory) {
    try (FileLocks.Held _ = FileLocks.ofRun(runDirectory, BUILDS)) {
      new Teardown(runDirectory).keepingState();
    }
  }

  /** Excludes other runs on the fabric until closed. */
  public interface RunLock extends AutoCloseable {
    @Override
    void close();
  }

  /** Takes the run lock, unless another command has it. */
  public static Optional<RunLock> tryToTake(Path runDirectory) {
    return FileLocks.attempt(FileLocks.nameOfRun(runDirectory) + RUNS).map(held -> held::close);
  }

  /** Takes the run lock, or throws, and restores the bridges that an aborted run left down. */
  public RunLock take() {
    // A watchdog holds the lock only while it restarts processes.
    RunLock held =
        DataMounts.folderOf(directory).isPresent()
            ? FileLocks.await(FileLocks.nameOfRun(directory) + RUNS)::close
            : tryToTake(directory)
                .orElseThrow(() ->
                    new TopologyException(
                        "another quorate live run is using "
                            + fabric.name()
                            + "; wait for it to finish"));
    state = RunState.read(directory); // The former holder may have started other processes.
    if (state.process(OvsDaemons.SWITCH).filter(RunningProcess::isAlive).isEmpty()) {
      startSwitchDaemon();
    }
    List<Switch> there = present();
    switches().stream()
        .filter(each -> !there.contains(each))
        .forEach(each -> createBridge(each.name()));
    return held;
  }

  public void down() {
    down(directory);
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
  public Part part() {
    return part;
  }

  @Override
  public Set<String> blockedLinks() {
    return part.isWhole() ? Set.of() : new AgentFiles(directory).linksDown();
  }

  /** The names of the processes that were started, and have ended. */
  public synchronized List<String> ended() {
    return state.processes().stream()
        .filter(each -> !each.isAlive())
        .map(RunningProcess::name)
        .toList();
  }

  /** The names and sockets that this fabric would have with another description. */
  public LiveFabric as(Fabric other) {
    return new LiveFabric(other, directory, state);
  }

  /** Replaces the description atomically. It builds nothing, and processes do not reload it. */
  public LiveFabric describeAs(Fabric next) {
    files.replaceDescription(next);
    return open(directory);
  }

  Bridges bridges() {
    return bridges;
  }

  VethPairs wiring() {
    return new VethPairs(fabric, part, names, state.links(), state.directLinks(), shell);
  }

  HostBonds bonds() {
    return bonds;
  }

  /** Brings the state file in line with the description. */
  synchronized void noteTopology() {
    remember(state.describing(fabric, directory));
  }

  public LiveNames names() {
    return names;
  }

  public LinkMode links() {
    return state.links();
  }

  /** The names of the links that are direct although {@link #links} is emulated. */
  public List<String> directLinks() {
    return state.directLinks();
  }

  public PortType portType() {
    return state.portType();
  }

  /** Never {@link DatapathKind#AUTO}. */
  public DatapathKind datapath() {
    return state.datapath();
  }

  @Override
  public CachedPorts cachedPorts(String switchName) {
    return datapath() == DatapathKind.XDP
        ? CachedPorts.of(List.copyOf(names.ports(switchName).values()))
        : CachedPorts.NONE;
  }

  /** Non-fatal problems of the build, one line each. */
  public List<String> warnings() {
    return List.copyOf(warnings);
  }

  @Override
  public Path openFlowSocket(String switchName) {
    return RunFile.OVS.in(directory).resolve(names.bridge(switchName) + ".mgmt");
  }

  @Override
  public List<RunningProcess> processes() {
    return state.processes().stream().filter(RunningProcess::isAlive).toList();
  }

  /** Starts a uniquely named process that logs to NAME.log and ends with {@link #down()}. */
  public Process start(String name, String namespace, List<String> command) {
    Process process = shell.start(name, Namespaces.path(namespace), command);
    note(RunningProcess.of(name, process.pid()));
    return process;
  }

  @Override
  public Process startBesideSwitches(String name, List<String> command) {
    return start(name, names.switchNamespace(), command);
  }

  @Override
  public Process startOn(String host, String name, List<String> command) {
    return start(name, names.hostNamespace(host), command);
  }

  @Override
  public String processInterface(String switchName) {
    return names.processInterface(switchName);
  }

  @Override
  public String paxosInterface(String switchName) {
    return Objects.requireNonNull(names.ports(switchName).get(FlowPlan.PAXOS_PORT));
  }

  @Override
  public Path switchNamespace() {
    return Namespaces.path(names.switchNamespace());
  }

  @Override
  public Path hostNamespace(String host) {
    return Namespaces.path(names.hostNamespace(host));
  }

  @Override
  public boolean isCaptured() {
    return Boolean.TRUE.equals(state.captured());
  }

  @Override
  public boolean isShared() {
    return false;
  }

  @Override
  public void adopt(String name, ProcessHandle process) {
    note(RunningProcess.of(name, process.pid()));
  }

  @Override
  public synchronized void release(String name) {
    if (RunState.exists(directory)) {
      remember(state.without(name));
    }
  }

  public synchronized void stopSwitchDaemon(boolean kindly) {
    state.process(OvsDaemons.SWITCH).ifPresent(each -> each.end(kindly));
    remember(state.without(OvsDaemons.SWITCH));
  }

  public synchronized void startSwitchDaemon() {
    note(daemons.startSwitch());
    daemons.vsctl("show");
    bridges.verify(present());
    bridges.restore(present());
    bonds.install();
    giveSockets();
    enlargeBuffers();
  }

  /** Makes the bridges send their IPFIX templates again. */
  public void restartExporters() {
    bridges.restartExporters();
  }

  @Override
  public void awaitCounters() {
    daemons.awaitCounters();
  }

  /** Lets the unprivileged switch processes connect. */
  void giveSockets() {
    RunUser.of(directory)
        .ownSockets(switches().stream().map(each -> openFlowSocket(each.name())).toList());
  }

  /** Takes one switch's bridge away; its veths stay. */
  public void deleteBridge(String switchName) {
    bridges.delete(switchNamed(switchName));
  }

  /** Makes a bridge again that was taken away; it has no flows. */
  public void createBridge(String switchName) {
    Switch each = switchNamed(switchName);
    bridges.create(List.of(each));
    bridges.verify(List.of(each));
    giveSockets();
    enlargeBuffers();
  }

  /** Switches whose bridges the database names. */
  private List<Switch> present() {
    List<String> listed = daemons.vsctl("--no-wait", "list-br").lines().toList();
    return switches().stream().filter(each -> listed.contains(names.bridge(each.name()))).toList();
  }

  @Override
  public void wipe(String switchName) {
    try (OpenFlowSwitch other = dial(switchName, Duration.ofSeconds(10))) {
      Wait.until(switchName + " cannot be reached to wipe its flows", other::isConnected);
      other.synchroniseOnce(SwitchTables.EMPTY, new Scope(_ -> true, _ -> true, _ -> true));
    }
  }
}
