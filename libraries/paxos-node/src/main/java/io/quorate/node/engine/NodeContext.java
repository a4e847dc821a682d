package io.quorate.node.engine;

import io.quorate.node.NodeConfig;
import io.quorate.node.log.SharedLog;
import io.quorate.node.peers.Peers;
import io.quorate.node.snapshots.SnapshotOutput;
import io.quorate.node.spi.Environment;
import io.quorate.node.status.NodeCounters;
import io.quorate.node.status.NodeHealth;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** What all groups of a node share. */
public final class NodeContext {

  private final NodeConfig config;
  private final Environment environment;
  private final SharedLog log;
  private final Peers peers;
  private final NodeHealth health;
  private final NodeCounters counters = new NodeCounters();

  /** The snapshot files that are being written; closing the node discards them. */
  public final Queue<SnapshotOutput> openSnapshots = new ConcurrentLinkedQueue<>();

  /** The ticks since the node was opened. */
  public long ticks;

  /** The number of joined groups. */
  public int groups;

  /** The memory that the {@code RecentValues} of all groups take. */
  public long recentBytes;

  /** True if something has begun to wait for the log since the last sync was started. */
  public boolean syncWanted;

  NodeContext(NodeConfig config, Environment environment, SharedLog log) {
    this.config = config;
    this.environment = environment;
    this.log = log;
    this.peers = new Peers(config, environment.transport());
    this.health = new NodeHealth(config, environment, log);
  }

  public NodeConfig config() {
    return config;
  }

  public Environment environment() {
    return environment;
  }

  public SharedLog log() {
    return log;
  }

  Peers peers() {
    return peers;
  }

  public NodeHealth health() {
    return health;
  }

  public NodeCounters counters() {
    return counters;
  }
}
