package io.quorate.hosts.votes;

import static io.quorate.hosts.Bench.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.hosts.Bench;
import io.quorate.hosts.log.Request;
import io.quorate.hosts.site.Note;
import io.quorate.hosts.step.Outgoing;
import io.quorate.hosts.stream.Segment;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which votes of the hosts 0 to 2 give a client its reply. A request's offset is its number. */
final class ReplyVotesTest {

  private static final int REGISTER = 0;
  private static final int POLLS_KEPT = 1 << 12;

  private Bench edge = new Bench("W", "majority", false);
  private ReplyVotes votes = new ReplyVotes(edge.site, REGISTER);

  /** What the next votes say about themselves. */
  private long request = 1;

  /** The number that the votes name, if it is not the offset. */
  private long number;

  private int port = 4_000;
  private int viewSize;
  private boolean isUnsure;
  private int epoch;

  private void start(String agree, boolean isStepped) {
    edge = new Bench("W", agree, isStepped);
    restart();
  }

  private void restart() {
    votes = new ReplyVotes(edge.site, REGISTER);
  }

  private void vote(String datagram, int... hosts) {
    voteAt(0, datagram, hosts);
  }

  private void voteAt(int place, String datagram, int... hosts) {
    int client = Request.address(edge.socket(port));
    byte[] payload =
        edge.site.isStepped
            ? new Outgoing(bytes(datagram), client, client, port, 7_000, place, true).encode()
            : bytes(datagram);
    for (int host : hosts) {
      take(host, place, payload.length, 0, payload);
    }
  }

  private void take(int host, int place, int length, int from, byte[] part) {
    List<Note.Voter> voters = List.of(new Note.Voter(host, epoch));
    boolean isOfStep = edge.site.isStepped;
    Note.Vote vote =
        new Note.Vote(request, place, isUnsure, viewSize, isOfStep, 0, length, from, voters, part);
    votes.take(vote, edge.socket(port), number == 0 ? request : number);
  }

  /** So many later requests are answered that the edge forgets all earlier polls. */
  private void forgetsItsPolls() {
    number = 0;
    for (request = 100; request < 100 + POLLS_KEPT; request++) {
      vote("answered", 0, 1);
    }
    edge.replies.clear();
  }

  private void waits(double patiences) {
    edge.waits(patiences);
    var _ = votes.pump();
  }

  // ---------------------------------------------------------------- the majority

  @Test
  void aHostHasOneVoteHoweverOftenAndHoweverItAnswers() {
    vote("stored", 0, 0);
    vote("refused", 0, 1, 0);
    waits(5);
    assertThat(edge.replies).isEmpty();

    vote("stored", 2, 2);
    assertThat(edge.replies).containsExactly("stored");
  }

  @Test
  void abstentionsAreNoReplyAndBreakNoTie() {
    voteAt(Note.Vote.NO_REPLY, "", 0, 1);
    vote("stored", 2);
    waits(5);

    assertThat(edge.replies).isEmpty();
  }

  @Test
  void aLargerViewNeedsMoreVotes() {
    viewSize = 4;
    vote("stored", 0);
    viewSize = 0;
    vote("stored", 1);
    assertThat(edge.replies).isEmpty();

    vote("stored", 2);
    assertThat(edge.replies).containsExactly("stored");
  }

  @Test
  void noVoteLowersTheMajorityThatAnotherHasNamed() {
    vote("refused", 1);
    viewSize = 1;
    vote("stored", 0);

    assertThat(edge.replies).isEmpty();
  }

  @Test
  void whereAllMustAgreeAMajorityIsTooFew() {
    start("3", false);

    vote("stored", 0, 1);
    vote("refused", 2);
    waits(5);

    assertThat(edge.replies).isEmpty();
  }

  @Test
  void theDatagramsOfAReplyPassInTheirOrder() {
    voteAt(1, "second", 0, 1);
    assertThat(edge.replies).isEmpty();

    voteAt(0, "first", 1, 2);
    assertThat(edge.replies).containsExactly("first", "second");
  }

