package io.quorate.fabric.hosts;

import io.quorate.fabric.Host;
import io.quorate.fabric.hosts.Poll.Option;
import java.util.List;
import java.util.SequencedCollection;
import org.jspecify.annotations.Nullable;

/**
 * One of the two ways to feed hosts, and what a vote means in that way. A switch has a {@link
 * StepMode} in deterministic mode, and otherwise a {@link GuessingMode}. Neither uses a class of
 * the other.
 */
sealed interface Mode permits GuessingMode, StepMode {

  Feed feed(Feed.Parts parts);

  /** The least time between two writes of a member's digests. */
  long digestsEveryNs();

  // ---------------------------------------------------------------- votes

  /** The datagram for which a vote stands; null if there is none. */
  @Nullable Outgoing outgoing(Poll poll, byte[] vote);

  /** True if a reply may end with this option; null stands for no option at all. */
  boolean mayEndWith(@Nullable Option last);

  /** True if the client has got the option's datagram already. The polls are oldest first. */
  boolean isRepeated(Poll poll, Option option, SequencedCollection<Poll> polls);

  /** Asks for the votes that these polls lack, oldest poll first. Returns when to call again. */
  long askForVotes(Iterable<Poll> timed);

  /** The rounds to which the datagram of a failed proof may belong. */
  List<Poll.Round> roundsOfFailure(Poll poll);

  // ---------------------------------------------------------------- messages

  /** What people are shown of one vote, compared with another. */
  byte[] shown(byte[] vote, byte[] other);

  /** What to think and do about servers that keep differing. */
  String adviceOnDiffering();

  /** Ends the sentence about a host that has failed its proof. */
  String causeOfFailure(Host host);

  /** The words between a server that has ended and its last request. */
  String endsAt();
}
