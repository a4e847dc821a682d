package io.quorate.ovs.run;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.Service;
import io.quorate.fabric.Switch;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.fabric.report.Line;
import io.quorate.fabric.report.LostFrames;
import io.quorate.hosts.supervision.HostStatus;
import io.quorate.ovs.launch.FabricProcesses;
import io.quorate.ovs.launch.SwitchProcesses;
import io.quorate.ovs.switchprocess.FastPathStatus;
import io.quorate.ovs.switchprocess.InstanceStatus;
import io.quorate.ovs.switchprocess.ProcessStatus;
import io.quorate.ovs.switchprocess.SwitchFiles;
import io.quorate.ovs.topology.SlowWait;
import io.quorate.ovs.topology.UserFailure;
import io.quorate.ovs.topology.Wait;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Asks the switch processes of a running fabric how far its groups have got. */
public final class GroupProgress {
  private static final long LOOK_MS = 50;

  private final Fabric fabric;
  private final SwitchProcesses processes;
  private final LiveOperators operators;

  public GroupProgress(SwitchProcesses processes, LiveOperators operators) {
    this.fabric = processes.fabric();
    this.processes = processes;
    this.operators = operators;
  }

  /** Ignores nodes outside the configuration, which receive nothing. */
  boolean haveCaughtUp() {
    Collection<ProcessStatus> all = processes.answering().values();
    return all.size() == fabric.switches().size()
        && IntStream.range(0, fabric.services().size())
            .allMatch(serviceIndex -> agree(members(all, serviceIndex)));
  }

  private static boolean agree(List<InstanceStatus> members) {
    return members.stream().map(InstanceStatus::nextSlot).distinct().count() == 1
        && members.stream().map(InstanceStatus::stateDigest).distinct().count() == 1
        && members.stream().noneMatch(InstanceStatus::waiting);
  }

  /** True if all members of the first group have delivered the slots below {@code slot}. */
  boolean haveReached(long slot) {
    Collection<ProcessStatus> all = processes.answering().values();
    return all.size() == fabric.switches().size()
        && members(all, 0).stream().allMatch(each -> each.nextSlot() >= slot);
  }

  private List<InstanceStatus> members(Collection<ProcessStatus> all, int serviceIndex) {
    return all.stream()
        .map(each -> each.instance(serviceIndex))
        .filter(each -> operators.isMember(serviceIndex, each.node()) && decides(each))
        .toList();
  }

  /** A member of a user's protocol need not decide if it has no server. */
  private boolean decides(InstanceStatus member) {
    return fabric.ownProtocol() == null || member.nextSlot() > 0 || !member.hosts().isEmpty();
  }

  /** What the user's protocol or service has thrown, in any process. */
  Optional<String> failure() {
    Path directory = processes.runDirectory();
    Stream<Path> ofSwitches =
        fabric.switches().stream().map(each -> new SwitchFiles(directory, each.name()).own());
    return fabric.classes().isEmpty()
        ? Optional.empty()
        : Stream.concat(Stream.of(directory), ofSwitches)
            .flatMap(each -> new UserFailure(each).read().stream())
            .findFirst();
  }

  /** The highest next slot of each group. */
  public Map<Integer, Long> nextSlots() {
    Map<Integer, Long> next = new TreeMap<>();
    for (ProcessStatus status : processes.answering().values()) {
      for (InstanceStatus instance : status.instances()) {
        int group = fabric.perService().get(instance.serviceIndex()).group().id();
        next.merge(group, instance.nextSlot(), Math::max);
      }
    }
    return next;
  }

  /** The frames that the switches' processes have not read in time, since each was started. */
  public LostFrames lostFrames() {
    LostFrames lost = new LostFrames();
    processes
        .answering()
        .forEach((name, status) ->
            lost.add(LostFrames.Cause.SWITCH_QUEUE, name, status.framesDroppedByKernel()));
    return lost;
  }

  /** By switch, the messages that its members have repeated since their start. */
  Map<String, Long> repeated() {
    Map<String, Long> counts = new TreeMap<>();
    processes
        .answering()
        .forEach((name, status) ->
            status.instances().stream()
                .map(InstanceStatus::repeated)
                .filter(Objects::nonNull)
                .forEach(count -> counts.merge(name, count, Long::sum)));
    return counts;
  }

