package io.quorate.fabric.apps;

import io.quorate.fabric.switchapp.FabricView;
import io.quorate.fabric.switchapp.Port;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The links between switches over which one VLAN is forwarded, by Kruskal's algorithm. Parallel
 * links count as one.
 *
 * <p>Links that have been up longer come first, so a link that returns displaces no other (except a
 * backup link).
 */
record SpanningTree(int vlan, SortedSet<String> ends) {

  static SpanningTree of(FabricView now, int vlan) {
    return now.shared(SpanningTree::compute, vlan);
  }

  private static SpanningTree compute(FabricView now, int vlan) {
    Map<String, String> parents = new LinkedHashMap<>();
    SortedSet<String> ends = new TreeSet<>();
    for (Cabling.Trunk trunk :
        Cabling.liveTrunks(now).stream()
            .sorted(Comparator.comparing(Cabling.Trunk::backup))
            .toList()) {
      Port a = now.port(trunk.a());
      Port b = now.port(trunk.b());
      String rootA = root(parents, a.switchName());
      String rootB = root(parents, b.switchName());
      if (!rootA.equals(rootB) && trunk.carries(now, vlan)) {
        parents.put(rootB, rootA);
        Stream.of(a, b)
            .flatMap(end -> Cabling.aggregate(now, end).stream())
            .forEach(port -> ends.add(Cabling.name(port)));
      }
    }
    return new SpanningTree(vlan, ends);
  }

  /** A host's port counts even while it is down, so that it returns without the controller. */
  boolean forwards(Port port) {
    return port.edge() ? port.carries(vlan) : ends.contains(Cabling.name(port));
  }

  private static String root(Map<String, String> parents, String node) {
    String parent = parents.get(node);
    return parent == null ? node : root(parents, parent);
  }
}
