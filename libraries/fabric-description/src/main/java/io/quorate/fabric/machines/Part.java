package io.quorate.fabric.machines;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.Link;
import io.quorate.fabric.Machine;
import io.quorate.fabric.Machines;
import io.quorate.fabric.Switch;
import java.util.List;
import java.util.stream.Stream;

/**
 * What one machine runs of a fabric.
 *
 * @param name that of the machine; empty for {@link #WHOLE}
 */
public record Part(Machines machines, String name) {
  /** A fabric that is all on one machine. */
  public static final Part WHOLE = new Part(Machines.NONE, "");

  private static final int LAN_MTU_BYTES = 1_500;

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

  /** The longest packet on a link. A computer on a LAN sends by its own MTU, not the fabric's. */
  public int mtuBytes(Fabric fabric, Link link) {
    boolean isToLan =
        !isWhole()
            && Stream.of(link.a(), link.b()).anyMatch(end -> machines.running(end).isEmpty());
    return isToLan ? mtuBytesMax(fabric) : fabric.mtuBytes();
  }

  /** The longest packet that can reach a switch of this fabric, on any machine. */
  public static int mtuBytesMax(Fabric fabric) {
    return Math.max(fabric.mtuBytes(), LAN_MTU_BYTES);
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
