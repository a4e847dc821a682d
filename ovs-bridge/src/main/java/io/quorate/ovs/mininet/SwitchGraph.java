package io.quorate.ovs.mininet;

import io.quorate.ovs.mininet.Mininet.Trunk;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Which switches a set of links joins. */
public final class SwitchGraph {

  private final Map<String, Set<String>> neighbours = new HashMap<>();
  private final Map<String, List<String>> components = new HashMap<>();

  /** Each link is the names of its two ends. */
  public SwitchGraph(List<List<String>> links) {
    for (List<String> ends : links) {
      ends.forEach(
          each -> neighbours.computeIfAbsent(each, _ -> new LinkedHashSet<>()).addAll(ends));
    }
    neighbours.forEach((name, others) -> others.remove(name));
  }

  static SwitchGraph of(Collection<Trunk> trunks) {
    return new SwitchGraph(trunks.stream().map(Trunk::switches).toList());
  }

  /** All switches that links lead to from this one, itself included, by name. */
  List<String> joinedTo(String start) {
    List<String> known = components.get(start);
    if (known != null) {
      return known;
    }
    Set<String> reached = new LinkedHashSet<>(List.of(start));
    for (List<String> last = List.of(start); !last.isEmpty(); ) {
      last = last.stream().flatMap(each -> neighbours(each).stream()).filter(reached::add).toList();
    }
    List<String> component = reached.stream().sorted(Mininet.BY_NAME).toList();
    component.forEach(each -> components.put(each, component));
    return component;
  }

  /** The needed switches and those that a path between them may cross: no dead ends. */
  List<String> between(Collection<String> needed) {
    Set<String> kept = new TreeSet<>(Mininet.BY_NAME);
    needed.forEach(each -> kept.addAll(joinedTo(each)));
    boolean pruned = true;
    while (pruned) {
      pruned =
          kept.removeIf(each ->
              !needed.contains(each)
                  && neighbours(each).stream().filter(kept::contains).count() < 2);
    }
    return List.copyOf(kept);
  }

  private Set<String> neighbours(String of) {
    return neighbours.getOrDefault(of, Set.of());
  }
}
