package io.quorate.paxos.restart;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.paxos.Ballot;
import io.quorate.paxos.Durability;
import io.quorate.paxos.Incarnations;
import io.quorate.paxos.ReplicaConfig;
import io.quorate.paxos.cluster.Setup;
import io.quorate.paxos.message.Message;
import io.quorate.paxos.message.Message.Fetch;
import io.quorate.paxos.message.Message.Learn;
import io.quorate.paxos.message.Message.Recover;
import io.quorate.paxos.message.Message.Repair;
import io.quorate.paxos.message.SnapshotName;
import io.quorate.paxos.state.MemberIndex;
import org.junit.jupiter.api.Test;

/** What node 1 knows of the starts of node 2. Incarnations from 4096 on are of a second disk. */
final class IncarnationTrackerTest {

  private static final int NODE = 2;
  private static final int INDEX = 1;
  private static final Message VOTE = new Learn(new Ballot(0, 1), 0);

  private static IncarnationTracker tracker(Durability durability) {
    ReplicaConfig config = Setup.of(3).durability(durability).config(1);
    return new IncarnationTracker(config, new MemberIndex(config, false), 1);
  }

  private final IncarnationTracker tracker = tracker(Durability.DURABLE);

  private boolean votesIn(int incarnation) {
    tracker.hear(NODE, INDEX, incarnation);
    return tracker.note(INDEX, VOTE);
  }

  private int assignedTo(int incarnation) {
    return tracker.toldTo(NODE, INDEX, incarnation).of(NODE);
  }

  @Test
  void theFirstParticipationWithEachDiskMustBeStored() {
    assertThat(votesIn(1)).isTrue();
    assertThat(votesIn(2)).isFalse();
    assertThat(votesIn(4096)).isTrue();
  }

  @Test
  void aQuestionIsNoParticipation() {
    tracker.note(INDEX, new Recover(0));
    tracker.note(INDEX, new Repair(0, 1));
    tracker.note(INDEX, new Fetch(new SnapshotName(1, 1, 1), 0));

    assertThat(assignedTo(1)).as("it is not told that it has lost a disk").isOne();
  }

  @Test
  void eachLostDiskGetsIncarnationsAboveAllEarlierOnes() {
    votesIn(7);
    assertThat(assignedTo(1)).isEqualTo(4096);
    assertThat(assignedTo(4096)).as("it has taken that one").isEqualTo(4096);

    votesIn(8193);
    assertThat(assignedTo(4096)).isEqualTo(12288);
  }

  @Test
  void aMemberMayReturnToItsDiskOnlyAfterAStartThatTookNoPart() {
    votesIn(7);
    tracker.hear(NODE, INDEX, 9);
    tracker.reinstate(INDEX, 8);
    tracker.keepReinstated(INDEX, 7);
    assertThat(tracker.isOutdated(INDEX, 8)).as("an earlier start with the same disk").isTrue();

    tracker.hear(NODE, INDEX, 4096);
    tracker.keepReinstated(INDEX, 6);
    assertThat(tracker.isOutdated(INDEX, 10)).isTrue();
    tracker.reinstate(INDEX, 10);
    assertThat(tracker.isOutdated(INDEX, 10)).isFalse();
  }

  @Test
  void inAVolatileGroupNoEarlierStartIsEverReinstated() {
    IncarnationTracker withoutDisks = tracker(Durability.VOLATILE);
    withoutDisks.hear(NODE, INDEX, 4095);
    withoutDisks.note(INDEX, VOTE);
    withoutDisks.hear(NODE, INDEX, 4096);

    withoutDisks.keepReinstated(INDEX, 4095);

    assertThat(withoutDisks.isOutdated(INDEX, 4095)).isTrue();
  }

  @Test
  void whatOthersSayOfThisNodeOrOfAStrangerIsIgnored() {
    IncarnationTracker withoutDisks = tracker(Durability.VOLATILE);

    assertThat(withoutDisks.hear(1, 0, 5)).isFalse();
    assertThat(withoutDisks.hear(9, -1, 5)).isFalse();
    assertThat(withoutDisks.told()).isEqualTo(Incarnations.FIRST);
  }
}
