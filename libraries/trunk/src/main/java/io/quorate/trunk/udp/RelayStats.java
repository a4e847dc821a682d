package io.quorate.trunk.udp;

import io.quorate.trunk.TrunkStats;
import java.util.List;

/**
 * The counters of a relay.
 *
 * @param trunk those of its trunk
 * @param endpoints the configured endpoints, then the autobound ones
 * @param dropped the datagrams that it could not pass on
 */
public record RelayStats(TrunkStats trunk, List<RelayEndpoint> endpoints, long dropped) {}
