package io.quorate.fabric.hosts.views;

import static io.quorate.fabric.hosts.log.ReplyDigest.NONE;
import static io.quorate.fabric.hosts.views.Tally.Outcome.AGREES;
import static io.quorate.fabric.hosts.views.Tally.Outcome.DIFFERS;
import static io.quorate.fabric.hosts.views.Tally.Outcome.UNDECIDED;
import static io.quorate.fabric.hosts.views.Tally.Outcome.UNSHOWN;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.hosts.log.ReplyDigest;
import io.quorate.fabric.hosts.views.Tally.Standing;
import io.quorate.fabric.hosts.views.Tally.Witness;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class TallyTest {
  private static final ReplyDigest STORED = reply(1);
  private static final ReplyDigest REFUSED = reply(2);

  private static final Witness SILENT = new Witness(NONE, Standing.OPEN);
  private static final Witness NEVER_VOTED = new Witness(NONE, Standing.DONE);
  private static final Witness LOST_ITS_RECORD = new Witness(NONE, Standing.LOST);

  /** A reply whose datagrams have these hashes. */
  private static ReplyDigest reply(int... hashes) {
    int sum = IntStream.of(hashes).sum();
    return new ReplyDigest(
        ReplyDigest.Source.HOST, hashes[0], sum, hashes.length, 0, false, true, false);
  }

  private static Witness gave(ReplyDigest reply) {
    return new Witness(reply, Standing.DONE);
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
  void aLostRecordMayHaveBeenASecondVote() {
    Tally tally = of(NEVER_VOTED, gave(STORED), LOST_ITS_RECORD);

    assertThat(tally.judge(REFUSED)).isEqualTo(UNDECIDED);
    assertThat(tally.demanded()).isEqualTo(STORED);
  }

  @Test
  void aReplayDoesNotShowHowItsHostHasVotedBeforeAPowerCut() {
    Witness replayed = new Witness(REFUSED, Standing.LOST);

    assertThat(of(replayed, SILENT, NEVER_VOTED).judge(REFUSED)).isEqualTo(UNDECIDED);
    assertThat(of(replayed, SILENT, gave(REFUSED)).judge(REFUSED)).isEqualTo(AGREES);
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
}
