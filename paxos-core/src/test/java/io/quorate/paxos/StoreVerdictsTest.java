package io.quorate.paxos;

import static io.quorate.paxos.cluster.Solo.FIRST_BALLOT;
import static io.quorate.paxos.cluster.Solo.only;
import static io.quorate.paxos.cluster.Solo.put;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.paxos.cluster.Setup;
import io.quorate.paxos.cluster.Solo;
import io.quorate.paxos.message.Envelope;
import io.quorate.paxos.message.Message;
import io.quorate.paxos.message.Message.Accept;
import io.quorate.paxos.message.Message.Ack;
import io.quorate.paxos.message.Message.Join;
import io.quorate.paxos.message.Message.Learn;
import io.quorate.paxos.message.Message.Nack;
import io.quorate.paxos.message.Message.Recover;
import io.quorate.paxos.message.Message.Recovered;
import io.quorate.paxos.message.Message.Refusal;
import io.quorate.paxos.message.Message.Repair;
import io.quorate.paxos.message.Message.Reply;
import io.quorate.paxos.message.Message.Trust;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a running member tells another, which has started again, about that member's store. */
final class StoreVerdictsTest {

  private static final Setup GROUP = Setup.of(3).clusterId(2).machine(true);

  /** The JOIN of node 3 after it has delivered these values and restarted. */
  private static Join joinAfter(Value... values) {
    Solo node = new Solo(GROUP, 3);
    node.learns(values);
    return only(Join.class, node.restarts()).getFirst();
  }

  /** A store is accepted if a page of the member's state follows the verdict. */
  private static boolean accepts(List<Message> answer) {
    return only(Recovered.class, answer).stream().anyMatch(each -> each.fromSlot() == 0);
  }

  @Test
  void aStoreThatLacksAVoteWhichWasHeardIsNotAccepted() {
    Solo node = new Solo(GROUP, 2);
    node.hears(3, new Learn(FIRST_BALLOT, 0));

    assertThat(accepts(node.hears(3, 2, joinAfter()))).isFalse();
  }

  @Test
  void aCopyThatRepeatsAnIncarnationIsComparedWithWhatThatIncarnationHasSaid() {
    Solo node = new Solo(GROUP, 2);
    Join first = joinAfter();
    node.hears(3, 2, first);
    node.hears(3, 2, new Learn(FIRST_BALLOT, 0));
    assertThat(accepts(node.hears(3, 2, first))).as("a late repetition").isTrue();

    Join copy = new Join(0, 0, 0, FIRST_BALLOT, first.rules(), first.nonce() + 1);

    assertThat(accepts(node.hears(3, 2, copy))).isFalse();
  }

  @Test
  void aNewDiskIsNotComparedWithWhatTheOldOneHasSaid() {
    Solo node = new Solo(GROUP, 2);
    node.hears(3, new Learn(FIRST_BALLOT, 0));

    assertThat(accepts(node.hears(3, 4097, joinAfter()))).isTrue();
  }

  /** Its JOIN shows no vote for slot 0, and a later slot hides that from the check. */
  @Test
  void theVotesOfAMemberThatRejoinsAreCountedAnew() {
    Solo node = new Solo(GROUP, 2);
    node.hears(3, new Learn(FIRST_BALLOT, 0));
    node.hears(3, 2, new Join(0, 0, 2, FIRST_BALLOT, 0, 77));

    node.hears(1, new Accept(FIRST_BALLOT, 0, put(1)));

    assertThat(node.replica().nextSlot()).isZero();
  }

  @Test
  void aMemberWithAnotherValueInASlotIsIgnoredUntilItsStoreIsErased() {
    Solo node = new Solo(GROUP, 2);
    node.learns(Value.of(7, 1, "put k1 w".getBytes(UTF_8)));

    assertThat(accepts(node.hears(3, 2, joinAfter(put(1))))).isFalse();
    assertThat(node.hears(3, 2, new Repair(0, 1))).isEmpty();
    assertThat(node.hears(3, 2, new Recover(1))).isEmpty();

    assertThat(accepts(node.hears(3, 2, new Recover(0)))).isTrue();
    assertThat(node.replica().trouble()).isNull();
  }

  @Test
  void aLeaderRejectsALongerLogOnlyOnceItHasConfirmedThatItStillLeads() {
    Solo leader = new Solo(GROUP, 1);

    List<Message> answer = leader.hears(3, 2, joinAfter(put(1)));
    assertThat(accepts(answer)).isFalse();
    leader.hears(2, new Ack(FIRST_BALLOT, 0, 0));
    assertThat(leader.replica().trouble()).isNull();

    leader.hears(2, new Ack(FIRST_BALLOT, 0, only(Trust.class, answer).getFirst().round()));
    assertThat(leader.replica().trouble()).contains("differs from that of member 3");
  }

