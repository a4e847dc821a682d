package io.quorate.fabric.hosts.votes;

import io.quorate.fabric.hosts.votes.Poll.Option;
import io.quorate.fabric.hosts.votes.Poll.Round;
import java.util.Arrays;
import java.util.BitSet;
import java.util.SequencedCollection;
import java.util.stream.Stream;

/**
 * Compares hosts by their replies to all recent requests, for cases in which the replies to a
 * single request cannot show which host is right.
 *
 * @param polls the votes that the client's switch remembers, one for each request, oldest first
 */
record PastVotes(SequencedCollection<Poll> polls, Electorate electorate) {

  /**
   * True if a host has sent a wrong datagram in place of the agreed one, and no late reply explains
   * that. The test: over recent requests, the host has sent the wrong datagram more often than each
   * agreeing host, and the agreed datagram less often than some agreeing host.
   */
  boolean hasReplaced(int host, Poll poll, Option own, Option right) {
    return right.hosts.stream().allMatch(other -> surplus(host, other, poll, own.payload) > 0)
        && right.hosts.stream().anyMatch(other -> surplus(host, other, poll, right.payload) < 0);
  }

  /**
   * How many more copies of a datagram one host has sent to a client's socket than another host
   * has. Only requests that the present servers of both hosts have reached are counted.
   */
  private int surplus(int host, int other, Poll judged, byte[] payload) {
    // Add the disputed request's votes explicitly. If the switch is about to forget that request,
    // it has already removed those votes from its list of recent ones.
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
   * Breaks a tie between two groups of hosts. Finds the latest datagram that a client got and that
   * only one group sent. Returns 1 if the first group sent it, -1 if the second did, and 0 if none.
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
