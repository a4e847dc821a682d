package io.quorate.fabric.plan;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Link;
import io.quorate.fabric.LinkPorts;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The links that frames pass between switches, while none is down. */
final class UsedLinks {

  private final Routes routes;

  /** By the name of a switch or host. */
  private final Map<String, List<Link>> links = new LinkedHashMap<>();

  UsedLinks(Fabric fabric) {
    this.routes = new Routes(fabric, link -> true);
    for (Link link : fabric.links()) {
      links.computeIfAbsent(link.a(), _ -> new ArrayList<>()).add(link);
      links.computeIfAbsent(link.b(), _ -> new ArrayList<>()).add(link);
    }
  }

  /** The links from one switch to another, in order; none if there is no way. */
  Optional<List<Link>> between(String from, String to) {
    return routes
        .path(from, to)
        .map(path -> path.stream().map(link -> joining(link.a(), link.b())).toList());
  }

  /** The link between two neighbours; of several the slowest. */
  Link joining(String one, String other) {
    Link slowest = null;
    for (Link link : links.getOrDefault(one, List.of())) {
      if (LinkPorts.peer(link, one).equals(other)
          && (slowest == null || link.latency().meanNs() > slowest.latency().meanNs())) {
        slowest = link;
      }
    }
    return Objects.requireNonNull(slowest);
  }
}
