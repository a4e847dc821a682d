package io.quorate.fabric.plan;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Link;
import io.quorate.fabric.LinkPorts;
import io.quorate.fabric.Switch;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Shortest paths between switches over the links that are up. The shortest path is the one on which
 * a small frame takes the least time. Backup links are used only where there is no other path. Ties
 * go by names, so the order of a file's lists changes no path.
 *
 * <p>Beside the shortest path, a switch knows the neighbours it can hand a frame to at once when
 * its own port goes down: those from which the frame cannot come back (loop-free alternates, RFC
 * 5286 inequality 1). Paxos frames have no hop count, so a loop must never last.
 *
 * <p>The paths to a switch are searched when they are first needed. Thread-safe.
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
  private record Hop(int neighbour, long cost, Link link) {}

  /** All links between switches, which the routes for any links that are down share. */
  private static final class Graph {
    final Fabric fabric;
    final Map<String, Integer> indexes = new LinkedHashMap<>();

    /** By switch, in the order of the neighbours' names, and then of the links' names. */
    final Hop[][] hops;

    private @Nullable LinkPorts plugs;

    Graph(Fabric fabric) {
      this.fabric = fabric;
      List<List<Hop>> found = new ArrayList<>();
      for (Switch each : fabric.switches()) {
        indexes.put(each.name(), found.size());
        found.add(new ArrayList<>());
      }
      for (Link link : fabric.links()) {
        Integer a = indexes.get(link.a());
        Integer b = indexes.get(link.b());
        if (a != null && b != null) {
          long cost = cost(link, fabric.countsOnlyLinks());
          found.get(a).add(new Hop(b, cost, link));
          found.get(b).add(new Hop(a, cost, link));
        }
      }
      found.forEach(each -> each.sort(this::byNames));
      this.hops = found.stream().map(each -> each.toArray(Hop[]::new)).toArray(Hop[][]::new);
    }

    private int byNames(Hop one, Hop other) {
      return one.neighbour() == other.neighbour()
          ? one.link().name().compareTo(other.link().name())
          : name(one.neighbour()).compareTo(name(other.neighbour()));
    }

    private String name(int index) {
      return fabric.switches().get(index).name();
    }

    synchronized int port(Link link, String at) {
      if (plugs == null) {
        plugs = new LinkPorts(fabric);
      }
      return plugs.port(link, at);
    }
  }

  private final Graph graph;
  private final Set<String> linksDown;

  /** Those of the graph that are up. */
  private final Hop[][] hops;

  /** By switch, the costs to all others, which are also those from them; null until needed. */
  private final long[] @Nullable [] costs;

  private @Nullable Routes lastDerived;

  /**
   * @param fabric the description
   * @param isUp tells whether a link can be used
   */
  public Routes(Fabric fabric, Predicate<Link> isUp) {
    this(new Graph(fabric), fabric.links().stream().filter(isUp.negate()).map(Link::name).toList());
  }

  private Routes(Graph graph, Collection<String> down) {
    this.graph = graph;
    this.linksDown = Collections.unmodifiableSet(new LinkedHashSet<>(down));
    this.hops =
        down.isEmpty() ? graph.hops : Stream.of(graph.hops).map(this::up).toArray(Hop[][]::new);
    this.costs = new long[hops.length][];
  }

  private Hop[] up(Hop[] all) {
    return Stream.of(all).filter(hop -> !linksDown.contains(hop.link().name())).toArray(Hop[]::new);
  }

  /**
   * The routes of the same fabric while just these links are down. Callers that ask for the same
   * links in a row share one answer, and its searches.
   */
  public synchronized Routes withLinksDown(Set<String> down) {
    if (down.equals(linksDown)) {
      return this;
    }
    Routes derived = lastDerived;
    if (derived == null || !derived.linksDown.equals(down)) {
      derived = new Routes(graph, down);
      lastDerived = derived;
    }
    return derived;
  }

  /** In nanoseconds, and never 0, so that no path has a loop. */
  private static long cost(Link link, boolean countsOnlyLinks) {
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

  private synchronized long[] costs(int of) {
    long[] known = costs[of];
    if (known == null) {
      known = search(of);
      costs[of] = known;
    }
    return known;
  }

  private long[] search(int source) {
    long[] d = new long[hops.length];
    Arrays.fill(d, UNREACHABLE);
    d[source] = 0;
    int[] ring = new int[hops.length];
    boolean[] isQueued = new boolean[hops.length];
    ring[0] = source;
    for (int head = 0, queued = 1; queued > 0; head = (head + 1) % ring.length, queued--) {
      int at = ring[head];
      for (Hop hop : hops[at]) {
        int next = hop.neighbour();
        if (d[at] + hop.cost() < d[next]) {
          d[next] = d[at] + hop.cost();
          if (!isQueued[next]) {
            isQueued[next] = true;
            ring[(head + queued++) % ring.length] = next;
          }
        }
      }
      isQueued[at] = false;
    }
    return d;
  }

  /** The links of the shortest path, in order; none if there is no path. */
  public Optional<List<Link>> path(String from, String to) {
    if (!reaches(from, to)) {
      return Optional.empty();
    }
    long[] toEnd = costs(index(to));
    List<Link> links = new ArrayList<>();
    for (int at = index(from); toEnd[at] > 0; ) {
      Hop next = firstHop(at, toEnd);
      links.add(next.link());
      at = next.neighbour();
    }
    return Optional.of(links);
  }

  private Hop firstHop(int at, long[] toEnd) {
    for (Hop hop : hops[at]) {
      if (hop.cost() + toEnd[hop.neighbour()] == toEnd[at]) {
        return hop;
      }
    }
    throw new AssertionError("a shortest path begins with a link");
  }

  /**
   * The links of the shortest path, where a backup link counts as 1,000; large if there is none.
   */
  public int distance(String from, String to) {
    return path(from, to)
        .map(links -> links.stream().mapToInt(link -> link.backup() ? LENGTH_OF_BACKUP : 1).sum())
        .orElse(LENGTH_OF_NO_PATH);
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
    return costs(index(to))[index(from)];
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
        : ways(index(from), index(to)).stream().map(hop -> graph.port(hop.link(), from)).toList();
  }

  private List<Hop> ways(int s, int d) {
    long[] toEnd = costs(d);
    List<Hop> candidates = new ArrayList<>();
    for (Hop hop : hops[s]) {
      int n = hop.neighbour();
      if (toEnd[n] <= toEnd[s] || toEnd[n] < costs(s)[n] + toEnd[s]) {
        candidates.add(hop);
      }
    }
    candidates.sort(Comparator.comparingLong(hop -> hop.cost() + toEnd[hop.neighbour()]));
    return candidates;
  }

  /** The names of the links that the paths avoid. */
  public Set<String> linksDown() {
    return linksDown;
  }

  /** The position of a switch in the fabric, from 0. */
  int index(String name) {
    Integer index = graph.indexes.get(name);
    if (index == null) {
      throw new IllegalArgumentException("no switch " + name + " in this fabric");
    }
    return index;
  }
}
