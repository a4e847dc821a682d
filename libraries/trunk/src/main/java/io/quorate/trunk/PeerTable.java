package io.quorate.trunk;

import io.quorate.trunk.config.PeerConfig;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The peers of a trunk. Any thread may change the table; the event loop then acts on the change.
 */
final class PeerTable {

  private final TrunkContext trunk;
  private final TrunkSockets sockets;
  private final Map<Integer, Peer> peers = new ConcurrentHashMap<>();

  /** Admitted peers, which last only as long as their connection. */
  private final Set<Peer> guests = new HashSet<>();

  private boolean started;

  PeerTable(TrunkContext trunk, TrunkSockets sockets) {
    this.trunk = trunk;
    this.sockets = sockets;
  }

  @Nullable Peer get(int id) {
    return peers.get(id);
  }

  Collection<Peer> all() {
    return peers.values();
  }

  synchronized void start() {
    started = true;
    peers.values().forEach(peer -> trunk.threads().execute(peer::applyConfig));
  }

  synchronized void put(PeerConfig config) {
    if (config.id() == trunk.config().id()) {
      throw new IllegalArgumentException("trunk " + config.id() + " cannot be its own peer");
    }
    Peer peer = peers.get(config.id());
    if (peer == null) {
      peer = add(config, IllegalStateException::new);
    }
    guests.remove(peer);
    peer.setConfig(config);
    if (started) {
      trunk.threads().execute(peer::applyConfig);
    }
  }

  synchronized Peer admit(int id) {
    Peer peer = peers.get(id);
    if (peer == null) {
      peer =
          add(
              new PeerConfig(id, null, trunk.config().defaults()),
              problem -> new RefusalException(Refusal.TOO_MANY_PEERS, problem));
      guests.add(peer);
    }
    return peer;
  }

  private Peer add(PeerConfig config, Function<String, RuntimeException> whenFull) {
    int limit = trunk.config().limits().peers();
    if (peers.size() >= limit) {
      throw whenFull.apply("no room for peer " + config.id() + ": limits.peers is " + limit);
    }
    Peer peer = new Peer(trunk, sockets, config, this::forgetIfGuest);
    peers.put(config.id(), peer);
    return peer;
  }

  synchronized boolean remove(int id) {
    Peer peer = peers.remove(id);
    if (peer == null) {
      return false;
    }
    guests.remove(peer);
    trunk.threads().execute(peer::remove);
    return true;
  }

  private synchronized void forgetIfGuest(Peer peer) {
    if (guests.contains(peer)) {
      remove(peer.id());
    }
  }
}
