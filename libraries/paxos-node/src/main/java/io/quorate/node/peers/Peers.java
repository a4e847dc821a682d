package io.quorate.node.peers;

import io.quorate.node.NodeConfig;
import io.quorate.node.engine.ByteWriter;
import io.quorate.node.spi.Parcel;
import io.quorate.node.spi.Transport;
import io.quorate.trunk.config.Address;
import io.quorate.trunk.config.PeerConfig;
import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The other nodes: their addresses, which of them are connected, and the way to send to them. */
public final class Peers {

  private final int self;
  private final Transport transport;
  private final DialPlan routes;
  private final PeerChecks checks;
  private final Set<Integer> configured = new TreeSet<>();
  private final Map<Integer, PeerAddress> addresses = new TreeMap<>();

  /** For each connected peer, the highest format that both nodes support. */
  private final Map<Integer, Integer> formats = new TreeMap<>();

  private final ByteWriter buffer = new ByteWriter();
  private Set<Integer> unusedAtLastSweep = new TreeSet<>();

  public Peers(NodeConfig config, Transport transport) {
    this.self = config.id();
    this.transport = transport;
    this.routes = new DialPlan(config, transport);
    this.checks = new PeerChecks(self, transport, routes);
    for (PeerConfig peer : config.trunk().peers()) {
      configured.add(peer.id());
      Address address = peer.address();
      if (address != null) {
        addresses.put(peer.id(), new PeerAddress(address, 0));
      }
    }
  }

  public DialPlan routes() {
    return routes;
  }

  public PeerChecks checks() {
    return checks;
  }

  public void up(int peer, int format) {
    checks.linkChanged(peer, true);
    formats.put(peer, format);
  }

  public void down(int peer) {
    checks.linkChanged(peer, false);
    formats.remove(peer);
  }

  /** True for this node and for connected peers. */
  public boolean isReachable(int node) {
    return node == self || formats.containsKey(node);
  }

  public boolean isWritable(int peer) {
    return transport.isWritable(peer);
  }

  public Collection<Integer> connected() {
    return formats.keySet();
  }

  /** The peers that the configuration names. */
  public Set<Integer> configured() {
    return Collections.unmodifiableSet(configured);
  }

  /** The format agreed with a peer; 0 if it is not connected. */
  public int format(int peer) {
    return formats.getOrDefault(peer, 0);
  }

  public void send(Collection<Integer> peers, long groupKey, int clusterId, NodeFrame frame) {
    send(peers, groupKey, clusterId, frame, BulkLane.parcel(groupKey, frame));
  }

  /** Sends a frame as bulk data if it has a parcel. */
  public void send(
      Collection<Integer> peers,
      long groupKey,
      int clusterId,
      NodeFrame frame,
      @Nullable Parcel parcel) {
    buffer.clear();
    FrameCodec.encode(groupKey, clusterId, frame, buffer);
    for (int peer : peers) {
      if (peer != self && parcel == null) {
        transport.send(peer, buffer.array(), buffer.length());
      } else if (peer != self && parcel != null) {
        transport.sendBulk(peer, parcel, buffer.array(), buffer.length());
      }
    }
  }

  /** Adopts the addresses that are newer than the known ones. */
  public void learn(Map<Integer, PeerAddress> told) {
    told.forEach((node, address) -> {
      PeerAddress known = addresses.get(node);
      if (known == null || known.generation() < address.generation()) {
        addresses.put(node, address);
        routes.record(node, address.address());
      }
    });
  }

  /** The address with a generation that supersedes what is known of the node. */
  public PeerAddress superseding(int node, Address address) {
    PeerAddress known = addresses.get(node);
    return new PeerAddress(address, known == null ? 1 : known.generation() + 1);
  }

  /** The addresses of these nodes, as far as they are known. */
  public Map<Integer, PeerAddress> addressesOf(Collection<Integer> nodes) {
    Map<Integer, PeerAddress> known = new TreeMap<>(addresses);
    known.keySet().retainAll(nodes);
    return known;
  }

  /**
   * Forgets the peers that are not configured, and that no group used at this sweep or the last.
   */
  public void sweep(Set<Integer> used) {
    Set<Integer> unused = new TreeSet<>(addresses.keySet());
    unused.removeIf(node -> node == self || used.contains(node) || configured.contains(node));
    for (int node : unused) {
      if (unusedAtLastSweep.contains(node)) {
        addresses.remove(node);
        routes.remove(node);
      }
    }
    unusedAtLastSweep = unused;
  }
}
