package io.quorate.paxos;

import static io.quorate.paxos.cluster.Solo.FIRST_BALLOT;
import static io.quorate.paxos.cluster.Solo.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.paxos.cluster.Setup;
import io.quorate.paxos.cluster.Solo;
import io.quorate.paxos.message.Envelope;
import io.quorate.paxos.message.Message.Accept;
import io.quorate.paxos.message.Message.Learn;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * A sender whose vote has passed all checks skips most of them with its next message. These stories
 * show what it still may not do. Node 3 has voted for slot 0, and one more vote would choose it.
 */
final class SenderChecksTest {

  private static final Learn SLOT_0 = new Learn(FIRST_BALLOT, 0);
  private static final Learn SLOT_1 = new Learn(FIRST_BALLOT, 1);

  private static Solo voter(Setup setup) {
    Solo node = new Solo(setup, 3);
    node.hears(1, new Accept(FIRST_BALLOT, 0, put(1)));
    return node;
  }

  @Test
  void theVoteOfAnEarlierStartDoesNotCountHoweverOftenItComes() {
    Solo node = voter(Setup.of(3).durability(Durability.VOLATILE));
    node.hears(2, 2, SLOT_1);

    node.hears(2, 1, SLOT_0);
    node.hears(2, 1, SLOT_0);
    assertThat(node.replica().nextSlot()).isZero();

    node.hears(2, 2, SLOT_0);
    assertThat(node.replica().nextSlot()).isOne();
  }

  @Test
  void theVoteOfAnotherClustersMemberOrOfAStrangerDoesNotCount() {
    Solo node = voter(Setup.of(3).clusterId(2));
    node.hears(2, SLOT_1);

    node.hears(new Envelope(1, 99, 2, 1, SLOT_0));
    node.hears(9, SLOT_0);

    assertThat(node.replica().nextSlot()).isZero();
  }

  @Test
  void aVoterMayNotProposeBeforeItHasShownItsSettings() {
    Solo node = voter(Setup.of(3).durability(Durability.VOLATILE));
    node.hears(2, SLOT_1);

    assertThat(node.hears(2, new Accept(new Ballot(1, 2), 1, put(2)))).isEmpty();
  }

  @Test
  void aVoteIsAwaitedOnlyFromAnAcceptorThatIsNotCountedInAnOpenSlot() {
    Solo node = voter(Setup.of(6).beginners(5));
    Accept proposal = new Accept(FIRST_BALLOT, 0, put(1));
    Replica replica = node.replica();
    node.hears(2, SLOT_0);

    assertThat(IntStream.rangeClosed(1, 6).filter(each -> replica.awaitsVote(each, proposal)))
        .containsExactly(1, 4, 5);
    assertThat(replica.awaitsVote(2, new Accept(new Ballot(1, 2), 0, put(1)))).isTrue();
    assertThat(replica.awaitsVote(2, new Accept(FIRST_BALLOT, 1, put(2)))).isTrue();

    node.hears(1, SLOT_0);
    assertThat(replica.awaitsVote(4, proposal)).isFalse();
  }
}
