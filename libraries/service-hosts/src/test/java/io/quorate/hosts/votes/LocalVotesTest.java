package io.quorate.hosts.votes;

import static io.quorate.hosts.Bench.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.hosts.Bench;
import io.quorate.hosts.log.Request;
import io.quorate.hosts.site.Note;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Two hosts of one switch vote on a request. */
final class LocalVotesTest {

  private final Bench member = new Bench("S1", "majority", false);
  private final LocalVotes votes = new LocalVotes(member.site, new int[] {0, 1}, _ -> true);
  private final Request request = member.logs("put");
  private final Reply stored = new Reply(request, 0, 0, bytes("stored"), false);

  private List<Note.Vote> framesFor(Reply ofSecondHost) {
    votes.add(new Note.Voter(0, 0), stored, 0);
    votes.add(new Note.Voter(1, 0), ofSecondHost, 0);
    return member.sent(Note.Vote.class);
  }

  private Reply storedFor(long socket) {
    return new Reply(stored.request(), 0, 0, stored.payload(), false, List.of(socket));
  }

  @Test
  void equalRepliesShareAFrame() {
    assertThat(framesFor(stored)).singleElement().matches(each -> each.voters().size() == 2);
  }

  @Test
  void aHostNeverVotesForAnotherHostsReply() {
    assertThat(framesFor(new Reply(request, 0, 0, bytes("refused"), false))).hasSize(2);
  }

  @Test
  void anUnsureReplyDoesNotBecomeSure() {
    assertThat(framesFor(new Reply(request, 0, 0, bytes("stored"), true)))
        .extracting(Note.Vote::mayDiffer)
        .containsExactly(false, true);
    assertThat(member.sent(Note.Exempt.class)).as("the user has allowed no difference").isEmpty();
  }

  @Test
  void aReplyForOtherEdgesGetsItsOwnFrame() {
    assertThat(framesFor(storedFor(member.socket(4_001)))).hasSize(2);
  }

  @Test
  void aVoteDoesNotWaitLongForTheOtherHost() {
    votes.add(new Note.Voter(0, 0), stored, 0);

    member.waits(0.1);
    var _ = votes.pump();

    assertThat(member.sent(Note.Vote.class)).hasSize(1);
  }

  @Test
  void aVoteDoesNotWaitForAHostThatWasLateBefore() {
    votes.add(new Note.Voter(0, 0), stored, 0);
    member.waits(0.1);
    var _ = votes.pump();

    votes.add(new Note.Voter(0, 0), new Reply(request, 1, 0, bytes("more"), false), 0);

    assertThat(member.sent(Note.Vote.class)).hasSize(2);
  }

  @Test
  void theEdgeIsToldIfTheUserLetsTheRepliesDiffer() {
    Request vary = member.logs("vary");

    votes.send(new Reply(vary, 0, 0, bytes("noon"), true), List.of(new Note.Voter(0, 0)), 0);

    assertThat(member.sent(Note.Exempt.class)).containsExactly(new Note.Exempt(vary.offset()));
  }

  @Test
  void aReplyToAnAddressWithoutAClientHasNoVote() {
    votes.send(storedFor(Request.socket(99, 4_000)), List.of(new Note.Voter(0, 0)), 0);

    assertThat(member.sent(Note.Vote.class)).isEmpty();
  }

  @Test
  void manyVotersLeaveRoomForTheReplyInEachFrame() {
    IntStream.range(0, 300).forEach(epoch -> votes.add(new Note.Voter(0, epoch), stored, 0));

    member.waits(0.1);
    var _ = votes.pump();

    assertThat(member.sent(Note.Vote.class))
        .allMatch(each -> each.voters().size() <= 32 && each.bytes().length == each.length());
  }
}
