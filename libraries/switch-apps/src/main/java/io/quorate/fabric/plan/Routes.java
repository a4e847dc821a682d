package io.quorate.fabric.plan;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Link;
import io.quorate.fabric.LinkPorts;
import io.quorate.fabric.Switch;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Shortest paths between switches over the links that are up. The shortest path is the one on which
 * a small frame takes the least time. Backup links are used only where there is no other path. Ties
 * go by names, so the order of a file's lists changes no path.
 *
 * <p>Beside the shortest path, a switch knows the neighbours it can hand a frame to at once when
 * its own port goes down: those from which the frame cannot come back (loop-free alternates, RFC
 * 5286 inequality 1). Paxos frames have no hop count, so a loop must never last.
 */
public final class Routes {

  private static final int LENGTH_OF_BACKUP = 1000;
  private static final int LENGTH_OF_NO_PATH = 1 << 28;
  private static final long FRAME_BITS = 1000;

  /** Above any latency that a file may have. */
  private static final long LINK_NS_MAX = 1L << 36;

  private static final long BACKUP_NS = 1L << 48;
  private static final long UNREACHABLE = 1L << 61;

  /** One neighbour of a switch. */
  private record Hop(int port, int neighbour, long cost) {}

  private final Map<String, Integer> indexes = new LinkedHashMap<>();
  private final List<List<Hop>> hops = new ArrayList<>();
  private final long[][] costs;
  private final boolean countsOnlyLinks;

  /**
   * @param fabric the description
   * @param isUp tells whether a link can be used
   */
  public Routes(Fabric fabric, Predicate<Link> isUp) {
    countsOnlyLinks = fabric.countsOnlyLinks();
    for (Switch each : fabric.switches()) {
      indexes.put(each.name(), indexes.size());
    }
    LinkPorts plugs = new LinkPorts(fabric);
    Set<String> up =
        new LinkedHashSet<>(fabric.links().stream().filter(isUp).map(Link::name).toList());
    for (Switch each : fabric.switches()) {
      hops.add(neighbours(each, plugs, up));
    }
    costs = costs();
  }

  private List<Hop> neighbours(Switch of, LinkPorts plugs, Set<String> up) {
    List<Hop> found = new ArrayList<>();
    for (Switch.Port port : of.ports().stream().sorted(byNames(of, plugs)).toList()) {
      Integer neighbour = indexes.get(port.peer());
      Link link = plugs.link(of.name(), port.number());
      if (neighbour != null && link != null && up.contains(link.name())) {
        found.add(new Hop(port.number(), neighbour, cost(link)));
      }
    }
    return found;
  }

  private static Comparator<Switch.Port> byNames(Switch of, LinkPorts plugs) {
    return Comparator.comparing(Switch.Port::peer)
        .thenComparing(port ->
            Optional.ofNullable(plugs.link(of.name(), port.number())).map(Link::name).orElse(""));
  }

  /** In nanoseconds, and never 0, so that no path has a loop. */
  private long cost(Link link) {
    if (countsOnlyLinks) {
      return 1 + (link.backup() ? BACKUP_NS : 0);
    }
    long sendingNs =
        link.bitsPerSecond() == 0 || link.burstBytes() > 0
            ? 0
            : FRAME_BITS * 1_000_000_000 / link.bitsPerSecond();
    long crossingNs = Math.min(link.latency().meanNs(), LINK_NS_MAX);
    return 1 + sendingNs + crossingNs + (link.backup() ? BACKUP_NS : 0);
  }

  /** Fabrics have few links for each switch, so a search from each is cheap. */
  private long[][] costs() {
    long[][] all = new long[hops.size()][];
    Arrays.setAll(all, this::costsFrom);
    return all;
  }

  private long[] costsFrom(int source) {
    long[] d = new long[hops.size()];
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

  /**
   * The links of the shortest path, where a backup link counts as 1,000; large if there is none.
   */
  public int distance(String from, String to) {
    if (!reaches(from, to)) {
      return LENGTH_OF_NO_PATH;
    }
    int length = 0;
    for (int at = index(from); at != index(to); ) {
      Hop next = ways(at, index(to)).getFirst();
      length += next.cost() > BACKUP_NS ? LENGTH_OF_BACKUP : 1;
      at = next.neighbour();
    }
    return length;
  }

  /** True if {@code via} lies on a shortest path between two switches, or is one of them. */
  public boolean passes(String from, String via, String to) {
    return reaches(from, to) && cost(from, via) + cost(via, to) == cost(from, to);
  }

  /** The switch among some to which the path is shortest. */
  public String nearest(String from, List<String> among) {
    return Collections.min(
        among,
        Comparator.<String>comparingLong(to -> cost(from, to))
            .thenComparing(Comparator.naturalOrder()));
  }

  private long cost(String from, String to) {
    return costs[index(from)][index(to)];
  }

  public boolean reaches(String from, String to) {
    return cost(from, to) < UNREACHABLE;
  }

  /**
   * Ports that lead from one switch to another: the shortest path first, then loop-free alternates,
   * nearer ones first; empty if there is no path.
   */
  public List<Integer> ports(String from, String to) {
    return from.equals(to) || !reaches(from, to)
        ? List.of()
        : ways(index(from), index(to)).stream().map(Hop::port).toList();
  }

  private List<Hop> ways(int s, int d) {
    List<Hop> candidates = new ArrayList<>();
    for (Hop hop : hops.get(s)) {
      int n = hop.neighbour();
      boolean shortest = hop.cost() + costs[n][d] == costs[s][d];
      boolean loopFree = costs[n][d] < costs[n][s] + costs[s][d];
      if (shortest || loopFree) {
        candidates.add(hop);
      }
    }
    candidates.sort(Comparator.comparingLong(hop -> hop.cost() + costs[hop.neighbour()][d]));
    return candidates;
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
