package io.quorate.trunk;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The counters of a trunk.
 *
 * @param peers the peers, by ascending id
 * @param endpoints the bound endpoints, by ascending id
 * @param refusals how often each kind of refusal has happened, zeros included
 */
public record TrunkStats(
    List<PeerStats> peers, List<EndpointStats> endpoints, Map<Refusal, Long> refusals) {

  /** The peer with this id. */
  public Optional<PeerStats> peer(int id) {
    return peers.stream().filter(peer -> peer.id() == id).findFirst();
  }
}
