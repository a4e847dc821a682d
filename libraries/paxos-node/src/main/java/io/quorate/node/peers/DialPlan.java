package io.quorate.node.peers;

import io.quorate.node.NodeConfig;
import io.quorate.node.engine.Ticks;
import io.quorate.node.spi.Transport;
import io.quorate.trunk.config.Address;
import io.quorate.trunk.config.PeerConfig;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Chooses the address at which each peer is dialed. Only a majority can correct a group's
 * addresses, and it must be connected for that. So a node tries every address that it has for a
 * peer in turn, and does not give up a working connection for a new address.
 */
public final class DialPlan {

  private static final Logger LOG = LoggerFactory.getLogger(DialPlan.class);

  /** The time for one address grows to this, since a handshake may be slow. */
  private static final int PATIENCE_TICKS_MAX = 8 * Ticks.ELECTION;

  private static final class Route {
    /** From the node's file. */
    @Nullable Address listed;

    /** The newest that a group has. */
    @Nullable Address recorded;

    /** From a call of {@code add} at this node, which may still wait for a majority. */
    @Nullable Address suggested;

    /** What was being dialed when the peer was last confirmed. */
    @Nullable Address proven;

    @Nullable Address dialed;

    /** A new address, which waits for the end of a confirmed connection. */
    @Nullable Address untried;

    boolean connected;
    boolean confirmed;
    int waitedTicks;
    int patienceTicks = Ticks.ELECTION;

    List<Address> candidates() {
      return Stream.of(suggested, recorded, listed, proven)
          .filter(Objects::nonNull)
          .distinct()
          .toList();
    }
  }

  private final int self;
  private final Transport transport;
  private final Map<Integer, Route> routes = new TreeMap<>();

  DialPlan(NodeConfig config, Transport transport) {
    this.self = config.id();
    this.transport = transport;
    for (PeerConfig peer : config.trunk().peers()) {
      Route route = route(peer.id());
      route.listed = peer.address();
      route.recorded = peer.address();
      route.dialed = peer.address();
    }
  }

  private Route route(int peer) {
    return routes.computeIfAbsent(peer, _ -> new Route());
  }

  void record(int peer, Address address) {
    if (peer != self) {
      Route route = route(peer);
      route.recorded = address;
      route.suggested = null;
      prefer(peer, route, address);
    }
  }

  /** Ignores an unknown node: it becomes a peer only when a group has accepted it. */
  public void suggest(int peer, Address address) {
    Route route = routes.get(peer);
    if (route != null && !address.equals(route.suggested)) {
      route.suggested = address;
      prefer(peer, route, address);
    }
  }

  private void prefer(int peer, Route route, Address address) {
    route.patienceTicks = Ticks.ELECTION;
    if (route.confirmed) {
      route.untried = address;
    } else {
      dial(peer, route, address);
    }
  }

  void remove(int peer) {
    routes.remove(peer);
    transport.removePeer(peer);
  }

  /** Notes that a connection has begun or ended. */
  void linkChanged(int peer, boolean up) {
    Route route = routes.get(peer);
    if (route != null) {
      route.connected = up;
      route.confirmed = false;
      route.waitedTicks = 0;
      if (route.untried != null && !route.untried.equals(route.dialed)) {
        dial(peer, route, route.untried);
      }
      route.untried = null;
    }
  }

  /** Notes that the connected peer is a member of one of this node's groups. */
  void confirm(int peer) {
    Route route = routes.get(peer);
    if (route != null) {
      route.confirmed = true;
      route.proven = route.dialed;
      route.patienceTicks = Ticks.ELECTION;
    }
  }

  /** True if the peer is dialed at an address that it may have left to a stranger. */
  boolean isFallback(int peer) {
    Route route = routes.get(peer);
    return route != null
        && route.dialed != null
        && !route.dialed.equals(route.recorded)
        && !route.dialed.equals(route.suggested);
  }

  void tick() {
    routes.forEach((peer, route) -> {
      if (!route.connected && ++route.waitedTicks >= route.patienceTicks) {
        tryNext(peer);
      }
    });
  }

  /** Dials the peer's next address, if it has another. */
  void tryNext(int peer) {
    Route route = routes.get(peer);
    if (route == null) {
      return;
    }
    route.waitedTicks = 0;
    List<Address> candidates = route.candidates();
    if (candidates.size() > 1) {
      int next = (candidates.indexOf(route.dialed) + 1) % candidates.size();
      if (next == 0) {
        route.patienceTicks = Math.min(route.patienceTicks + Ticks.ELECTION, PATIENCE_TICKS_MAX);
      }
      dial(peer, route, candidates.get(next));
    }
  }

  private void dial(int peer, Route route, Address address) {
    route.dialed = address;
    route.waitedTicks = 0;
    try {
      transport.putPeer(peer, address);
    } catch (IllegalArgumentException | IllegalStateException e) {
      LOG.warn("node {} cannot connect to node {} at {}: {}", self, peer, address, e.getMessage());
    }
  }
}
