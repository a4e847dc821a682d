package io.quorate.ovs.launch;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Switch;
import io.quorate.ovs.switchprocess.FastPathStatus;
import io.quorate.ovs.switchprocess.HostNotes;
import io.quorate.ovs.switchprocess.InstanceStatus;
import io.quorate.ovs.switchprocess.ProcessStatus;
import io.quorate.ovs.switchprocess.SwitchRequest;
import io.quorate.ovs.topology.TopologyException;
import io.quorate.ovs.topology.Wait;
import io.quorate.paxos.Durability;
import io.quorate.trunk.socket.ControlSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Asks the processes of all switches of a fabric, on whatever machine they are. */
public interface SwitchProcesses {
  Fabric fabric();

  /** That of this machine. */
  Path runDirectory();

  /** Throws {@link TopologyException} if the process does not answer, or refuses. */
  <A extends Record> A send(String switchName, SwitchRequest request, Class<A> answerType);

  /** Sends a request and ignores its answer. */
  default void tell(String switchName, SwitchRequest request) {
    var _ = send(switchName, request, ControlSocket.Done.class);
  }

  default ProcessStatus status(String switchName) {
    return send(switchName, new SwitchRequest.Status(), ProcessStatus.class);
  }

  /** The status of each process that answers, by switch name, in the fabric's order. */
  default Map<String, ProcessStatus> answering() {
    return answering(fabric().switches());
  }

  default Map<String, ProcessStatus> answering(List<Switch> switches) {
    Map<String, ProcessStatus> statuses = new LinkedHashMap<>();
    for (Switch each : switches) {
      try {
        statuses.put(each.name(), status(each.name()));
      } catch (TopologyException silent) {
        // The caller sees that it is missing.
      }
    }
    return statuses;
  }

  /** What the switches whose processes answer have noted about a service's hosts. */
  default HostNotes notes(int serviceIndex) {
    return answering().keySet().stream()
        .map(each -> send(each, new SwitchRequest.Notes(serviceIndex), HostNotes.class))
        .reduce(HostNotes.NONE, HostNotes::plus);
  }

  /**
   * One line for each switch, then for each host that is or was out of step, for losses, for the
   * packet logs, and for the fast path.
   */
  default List<String> describe() {
    Map<String, ProcessStatus> statuses = answering();
    List<String> lines = new ArrayList<>(describeSwitches(statuses));
    for (int serviceIndex = 0; serviceIndex < fabric().services().size(); serviceIndex++) {
      PacketLogs logs = PacketLogs.of(statuses, serviceIndex);
      HostNotes notes =
          logs.halt().isPresent() ? notes(serviceIndex).withoutFatal() : notes(serviceIndex);
      lines.addAll(notes.describe(FabricProcesses.hosts(statuses.values(), serviceIndex)));
      notes.describeLosses().forEach(each -> lines.add("dropped: " + each));
      lines.addAll(logs.describe());
      if (fabric().services().get(serviceIndex).group().durability() == Durability.DURABLE) {
        lines.addAll(logs.lostMembers());
      }
    }
    if (statuses.values().stream()
        .flatMap(each -> each.instances().stream())
        .anyMatch(each -> each.unrecorded() > 0)) {
      lines.add("recording: has ended; the switches' logs say why");
    }
    lines.add("fast path: " + FastPathStatus.of(statuses.values()).describe());
    return lines;
  }

  private static String describe(@Nullable ProcessStatus status) {
    return status == null
        ? "its process does not answer"
        : status.instances().stream()
            .map(InstanceStatus::describe)
            .collect(Collectors.joining(" "));
  }

  private List<String> describeSwitches(Map<String, ProcessStatus> statuses) {
    return fabric().switches().stream()
        .map(each -> each.name() + ": " + describe(statuses.get(each.name())))
        .toList();
  }

  /** Waits until {@link #isLed}, or throws with the state of each switch. */
  default void awaitLeaders() {
    if (!Wait.atMost(Duration.ofSeconds(30), "a leader", this::isLed)) {
      Map<String, ProcessStatus> statuses = answering();
      List<String> states = new ArrayList<>(describeSwitches(statuses));
      statuses.forEach((name, status) -> {
        if (!status.flowsPointed()) {
          states.add("the flows of " + name + " are not up to date");
        }
      });
      throw new TopologyException(
          "no leader has been elected (%s); see the logs in the run directory"
              .formatted(String.join("; ", states)));
    }
  }

  /** True if every group has a leader that all members trust and all switches' flows point to. */
  default boolean isLed() {
    Collection<ProcessStatus> all = answering().values();
    return all.size() == fabric().switches().size()
        && all.stream().allMatch(ProcessStatus::flowsPointed)
        && IntStream.range(0, fabric().services().size())
            .allMatch(serviceIndex ->
                isLed(all.stream().map(each -> each.instance(serviceIndex)).toList()));
  }

  /** A leader that is handing over does not count. A user's protocol may have several leaders. */
  private boolean isLed(List<InstanceStatus> instances) {
    if (fabric().ownProtocol() != null) {
      return instances.stream().allMatch(each -> each.node() == 0 || each.trusts() > 0);
    }
    InstanceStatus leader =
        instances.stream()
            .filter(each -> each.leads() && !each.handsOver())
            .findFirst()
            .orElse(null);
    return leader != null
        && instances.stream()
            .filter(each -> leader.inForce().isMember(each.node()))
            .allMatch(each -> each.trusts() == leader.node());
  }
}
