package io.quorate.fabric.plan;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Link;
import io.quorate.fabric.LinkPorts;
import io.quorate.fabric.Switch;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Shortest paths between switches over the links that are up. Backup links cost so much that they
 * are used only where there is no other path.
 *
 * <p>Beside the shortest path, a switch knows the neighbours it can hand a frame to at once when
 * its own port goes down: those from which the frame cannot come back (loop-free alternates, RFC
 * 5286 inequality 1). Paxos frames have no hop count, so a loop must never last.
 */
public final class Routes {

  private static final int COST_NORMAL = 1;
  private static final int COST_BACKUP = 1000;
  private static final int UNREACHABLE = 1 << 28;

  /** One neighbour of a switch. */
  private record Hop(int port, int neighbour, int cost) {}

  private final Map<String, Integer> indexes = new LinkedHashMap<>();
  private final List<List<Hop>> hops = new ArrayList<>();
  private final int[][] distances;

  /**
   * @param fabric the description
   * @param isUp tells whether a link can be used
   */
  public Routes(Fabric fabric, Predicate<Link> isUp) {
    for (Switch each : fabric.switches()) {
      indexes.put(each.name(), indexes.size());
    }
    LinkPorts plugs = new LinkPorts(fabric);
    Set<String> up =
        new LinkedHashSet<>(fabric.links().stream().filter(isUp).map(Link::name).toList());
    for (Switch each : fabric.switches()) {
      hops.add(neighbours(each, plugs, up));
    }
    distances = distances();
  }

  private List<Hop> neighbours(Switch of, LinkPorts plugs, Set<String> up) {
    List<Hop> found = new ArrayList<>();
    for (Switch.Port port : of.ports()) {
      Integer neighbour = indexes.get(port.peer());
      Link link = plugs.link(of.name(), port.number());
      if (neighbour != null && link != null && up.contains(link.name())) {
        found.add(new Hop(port.number(), neighbour, cost(link)));
      }
    }
    return found;
  }

  private static int cost(Link link) {
    return link.backup() ? COST_BACKUP : COST_NORMAL;
  }

  /** Fabrics have few links for each switch, so a search from each is cheap. */
  private int[][] distances() {
    int[][] all = new int[hops.size()][];
    Arrays.setAll(all, this::distancesFrom);
    return all;
  }

  private int[] distancesFrom(int source) {
    int[] d = new int[hops.size()];
    Arrays.fill(d, UNREACHABLE);
    d[source] = 0;
    ArrayDeque<Integer> nearer = new ArrayDeque<>(List.of(source));
    while (!nearer.isEmpty()) {
      int at = nearer.remove();
      for (Hop hop : hops.get(at)) {
        if (d[at] + hop.cost() < d[hop.neighbour()]) {
          d[hop.neighbour()] = d[at] + hop.cost();
          nearer.add(hop.neighbour());
        }
      }
    }
    return d;
  }

  /** Length of the path; large when there is none. */
  public int distance(String from, String to) {
    return distances[index(from)][index(to)];
  }

  public boolean reaches(String from, String to) {
    return distance(from, to) < UNREACHABLE;
  }

  /**
   * Ports that lead from one switch to another: the shortest path first, then loop-free alternates,
   * nearer ones first; empty if there is no path.
   */
  public List<Integer> ports(String from, String to) {
    int s = index(from);
    int d = index(to);
    if (s == d || !reaches(from, to)) {
      return List.of();
    }
    List<Hop> candidates = new ArrayList<>();
    for (Hop hop : hops.get(s)) {
      int n = hop.neighbour();
      boolean shortest = hop.cost() + distances[n][d] == distances[s][d];
      boolean loopFree = distances[n][d] < distances[n][s] + distances[s][d];
      if (shortest || loopFree) {
        candidates.add(hop);
      }
    }
    candidates.sort(
        Comparator.<Hop>comparingInt(hop -> hop.cost() + distances[hop.neighbour()][d])
            .thenComparingInt(Hop::port));
    return candidates.stream().map(Hop::port).toList();
  }

  /** Equal for routes of one fabric over the same links. */
  List<?> hops() {
    return hops;
  }

  private int index(String name) {
    Integer index = indexes.get(name);
    if (index == null) {
      throw new IllegalArgumentException("no switch " + name + " in this fabric");
    }
    return index;
  }
}
