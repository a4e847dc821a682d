package io.quorate.ovs.topology;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Link;
import io.quorate.fabric.Switch;
import io.quorate.fabric.link.LinkPorts;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The interfaces with which a discovered network's links end at its switches. */
public final class AttachedLinks {
  static final AttachedLinks NONE = new AttachedLinks();

  private final Map<String, List<NetworkInterface>> ends = new LinkedHashMap<>();
  private final Map<String, NetworkInterface> hostPorts = new LinkedHashMap<>();

  private AttachedLinks() {}

  AttachedLinks(Fabric fabric, Mininet found) {
    LinkPorts plugs = new LinkPorts(fabric);
    for (Switch each : fabric.switches()) {
      for (Switch.Port port : each.ports()) {
        Link link = plugs.link(each.name(), port.number());
        if (link != null) {
          ends.computeIfAbsent(link.name(), _ -> new ArrayList<>())
              .add(found.port(each.name(), port.number()));
        }
      }
    }
    found
        .hosts()
        .forEach(host -> hostPorts.put(host.name(), found.port(host.switchName(), host.port())));
  }

  /** Two interfaces for a link between switches, one for a link to a host. */
  public List<NetworkInterface> ends(String link) {
    return List.copyOf(Objects.requireNonNull(ends.get(link), link));
  }

  /**
   * By switch, its ports to other switches that can have an XDP cache. The cache would hide a
   * host's frames from the recorder, and would bypass a queueing discipline.
   */
  static Map<String, List<String>> cacheable(Fabric fabric, Mininet found) {
    List<String> names = fabric.switches().stream().map(Switch::name).toList();
    Map<String, List<String>> cacheable = new LinkedHashMap<>();
    for (Switch each : fabric.switches()) {
      cacheable.put(
          each.name(),
          each.ports().stream()
              .filter(port -> names.contains(port.peer()))
              .map(port -> found.port(each.name(), port.number()))
              .filter(end -> end.hasPeer() && !end.shaped())
              .map(NetworkInterface::name)
              .toList());
    }
    return cacheable;
  }

  /** The switch's end of a host's link. */
  public NetworkInterface portOf(String host) {
    return Objects.requireNonNull(hostPorts.get(host), host);
  }

  static void set(Shell shell, Path namespace, String name, boolean up) {
    // The user may have deleted the link meanwhile.
    var _ = shell.attemptIn(namespace, "", "ip link set dev " + name + (up ? " up" : " down"));
  }
}
