package io.quorate.hosts.stepfeed;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.hosts.Bench;
import io.quorate.hosts.site.Note;
import io.quorate.hosts.step.Outgoing;
import io.quorate.hosts.step.StepReport;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which votes the reports of host 0 become. Step 1 is a tick, and 2 a request of c1. */
final class StepVotesTest {

  private static final int NO_CLIENT = 99;

  private final PlayedServer server = new PlayedServer();
  private final Bench member = server.member;

  StepVotesTest() {
    member.logs("01 put");
  }

  private List<String> votesOnRetry() {
    server.votes();
    member.logs("01 put");
    server.sends();
    return server.votes();
  }

  private int addressOf(String client) {
    return member.site.fabric.host(client).ipv4();
  }

  @Test
  void aDoubledReportCountsOnce() {
    server.sends();
    server.begins(2, 0, "a");
    server.begins(2, 0, "a");
    server.ends(2, 1, "b");

    assertThat(server.votes()).containsExactly("a", "b");
    assertThat(member.digests.of(2, 0).isBinding()).isTrue();
  }

  @Test
  void aVoteKeepsTheTrafficClassOfItsDatagram() {
    server.sends();
    server.tos = 0xb8;

    server.ends(2, 0, "stored");

    assertThat(server.frames()).extracting(Note.Vote::tos).containsExactly(0xb8);
  }

  @Test
  void aReplyThatContradictsTheHostsEarlierVoteIsWithheld() {
    member.digests.put(2, 0, Bench.digest("stored"));
    server.sends();

    server.ends(2, 0, "refused");

    assertThat(server.votes()).isEmpty();
  }

  @Test
  void aReplyThatTheUserLetsDifferBindsNoReplay() {
    member.logs("vary");
    server.sends();

    server.ends(3, 0, "noon");

    assertThat(member.digests.of(3, 0).isBinding()).isFalse();
  }

  @Test
  void theDatagramsOfOneStepAreKeptOnlyUpToALimit() {
    server.sends();
    String longest = "x".repeat(StepReport.PAYLOAD_BYTES_MAX);
    IntStream.range(0, 300).forEach(index -> server.begins(2, index, longest));

    server.ends(2, 300, "end");

    assertThat(member.digests.of(2, 0).isDraft()).isTrue();
    assertThat(member.digests.of(2, 0).datagrams()).isEqualTo(257);
  }

  // ---------------------------------------------------------------- which edges get a vote

  @Test
  void aDatagramForAnotherEdgeVotesThereAndAtTheEdgeOfItsRequest() {
    server.sends();
    server.address = addressOf("c2");

    server.ends(2, 0, "news");

    assertThat(server.votes()).containsExactly("news", "news");
  }

  @ParameterizedTest
  @CsvSource({"c1, true", "c2, false"})
  void aDatagramToAnUnknownAddressLeavesOnlyByTheSingleSenderOfItsStep(
      String other, boolean leaves) {
    member.logsJoined("c1", other);
    server.sends();
    server.address = NO_CLIENT;

    server.ends(3, 0, "stored");

    assertThat(Outgoing.decode(server.frames().getLast().bytes()))
        .extracting(Outgoing::client)
        .isEqualTo(leaves ? addressOf("c1") : 0);
  }

  // ---------------------------------------------------------------- retries

  @Test
  void aReplyWithAGapIsOnlyADraftAndAnswersNoRetry() {
    server.sends();
    server.begins(2, 0, "a");
    server.ends(2, 2, "c");

    assertThat(member.digests.of(2, 0).isDraft()).isTrue();
    assertThat(votesOnRetry()).containsExactly("abstains");
  }

  @Test
  void aHostWhoseReportIsLostAbstainsFromTheRequestAndItsRetry() {
    member.logs("02 put");
    server.sends();

    server.ends(3, 0, "stored");

    assertThat(server.votes()).containsExactly("abstains", "stored");
    assertThat(votesOnRetry()).containsExactly("abstains");
  }

  @Test
  void aRequestWithoutAReplyLeavesItsRetryWithoutOne() {
    server.sends();

    server.ends(2);

    assertThat(server.votes()).containsExactly("nothing");
    assertThat(votesOnRetry()).containsExactly("abstains");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aReplayedReplyAnswersRetriesAndIsRecordedUnlessTheProofIsWaived(boolean isWaived) {
    server.feed.demands.waive(isWaived);
    server.replays();

    server.ends(2, 0, "stored");

    assertThat(server.votes()).isEmpty();
    assertThat(member.digests.of(2, 0).hasReply()).isEqualTo(!isWaived);
    assertThat(votesOnRetry()).containsExactly("stored");
  }

  @Test
  void aReplayedReplyWhoseEndIsLostAnswersNoRetry() {
    member.logs("02 put");
    server.replays();

    server.begins(2, 0, "a");
    server.ends(3);

    assertThat(votesOnRetry()).containsExactly("abstains");
  }

  @Test
  void aReplayedRetryGetsNoVote() {
    member.logs("01 put");
    server.replays();

    server.ends(2);
    server.sends();

    assertThat(server.votes()).isEmpty();
  }

  @Test
  void aRetryWaitsForItsOriginalAndGetsOnlyWhatItsSenderGot() {
    member.logs("01 put");
    server.sends();
    assertThat(server.votes()).isEmpty();
    server.port = 5_000;
    server.begins(2, 0, "to another port");
    server.port = 4_000;
    server.begins(2, 1, "stored");
    server.address = NO_CLIENT;
    server.port = 5_000;
    server.begins(2, 2, "by way of the sender");
    server.address = addressOf("c2");
    server.port = 4_000;
    server.ends(2, 3, "to another client");

    assertThat(server.votes()).endsWith("to another client", "stored", "by way of the sender");
  }
}
