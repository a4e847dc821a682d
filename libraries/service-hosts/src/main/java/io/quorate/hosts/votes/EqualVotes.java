package io.quorate.hosts.votes;

import io.quorate.hosts.site.Note.Vote;
import io.quorate.hosts.site.Note.Voter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The votes that the fast path has counted. They are all equal, so a request needs no {@link Poll}
 * until another vote comes, or its majority is late.
 */
final class EqualVotes {

  /** The first vote on a request, and the voters of the later ones. */
  static final class Count {
    final long number;
    final long socket;
    final long openedNs;
    final Vote first;
    final List<Voter> voters;
    boolean isAnswered;

    private Count(long number, long socket, long openedNs, Vote first) {
      this.number = number;
      this.socket = socket;
      this.openedNs = openedNs;
      this.first = first;
      this.voters = new ArrayList<>(first.voters());
    }

    /** All votes in one. */
    Vote joined() {
      return new Vote(
          first.request(),
          0,
          false,
          0,
          false,
          first.tos(),
          first.length(),
          0,
          voters,
          first.bytes());
    }
  }

  /** By the number of their request. */
  private final @Nullable Count[] counts;

  /** Oldest first; some may be answered or gone. */
  private final ArrayDeque<Count> open = new ArrayDeque<>();

  EqualVotes(int size) {
    this.counts = new Count[size];
  }

  private int place(long number) {
    return Math.floorMod(number, counts.length);
  }

  /** What has the place of the request with this number, which may be another request. */
  @Nullable Count at(long number) {
    return counts[place(number)];
  }

  Count open(Vote vote, long socket, long number, long nowNs) {
    Count count = new Count(number, socket, nowNs, vote);
    counts[place(number)] = count;
    open.add(count);
    return count;
  }

  void remove(Count count) {
    counts[place(count.number)] = null;
  }

  /** Null if all have a majority. */
  @Nullable Count oldestOpen() {
    while (!open.isEmpty()
        && (open.element().isAnswered || at(open.element().number) != open.element())) {
      open.remove();
    }
    return open.peek();
  }

  /** Oldest first. */
  List<Count> all() {
    List<Count> all = new ArrayList<>();
    for (Count each : counts) {
      if (each != null) {
        all.add(each);
      }
    }
    all.sort(Comparator.comparingLong(each -> each.number));
    return all;
  }
}
