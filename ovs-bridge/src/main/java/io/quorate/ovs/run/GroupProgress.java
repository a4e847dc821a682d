package io.quorate.ovs.run;

import io.quorate.base.json.JsonObject;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.Service;
import io.quorate.fabric.Switch;
import io.quorate.ovs.launch.FabricProcesses;
import io.quorate.ovs.topology.Deployment;
import io.quorate.ovs.topology.TopologyException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Asks the switch processes of a running fabric how far its groups have got. */
final class GroupProgress {
  private final Deployment live;
  private final FabricProcesses processes;
  private final LiveOperators operators;

  GroupProgress(Deployment live, FabricProcesses processes, LiveOperators operators) {
    this.live = live;
    this.processes = processes;
    this.operators = operators;
  }

  /** Ignores nodes outside the configuration, which receive nothing. */
  boolean haveCaughtUp() {
    try {
      List<JsonObject> all = statuses();
      for (int serviceIndex = 0; serviceIndex < live.fabric().services().size(); serviceIndex++) {
        int at = serviceIndex;
        List<JsonObject> members =
            all.stream()
                .map(each -> each.objects("instances").get(at))
                .filter(instance -> operators.isMember(at, (int) instance.number("node")))
                .toList();
        boolean same =
            members.stream().map(instance -> instance.number("next-slot")).distinct().count() == 1
                && members.stream()
                        .map(instance -> instance.number("state-digest"))
                        .distinct()
                        .count()
                    == 1
                && members.stream().noneMatch(instance -> instance.flag("waiting"));
        if (!same) {
          return false;
        }
      }
      return true;
    } catch (TopologyException silent) {
      return false;
    }
  }

  /** True if all members of the first group have delivered the slots below {@code slot}. */
  boolean haveReached(long slot) {
    List<JsonObject> all = answering();
    return all.size() == live.fabric().switches().size()
        && all.stream()
            .map(each -> each.objects("instances").getFirst())
            .filter(instance -> operators.isMember(0, (int) instance.number("node")))
            .allMatch(instance -> instance.number("next-slot") >= slot);
  }

  /** The highest next slot of each group. */
  Map<Integer, Long> nextSlots() {
    Map<Integer, Long> next = new TreeMap<>();
    for (JsonObject status : answering()) {
      for (JsonObject instance : status.objects("instances")) {
        int group = live.fabric().perService().get((int) instance.number("place")).group().id();
        next.merge(group, instance.number("next-slot"), Math::max);
      }
    }
    return next;
  }

  /** The next slot of every member. */
  String positions() {
    StringJoiner text = new StringJoiner(", ");
    for (Switch each : live.fabric().switches()) {
      try {
        for (JsonObject member : processes.status(each.name()).objects("instances")) {
          if (member.number("node") > 0) {
            String leads = member.flag("leads") ? " (leads)" : "";
            text.add(each.name() + " " + member.number("next-slot") + leads);
          }
        }
      } catch (TopologyException silent) {
        text.add(each.name() + " does not answer");
      }
    }
    return text.toString();
  }

  /** True if a service's hosts were all given up, so that it never answers again. */
  boolean isNobodyLeft() {
    return IntStream.range(0, live.fabric().services().size())
        .filter(serviceIndex -> !serviceHosts(serviceIndex).isEmpty())
        .anyMatch(serviceIndex -> givenUp(serviceIndex).containsAll(serviceHosts(serviceIndex)));
  }

  /** None where the service runs inside the switches. */
  List<String> serviceHosts(int serviceIndex) {
    Fabric serviceFabric = live.fabric().perService().get(serviceIndex);
    return serviceFabric.service().delivery() == Service.Delivery.PACKETS
        ? serviceFabric.hosts().stream().filter(serviceFabric::serves).map(Host::name).toList()
        : List.of();
  }

  List<String> givenUp(int serviceIndex) {
    return answering().stream()
        .flatMap(
            status ->
                status.objects("instances").get(serviceIndex).texts("hosts-given-up").stream())
        .toList();
  }

  List<String> notServed(int serviceIndex) {
    return operators.hostsNotServed(serviceIndex);
  }

  private List<JsonObject> statuses() {
    return live.fabric().switches().stream().map(each -> processes.status(each.name())).toList();
  }

  private List<JsonObject> answering() {
    List<JsonObject> statuses = new ArrayList<>();
    for (Switch each : live.fabric().switches()) {
      try {
        statuses.add(processes.status(each.name()));
      } catch (TopologyException silent) {
        // Its group has not caught up then, which is reported.
      }
    }
    return statuses;
  }
}
