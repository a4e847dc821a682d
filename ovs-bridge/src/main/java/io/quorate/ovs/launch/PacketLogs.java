package io.quorate.ovs.launch;

import io.quorate.base.unit.SizeUnits;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.report.Line;
import io.quorate.hosts.LogStatus;
import io.quorate.hosts.supervision.HostStatus;
import io.quorate.hosts.supervision.RestartStatus;
import io.quorate.ovs.switchprocess.InstanceStatus;
import io.quorate.ovs.switchprocess.ProcessStatus;
import io.quorate.ovs.topology.TopologyException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What the members of one service say about their packet logs and their disks.
 *
 * @param members those that answer, by the name of their switch
 */
public record PacketLogs(Map<String, InstanceStatus> members) {
  private static final long SECOND_NS = 1_000_000_000;

  static PacketLogs of(Map<String, ProcessStatus> statuses, int serviceIndex) {
    Map<String, InstanceStatus> members = new LinkedHashMap<>();
    statuses.forEach((name, status) -> members.put(name, status.instance(serviceIndex)));
    members.values().removeIf(each -> each.node() == 0);
    return new PacketLogs(members);
  }

  public static List<PacketLogs> ofAllServices(SwitchProcesses processes) {
    Map<String, ProcessStatus> statuses = processes.answering();
    return IntStream.range(0, processes.fabric().services().size())
        .mapToObj(each -> of(statuses, each))
        .toList();
  }

  /** Throws if a stop would lose data that only the running servers have. */
  public static void requireReplay(SwitchProcesses processes) {
    if (ofAllServices(processes).stream().anyMatch(PacketLogs::areServersTheOnlyCopy)) {
      throw new TopologyException(
          "no member of %s can replay its log, so the data would end with the servers; take the data out through a client, and only then delete it with `quorate live down NAME --delete-data`"
              .formatted(processes.fabric().name()));
    }
  }

  private List<LogStatus> logs() {
    return members.values().stream()
        .map(InstanceStatus::packetLog)
        .filter(Objects::nonNull)
        .toList();
  }

  private long most(ToLongFunction<LogStatus> figure) {
    return logs().stream().mapToLong(figure).max().orElse(0);
  }

  public Stream<HostStatus> hosts() {
    return members.values().stream().flatMap(each -> each.hosts().stream());
  }

  /**
   * The status of the service hosts, except those at members whose Paxos log is lost or damaged.
   */
  public Stream<HostStatus> hostsOfSoundMembers() {
    return members.values().stream()
        .filter(each -> !each.lacksLog())
        .flatMap(each -> each.hosts().stream());
  }

  public boolean hasLeader() {
    return members.values().stream().anyMatch(InstanceStatus::leads);
  }

  public boolean isRestarting() {
    return restarting().isPresent();
  }

  /**
   * If a restart of the servers is under way, returns the name of the member that reports it. Only
   * the member with the longest log is believed, because a lagging member may report an old
   * restart.
   */
  public Optional<String> restarting() {
    return members.entrySet().stream()
        .max(Comparator.comparingLong(each -> each.getValue().nextSlot()))
        .filter(each ->
            Stream.ofNullable(each.getValue().packetLog()).anyMatch(LogStatus::isRestarting))
        .map(Map.Entry::getKey);
  }

  /**
   * True if this service can answer clients: enough hosts are in step and no restart of the servers
   * is under way, or the service runs inside the switches and needs no hosts.
   */
  public boolean canAnswer(Fabric service) {
    long inStep =
        hostsOfSoundMembers().filter(each -> each.state() == HostStatus.State.IN_STEP).count();
    return hosts().findAny().isEmpty() || (!isRestarting() && inStep >= service.hostsNeeded());
  }

  /**
   * Returns a message for the operator about each member that cannot vote because its Paxos log is
   * lost or damaged.
   */
  public List<String> lostMembers() {
    return members.entrySet().stream()
        .filter(each -> each.getValue().lacksLog())
        .map(each ->
            each.getKey()
                + " has lost its log, and does not vote; `quorate live replace` brings it back")
        .toList();
  }

