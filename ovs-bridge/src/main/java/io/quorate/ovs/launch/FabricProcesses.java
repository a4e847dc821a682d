package io.quorate.ovs.launch;

import io.quorate.base.disk.FileTrees;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.NodeNames;
import io.quorate.fabric.Service;
import io.quorate.fabric.Switch;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FaultEffect;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.fault.RoleChoices;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.hosts.supervision.HostStatus;
import io.quorate.node.log.LogOptions;
import io.quorate.ovs.switchprocess.InstanceStatus;
import io.quorate.ovs.switchprocess.LaunchOptions;
import io.quorate.ovs.switchprocess.Privileges;
import io.quorate.ovs.switchprocess.ProcessStatus;
import io.quorate.ovs.switchprocess.SwitchFiles;
import io.quorate.ovs.switchprocess.SwitchRequest;
import io.quorate.ovs.topology.Deployment;
import io.quorate.ovs.topology.RunFile;
import io.quorate.ovs.topology.RunningProcess;
import io.quorate.ovs.topology.Shell;
import io.quorate.ovs.topology.TopologyException;
import io.quorate.paxos.Bootstrap;
import io.quorate.trunk.socket.ControlSocket;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Starts and controls the switch processes and servers of a live fabric. */
public final class FabricProcesses implements SwitchProcesses {

  private static final String SWITCH = Deployment.SWITCH_PROCESS_PREFIX;
  private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(10);

  private static final long RECORDED_BYTES_MAX = 64 << 20;

  private final Deployment live;
  private final LaunchOptions options;

  /** True if the machine has fewer processors than the fabric has switches. */
  private final boolean crowded;

  /** Switches that one process serves together; the others have one each. */
  private final List<String> together;

  public FabricProcesses(Deployment live, LaunchOptions options) {
    this(live, options, false, List.of());
  }

  private FabricProcesses(
      Deployment live, LaunchOptions options, boolean crowded, List<String> together) {
    this.live = live;
    this.options = options;
    this.crowded = crowded;
    this.together = together;
  }

  /**
   * With fewer processors than switches, switches share one process, which saves loading and
   * compiling the same code many times. A switch that the faults kill or stop gets its own.
   */
  public static FabricProcesses sharing(
      Deployment live, LaunchOptions options, FaultSchedule faults) {
    List<String> all = live.fabric().switches().stream().map(Switch::name).toList();
    if (Runtime.getRuntime().availableProcessors() >= all.size()) {
      return new FabricProcesses(live, options);
    }
    Set<String> struck = struckProcesses(live.fabric(), faults);
    List<String> together = all.stream().filter(each -> !struck.contains(each)).toList();
    return new FabricProcesses(live, options, true, together);
  }

  /**
   * A process for each member, whatever the machine, because a user may kill any of them. The other
   * switches share one, unless the faults kill or stop theirs.
   */
  static FabricProcesses separate(Deployment live, LaunchOptions options, FaultSchedule faults) {
    List<String> together =
        new ArrayList<>(live.fabric().switches().stream().map(Switch::name).toList());
    boolean crowded = Runtime.getRuntime().availableProcessors() < together.size();
    together.removeAll(live.fabric().group().members());
    together.removeAll(struckProcesses(live.fabric(), faults));
    return new FabricProcesses(live, options, crowded, together);
  }

  /** Starts all processes and waits until servers listen and every group has a leader. */
  public void start() {
    ControllerProcess controller = new ControllerProcess(live);
    controller.start();
    controller.awaitSynced();
    startServers();
    startNewSwitches();
    awaitFirstStart();
    options.write(live.runDirectory());
  }

  /** Waits until every group has a leader, and throws if a new server ends. */
  public void awaitFirstStart() {
    awaitLeaders();
    Servers.awaitStarted(live, options, this);
  }

  /** Starts these processes again. Does nothing and returns false if one needs a new fabric. */
  public boolean restart(List<String> ended) {
    if (!ended.stream().allMatch(each -> each.startsWith(SWITCH) || each.equals(Servers.PROCESS))) {
      return false;
    }
    if (ended.contains(Servers.PROCESS)) {
      Servers.restart(live, options);
    }
    startAsBefore(
        live.switches().stream()
            .map(Switch::name)
            .filter(each -> ended.contains(processName(each)))
            .toList());
    return true;
  }

