package io.quorate.fabric.machines;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.Link;
import io.quorate.fabric.Machine;
import io.quorate.fabric.Machines;
import io.quorate.fabric.Switch;
import java.util.List;

/**
 * What one machine runs of a fabric.
 *
 * @param name that of the machine; empty for {@link #WHOLE}
 */
public record Part(Machines machines, String name) {
  /** A fabric that is all on one machine. */
  public static final Part WHOLE = new Part(Machines.NONE, "");

  public boolean isWhole() {
    return name.isEmpty();
  }

  public Machine machine() {
    return machines.named(name);
  }

  /** True if this switch or host is here. */
  public boolean has(String node) {
    return isWhole() || machine().runs().contains(node);
  }

  public List<Switch> switches(Fabric fabric) {
    return fabric.switches().stream().filter(each -> has(each.name())).toList();
  }

  public List<Host> hosts(Fabric fabric) {
    return fabric.hosts().stream().filter(each -> has(each.name())).toList();
  }

  /** The links with at least one end here. */
  public List<Link> links(Fabric fabric) {
    return fabric.links().stream().filter(link -> has(link.a()) || has(link.b())).toList();
  }

  /** True if this machine applies the link's latency, loss and faults; exactly one does. */
  public boolean emulates(Link link) {
    return isWhole() || machines.of(link).getFirst().name().equals(name);
  }

  /** The machines to which this one has a tunnel. */
  public List<Machine> tunnelPeers(Fabric fabric) {
    return links(fabric).stream()
        .filter(machines::isTunnel)
        .flatMap(link -> machines.of(link).stream())
        .filter(each -> !each.name().equals(name))
        .distinct()
        .toList();
  }
}
