package io.quorate.paxos;

/** What a node keeps across a restart; the same for all members of a group. */
public enum Durability {
  /**
   * Promises, votes and deliveries are kept by its host, and are durable before anything that
   * follows from them leaves the node. The whole group may stop at once and start again.
   */
  DURABLE,

  /** Nothing is kept: a restarted member recovers its promise and votes from the others. */
  VOLATILE
}
