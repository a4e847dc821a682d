package io.quorate.fabric.hosts.votes;

import io.quorate.fabric.hosts.votes.Poll.Option;
import io.quorate.fabric.hosts.votes.Poll.Round;
import java.util.Arrays;
import java.util.BitSet;
import java.util.SequencedCollection;
import java.util.stream.Stream;

/**
 * Compares hosts over all polls that an edge remembers, where one poll cannot show which host is
 * right.
 *
 * @param polls a view of the edge's polls, oldest first
 */
record PastVotes(SequencedCollection<Poll> polls, Electorate electorate) {

  /**
   * True if a host has sent its own datagram in place of the right one, and no late reply explains
   * that. The host has then sent its own datagram more often than every host of the right option,
   * and the right datagram less often than one of those hosts.
   */
  boolean hasReplaced(int host, Poll poll, Option own, Option right) {
    return right.hosts.stream().allMatch(other -> surplus(host, other, poll, own.payload) > 0)
        && right.hosts.stream().anyMatch(other -> surplus(host, other, poll, right.payload) < 0);
  }

  /**
   * How many more copies of a datagram one host has sent to the poll's socket than another host.
   * Only the requests count that the present servers of both hosts have reached.
   */
  private int surplus(int host, int other, Poll judged, byte[] payload) {
    // The judged poll is no longer among the polls if the edge is about to forget that poll.
    return Stream.concat(Stream.of(judged), polls.stream().filter(poll -> poll != judged))
        .filter(poll -> poll.socket == judged.socket)
        .filter(poll -> electorate.spans(host, poll) && electorate.spans(other, poll))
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