  @Test
  void aMemberAnswersNoRetryWhileItHearsOnlyAnotherCluster() {
    Solo node = new Solo(GROUP, 2);
    node.learns(put(1));
    node.canvasses();
    assertThat(node.isAskedToOrder(put(1))).hasAtLeastOneElementOfType(Reply.class);

    node.hears(new Envelope(1, 99, 1, 1, new Trust(FIRST_BALLOT, 0, 0, 0)));

    assertThat(node.isAskedToOrder(put(1))).hasOnlyElementsOfType(Refusal.class).hasSize(1);
  }

  @Test
  void aMemberThatHasLostItsCountOfStartsIsToldWhereToGoOn() {
    Solo node = new Solo(GROUP, 2);
    node.hears(3, 5, new Learn(FIRST_BALLOT, 0));
    assertThat(node.hears(3, 1, new Recover(0, 1234, 77))).as("with other settings").isEmpty();

    Recovered answer = only(Recovered.class, node.hears(3, 1, new Recover(0, 0, 77))).getFirst();

    assertThat(answer.incarnation()).as("the echo").isEqualTo(77);
    assertThat(answer.known().of(3)).isEqualTo(4096);
  }

  @Test
  void aMemberThatRejoinsTellsSuchAMemberNothing() {
    Solo node = new Solo(GROUP, 2);
    node.restarts();
    node.hears(3, 5, new Learn(FIRST_BALLOT, 0));

    assertThat(node.hears(3, 1, new Recover(0, 0, 77))).isEmpty();
  }

  // ---------------------------------------------------------------- the cluster id

  @Test
  void aMemberIsDisownedOnlyIfMostAcceptorsAreOfAnotherCluster() {
    Solo node = new Solo(GROUP, 2);
    node.canvasses();

    hearsVoteOf(node, 1, 99);
    assertThat(node.replica().isDisowned()).isFalse();
    hearsVoteOf(node, 3, 99);
    assertThat(node.replica().isDisowned()).isTrue();
  }

  @Test
  void anUnmarkedStoreTakesTheLeadersIdAlthoughAnotherEmptyStoreSpokeFirst() {
    Solo node = new Solo(GROUP, 3);
    node.startsAnew();
    node.hears(new Envelope(1, 2, 1, new Recover(0)));

    node.hears(1, new Trust(FIRST_BALLOT, 0, 0, 0));

    assertThat(node.replica().clusterId()).isEqualTo(2);
  }

  @Test
  void aStoreWithValuesOfAGroupWithoutAnIdTakesNoId() {
    Solo node = new Solo(Setup.of(3), 3);
    node.startsAnew();
    node.learns(put(1));
    node.restarts();

    node.hears(new Envelope(1, 99, 1, 1, new Trust(FIRST_BALLOT, 0, 0, 0)));

    assertThat(node.replica().clusterId()).isEqualTo(Envelope.NO_CLUSTER_ID);
  }

  /** Node 5 with an empty store. */
  private static Solo withoutClusterId() {
    Solo node = new Solo(Setup.of(5).clusterId(2), 5);
    node.startsAnew(Bootstrap.existingGroup(node.replica().config()));
    return node;
  }

  private static void hearsVoteOf(Solo node, int sender, int clusterId) {
    node.hears(new Envelope(1, clusterId, sender, 1, new Learn(FIRST_BALLOT, 0)));
  }

  @Test
  void anEmptyStoreTakesTheIdOfMostOthers() {
    Solo node = withoutClusterId();
    hearsVoteOf(node, 1, 99);
    hearsVoteOf(node, 2, 2);
    hearsVoteOf(node, 3, 2);
    assertThat(node.replica().clusterId()).isEqualTo(Envelope.NO_CLUSTER_ID);

    hearsVoteOf(node, 4, 2);
    assertThat(node.replica().clusterId()).isEqualTo(2);
  }

  @Test
  void otherEmptyStoresDoNotMakeTheGroupOneWithoutAnId() {
    Solo node = withoutClusterId();
    for (int sender = 1; sender <= 3; sender++) {
      node.hears(new Envelope(1, sender, 1, new Recover(0)));
    }

    node.hears(4, new Trust(new Ballot(1, 4), 0, 0, 0));

    assertThat(node.replica().clusterId()).isEqualTo(2);
  }

  @Test
  void anIdThatWasTakenIsKeptAfterARestart() {
    Solo node = withoutClusterId();
    node.hears(1, new Trust(FIRST_BALLOT, 0, 0, 0));
    node.restarts();

    node.hears(new Envelope(1, 99, 1, 1, new Trust(FIRST_BALLOT, 0, 0, 0)));

    assertThat(node.replica().clusterId()).isEqualTo(2);
  }

  @Test
  void onlyTheFirstQuestionOfAStoreWithoutAnIdIsAnswered() {
    Solo node = new Solo(GROUP, 2);

    assertThat(accepts(node.hears(new Envelope(1, 3, 1, new Recover(0))))).isTrue();
    assertThat(node.hears(new Envelope(1, 3, 1, new Recover(1)))).hasOnlyElementsOfType(Nack.class);
    assertThat(accepts(node.hears(new Envelope(1, 99, 3, 1, new Recover(0))))).isFalse();
  }
}