  /** Writes the initial logs, then starts the switch processes. */
  void startNewSwitches() {
    writeLogs(Bootstrap.newClusterId(new SecureRandom()));
    startAllSwitches();
  }

  /** Writes the initial logs of this machine's switches. */
  public void writeLogs(int clusterId) {
    LogOptions log =
        new MachineLimits(live, options.hosts()).newLog(live.runDirectory(), options.log());
    Privileges.withTheirFiles(live, () -> NewLogs.write(live, log, clusterId));
  }

  /** Starts one machine's servers and switch processes from their logs, and waits for no leader. */
  public void startPart() {
    startServers();
    startAllSwitches();
    options.write(live.runDirectory());
  }

  /** Starts the switch processes from their logs, and waits for no leader. */
  public void startAllSwitches() {
    startAsBefore(live.switches().stream().map(Switch::name).toList());
  }

  /** Starts the processes of these switches; those that are to share one get one. */
  void startAsBefore(List<String> names) {
    List<String> sharing = names.stream().filter(together::contains).toList();
    if (!sharing.isEmpty()) {
      startSwitches(sharing);
    }
    names.stream().filter(each -> !together.contains(each)).forEach(this::startSwitch);
  }

  /** Leaders hand over first. */
  public void endSwitches() {
    live.processes().stream()
        .filter(each -> each.name().startsWith(SWITCH))
        .forEach(each -> each.end(true));
  }

  /** Restarts them from their logs and waits for leaders. */
  public void startSwitchesAgain() {
    startAllSwitches();
    awaitLeaders();
  }

  /**
   * True if a new run needs fresh processes: a value was ordered, a host has failed, a process does
   * not answer, or the recordings would take long to replay.
   */
  public boolean isUsed() {
    try {
      if (recordedBytes() > RECORDED_BYTES_MAX || wasReloaded() || haveHostsEvents()) {
        return true;
      }
      return live.switches().stream()
          .flatMap(each -> status(each.name()).instances().stream())
          .anyMatch(this::hasOrdered);
    } catch (TopologyException silent) {
      return true;
    }
  }

  /** A user's protocol may fill slots without a request, as Raft does after each election. */
  private boolean hasOrdered(InstanceStatus instance) {
    Fabric fabric = live.fabric().perService().get(instance.serviceIndex());
    return (fabric.ownProtocol() != null && fabric.service().delivery() == Service.Delivery.PACKETS)
        ? instance.hosts().stream().anyMatch(host -> host.packets() + host.behind() > 0)
        : instance.nextSlot() > 0;
  }

  private boolean haveHostsEvents() {
    return IntStream.range(0, live.fabric().services().size())
        .anyMatch(serviceIndex -> !notes(serviceIndex).events().isEmpty());
  }

  /** Recordings replay only against the description that their processes started with. */
  private boolean wasReloaded() {
    return RunFile.DESCRIPTION.in(live.runDirectory()).toFile().lastModified()
        > RunFile.LAUNCH_OPTIONS.in(live.runDirectory()).toFile().lastModified();
  }

  private long recordedBytes() {
    Path inputs = RunFile.INPUTS.in(live.runDirectory());
    try (Stream<Path> files = Files.list(inputs)) {
      return files.mapToLong(each -> each.toFile().length()).sum();
    } catch (IOException e) {
      throw new TopologyException("cannot list " + inputs + ": " + e.getMessage(), e);
    }
  }

  /**
   * Kills all processes, deletes their state and starts them again on the same bridges and links.
   */
  public void startAnew() {
    erase();
    start();
  }

  /** Kills the switch processes and the servers. */
  public void killAll() {
    live.processes().stream()
        .filter(each -> each.name().startsWith(SWITCH) || each.name().equals(Servers.PROCESS))
        .forEach(RunningProcess::killWithChildren);
  }

