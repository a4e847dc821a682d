package io.quorate.paxos.consensus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.paxos.Ballot;
import io.quorate.paxos.FreshMember;
import io.quorate.paxos.ReplicaConfig;
import io.quorate.paxos.Value;
import org.junit.jupiter.api.Test;

/** Counting votes of three members, of whom two choose. */
final class LearnerTest {

  private static final Ballot LOW = new Ballot(1, 2);
  private static final Ballot HIGH = new Ballot(2, 3);
  private static final Value A = Value.of(1, 1, new byte[] {'a'});

  private final Learner learner = FreshMember.of(ReplicaConfig.of(1, 3)).learner();

  @Test
  void aValueIsWantedOnceAQuorumIsKnown() {
    assertThat(learner.learn(0, LOW, 5)).isFalse();
    assertThat(learner.learn(0, LOW, 5)).as("the same member again").isFalse();
    assertThat(learner.learn(1, LOW, 5)).isTrue();
    assertThat(learner.isDecided(5)).isTrue();
    assertThat(learner.chosen(5)).isNull();
  }

  @Test
  void aValueThatIsKnownIsNotWanted() {
    learner.choose(5, A);

    assertThat(learner.learn(0, LOW, 5)).isFalse();
    assertThat(learner.learn(1, LOW, 5)).isFalse();
  }

  @Test
  void aValueOfALowerBallotThanTheQuorumsIsNotTaken() {
    learner.learn(0, HIGH, 5);
    learner.learn(1, HIGH, 5);

    learner.offer(LOW.packed(), 5, A);
    assertThat(learner.chosen(5)).isNull();
    learner.offer(HIGH.packed(), 5, A);
    assertThat(learner.chosen(5)).isEqualTo(A);
  }

  @Test
  void votesOfAnEarlierSelfCountUnlessTheyHaveChosen() {
    learner.learn(0, LOW, 5);
    learner.learn(1, LOW, 5);
    learner.learn(1, LOW, 6);
    learner.voidVotes(1);

    assertThat(learner.isDecided(5)).as("it was chosen before").isTrue();
    assertThat(learner.learn(2, LOW, 6)).as("one vote of two is void").isFalse();
    assertThat(learner.learn(0, LOW, 6)).isTrue();
  }

  /** Others would fetch that value from this member, though another was chosen. */
  @Test
  void aVoidVoteChoosesNothingInASlotThatASnapshotHasSkipped() {
    learner.learn(1, LOW, 5);
    learner.skipTo(9);
    learner.voidVotes(1);

    assertThat(learner.learn(2, LOW, 5)).isFalse();
    learner.offer(LOW.packed(), 5, A);
    assertThat(learner.chosen(5)).isNull();
  }

  @Test
  void theTallyOfASlotThatASnapshotHasSkippedChoosesNothing() {
    learner.learn(0, LOW, 5);
    learner.learn(1, LOW, 5);
    learner.skipTo(6);

    learner.offer(LOW.packed(), 5, A);

    assertThat(learner.chosen(5)).isNull();
  }

  @Test
  void aSecondValueForAChosenSlotStopsTheMember() {
    learner.choose(5, A);
    learner.choose(5, A);

    assertThatThrownBy(() -> learner.choose(5, Value.NOOP)).isInstanceOf(AssertionError.class);
  }
}
