package io.quorate.paxos.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.paxos.Ballot;
import io.quorate.paxos.Durability;
import io.quorate.paxos.Incarnations;
import io.quorate.paxos.ReplicaConfig;
import io.quorate.paxos.cluster.Setup;
import io.quorate.paxos.message.Message;
import io.quorate.paxos.message.Message.Canvass;
import io.quorate.paxos.message.Message.Join;
import io.quorate.paxos.message.Message.Piece;
import io.quorate.paxos.message.Message.Recover;
import io.quorate.paxos.message.Message.Recovered;
import io.quorate.paxos.message.SnapshotName;
import io.quorate.paxos.state.MemberIndex;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What node 1 takes from node 2, whose settings may differ. */
final class DifferentRulesTest {

  private static final int INDEX = 1;
  private static final ReplicaConfig CONFIG = ReplicaConfig.of(1, 3);
  private static final Message PIECE = new Piece(new SnapshotName(1, 1, 1), 0, new byte[1]);
  private static final Ballot BALLOT = new Ballot(1, 2);

  private final SharedRules rules = new SharedRules(CONFIG, new MemberIndex(CONFIG, false));

  @Test
  void durableAndVolatileMembersHaveDifferentRules() {
    assertThat(SharedRules.number(Setup.of(3).config(1)))
        .isNotEqualTo(SharedRules.number(Setup.of(3).durability(Durability.VOLATILE).config(1)));
  }

  @Test
  void aSnapshotIsTakenOnlyFromAMemberThatHasShownTheSameRules() {
    assertThat(rules.refuse(INDEX, 1, PIECE)).isTrue();
    assertThat(rules.agrees(INDEX, 1)).isFalse();

    rules.refuse(INDEX, 1, new Canvass(BALLOT, rules.own()));

    assertThat(rules.refuse(INDEX, 1, PIECE)).isFalse();
    assertThat(rules.agrees(INDEX, 1)).isTrue();
  }

  @Test
  void aMemberWithOtherRulesConfirmsNothingAndStaysRefused() {
    rules.refuse(INDEX, 1, new Canvass(BALLOT, rules.own() + 1));

    rules.refuse(INDEX, 1, new Recovered(1, BALLOT, 0, List.of(), true, 0, 0, Incarnations.FIRST));

    assertThat(rules.refuse(2, 1, PIECE)).as("from a third member").isTrue();
    assertThat(rules.refuse(INDEX, 1, new Join(0))).as("a JOIN without a hash").isTrue();
  }

  @Test
  void aMemberThatJoinsWithOtherRulesIsRefusedUntilItsStoreIsErased() {
    assertThat(rules.refuse(INDEX, 1, new Join(0, 0, 0, BALLOT, rules.own() + 1, 77))).isTrue();

    assertThat(rules.refuse(INDEX, 1, new Recover(0, rules.own(), 78))).isFalse();
  }
}