  @Test
  void aLongVoteCountsOnceAllItsPartsHaveCome() {
    vote("abc", 0);
    take(1, 0, 3, 0, bytes("ab"));
    take(2, 0, 3, 2, bytes("c"));
    assertThat(edge.replies).isEmpty();

    take(1, 0, 3, 2, bytes("c"));
    assertThat(edge.replies).containsExactly("abc");
  }

  // ---------------------------------------------------------------- without a majority

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void ofThreeDifferentRepliesTheClientGetsNone(boolean isStepped) {
    start("majority", isStepped);
    for (int host = 0; host < 3; host++) {
      vote("from " + host, host);
    }
    waits(5);

    assertThat(edge.replies).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  void ofThreeRepliesThatMayDifferTheClientGetsAllOfTheOriginals(int original) {
    start("majority", true);
    isUnsure = true;
    for (int place = 0; place < 3; place++) {
      for (int host = 0; host < 3; host++) {
        epoch = host == original ? 0 : 1;
        voteAt(place, host + "." + place, host);
      }
    }

    assertThat(edge.replies).containsExactly(original + ".0", original + ".1", original + ".2");
  }

  @Test
  void aReplyIsNotContinuedByHostsThatBeganItOtherwise() {
    vote("a", 0);
    votes.take(new Note.Exempt(request));
    epoch = 1;
    vote("b", 1);
    vote("c", 2);
    voteAt(1, "same", 0, 1, 2);

    voteAt(2, "end of b", 1, 2);
    assertThat(edge.replies).containsExactly("a", "same");

    voteAt(2, "end of a", 0);
    assertThat(edge.replies).containsExactly("a", "same", "end of a");
  }

  @Test
  void aTieOnRepliesThatMayDifferIsBrokenAfterAReplyTimeout() {
    vote("noon", 0);
    votes.take(new Note.Exempt(request));
    waits(5);
    assertThat(edge.replies).as("one host is no tie").isEmpty();

    request = 2;
    vote("noon", 0, 2);
    edge.replies.clear();
    request = 3;
    vote("noon", 0);
    vote("later", 1);
    votes.take(new Note.Exempt(request));
    waits(0.5);
    assertThat(edge.replies).isEmpty();
    waits(0.5);
    assertThat(edge.replies).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anUnsureVoteLetsRepliesDifferOnlyInDeterministicMode(boolean isStepped) {
    start("majority", isStepped);
    isUnsure = true;

    vote("stored", 0);
    vote("refused", 1);
    waits(5);

    assertThat(edge.replies).hasSize(isStepped ? 1 : 0);
  }

  @Test
  void oneHostOfTwoOutvotesNobody() {
    viewSize = 2;
    vote("stored", 0);
    vote("refused", 1);

    waits(5);

    assertThat(edge.sent(Note.Outvoted.class)).isEmpty();
  }

  @Test
  void aTieInDeterministicModeWaitsToo() {
    start("majority", true);

    vote("stored", 0);
    vote("refused", 1);
    waits(5);

    assertThat(edge.replies).isEmpty();
  }

  // ---------------------------------------------------------------- no datagram twice

  @Test
  void aDatagramThatALossHasMovedForwardIsNotPassedOnAgain() {
    start("1", false);
    vote("first", 0);
    voteAt(1, "same", 0, 2);
    voteAt(2, "first", 2);
    voteAt(3, "last", 2);

    assertThat(edge.replies).containsExactly("first", "same", "last");
  }

  @Test
  void aHostWhoseFirstVoteIsLostContinuesAReplyThatNobodyContradicts() {
    start("1", false);

    vote("first", 0);
    voteAt(1, "second", 0, 1);
    voteAt(2, "third", 1);

    assertThat(edge.replies).containsExactly("first", "second", "third");
  }

  @Test
  void aHostThatMayHaveBegunOtherwiseDoesNotContinueAReply() {
    start("1", false);
    vote("first", 0);

    voteAt(1, "second", 1);

    assertThat(edge.replies).containsExactly("first");
  }

  @ParameterizedTest
  @CsvSource({"true, 1", "false, 2"})
  void aSureReplyIsACopyOnlyOfAnUnsureEarlierOne(boolean isFirstUnsure, int replies) {
    start("1", false);
    isUnsure = isFirstUnsure;
    vote("ok", 0);
    request = 2;
    isUnsure = true;
    vote("other", 0);

    request = 3;
    isUnsure = false;
    vote("ok", 1);

    assertThat(edge.replies).filteredOn("ok"::equals).hasSize(replies);
  }

  @Test
  void equalDatagramsThatTheServersSendTwicePassTwice() {
    vote("ok", 0, 1);
    voteAt(1, "ok", 0, 1);
    request = 2;
    isUnsure = true;
    vote("ok", 0, 1);

    assertThat(edge.replies).containsExactly("ok", "ok", "ok");
  }

  /** Host 1 is late, and takes the reply to request 1 for that to request 2. */
  @ParameterizedTest
  @CsvSource({"4000, true, 0, 1", "4001, true, 0, 2", "4000, false, 0, 2", "4000, true, 31, 2"})
  void anUnsureCopyOfARecentReplyToTheSameSocketIsDropped(
      int secondPort, boolean isSecondUnsure, int patiencesBetween, int replies) {
    start("1", false);
    vote("ok", 0);
    waits(patiencesBetween);

    request = 2;
    port = secondPort;
    isUnsure = isSecondUnsure;
    vote("ok", 1);

    assertThat(edge.replies).hasSize(replies);
  }

  @Test
  void aSureReplyIsDroppedIfItsCopyHasPassedForALaterRequest() {
    start("1", false);
    voteAt(Note.Vote.NO_REPLY, "", 2);
    request = 2;
    vote("ok", 0);

    request = 1;
    vote("ok", 1);

    assertThat(edge.replies).containsExactly("ok");
  }

  @Test
  void oneEarlierDatagramExplainsOnlyOneCopyFromEachHost() {
    start("1", false);
    vote("ok", 0);
    isUnsure = true;

    for (request = 2; request <= 3; request++) {
      vote("ok", 1);
    }

    assertThat(edge.replies).containsExactly("ok", "ok");
  }

  @Test
  void aReplyIsNoCopyIfOneOfItsHostsHasAlsoSentTheEarlierOne() {
    vote("ok", 0, 1);

    request = 2;
    isUnsure = true;
    vote("ok", 1, 2);

    assertThat(edge.replies).containsExactly("ok", "ok");
  }

  /** Each host has sent two datagrams, but they differ on the requests that these answer. */
  @Test
  void oneSureHostDoesNotMakeAnothersCopyANewReply() {
    vote("ok", 0, 1);
    request = 2;
    isUnsure = true;
    vote("ok", 0, 2);

    request = 3;
    vote("ok", 2);
    isUnsure = false;
    vote("ok", 1);

    assertThat(edge.replies).containsExactly("ok", "ok");
  }

  @Test
  void aLateVoteAnswersAForgottenRequestOnlyIfItsClientHasHadNoReply() {
    vote("unanswered", 0);
    for (request = 2; request <= 2 + POLLS_KEPT; request++) {
      vote("answered", 0, 1);
    }
    edge.replies.clear();

    request = 2;
    vote("answered", 1, 2);
    request = 1;
    vote("unanswered", 1, 2);

    assertThat(edge.replies).containsExactly("unanswered");
  }

  @Test
  void aRetryOfAForgottenRequestIsAnswered() {
    vote("stored", 0, 1);
    forgetsItsPolls();

    number = 1;
    vote("stored", 0, 1);

    assertThat(edge.replies).containsExactly("stored");
  }

  @Test
  void anOpenPollOnARetryOutlastsTheForgottenPollOfALaterRetry() {
    number = 1;
    request = 50;
    vote("stored", 0, 1);
    request = 7;
    vote("stored", 0);
    for (request = 100; request < 99 + POLLS_KEPT; request++) {
      number = request;
      vote("answered", 0, 1);
    }

    number = 1;
    request = 7;
    vote("stored", 1);

    assertThat(edge.replies.getLast()).isEqualTo("stored");
  }

  /** An abstention names the retry's own number, and a vote that of the original. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aForgottenRetryIsNotAnsweredAgainWhicheverHostAbstained(boolean abstainsFirst) {
    request = 7;
    for (boolean abstains : List.of(abstainsFirst, !abstainsFirst)) {
      number = abstains ? 6 : 1;
      voteAt(
          abstains ? Note.Vote.NO_REPLY : 0, "stored", abstains ? new int[] {2} : new int[] {0, 1});
    }
    forgetsItsPolls();

    request = 7;
    number = 1;
    vote("stored", 0, 1);

    assertThat(edge.replies).isEmpty();
  }

  @Test
  void longVotesAreForgottenSoonerThanShortOnes() {
    vote("first", 0);
    byte[] longest = new byte[65_000];
    for (request = 2; request < 600; request++) {
      take(0, 0, longest.length, 0, longest);
    }

    request = 1;
    votes.take(new Note.Exempt(request));
    vote("first", 1);

    assertThat(edge.replies).isEmpty();
  }

  @Test
  void aNewProcessRepeatsNoReplyOfTheFormerOne() {
    vote("first", 0, 1);
    restart();

    vote("first", 1, 2);
    request = 2;
    vote("second", 1, 2);

    assertThat(edge.replies).containsExactly("first", "second");
  }

  // ---------------------------------------------------------------- after a power cut

  private void startAfterPowerCut(boolean isStepped) {
    start("majority", isStepped);
    edge.setRegister(REGISTER, AnsweredMark.SET_BACK);
    restart();
  }

  @Test
  void afterAPowerCutOnlyRequestsBeyondTheLogsEndAreAnswered() {
    startAfterPowerCut(true);
    waits(0);
    long question = edge.sent(Note.EndWanted.class).getFirst().question();
    votes.mark.take(new Note.End(question + 1, 0));
    vote("too early", 0, 1);

    waits(1);
    assertThat(edge.sent(Note.EndWanted.class)).as("it asks again").isNotEmpty();
    votes.mark.take(new Note.End(question, 2));
    vote("old", 0, 1);
    request = 2;
    vote("new", 0, 1);

    assertThat(edge.replies).containsExactly("new");
  }

  @Test
  void anAnswerToAFormerProcessDoesNotEndTheWait() {
    startAfterPowerCut(true);

    votes.mark.take(new Note.End(0, 0));
    vote("old", 0, 1);

    assertThat(edge.replies).isEmpty();
  }

  @Test
  void theEdgeStopsWaitingForMembersThatVoteButNeverNameTheEnd() {
    startAfterPowerCut(true);
    waits(1_000);
    vote("early", 0, 1);
    waits(1);
    vote("early", 0, 1);

    waits(1_000);
    request = 2;
    vote("late", 0, 1);

    assertThat(edge.replies).containsExactly("late");
  }

  @Test
  void outsideDeterministicModeThereIsNothingToWaitFor() {
    startAfterPowerCut(false);

    vote("new", 0, 1);

    assertThat(edge.replies).containsExactly("new");
  }

  // ---------------------------------------------------------------- who is accused

  private List<Note.Outvoted> accusations() {
    waits(2);
    return edge.sent(Note.Outvoted.class);
  }

  private void voteOf(int host, int ofEpoch, String datagram) {
    epoch = ofEpoch;
    vote(datagram, host);
  }

  @ParameterizedTest
  @CsvSource({"0, 0, true", "0, 1, false", "1, 1, true"})
  void anOriginalMayBeRestartedOnlyOnTheWordOfAnother(int own, int others, boolean mayRestart) {
    voteOf(0, own, "refused");
    voteOf(1, others, "stored");
    voteOf(2, 1, "stored");

    assertThat(accusations()).extracting(Note.Outvoted::mayRestart).containsExactly(mayRestart);
  }

  @Test
  void theWordOfAnOriginalThatWasOutvotedItselfIsNotEnough() {
    voteOf(0, 0, "refused");
    voteOf(1, 0, "stored");
    voteOf(2, 1, "stored");
    assertThat(accusations()).hasSize(1);

    request = 2;
    voteOf(0, 0, "none");
    voteOf(1, 0, "value");
    voteOf(2, 1, "none");

    assertThat(accusations()).extracting(Note.Outvoted::mayRestart).containsExactly(false);
  }

  /** Host 2 has lost a datagram, and the others then lose the next one. */
  @Test
  void aHostIsNotAccusedIfItHasSentTheMajoritysDatagramInAnotherPlace() {
    vote("a", 0, 1, 2);
    voteAt(1, "c", 0, 1);
    voteAt(1, "b", 2);
    waits(0.5);
    voteAt(2, "c", 2);

    assertThat(accusations()).isEmpty();
  }

  @Test
  void aLongReplyIsJudgedOnlyAReplyTimeoutAfterItsLastVote() {
    vote("a", 0, 1, 2);
    voteAt(1, "b", 0, 1);
    waits(0.9);
    voteAt(1, "c", 2);
    waits(0.5);

    voteAt(2, "c", 0, 1);

    assertThat(accusations()).isEmpty();
  }

  @Test
  void aDisputeIsJudgedBeforeItsPollIsForgotten() {
    vote("stored", 0, 1);
    vote("refused", 2);

    forgetsItsPolls();

    assertThat(edge.sent(Note.Outvoted.class)).hasSize(1);
  }

  // ---------------------------------------------------------------- too few hosts

  @Test
  void inDeterministicModeTheMembersAreAskedForTheMissingVotesOfEachPoll() {
    start("majority", true);
    vote("news", 0);
    request = 2;
    vote("news", 0);
    waits(0.2);
    assertThat(edge.sent(Note.VotesWanted.class)).isEmpty();

    waits(0.1);

    assertThat(edge.sent(Note.VotesWanted.class))
        .extracting(Note.VotesWanted::request)
        .containsExactly(1L, 1L, 1L, 2L, 2L, 2L);
  }

  @Test
  void aHostThatAbstainsHasNotComeToTheRequest() {
    vote("stored", 0);
    voteAt(Note.Vote.NO_REPLY, "", 1, 2);

    waits(1);

    assertThat(edge.sent(Note.VotesWanted.class)).isNotEmpty();
  }

  @Test
  void aRetryFromWhichAllAbstainRaisesNoAlarm() {
    voteAt(Note.Vote.NO_REPLY, "", 0, 1, 2);

    waits(1);

    assertThat(edge.sent(Note.VotesWanted.class)).isEmpty();
  }

  @Test
  void repliesThatMayDifferDoNotWaitForAHostThatIsKnownToBeSilent() {
    vote("stored", 0);
    waits(1);

    request = 2;
    vote("noon", 0);
    vote("later", 1);
    votes.take(new Note.Exempt(request));

    assertThat(edge.replies).hasSize(1);
  }

  @Test
  void theMembersAreToldOnlyIfTooFewHostsHaveComeToARequest() {
    vote("stored", 0);
    vote("refused", 1);
    waits(1);
    assertThat(edge.sent(Note.VotesWanted.class)).isEmpty();

    request = 2;
    vote("stored", 0);
    waits(1);
    assertThat(edge.sent(Note.VotesWanted.class))
        .contains(new Note.VotesWanted(2, edge.socket(port)));
  }

  @Test
  void anEdgeWithoutTcpDropsTheSegmentsThatHostsVoteFor() {
    start("majority", true);
    int client = Request.address(edge.socket(port));
    byte[] segment = new Segment(Segment.Kind.DATA, 0, 0, 1, 1, 1, 0, 0, bytes("stored")).encode();
    byte[] payload = new Outgoing(segment, client, client, port, Segment.PORT, 0, true).encode();

    take(0, 0, payload.length, 0, payload);
    take(1, 0, payload.length, 0, payload);

    assertThat(edge.replies).isEmpty();
  }
}
