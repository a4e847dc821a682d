package io.quorate.ovs.mininet;

import io.quorate.fabric.Baseline;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricSetting;
import io.quorate.fabric.Host;
import io.quorate.fabric.Latency;
import io.quorate.fabric.Link;
import io.quorate.fabric.MemberHost;
import io.quorate.fabric.Switch;
import io.quorate.ovs.topology.LinkMode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * How an attachment differs from the network that it has found.
 *
 * @param baseline where the service runs; {@link AddedHosts} builds what that needs
 * @param linkDelayNs added to each of the network's links, in each direction
 * @param settings change the group and the costs
 */
public record AttachedVariant(Baseline baseline, long linkDelayNs, List<FabricSetting> settings) {

  /** The network as it is. */
  public static final AttachedVariant NONE = new AttachedVariant(Baseline.SWITCHES, 0, List.of());

  /** The fabric that runs, given the one that describes the network. */
  Fabric of(Fabric found, Mininet network) {
    Fabric fabric = baseline.of(found);
    return fabric.withNetwork(
        fabric.services(),
        fabric.switches().stream().map(each -> withFreePorts(each, fabric, network)).toList(),
        fabric.hosts(),
        fabric.links().stream().map(each -> delayed(each, fabric)).toList());
  }

  /** The bridges and hosts of a fabric that are not the network's. */
  static List<String> addedNodes(Fabric fabric) {
    return Stream.concat(
            MemberHost.in(fabric).stream().map(MemberHost::name),
            AddedHosts.servers(fabric).stream().map(Host::name))
        .toList();
  }

  /** The network's hosts keep their ports, so ours need others. */
  private static Switch withFreePorts(Switch at, Fabric fabric, Mininet network) {
    List<String> added = addedNodes(fabric);
    if (added.contains(at.name())) {
      return at;
    }
    int highest =
        IntStream.concat(
                network.ports(at.name()).stream().mapToInt(Mininet.Port::number),
                at.ports().stream().mapToInt(Switch.Port::number))
            .reduce(network.numbers(at.name()).paxos(), Math::max);
    List<Switch.Port> ports = new ArrayList<>();
    for (Switch.Port port : at.ports()) {
      ports.add(added.contains(port.peer()) ? new Switch.Port(++highest, port.peer()) : port);
    }
    ports.sort(Comparator.comparingInt(Switch.Port::number));
    return at.with(ports);
  }

  private Link delayed(Link link, Fabric fabric) {
    Latency latency = link.latency().plus(addedDelayNs(link, fabric));
    return link.with(latency, link.bitsPerSecond(), link.loss());
  }

  /** A moved server's link stands for none of the network's links, or for two. */
  long addedDelayNs(Link link, Fabric fabric) {
    if (!isOfMovedServer(link, fabric)) {
      return linkDelayNs;
    }
    return link.latency().meanNs() == 0 ? 0 : 2 * linkDelayNs;
  }

  /** What the kernel must do to an added link. netem's jitter would reorder a server's requests. */
  Shaping shaping(Link link, Fabric fabric) {
    Latency mean = new Latency.Constant(link.latency().meanNs());
    return Shaping.of(
        isOfMovedServer(link, fabric) ? link.with(mean, link.bitsPerSecond(), link.loss()) : link,
        addedDelayNs(link, fabric));
  }

  private static boolean isOfMovedServer(Link link, Fabric fabric) {
    return LinkMode.movedServers(fabric).stream().anyMatch(each -> each.name().equals(link.a()));
  }
}
