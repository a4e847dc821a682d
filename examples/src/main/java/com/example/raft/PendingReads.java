package com.example.raft;

import io.quorate.spi.ProtocolNode;
import java.util.TreeMap;

/**
 * The reads of one term of a leader. Each waits until a majority has confirmed that the leader
 * still led after it arrived (section 6.4 of Ongaro's thesis).
 */
final class PendingReads {
  private static final int WAITING_MAX = 64;

  private final ProtocolNode node;
  private final TreeMap<Integer, Long> byRound = new TreeMap<>();

  /** By id, the last round that a member has confirmed. */
  private final int[] confirmed;

  PendingReads(ProtocolNode node) {
    this.node = node;
    this.confirmed = new int[node.members() + 1];
  }

  /** Returns the read's round. If too many wait, the oldest is dropped. */
  int add(long read) {
    int round = ++confirmed[node.id()];
    byRound.put(round, read);
    if (byRound.size() > WAITING_MAX) {
      byRound.pollFirstEntry();
    }
    return round;
  }

  /**
   * A leader has executed all that it has committed, so a confirmed read waits for nothing else.
   */
  void confirm(int member, int round, Voters voters) {
    confirmed[member] = Math.max(confirmed[member], round);
    var ready = byRound.headMap(voters.reachedByAMajority(confirmed), true);
    ready.values().forEach(node::answer);
    ready.clear();
  }
}