  String fastPath() {
    return FastPathStatus.of(processes.answering().values()).describe();
  }

  /** The next slot of every member. */
  String positions() {
    Map<String, ProcessStatus> statuses = processes.answering();
    StringJoiner text = new StringJoiner(", ");
    for (Switch each : fabric.switches()) {
      ProcessStatus status = statuses.get(each.name());
      if (status == null) {
        text.add(each.name() + " does not answer");
        continue;
      }
      for (InstanceStatus member : status.instances()) {
        if (member.node() > 0) {
          text.add(each.name() + " " + member.nextSlot() + (member.leads() ? " (leads)" : ""));
        }
      }
    }
    return text.toString();
  }

  /** True if a service's hosts were all given up, so that it never answers again. */
  boolean isNobodyLeft() {
    return IntStream.range(0, fabric.services().size())
        .filter(serviceIndex -> !serviceHosts(serviceIndex).isEmpty())
        .anyMatch(serviceIndex -> givenUp(serviceIndex).containsAll(serviceHosts(serviceIndex)));
  }

  /** None where the service runs inside the switches. */
  List<String> serviceHosts(int serviceIndex) {
    Fabric serviceFabric = fabric.perService().get(serviceIndex);
    return serviceFabric.service().delivery() == Service.Delivery.PACKETS
        ? serviceFabric.hosts().stream().filter(serviceFabric::serves).map(Host::name).toList()
        : List.of();
  }

  List<String> givenUp(int serviceIndex) {
    return processes.answering().values().stream()
        .flatMap(status -> status.instance(serviceIndex).hostsGivenUp().stream())
        .toList();
  }

  public List<HostStatus> hosts(int serviceIndex) {
    return FabricProcesses.hosts(processes.answering().values(), serviceIndex);
  }

  /** The served hosts of all services that do not count, or have not handled every packet. */
  List<HostStatus> laggingHosts() {
    return allHosts()
        .filter(each -> !each.hasAll() && each.state() != HostStatus.State.NOT_SERVED)
        .toList();
  }

  private Stream<HostStatus> allHosts() {
    Collection<ProcessStatus> all = processes.answering().values();
    return IntStream.range(0, fabric.services().size())
        .mapToObj(serviceIndex -> FabricProcesses.hosts(all, serviceIndex))
        .flatMap(List::stream);
  }

  /** See {@link HostVerdict#of}. */
  HostVerdict hostVerdict(int serviceIndex, List<TimedFault> faults, long originNs, long endNs) {
    return HostVerdict.of(
        fabric.perService().get(serviceIndex),
        hosts(serviceIndex),
        processes.notes(serviceIndex),
        faults,
        originNs,
        endNs);
  }

  /**
   * Waits at the end of a run for lagging hosts to process the packets ordered so far, as long as
   * some host makes progress. Returns a message about each host that is still behind.
   */
  List<String> awaitHosts(Duration patience) {
    try (var _ = SlowWait.of("the service hosts to catch up")) {
      return followHosts(patience);
    }
  }

  private List<String> followHosts(Duration patience) {
    HostCatchUp catchUp = new HostCatchUp(allHosts().toList());
    long progressNs = System.nanoTime();
    while (true) {
      List<HostStatus> lagging = laggingHosts();
      for (HostStatus each : lagging) {
        if (catchUp.advance(each)) {
          progressNs = System.nanoTime();
        }
      }
      boolean isFinal =
          lagging.stream()
              .map(HostStatus::state)
              .allMatch(
                  each -> each == HostStatus.State.GIVEN_UP || each == HostStatus.State.KEPT_OUT);
      if (isFinal || System.nanoTime() - progressNs > patience.toNanos()) {
        return lagging.stream()
            .filter(each -> !catchUp.servesNewPackets(each))
            .map(GroupProgress::describe)
            .toList();
      }
      Wait.sleep(LOOK_MS);
    }
  }

  private static String describe(HostStatus host) {
    return "%s is %s, %s behind%s"
        .formatted(
            host.name(),
            host.state().words(),
            Line.counted(host.behind(), "packet"),
            host.reason().isEmpty() ? "" : ": " + host.reason());
  }

  List<String> notServed(int serviceIndex) {
    return operators.hostsNotServed(serviceIndex);
  }
}
