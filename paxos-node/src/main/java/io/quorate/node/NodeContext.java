package io.quorate.node;

import io.quorate.node.log.SharedLog;
import io.quorate.node.spi.Environment;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** What all groups of a node share. */
final class NodeContext {

  private final NodeConfig config;
  private final Environment environment;
  private final SharedLog log;
  private final Peers peers;
  private final NodeHealth health;
  private final NodeCounters counters = new NodeCounters();

  /** The snapshot files that are being written; closing the node discards them. */
  final Queue<SnapshotOutput> openSnapshots = new ConcurrentLinkedQueue<>();

  /** The ticks since the node was opened. */
  long ticks;

  /** The number of joined groups. */
  int groups;

  /** The memory that the {@link RecentValues} of all groups take. */
  long recentBytes;

  /** True if something has begun to wait for the log since the last sync was started. */
  boolean syncWanted;

  NodeContext(NodeConfig config, Environment environment, SharedLog log) {
    this.config = config;
    this.environment = environment;
    this.log = log;
    this.peers = new Peers(config, environment.transport());
    this.health = new NodeHealth(config, environment, log);
  }

  NodeConfig config() {
    return config;
  }

  Environment environment() {
    return environment;
  }

  SharedLog log() {
    return log;
  }

  Peers peers() {
    return peers;
  }

  NodeHealth health() {
    return health;
  }

  NodeCounters counters() {
    return counters;
  }
}
