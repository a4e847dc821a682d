package io.quorate.sim.network;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.Link;
import io.quorate.fabric.observe.Violation;
import io.quorate.fabric.reach.ReachProbe;
import io.quorate.fabric.reach.Reachability;
import io.quorate.sim.IpConfig;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The result of sending probes through a freshly started network.
 *
 * @param addresses the settings of each host that uses DHCP
 * @param violations if there is one, it stopped the network and the results are incomplete
 */
public record PingAll(
    Reachability reachability,
    SequencedMap<String, IpConfig> addresses,
    List<Violation> violations,
    List<String> warnings) {

  /**
   * With all links up.
   *
   * @param progress is often offered a line that says how far the work is
   */
  public static PingAll of(
      Fabric fabric, long seed, List<ReachProbe> probes, Consumer<Supplier<String>> progress) {
    return measure(started(fabric, seed, progress), probes);
  }

  /** The link fails after the switches have learned all hosts, so that stale entries show. */
  public static PingAll withLinkDown(
      Fabric fabric,
      long seed,
      List<ReachProbe> probes,
      Link link,
      Consumer<Supplier<String>> progress) {
    Network network = started(fabric, seed, progress);
    network.measure(probes);
    network.cable(link.name()).takeDown();
    network.settle();
    return measure(network, probes);
  }

  /** The probes of either fabric whose hosts exist in both. */
  public static List<ReachProbe> commonProbes(Fabric one, Fabric other) {
    Set<String> hosts = new LinkedHashSet<>(one.hosts().stream().map(Host::name).toList());
    hosts.retainAll(other.hosts().stream().map(Host::name).toList());
    return Stream.concat(ReachProbe.all(one).stream(), ReachProbe.all(other).stream())
        .distinct()
        .filter(probe ->
            hosts.contains(probe.from())
                && (probe.toAddress().isPresent() || hosts.contains(probe.to())))
        .toList();
  }

  private static Network started(Fabric fabric, long seed, Consumer<Supplier<String>> progress) {
    progress.accept(() -> "computing the tables of " + fabric.switches().size() + " switches");
    Network network = new Network(fabric, seed);
    network.showProgress(progress);
    network.powerOn();
    network.settle();
    return network;
  }

  private static PingAll measure(Network network, List<ReachProbe> probes) {
    Reachability reachability = network.measure(probes);
    SequencedMap<String, IpConfig> addresses = new LinkedHashMap<>();
    network.fabric().hosts().values().stream()
        .filter(host -> host.host().usesDhcp())
        .forEach(host -> addresses.put(host.name(), host.config()));
    return new PingAll(
        reachability, addresses, network.violations(), network.channels().warnings());
  }
}
