package io.quorate.fabric;

import java.util.ArrayDeque;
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

  private record LinkEnd(String link, String node) {}

  private record NodePort(String node, int number) {}

  private final Map<LinkEnd, Integer> ports = new LinkedHashMap<>();
  private final Map<NodePort, Link> links = new LinkedHashMap<>();

  private final Set<NodePort> tunnels = new LinkedHashSet<>();

  /** Throws {@link IllegalArgumentException} if a switch has no port for one of its links. */
  public LinkPorts(Fabric fabric) {
    Set<String> switches = new LinkedHashSet<>();
    Map<List<String>, ArrayDeque<Integer>> free = new LinkedHashMap<>();
    for (Switch each : fabric.switches()) {
      switches.add(each.name());
      for (Switch.Port port : each.ports()) {
        free.computeIfAbsent(List.of(each.name(), port.peer()), _ -> new ArrayDeque<>())
            .add(port.number());
        if (port.tunnel() != null) {
          tunnels.add(new NodePort(each.name(), port.number()));
        }
      }
    }
    Map<String, Integer> hostPorts = new LinkedHashMap<>();
    for (Link link : fabric.links()) {
      for (String node : List.of(link.a(), link.b())) {
        String peer = peer(link, node);
        Integer number =
            switches.contains(node)
                ? free.getOrDefault(List.of(node, peer), new ArrayDeque<>()).poll()
                : hostPorts.merge(node, 1, Integer::sum);
        if (number == null) {
          throw new IllegalArgumentException("switch " + node + " has no port to " + peer);
        }
        ports.put(new LinkEnd(link.name(), node), number);
        links.put(new NodePort(node, number), link);
      }
    }
  }

  /** The other end of a link. */
  public static String peer(Link link, String node) {
    return link.a().equals(node) ? link.b() : link.a();
  }

  /** The port of one end of a link. */
  public int port(Link link, String node) {
    return Objects.requireNonNull(ports.get(new LinkEnd(link.name(), node)), link.name());
  }

  /** True if the port's link is monitored by BFD. */
  public boolean hasBfd(String node, int port) {
    Link link = link(node, port);
    return link != null && link.bfdIntervalNs() > 0;
  }

  /** Null if nothing is plugged into the port. */
  public @Nullable Link link(String node, int port) {
    return links.get(new NodePort(node, port));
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
