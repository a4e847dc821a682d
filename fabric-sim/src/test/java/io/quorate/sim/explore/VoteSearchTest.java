package io.quorate.sim.explore;

import static io.quorate.sim.explore.VoteScope.Fault.COPIED_STATE;
import static io.quorate.sim.explore.VoteScope.Fault.COPIES_STAY;
import static io.quorate.sim.explore.VoteScope.Fault.DRAFT_STAYS;
import static io.quorate.sim.explore.VoteScope.Fault.LATE_DIGESTS;
import static io.quorate.sim.explore.VoteScope.Fault.LATE_REPLY;
import static io.quorate.sim.explore.VoteScope.Fault.LOST_REPLY;
import static io.quorate.sim.explore.VoteScope.Fault.NEW_SERVER;
import static io.quorate.sim.explore.VoteScope.Fault.POWER_CUT;
import static io.quorate.sim.explore.VoteScope.Fault.THIRD_REPLY;
import static io.quorate.sim.explore.VoteSearch.Situation.REPLAY_REFUSED;
import static io.quorate.sim.explore.VoteSearch.Situation.REPLY_UNSHOWN;
import static io.quorate.sim.explore.VoteSearch.Situation.RETRY_ANSWERED;
import static io.quorate.sim.explore.VoteSearch.Situation.SERVER_REFUSED;
import static io.quorate.sim.explore.VoteSearch.Situation.STATE_COPIED;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.sim.explore.VoteSearch.Situation;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** In all orders of these scopes, clients see the history of one server. */
final class VoteSearchTest {

  private static final String LOG = "write read";

  /** In every scope, an audit also refuses a server. */
  private static void assertSafe(VoteScope scope, int aboutStates, Situation... reached) {
    VoteSearch.Result result = VoteSearch.of(scope);

    assertThat(String.join("\n", result.violation())).as("a run in %s", scope).isEmpty();
    assertThat(result.reached()).contains(SERVER_REFUSED).containsAll(List.of(reached));
    assertThat(result.reached().contains(STATE_COPIED))
        .isEqualTo(scope.faults().contains(COPIED_STATE));
    assertThat(result.states()).isBetween(aboutStates / 2, 2 * aboutStates);
  }

  @Test
  void twoStatesAreCopied() {
    assertSafe(VoteScope.of(LOG, COPIED_STATE, COPIED_STATE), 5_000);
  }

  @Test
  void aLinkLosesAReply() {
    assertSafe(VoteScope.of(LOG, LOST_REPLY, COPIED_STATE), 8_000, REPLY_UNSHOWN);
  }

  @Test
  void twoHostsShareAMember() {
    assertSafe(
        VoteScope.of(LOG, LOST_REPLY, COPIED_STATE).onMembers(1, 1, 2), 8_000, REPLY_UNSHOWN);
  }

  @Tag("long")
  @Test
  void aClientRetriesAfterTwoLostReplies() {
    assertSafe(
        VoteScope.of("write retry read", LOST_REPLY, LOST_REPLY, NEW_SERVER, COPIED_STATE)
            .onMembers(1, 2, 2),
        700_000,
        RETRY_ANSWERED);
  }

  @Tag("long")
  @Test
  void aReplayGivesAThirdReply() {
    assertSafe(
        VoteScope.of(LOG, NEW_SERVER, THIRD_REPLY, COPIED_STATE).inDeterministicMode(),
        31_000,
        REPLAY_REFUSED);
  }

  @Tag("long")
  @Test
  void twoMembersLoseTheirDigests() {
    assertSafe(VoteScope.of(LOG, POWER_CUT, POWER_CUT, COPIED_STATE), 480_000, REPLAY_REFUSED);
  }

  @Tag("long")
  @Test
  void aDigestStaysADraft() {
    assertSafe(VoteScope.of(LOG, DRAFT_STAYS, COPIES_STAY, COPIED_STATE), 420_000);
  }

  @Tag("long")
  @Test
  void digestsComeLateAndOften() {
    assertSafe(VoteScope.of(LOG, LATE_DIGESTS).onMembers(1, 2, 2), 2_000);
  }

  @Tag("long")
  @Test
  void aReplyComesWithTheNextOne() {
    assertSafe(
        VoteScope.of("write write read", LATE_REPLY).onMembers(1, 2, 2), 19_000, REPLY_UNSHOWN);
  }
}