  /**
   * The first error message, if all new servers have failed to start from the saved files;
   * otherwise empty.
   */
  public Optional<String> failedStart() {
    List<String> failures =
        members.values().stream()
            .filter(each -> !each.lacksLog() && !each.hosts().isEmpty())
            .map(InstanceStatus::packetLog)
            .map(log -> log == null ? null : log.restart())
            .map(each ->
                each != null && each.stage() == RestartStatus.Stage.STARTING ? each.failure() : "")
            .toList();
    return failures.stream().findFirst().filter(_ -> !failures.contains(""));
  }

  /** A member without hosts, or one that has not caught up, may have an empty log. */
  private boolean cannotReplay() {
    return most(LogStatus::bytes) > 0 && !isRestarting() && !hasReplay();
  }

  private boolean hasReplay() {
    return logs().stream()
        .anyMatch(each -> each.canReplay() && each.bytes() + each.stateBytes() > 0);
  }

  /** True if a server has data that no member could bring back. */
  public boolean areServersTheOnlyCopy() {
    return cannotReplay()
        && hosts()
            .anyMatch(each -> each.packets() > 0 || each.state() == HostStatus.State.KEPT_OUT);
  }

  /**
   * True if the service's data would survive without the members in the argument, because another
   * member can replay its packet log or has a server that is in step.
   */
  public boolean hasCopyOutside(PacketLogs these) {
    Map<String, InstanceStatus> rest = new LinkedHashMap<>(members);
    rest.keySet().removeAll(these.members.keySet());
    PacketLogs others = new PacketLogs(rest);
    return others.hasReplay()
        || others.hostsOfSoundMembers().anyMatch(each -> each.state() == HostStatus.State.IN_STEP);
  }

  public long skipped() {
    return most(LogStatus::skipped);
  }

  /** The request at which servers fail now, with advice. */
  public Optional<String> halt() {
    return logs().stream().map(LogStatus::halt).filter(each -> !each.isEmpty()).findFirst();
  }

  /** One line for each thing that needs the operator. */
  public List<String> obstacles() {
    List<String> lines = new ArrayList<>();
    List<String> full =
        members.entrySet().stream()
            .filter(each -> each.getValue().lacksRoom())
            .map(Map.Entry::getKey)
            .toList();
    if (!full.isEmpty()) {
      lines.add(
          "disk full: requests at %s wait until the disk has room; no data is lost"
              .formatted(String.join(", ", full)));
    }
    if (cannotReplay()) {
      lines.add(
          "no replay: no log reaches back to the first request or to a usable saved state, so a server that ends cannot come back (docs/run/live.md#a-fabric-on-disk)");
    }
    failedStart()
        .ifPresent(each ->
            lines.add(
                "no new server starts: "
                    + each
                    + ". The data is safe. Remove the cause, and run `quorate live restart`; a server of an earlier release may need --revision 2 or 3. Or go back with `quorate live restart --cancel`"));
    halt().ifPresent(each -> lines.add("halted: " + each));
    return lines;
  }

  /** The figures are the largest of any member. */
  List<String> describe() {
    List<String> lines = new ArrayList<>();
    if (!logs().isEmpty()) {
      long stateBytes = most(LogStatus::stateBytes);
      lines.add(
          "packet log: "
              + SizeUnits.format(most(LogStatus::bytes))
              + (stateBytes == 0 ? "" : ", saved states: " + SizeUnits.format(stateBytes))
              + (cannotReplay() ? "" : "; " + describeReplay())
              + (skipped() == 0 ? "" : "; " + Line.counted(skipped(), "request") + " skipped"));
    }
    logs().stream()
        .map(LogStatus::unchecked)
        .filter(Objects::nonNull)
        .flatMap(List::stream)
        .forEach(each -> lines.add("unchecked: " + each));
    if (isRestarting()) {
      lines.add("restarting: requests wait until a server has started from the saved files");
    }
    logs().stream()
        .map(LogStatus::wrongClock)
        .filter(each -> !each.isEmpty())
        .findFirst()
        .ifPresent(each -> lines.add("wrong time: " + each));
    lines.addAll(obstacles());
    return lines;
  }

  private String describeReplay() {
    long replayNs = most(LogStatus::replayNs);
    return "a replay takes "
        + Line.counted(most(LogStatus::replaySteps), "step")
        + (replayNs == 0 ? "" : ", about " + Math.ceilDiv(replayNs, SECOND_NS) + " s");
  }
}
