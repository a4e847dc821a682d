package io.quorate.node.peers;

import io.quorate.node.engine.GroupHost;
import io.quorate.node.engine.Ticks;
import io.quorate.node.spi.Transport;
import io.quorate.paxos.message.Envelope;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the nodes of other clusters from standing in for peers with the same id.
 *
 * <p>A peer is <em>confirmed</em> once it has shown the cluster id of any group of this node; one
 * foreign store among its groups does not make it a stranger. A peer that shows only other cluster
 * ids is rejected. One that shows none, as with an empty disk, is <em>verified</em> if it listens
 * at the address that this node has for it.
 */
public final class PeerChecks {

  private static final Logger LOG = LoggerFactory.getLogger(PeerChecks.class);

  /** What is known of a connection whose peer is not confirmed. */
  private static final class Doubt {
    int ticks;
    int foreignClusterId = Envelope.NO_CLUSTER_ID;
    boolean wasAsked;
    boolean wasReported;
  }

  private final int self;
  private final Transport transport;
  private final DialPlan routes;
  private final Map<Integer, Doubt> doubts = new TreeMap<>();
  private final Set<Integer> confirmed = new TreeSet<>();

  PeerChecks(int self, Transport transport, DialPlan routes) {
    this.self = self;
    this.transport = transport;
    this.routes = routes;
  }

  void linkChanged(int peer, boolean up) {
    routes.linkChanged(peer, up);
    confirmed.remove(peer);
    if (up) {
      doubts.put(peer, new Doubt());
    } else {
      doubts.remove(peer);
    }
  }

  /** Notes the cluster id of a frame; {@code own} is that of its group here, if there is one. */
  public void shown(int peer, int clusterId, int own) {
    Doubt doubt = doubts.get(peer);
    if (doubt == null || clusterId == Envelope.NO_CLUSTER_ID) {
      return;
    }
    if (clusterId == own) {
      doubts.remove(peer);
      confirmed.add(peer);
      routes.confirm(peer);
    } else {
      doubt.foreignClusterId = clusterId;
    }
  }

  /** True if a group may be founded with the peer, described to it, or taken from it. */
  public boolean isVerified(int peer) {
    return confirmed.contains(peer)
        || (doubts.containsKey(peer) && transport.verify(peer) && !routes.isFallback(peer));
  }

  public void tick(Collection<GroupHost> groups) {
    routes.tick();
    for (int peer : List.copyOf(doubts.keySet())) {
      Doubt doubt = doubts.get(peer);
      if (doubt != null && ++doubt.ticks % Ticks.ELECTION == 0) {
        check(peer, doubt, groups.stream().filter(group -> group.hasMember(peer)).toList());
      }
    }
  }

  /** Asks before it judges, since two followers may have nothing to say to each other. */
  private void check(int peer, Doubt doubt, List<GroupHost> shared) {
    if (doubt.wasAsked && !shared.isEmpty()) {
      if (doubt.foreignClusterId != Envelope.NO_CLUSTER_ID) {
        transport.reject(
            peer,
            String.format(
                Locale.ROOT,
                "node %s has shown the cluster id %08x, and none of node %s; check the peers' addresses and data directories",
                peer,
                doubt.foreignClusterId,
                self));
      } else if (!isVerified(peer)) {
        report(peer, doubt);
        routes.tryNext(peer);
      }
    }
    shared.forEach(group -> group.askForDescription(peer));
    doubt.wasAsked = !shared.isEmpty();
  }

  private void report(int peer, Doubt doubt) {
    if (!doubt.wasReported && doubt.ticks > Ticks.OVERDUE) {
      doubt.wasReported = true;
      LOG.warn(
          "node {} gives its groups to node {} only at that member's address; if it has moved, call add with the new one",
          self,
          peer);
    }
  }
}
