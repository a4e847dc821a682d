package io.quorate.fabric.hosts.votes;

import io.quorate.fabric.hosts.site.Difference;
import io.quorate.fabric.hosts.step.Outgoing;
import io.quorate.fabric.hosts.votes.Poll.Option;
import java.util.List;
import java.util.SequencedCollection;
import org.jspecify.annotations.Nullable;

/** How a host's reply is encoded for the majority vote. Deterministic mode has its own format. */
sealed interface VoteFormat permits DatagramFormat, StepFormat {

  /** The datagram for which a vote stands; null if there is none. */
  @Nullable Outgoing outgoing(Poll poll, byte[] vote);

  /** True if the client has got the option's datagram already. The polls are oldest first. */
  boolean isRepeated(Poll poll, Option option, SequencedCollection<Poll> polls);

  /** Asks for the votes that these polls lack, oldest poll first. Returns when to call again. */
  long askForVotes(Iterable<Poll> timed);

  /** The rounds to which the datagram of a failed proof may belong. */
  List<Poll.Round> roundsOfFailure(Poll poll);

  /** What people are shown of one vote, compared with another. */
  byte[] shown(byte[] vote, byte[] other);

  default Difference difference(byte[] own, byte[] other) {
    return Difference.of(shown(own, other), shown(other, own));
  }
}
