package io.quorate.ovs.launch;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Switch;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.report.Line;
import io.quorate.ovs.mininet.AttachListener;
import io.quorate.ovs.mininet.AttachOptions;
import io.quorate.ovs.mininet.AttachedFabric;
import io.quorate.ovs.server.PortSockets;
import io.quorate.ovs.server.ServicePort;
import io.quorate.ovs.switchprocess.LaunchOptions;
import io.quorate.ovs.switchprocess.ProcessStatus;
import io.quorate.ovs.switchprocess.SwitchRequest;
import io.quorate.ovs.topology.RunningProcess;
import io.quorate.ovs.topology.TopologyException;
import io.quorate.ovs.topology.Wait;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * Runs replicas beside existing switches until closed, then restores the switches. Only {@link
 * #close} is thread-safe.
 */
public final class Attachment implements AutoCloseable {

  private final AttachedFabric attached;
  private final LaunchOptions options;
  private final FabricProcesses processes;
  private final AttachListener listener;

  private Attachment(
      AttachedFabric attached,
      LaunchOptions options,
      FaultSchedule faults,
      AttachListener listener) {
    this.listener = listener;
    this.attached = attached;
    this.options = options;
    this.processes = FabricProcesses.separate(attached, options, faults);
  }

  /**
   * Finds the switches and adds Quorate's ports to them; nothing runs yet.
   *
   * @param faults gives the schedule to be played on a fabric, or throws if it does not fit
   */
  public static Attachment begin(
      AttachOptions options,
      LaunchOptions processes,
      Function<Fabric, FaultSchedule> faults,
      AttachListener listener) {
    AttachedFabric attached =
        AttachedFabric.up(
            options,
            !processes.hosts().ownServers(),
            !processes.hosts().isDeterministic(),
            faults,
            listener);
    return new Attachment(attached, processes, faults.apply(attached.fabric()), listener);
  }

  /**
   * Starts the servers, unless they are the user's, and the replicas; waits for a leader and all
   * flows.
   */
  public void start() {
    new MachineLimits(attached, options.hosts())
        .requireRoom(attached.runDirectory(), listener::tell);
    if (!options.hosts().ownServers()) {
      requireFreePorts();
    }
    processes.startServers();
    processes.startNewSwitches();
    Wait.until("no leader has been elected", this::isLed);
    transferLeadershipTo(attached.fabric().group().leader());
    Wait.until("no leader has been elected after the hand-over", this::isLed);
    Servers.awaitStarted(attached, options, processes);
    options.write(attached.runDirectory());
  }

  private void requireFreePorts() {
    List<String> taken = serviceHosts(true);
    if (!taken.isEmpty()) {
      throw new TopologyException(
          "%s has a server on UDP port %s already; add --own-servers, or stop it"
              .formatted(taken.getFirst(), fabric().service().udpPort()));
    }
  }

  /** The service hosts on which a server listens, or those on which none does. */
  public List<String> serviceHosts(boolean listening) {
    return ServicePort.of(fabric()).stream()
        .filter(each -> isBound(each) == listening)
        .map(each -> each.host().name())
        .toList();
  }

  private boolean isBound(ServicePort port) {
    try (PortSockets sockets = PortSockets.open(attached, port)) {
      return sockets.isBound();
    }
  }

  /** The member that started first may have won the election. */
  private void transferLeadershipTo(String named) {
    for (Switch each : attached.fabric().switches()) {
      try {
        boolean leads = processes.status(each.name()).instance(0).leads();
        if (leads && !each.name().equals(named)) {
          processes.tell(each.name(), new SwitchRequest.HandOver(named));
        }
      } catch (TopologyException gone) {
        // Then somebody else will lead, as after any crash.
      }
    }
  }

  private boolean isLed() {
    return isRunning() && processes.isLed();
  }

  private boolean isRunning() {
    String said = attached.exitMessage();
    if (!said.isEmpty()) {
      throw new TopologyException("the replicas failed to start: " + said);
    }
    return true;
  }

  public AttachedFabric attached() {
    return attached;
  }

  public FabricProcesses processes() {
    return processes;
  }

  public Fabric fabric() {
    return attached.fabric();
  }

  public List<String> hostsWithOffloadDisabled() {
    return attached.hostsWithOffloadDisabled();
  }

  public boolean isPresent() {
    return attached.isPresent();
  }

  /**
   * Restarts dead processes, except those of {@code spared}, and returns the names of their
   * switches.
   */
  public List<String> revive(Set<String> spared) {
    List<String> running = attached.processes().stream().map(RunningProcess::name).toList();
    List<String> dead =
        attached.fabric().switches().stream()
            .map(Switch::name)
            .filter(each -> !spared.contains(each))
            .filter(each -> !running.contains(FabricProcesses.processName(each)))
            .toList();
    processes.startAsBefore(dead);
    return dead;
  }

  /** One line with the leader, the ordered slots and the number of flow repairs. */
  public String status() {
    Map<String, ProcessStatus> statuses = processes.answering();
    String leader = "nobody";
    long slots = 0;
    long repairs = 0;
    for (ProcessStatus each : statuses.values()) {
      leader = each.instance(0).leads() ? each.switchName() : leader;
      slots = Math.max(slots, each.instance(0).nextSlot());
      repairs += each.flowRepairs();
    }
    List<String> silent =
        fabric().switches().stream()
            .map(Switch::name)
            .filter(each -> !statuses.containsKey(each))
            .toList();
    return "%s leads, %s ordered, flows changed %s%s"
        .formatted(
            leader,
            Line.counted(slots, "slot"),
            Line.counted(repairs, "time"),
            silent.isEmpty() ? "" : ", no answer from " + String.join(", ", silent));
  }

  @Override
  public void close() {
    attached.down();
  }

  /** Removes the leftovers of a killed attachment. */
  public static boolean clean(Path runDirectory) {
    return AttachedFabric.down(runDirectory);
  }
}
