package io.quorate.hosts.audit;

import static io.quorate.hosts.audit.Tally.Outcome.AGREES;
import static io.quorate.hosts.audit.Tally.Outcome.DIFFERS;
import static io.quorate.hosts.audit.Tally.Outcome.UNDECIDED;
import static io.quorate.hosts.audit.Tally.Outcome.UNSHOWN;
import static io.quorate.hosts.log.ReplyDigest.NONE;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.hosts.audit.Tally.Witness;
import io.quorate.hosts.log.ReplyDigest;
import io.quorate.hosts.step.Outgoing;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class TallyTest {
  private static final ReplyDigest STORED = reply(1);
  private static final ReplyDigest REFUSED = reply(2);

  private static final Witness SILENT = new Witness(NONE, true);
  private static final Witness NEVER_VOTED = new Witness(NONE, false);

  /** A reply whose datagrams have these hashes. */
  private static ReplyDigest reply(int... hashes) {
    int sum = IntStream.of(hashes).sum();
    return new ReplyDigest(
        ReplyDigest.Source.HOST, hashes[0], sum, hashes.length, 0, false, true, false);
  }

  private static Witness gave(ReplyDigest reply) {
    return new Witness(reply, false);
  }

  private static Tally of(Witness... hosts) {
    return new Tally(List.of(hosts), hosts.length / 2 + 1, false);
  }

  @Test
  void twoHostsOutvoteTheThird() {
    Tally tally = of(gave(REFUSED), gave(STORED), gave(STORED));

    assertThat(tally.judge(STORED)).isEqualTo(AGREES);
    assertThat(tally.judge(REFUSED)).isEqualTo(DIFFERS);
    assertThat(tally.demanded()).isEqualTo(STORED);
  }

  @Test
  void aSilentHostCannotChangeWhatTwoHostsHaveGiven() {
    Tally tally = of(gave(STORED), gave(STORED), SILENT);

    assertThat(tally.judge(STORED)).isEqualTo(AGREES);
    assertThat(tally.isOpen()).isFalse();
  }

  @Test
  void aSilentHostMayHaveBrokenATieEitherWay() {
    Tally tally = of(gave(REFUSED), gave(STORED), SILENT);

    assertThat(tally.judge(STORED)).isEqualTo(UNDECIDED);
    assertThat(tally.judge(REFUSED)).isEqualTo(UNDECIDED);
    assertThat(tally.isDisputed()).isTrue();
    assertThat(tally.isOpen()).isTrue();
  }

  @Test
  void aTieThatNobodyCanBreakHasReachedNoClient() {
    Tally tally = of(gave(REFUSED), gave(STORED), NEVER_VOTED);

    assertThat(tally.judge(STORED)).isEqualTo(AGREES);
    assertThat(tally.judge(REFUSED)).isEqualTo(AGREES);
    assertThat(tally.demanded()).isEqualTo(NONE);
  }

  @Test
  void twoSilentHostsMayHaveGivenAnyReply() {
    assertThat(of(gave(STORED), SILENT, SILENT).judge(STORED)).isEqualTo(UNDECIDED);
  }

  @Test
  void aReplayMustGiveAReplyThatASilentHostMayHaveJoined() {
    Tally tally = of(NEVER_VOTED, gave(STORED), SILENT);

    assertThat(tally.demanded()).isEqualTo(STORED);
    assertThat(tally.chosen()).isEqualTo(NONE);
  }

  @Test
  void aServerWhoseLinkHasLostTheReplyCannotShowIt() {
    assertThat(of(NEVER_VOTED, gave(STORED), gave(STORED)).judge(NONE)).isEqualTo(UNSHOWN);
  }

  @Test
  void theReplyOfAHostThatVotedAloneBinds() {
    assertThat(of(gave(REFUSED)).judge(STORED)).isEqualTo(DIFFERS);
    assertThat(of(SILENT).judge(STORED)).isEqualTo(UNDECIDED);
    assertThat(of(NEVER_VOTED).judge(STORED)).isEqualTo(AGREES);
  }

  @Test
  void aClientMayHaveGotTheCommonBeginningOfTwoLongReplies() {
    Tally tally = of(gave(reply(1, 5)), gave(reply(1, 6)), NEVER_VOTED);

    assertThat(tally.judge(reply(1, 7))).isEqualTo(AGREES);
    assertThat(tally.judge(REFUSED)).isEqualTo(DIFFERS);
  }

  // ---------------------------------------------------------------- replies of several datagrams

  private static ReplyDigest draft(int... hashes) {
    return ReplyDigest.draft(hashes[0], IntStream.of(hashes).sum(), hashes.length);
  }

  private static Tally stepped(Witness... hosts) {
    return new Tally(List.of(hosts), hosts.length / 2 + 1, true);
  }

  @Test
  void aHostThatIsStillSendingMayYetCompleteAMajority() {
    Witness sending = new Witness(draft(1), true);

    assertThat(of(gave(reply(1, 5)), sending, NEVER_VOTED).judge(reply(1))).isEqualTo(UNDECIDED);
    assertThat(of(gave(reply(2, 5)), sending, NEVER_VOTED).judge(reply(3))).isEqualTo(AGREES);
  }

  @Test
  void aHostWhoseReplyIsFinalCompletesNoOtherMajority() {
    Witness finished = new Witness(reply(1), true);

    assertThat(of(gave(reply(1, 5)), finished, NEVER_VOTED).judge(reply(1))).isEqualTo(AGREES);
  }

  @Test
  void aServerMustShowAllOfAWholeReplyAndNoMore() {
    Tally tally = of(gave(reply(1, 5)), gave(reply(1, 5)), NEVER_VOTED);

    assertThat(tally.judge(reply(1, 6))).isEqualTo(DIFFERS);
    assertThat(tally.judge(reply(5, 1))).isEqualTo(DIFFERS);
    assertThat(tally.judge(reply(1))).isEqualTo(UNSHOWN);
    assertThat(tally.judge(reply(1, 6, 7))).isEqualTo(UNSHOWN);
  }

  @Test
  void aServerMayHaveSentMoreThanARecordThatMayLackDatagrams() {
    ReplyDigest gapped = new ReplyDigest(ReplyDigest.Source.HOST, 1, 6, 2, 0, false);

    assertThat(of(gave(gapped), gave(gapped), NEVER_VOTED).judge(reply(1, 5, 7))).isEqualTo(AGREES);
    assertThat(stepped(gave(draft(1, 5))).judge(reply(1, 5, 7))).isEqualTo(AGREES);
    assertThat(stepped(gave(gapped)).judge(reply(1, 5, 7)))
        .as("steps have no gaps")
        .isEqualTo(DIFFERS);
  }

  @Test
  void inDeterministicModeOnlyAReplyThatWasCutShortIsExcused() {
    Tally tally = stepped(gave(reply(1, 5)));

    assertThat(tally.judge(draft(1))).isEqualTo(UNSHOWN);
    assertThat(tally.judge(NONE)).isEqualTo(UNSHOWN);
    assertThat(tally.judge(reply(1))).isEqualTo(DIFFERS);
    assertThat(tally.judge(draft(2))).isEqualTo(DIFFERS);
  }

  @Test
  void aStepThatSentNothingNeedsNoReportButAllowsNoDatagram() {
    Witness sentNothing = gave(reply(ReplyDigest.hash(Outgoing.NOTHING)));

    assertThat(stepped(sentNothing).judge(NONE)).isEqualTo(AGREES);
    assertThat(stepped(sentNothing).judge(STORED)).isEqualTo(DIFFERS);
    assertThat(of(sentNothing).judge(NONE)).as("an empty datagram").isEqualTo(UNSHOWN);
  }

  @Test
  void aReplayMustGiveTheLongestReplyThatAClientMayHaveGot() {
    Tally tally = of(gave(reply(1)), gave(reply(1, 5)), SILENT);

    assertThat(tally.demanded()).isEqualTo(reply(1, 5));
    assertThat(tally.isOpen()).isTrue();
  }

  // ---------------------------------------------------------------- what is not known

  @Test
  void halfOfTheHostsAreNoMajority() {
    Tally tally = of(gave(STORED), gave(STORED), gave(REFUSED), SILENT);

    assertThat(tally.chosen()).isEqualTo(NONE);
    assertThat(tally.judge(REFUSED)).isEqualTo(UNDECIDED);
  }

  @Test
  void aReplyIsUnknownOnlyIfAnAnswerCanStillRevealIt() {
    assertThat(of(NEVER_VOTED, SILENT, SILENT).isUnknown()).isTrue();
    assertThat(of(NEVER_VOTED, SILENT, NEVER_VOTED).isUnknown()).isFalse();

    assertThat(of(gave(STORED), SILENT, SILENT).isUnknown()).isFalse();
  }
}