  /** Kills them, and deletes their state. */
  public void erase() {
    Path directory = live.runDirectory();
    try {
      Files.deleteIfExists(RunFile.LAUNCH_OPTIONS.in(directory));
      killAll();
      Files.deleteIfExists(RunFile.PARTICIPANTS.in(directory));
      Files.deleteIfExists(RunFile.UNTAPPED.in(directory));
      Files.deleteIfExists(RunFile.FAILURE.in(directory));
      Files.deleteIfExists(RunFile.LIMITS.in(directory));
      for (RunFile kept :
          List.of(
              RunFile.SWITCHES,
              RunFile.PROCESS_FAULTS,
              RunFile.INPUTS,
              RunFile.HOSTS,
              RunFile.SERVERS)) {
        if (Files.exists(kept.in(directory))) {
          FileTrees.deleteExcept(kept.in(directory), List.of(kept.in(directory)));
        }
      }
    } catch (IOException e) {
      throw new TopologyException("cannot empty " + directory + ": " + e.getMessage(), e);
    }
  }

  /** Servers come before switches, which would take a missing one for a failed one. */
  public void startServers() {
    Servers.start(live, options);
  }

  public void startSwitch(String switchName) {
    startSwitches(List.of(switchName));
  }

  private void startSwitches(List<String> names) {
    Process process =
        live.startBesideSwitches(
            processName(names.getFirst()), ProcessCommands.switches(live, crowded, names, options));
    names.stream().skip(1).forEach(each -> live.adopt(processName(each), process.toHandle()));
  }

  /** True if these faults would kill or stop a process that serves other switches, too. */
  public boolean sharesProcessHitBy(FaultSchedule faults) {
    Map<String, Long> pids =
        live.processes().stream()
            .filter(each -> each.name().startsWith(SWITCH))
            .collect(Collectors.toMap(RunningProcess::name, RunningProcess::pid));
    return struckProcesses(live.fabric(), faults).stream()
        .map(each -> pids.get(processName(each)))
        .anyMatch(pid -> Collections.frequency(pids.values(), pid) > 1);
  }

  /** Returns the names of the switches whose processes the fault schedule may kill or pause. */
  public static Set<String> struckProcesses(Fabric fabric, FaultSchedule schedule) {
    return schedule.faults().stream()
        .map(TimedFault::fault)
        .filter(FabricProcesses::strikesProcess)
        .flatMap(each -> new RoleChoices(fabric, each).reach().stream())
        .map(Fault::target)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** A process plays a full disk itself. */
  private static boolean strikesProcess(Fault fault) {
    return (FaultEffect.STOPS_REPLICA.isOf(fault) || FaultEffect.LOSES_MEMORY.isOf(fault))
        && !(fault instanceof Fault.DiskFull);
  }

  public static String processName(String switchName) {
    return SWITCH + NodeNames.word(switchName);
  }

  public RunningProcess process(String switchName) {
    return live.processes().stream()
        .filter(each -> each.name().equals(processName(switchName)))
        .findFirst()
        .orElseThrow(() -> new TopologyException("no process runs behind " + switchName));
  }

  /** Sends SIGKILL and waits. Switches that share the process die with it. */
  public void kill(String switchName) {
    process(switchName).end(false);
  }

  public void signal(String switchName, String signal) {
    new Shell(live.runDirectory())
        .run("kill", "-" + signal, Long.toString(process(switchName).pid()));
  }

  @Override
  public Path runDirectory() {
    return live.runDirectory();
  }

  @Override
  public Fabric fabric() {
    return live.fabric();
  }

  @Override
  public <A extends Record> A send(String switchName, SwitchRequest request, Class<A> answerType) {
    Path socket = new SwitchFiles(live.runDirectory(), switchName).control();
    try (ControlSocket.Client client = ControlSocket.Client.connect(socket)) {
      return client.send(request, answerType, ANSWER_TIMEOUT);
    } catch (ControlSocket.Refusal e) {
      throw new TopologyException(socket + ": " + e.getMessage(), e);
    } catch (IOException e) {
      throw new TopologyException("no process answers at " + socket + ": " + e.getMessage(), e);
    }
  }

  /** The hosts of a service, as far as their switches answer. */
  public static List<HostStatus> hosts(Collection<ProcessStatus> statuses, int serviceIndex) {
    return statuses.stream().flatMap(each -> each.instance(serviceIndex).hosts().stream()).toList();
  }
}
