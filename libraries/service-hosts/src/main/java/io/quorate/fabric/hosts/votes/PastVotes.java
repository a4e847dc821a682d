package io.quorate.fabric.hosts.votes;

import io.quorate.fabric.hosts.votes.Poll.Option;
import io.quorate.fabric.hosts.votes.Poll.Round;
import java.util.Arrays;
import java.util.BitSet;
import java.util.SequencedCollection;

/**
 * Compares hosts over all polls that an edge remembers, where one poll cannot show which host is
 * right.
 *
 * @param polls a view of the edge's polls, oldest first
 */
record PastVotes(SequencedCollection<Poll> polls, Electorate electorate) {

  /**
   * True if a host has sent its own datagram in place of the right one. A late reply cannot explain
   * that: the client's socket has had the former more often from this host than from each host of
   * the right option, and the latter less often.
   */
  boolean hasReplaced(int host, long socket, Option own, Option right) {
    return !right.hosts.isEmpty()
        && right.hosts.stream()
            .allMatch(
                other ->
                    surplus(host, other, socket, own.payload) > 0
                        && surplus(host, other, socket, right.payload) < 0);
  }

  /** How many more copies of a datagram one host has sent to a socket than another host. */
  private int surplus(int host, int other, long socket, byte[] payload) {
    long from = Math.max(electorate.votesFrom(host), electorate.votesFrom(other));
    return polls.stream()
        .filter(poll -> poll.socket == socket && poll.request >= from)
        .flatMap(poll -> poll.rounds.stream())
        .flatMap(round -> round.options.stream())
        .filter(option -> Arrays.equals(option.payload, payload))
        .mapToInt(option -> Boolean.compare(option.hosts.get(host), option.hosts.get(other)))
        .sum();
  }

  /**
   * Ranks two groups of hosts by the latest datagram that a client has got from only one of the
   * groups. The result is positive if that group is the first, and 0 without such a datagram.
   */
  int compare(BitSet one, BitSet other) {
    for (Poll poll : polls.reversed()) {
      for (Round round : poll.rounds) {
        Option got = round.passed;
        if (got != null && got.senders.intersects(one) != got.senders.intersects(other)) {
          return got.senders.intersects(one) ? 1 : -1;
        }
      }
    }
    return 0;
  }
}
