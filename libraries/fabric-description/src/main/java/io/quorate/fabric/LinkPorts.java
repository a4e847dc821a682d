package io.quorate.fabric;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Which link is plugged into which port. The links between two nodes take their ports in ascending
 * order. A host's ports are numbered from 1, in the order of its links.
 */
public final class LinkPorts {
  /** No link is plugged into this port, by which a switch's own programs send. */
  public static final int PAXOS_PORT = PortNumberReader.PAXOS;

  private record NodePort(String node, int number) {}

  /** By node, and then by the link's name or the port's number. */
  private final Map<String, Map<String, Integer>> ports = new LinkedHashMap<>();

  private final Map<String, Map<Integer, Link>> links = new LinkedHashMap<>();

  private final Set<NodePort> tunnels = new LinkedHashSet<>();

  /** Throws {@link IllegalArgumentException} if a switch has no port for one of its links. */
  public LinkPorts(Fabric fabric) {
    Map<String, List<Switch.Port>> free = new LinkedHashMap<>();
    for (Switch each : fabric.switches()) {
      free.put(each.name(), new ArrayList<>(each.ports()));
      for (Switch.Port port : each.ports()) {
        if (port.tunnel() != null) {
          tunnels.add(new NodePort(each.name(), port.number()));
        }
      }
    }
    for (Link link : fabric.links()) {
      plug(link, link.a(), free.get(link.a()));
      plug(link, link.b(), free.get(link.b()));
    }
  }

  /** {@code free} is null for a host. */
  private void plug(Link link, String node, @Nullable List<Switch.Port> free) {
    Map<Integer, Link> own = links.computeIfAbsent(node, _ -> new LinkedHashMap<>());
    int number = free == null ? own.size() + 1 : take(free, node, peer(link, node));
    own.put(number, link);
    ports.computeIfAbsent(node, _ -> new LinkedHashMap<>()).put(link.name(), number);
  }

  private static int take(List<Switch.Port> free, String node, String peer) {
    for (int i = 0; i < free.size(); i++) {
      if (free.get(i).peer().equals(peer)) {
        return free.remove(i).number();
      }
    }
    throw new IllegalArgumentException("switch " + node + " has no port to " + peer);
  }

  /** The other end of a link. */
  public static String peer(Link link, String node) {
    return link.a().equals(node) ? link.b() : link.a();
  }

  /** The port of one end of a link. */
  public int port(Link link, String node) {
    return Objects.requireNonNull(
        ports.getOrDefault(node, Collections.emptyMap()).get(link.name()), link.name());
  }

  /** True if the port's link is monitored by BFD. */
  public boolean hasBfd(String node, int port) {
    Link link = link(node, port);
    return link != null && link.bfdIntervalNs() > 0;
  }

  /** Null if nothing is plugged into the port. */
  public @Nullable Link link(String node, int port) {
    return links.getOrDefault(node, Collections.emptyMap()).get(port);
  }

  /** True for a port of the underlay, whose link ends at a tunnel port. */
  public boolean facesTunnel(String node, int port) {
    Link link = link(node, port);
    if (link == null || tunnels.isEmpty() || tunnels.contains(new NodePort(node, port))) {
      return false;
    }
    String peer = peer(link, node);
    return tunnels.contains(new NodePort(peer, port(link, peer)));
  }
}
