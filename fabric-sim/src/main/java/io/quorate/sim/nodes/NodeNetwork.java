package io.quorate.sim.nodes;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.apps.SwitchApps;
import io.quorate.fabric.controller.Controller;
import io.quorate.fabric.controller.Store;
import io.quorate.node.NodeConfig;
import io.quorate.sim.HostNode;
import io.quorate.sim.SimulatedController;
import io.quorate.sim.SimulatedFabric;
import io.quorate.sim.Simulator;
import io.quorate.trunk.config.Address;
import io.quorate.trunk.config.PeerConfig;
import io.quorate.trunk.config.TrunkConfig;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** A running fabric whose switches only forward, and on whose hosts nodes open connections. */
public final class NodeNetwork {

  /** The UDP port that carries the connections of a host's node. */
  static final int PORT = 7400;

  private final Simulator simulator;
  private final SimulatedController controller;
  private final SimulatedFabric fabric;

  /** The IPv4 address of the host on which a node last listened at an address. */
  private final Map<Address, Integer> resolved = new LinkedHashMap<>();

  /** The latest transport of each host, by the host's name. */
  private final Map<String, SimulatedTransport> transports = new TreeMap<>();

  /** The cluster names that the hosts' latest nodes have, by IPv4 address. */
  private final Map<Integer, @Nullable String> clusters = new TreeMap<>();

  private int lastToken;

  /**
   * Builds the switches, hosts and links of a description, without its groups, apps and flows.
   * Nothing is forwarded before {@link SimulatedFabric#powerOn}.
   */
  public NodeNetwork(Simulator simulator, SeededRandom random, Fabric description) {
    Fabric plain = forwardingOnly(description);
    SwitchApps apps = SwitchApps.shipped().with(new ShortestPathApp());
    this.simulator = simulator;
    this.controller =
        new SimulatedController(
            simulator,
            random,
            plain.controllerLatency(),
            new Controller(plain, apps, Store.inMemory(), simulator.nowNs()),
            problem -> {
              throw new IllegalStateException(problem);
            });
    this.fabric = new SimulatedFabric(simulator, random, plain, controller);
  }

  private static Fabric forwardingOnly(Fabric description) {
    return Fabric.plain(
        description.name(),
        description.mtuBytes(),
        description.switches(),
        description.hosts(),
        description.links(),
        ShortestPathApp.PIPELINE,
        description.controllerLatency());
  }

  /** The default settings of a node that knows these nodes, its own id among them or not. */
  public static NodeConfig config(
      int id, Collection<Integer> nodes, IntFunction<String> addresses) {
    return config(id, nodes, addresses, null);
  }

  /** As above, with a cluster name unless that is null. */
  static NodeConfig config(
      int id, Collection<Integer> nodes, IntFunction<String> addresses, @Nullable String cluster) {
    TrunkConfig trunk = TrunkConfig.of(id, Address.parse(addresses.apply(id))).withCluster(cluster);
    for (int peer : nodes) {
      if (peer != id) {
        trunk = trunk.withPeer(PeerConfig.of(peer, Address.parse(addresses.apply(peer))));
      }
    }
    return NodeConfig.of(trunk, Path.of("unused"));
  }

  /**
   * Gives a starting node its transport, which lasts until the loop is closed. A host runs one node
   * at a time.
   *
   * @param address resolves to this host from now on, in place of its earlier address
   */
  public SimulatedTransport attach(
      HostNode host, Address address, NodeConfig config, SimulatedLoop loop) {
    SimulatedTransport transport = new SimulatedTransport(this, host, address, config, loop);
    resolved.values().removeIf(ip -> ip == host.ipv4());
    resolved.put(address, host.ipv4());
    clusters.put(host.ipv4(), config.trunk().cluster());
    if (transports.put(host.name(), transport) == null) {
      host.listen(
          PORT,
          (sourceIp, _, datagram) ->
              Objects.requireNonNull(transports.get(host.name())).receive(sourceIp, datagram));
    }
    return transport;
  }

  public Simulator simulator() {
    return simulator;
  }

  public SimulatedFabric fabric() {
    return fabric;
  }

  public SimulatedController controller() {
    return controller;
  }

  /** The IPv4 address for a node's address; 0 if no host has it. */
  int resolve(Address address) {
    return resolved.getOrDefault(address, 0);
  }

  /** The cluster name that the node on a host gives in its handshake; null for none. */
  @Nullable String cluster(int ip) {
    return clusters.get(ip);
  }

  /** A number above all earlier ones, as TCP takes its initial sequence numbers from a clock. */
  int newToken() {
    return ++lastToken;
  }
}
