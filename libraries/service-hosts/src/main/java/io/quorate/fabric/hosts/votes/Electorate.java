package io.quorate.fabric.hosts.votes;

import io.quorate.fabric.hosts.site.Note;
import java.util.Arrays;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/** Which hosts count at one edge switch. After the edge's start, all do. */
final class Electorate {

  private final int[] epochs;

  /** By host, the offset of the latest request on which it has voted. */
  private final long[] latest;

  /**
   * For each host, the log offset of the first request that it has answered since its last restart.
   */
  private final long[] first;

  /** Hosts whose present epoch is known to be wrong. */
  private final BitSet excluded = new BitSet();

  /** Hosts that are neither excluded nor silent. */
  private final BitSet counting = new BitSet();

  /** By host, what its switch was told; it is repeated for as long as the host goes on voting. */
  private final Note.@Nullable Outvoted[] verdicts;

  Electorate(int hosts) {
    epochs = new int[hosts];
    latest = new long[hosts];
    first = new long[hosts];
    verdicts = new Note.Outvoted[hosts];
    Arrays.fill(latest, -1);
    counting.set(0, hosts);
  }

  /** Notes the voter's epoch; true if that is a new one, so that its earlier votes are void. */
  boolean renews(Note.Voter voter) {
    int host = voter.host();
    boolean isNew = voter.epoch() - epochs[host] > 0;
    if (isNew) {
      epochs[host] = voter.epoch();
      first[host] = Long.MAX_VALUE;
      excluded.clear(host);
      verdicts[host] = null;
    }
    return isNew;
  }

  boolean admits(Note.Voter voter) {
    return voter.epoch() == epochs[voter.host()] && !excluded.get(voter.host());
  }

  /** A host that was silent counts again once it votes in time. */
  void voted(int host, long request, boolean isInTime) {
    assert !excluded.get(host) : "the vote of an excluded host is counted";
    first[host] = Math.min(first[host], request);
    latest[host] = Math.max(latest[host], request);
    if (isInTime) {
      counting.set(host);
    }
  }

  /**
   * True if the request being voted on lies between the first and the latest request that the
   * host's present server has answered.
   */
  boolean spans(int host, Poll poll) {
    return first[host] <= poll.request && poll.request <= latest[host];
  }

  /** The request has waited too long: the hosts that have not come to it stop counting. */
  void timedOut(long request) {
    counting.stream()
        .filter(host -> latest[host] < request)
        .boxed()
        .toList()
        .forEach(counting::clear);
  }

  /** The host is not waited for until it votes in time again. */
  void pause(int host) {
    counting.clear(host);
  }

  boolean isOriginal(int host) {
    return voter(host).isOriginal();
  }

  boolean hasOriginal(BitSet hosts) {
    for (int host = hosts.nextSetBit(0); host >= 0; host = hosts.nextSetBit(host + 1)) {
      if (isOriginal(host)) {
        return true;
      }
    }
    return false;
  }

  /** True if an original that counts has yet to vote in a round. */
  boolean awaitsOriginal(Poll poll, Poll.Round round) {
    BitSet awaited = (BitSet) counting.clone();
    awaited.andNot(poll.abstained);
    awaited.andNot(round.voted);
    return hasOriginal(awaited);
  }

  Note.Voter voter(int host) {
    return new Note.Voter(host, epochs[host]);
  }

  void exclude(int host, Note.@Nullable Outvoted verdict) {
    excluded.set(host);
    counting.clear(host);
    verdicts[host] = verdict;
  }

  Note.@Nullable Outvoted verdict(Note.Voter voter) {
    return voter.epoch() == epochs[voter.host()] ? verdicts[voter.host()] : null;
  }

  /** How many of these hosts this edge has found wrong in their present epoch. */
  int outvotedAmong(BitSet hosts) {
    return (int) hosts.stream().filter(host -> verdicts[host] != null).count();
  }

  /** The number of hosts that have voted in a round, or are waited for. */
  int size(Poll poll, Poll.Round round) {
    BitSet all = (BitSet) counting.clone();
    all.andNot(poll.abstained);
    all.or(round.voted);
    return all.cardinality();
  }
}
