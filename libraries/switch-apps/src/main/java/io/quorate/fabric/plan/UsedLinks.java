package io.quorate.fabric.plan;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Link;
import io.quorate.fabric.Switch;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The links that frames pass between switches, while none is down. */
final class UsedLinks {

  private final Fabric fabric;
  private final Routes routes;

  UsedLinks(Fabric fabric) {
    this.fabric = fabric;
    this.routes = new Routes(fabric, link -> true);
  }

  /** The links from one switch to another, in order; none if there is no way. */
  Optional<List<Link>> between(String from, String to) {
    if (!from.equals(to) && !routes.reaches(from, to)) {
      return Optional.empty();
    }
    List<Link> links = new ArrayList<>();
    String at = from;
    while (!at.equals(to)) {
      String next = neighbour(at, routes.ports(at, to).getFirst());
      links.add(joining(at, next));
      at = next;
    }
    return Optional.of(links);
  }

  private String neighbour(String name, int port) {
    Switch from =
        fabric.switches().stream()
            .filter(each -> each.name().equals(name))
            .findFirst()
            .orElseThrow();
    return from.ports().stream()
        .filter(each -> each.number() == port)
        .findFirst()
        .orElseThrow()
        .peer();
  }

  /** The link between two neighbours; of several the slowest. */
  Link joining(String one, String other) {
    return fabric.links().stream()
        .filter(link -> joins(link, one, other))
        .max(Comparator.comparingLong(link -> link.latency().meanNs()))
        .orElseThrow();
  }

  private static boolean joins(Link link, String one, String other) {
    return (link.a().equals(one) && link.b().equals(other))
        || (link.a().equals(other) && link.b().equals(one));
  }
}
