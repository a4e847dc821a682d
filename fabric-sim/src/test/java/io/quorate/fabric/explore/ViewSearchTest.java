package io.quorate.fabric.explore;

import static io.quorate.fabric.explore.ViewScope.Fault.AUDIT_GIVES_UP;
import static io.quorate.fabric.explore.ViewScope.Fault.BACKGROUND_AUDIT;
import static io.quorate.fabric.explore.ViewScope.Fault.COPIES_STAY;
import static io.quorate.fabric.explore.ViewScope.Fault.DRAFT_STAYS;
import static io.quorate.fabric.explore.ViewScope.Fault.LATE_DIGESTS;
import static io.quorate.fabric.explore.ViewScope.Fault.LATE_REPLY;
import static io.quorate.fabric.explore.ViewScope.Fault.LOST_REPLY;
import static io.quorate.fabric.explore.ViewScope.Fault.NEW_SERVER;
import static io.quorate.fabric.explore.ViewScope.Fault.POWER_CUT;
import static io.quorate.fabric.explore.ViewScope.Fault.THIRD_REPLY;
import static io.quorate.fabric.explore.ViewSearch.Situation.PASSED_AFTER_RETURN;
import static io.quorate.fabric.explore.ViewSearch.Situation.PASSED_ALONE;
import static io.quorate.fabric.explore.ViewSearch.Situation.REFUSAL_PASSED;
import static io.quorate.fabric.explore.ViewSearch.Situation.REPLAY_REFUSED;
import static io.quorate.fabric.explore.ViewSearch.Situation.REPLY_UNSHOWN;
import static io.quorate.fabric.explore.ViewSearch.Situation.RETRY_ANSWERED;
import static io.quorate.fabric.explore.ViewSearch.Situation.SERVER_REFUSED;
import static io.quorate.fabric.explore.ViewSearch.Situation.TAKEN_OVER;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.explore.ViewSearch.Situation;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** In all orders of these scopes, clients see the history of one server. */
final class ViewSearchTest {
  private static final String ALONE = "write seal alone read";
  private static final String AND_BACK = "write seal alone all read";
  private static final String TWO_IN_TURN = "write seal alone seal alone read";

  /** In every scope, h1 also takes over a write and refuses it, and an audit refuses a server. */
  private static void assertSafe(ViewScope scope, int aboutStates, Situation... reached) {
    ViewSearch.Result result = ViewSearch.of(scope);

    assertThat(String.join("\n", result.violation())).as("a run in %s", scope).isEmpty();
    assertThat(result.reached())
        .contains(TAKEN_OVER, REFUSAL_PASSED, SERVER_REFUSED)
        .contains(reached);
    assertThat(result.states()).isBetween(aboutStates / 2, 2 * aboutStates);
  }

  @Test
  void oneHostVotesAlone() {
    assertSafe(ViewScope.of(ALONE), 5_000, PASSED_ALONE);
  }

  @Test
  void allHostsVoteAgain() {
    assertSafe(ViewScope.of(AND_BACK), 17_000, PASSED_AFTER_RETURN);
  }

  @Test
  void twoHostsShareAMember() {
    assertSafe(ViewScope.of(AND_BACK).onMembers(1, 1, 2), 5_000, PASSED_AFTER_RETURN);
    assertSafe(ViewScope.of(AND_BACK).onMembers(1, 2, 2), 5_000, PASSED_AFTER_RETURN);
  }

  @Test
  void aClientRetriesInTheNextView() {
    assertSafe(ViewScope.of("write seal alone retry read"), 5_000, RETRY_ANSWERED, PASSED_ALONE);
  }

  @Test
  void aLinkLosesAReply() {
    assertSafe(ViewScope.of(ALONE, LOST_REPLY), 14_000, REPLY_UNSHOWN, PASSED_ALONE);
  }

  @Tag("long")
  @Test
  void twoLinksLoseTheRepliesThatOneHostHasGivenAlone() {
    assertSafe(
        ViewScope.of(AND_BACK, LOST_REPLY, LOST_REPLY),
        100_000,
        REPLY_UNSHOWN,
        PASSED_AFTER_RETURN);
  }

  @Tag("long")
  @Test
  void aReplayGivesAThirdReply() {
    ViewScope scope = ViewScope.of(ALONE, NEW_SERVER, THIRD_REPLY).inDeterministicMode();

    assertSafe(scope, 125_000, REPLAY_REFUSED, PASSED_ALONE);
  }

  @Tag("long")
  @Test
  void aServerReplaysWhileTheViewsChange() {
    ViewScope scope = ViewScope.of(AND_BACK, NEW_SERVER).onMembers(1, 2, 2);

    assertSafe(scope, 160_000, REPLAY_REFUSED, PASSED_AFTER_RETURN);
  }

  @Tag("long")
  @Test
  void aMemberLosesItsDigests() {
    assertSafe(ViewScope.of(ALONE, POWER_CUT), 67_000, REPLAY_REFUSED, PASSED_ALONE);
  }

  @Tag("long")
  @Test
  void aDigestStaysADraft() {
    assertSafe(ViewScope.of(ALONE, DRAFT_STAYS), 20_000, PASSED_ALONE);
  }

  @Tag("long")
  @Test
  void digestsComeLateAndOften() {
    assertSafe(ViewScope.of(ALONE, LATE_DIGESTS), 60_000, PASSED_ALONE);
  }

  @Tag("long")
  @Test
  void anAuditGivesUp() {
    assertSafe(ViewScope.of(AND_BACK, AUDIT_GIVES_UP), 70_000, PASSED_AFTER_RETURN);
  }

  @Tag("long")
  @Test
  void aReplyComesWithTheNextOne() {
    assertSafe(
        ViewScope.of("write write seal alone read", LATE_REPLY),
        240_000,
        REPLY_UNSHOWN,
        PASSED_ALONE);
  }

  @Tag("long")
  @Test
  void aRetryIsOpenAtTheSeal() {
    ViewScope scope = ViewScope.of("write retry seal alone read", BACKGROUND_AUDIT, COPIES_STAY);

    assertSafe(scope, 100_000, RETRY_ANSWERED, PASSED_ALONE);
  }

  @Tag("long")
  @Test
  void aHostSaysWhatAnAbsentHostHasAnsweredAlone() {
    ViewScope scope = ViewScope.of(TWO_IN_TURN, LOST_REPLY, BACKGROUND_AUDIT).onMembers(1, 2, 2);

    assertSafe(scope, 480_000, REPLY_UNSHOWN, PASSED_ALONE);
  }
}
