package io.quorate.fabric.plan;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.Link;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The clients' switches that send requests straight to the leader, which claims them as it claims
 * its members. An edge behind a single member is not among them, since it has no shorter way.
 */
public final class SteeringEdges {
  private SteeringEdges() {}

  /** {@code fabric} is as one service sees it. */
  public static List<String> of(Fabric fabric) {
    if (fabric.countsOnlyLinks()) {
      return List.of();
    }
    Map<String, List<String>> neighbours = new LinkedHashMap<>();
    for (Link link : fabric.switchLinks()) {
      neighbours.computeIfAbsent(link.a(), _ -> new ArrayList<>()).add(link.b());
      neighbours.computeIfAbsent(link.b(), _ -> new ArrayList<>()).add(link.a());
    }
    Participants first = Participants.initial(fabric.group());
    Map<String, Long> membersMet = new LinkedHashMap<>();
    List<String> edges =
        fabric.hosts().stream()
            .filter(host -> host.role() == Host.Role.CLIENT)
            .map(Host::attachedTo)
            .distinct()
            .toList();
    for (String edge : edges) {
      if (!membersMet.containsKey(edge)) {
        Set<String> met = met(edge, neighbours, first);
        long members = fabric.group().members().stream().filter(met::contains).count();
        // A frame meets the same members from every switch on its way.
        met.stream().filter(at -> !first.includes(at)).forEach(at -> membersMet.put(at, members));
      }
    }
    return edges.stream().filter(edge -> membersMet.getOrDefault(edge, 0L) > 1).toList();
  }

  /** The switches that a frame from the edge can meet without passing a participant. */
  private static Set<String> met(
      String edge, Map<String, List<String>> neighbours, Participants first) {
    Set<String> met = new LinkedHashSet<>(List.of(edge));
    ArrayDeque<String> open = new ArrayDeque<>(met);
    while (!open.isEmpty()) {
      String at = open.remove();
      if (!first.includes(at)) {
        neighbours.getOrDefault(at, List.of()).stream().filter(met::add).forEach(open::add);
      }
    }
    return met;
  }
}
