package io.quorate.ovs.mininet;

import io.quorate.ovs.mininet.Mininet.Trunk;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Which switches a set of links joins. */
record SwitchGraph(List<Trunk> trunks) {

  /** All switches that links lead to from this one, itself included, by name. */
  List<String> joinedTo(String start) {
    List<String> reached = new ArrayList<>(List.of(start));
    for (int next = 0; next < reached.size(); next++) {
      neighbours(reached.get(next)).stream()
          .filter(each -> !reached.contains(each))
          .forEach(reached::add);
    }
    reached.sort(Mininet.BY_NAME);
    return reached;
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
    Set<String> found = new LinkedHashSet<>();
    trunks.stream().map(Trunk::switches).filter(each -> each.contains(of)).forEach(found::addAll);
    found.remove(of);
    return found;
  }
}
