package io.quorate.hosts.votes;

import java.util.BitSet;

/**
 * Knows for a million requests whose polls an edge has forgotten whether their clients got a reply.
 * So a reply may come long after those to later requests, and still only once.
 */
final class AnsweredRequests {

  private static final int KEPT = 1 << 20;

  /** By number, from {@link #first} on. Earlier requests may all have been answered. */
  private BitSet answered = new BitSet(0);

  private long first;

  void add(long number) {
    if (number - first >= 2 * KEPT) {
      long shift = number - first - KEPT;
      answered = shift < 2 * KEPT ? answered.get((int) shift, 2 * KEPT) : new BitSet();
      first += shift;
    }
    if (number >= first) {
      answered.set((int) (number - first));
    }
  }

  boolean mayHave(long number) {
    return number < first || (number - first < 2 * KEPT && answered.get((int) (number - first)));
  }
}
