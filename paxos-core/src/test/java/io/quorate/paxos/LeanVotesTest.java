package io.quorate.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.paxos.cluster.Cluster;
import io.quorate.paxos.cluster.Packet;
import io.quorate.paxos.cluster.Setup;
import io.quorate.paxos.wire.EtherType;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Node 1 leads, with a heartbeat every 5 ticks; repeats come after 8, and elections after 20. */
final class LeanVotesTest {

  private static final int HEARTBEAT = 5;
  private static final int REPEAT = 8;
  private static final int ELECTION = 20;
  private static final List<String> ALL_VOTES =
      List.of("1->2", "1->3", "2->1", "2->3", "3->1", "3->2");

  private Cluster c = Cluster.of(3);
  private long sequence;

  private void start(Setup setup, Durability durability) {
    c = new Cluster(setup.durability(durability).leanVotes(true));
    pass(HEARTBEAT);
  }

  private void pass(int ticks) {
    for (int tick = 0; tick < ticks; tick++) {
      c.tickAll();
      c.stabilize();
    }
  }

  private void propose() {
    c.propose(c.leader(), 7, ++sequence, "put k v");
  }

  /** Orders a value, and returns the directions of its LEARNs. */
  private List<String> votesOfACommit() {
    propose();
    List<String> votes = new ArrayList<>();
    while (!c.inFlight().isEmpty()) {
      Packet next = c.inFlight().getFirst();
      if (next.type() == EtherType.LEARN) {
        votes.add(next.from() + "->" + next.to());
      }
      c.deliver(next);
    }
    return votes;
  }

  private void assertAllHaveDelivered() {
    for (int node = 1; node <= c.members(); node++) {
      assertThat(c.replica(node).nextSlot()).as("node %d", node).isEqualTo(sequence);
    }
  }

  @Test
  void aVolatileLeadersAcceptIsItsVote() {
    start(Setup.of(3), Durability.VOLATILE);

    assertThat(votesOfACommit()).containsExactly("2->1", "3->1");
    assertAllHaveDelivered();
  }

  @Test
  void aDurableLeadersAcceptIsNoVote() {
    start(Setup.of(3), Durability.DURABLE);
    propose();
    c.deliver("ACCEPT");
    assertThat(c.replica(2).nextSlot()).isZero();
    c.stabilize();

    assertThat(votesOfACommit()).containsExactly("1->2", "1->3", "2->1", "3->1");
    assertAllHaveDelivered();
  }

  @Test
  void followersThatNeedAThirdVoteTellEachOther() {
    start(Setup.of(5), Durability.VOLATILE);

    assertThat(votesOfACommit()).hasSize(4 * 4).noneMatch(vote -> vote.startsWith("1"));
    assertAllHaveDelivered();
  }

  @ParameterizedTest
  @CsvSource({"4, 3, 2", "3, 3, 1"})
  void aFollowerWithoutALinkToTheLeaderLearnsFromAQuorumOfOthers(int n, int phase1, int phase2) {
    start(Setup.of(n).quorums(phase1, phase2), Durability.DURABLE);
    c.cut(1, n);

    propose();
    pass(5 * ELECTION);

    assertAllHaveDelivered();
  }

  @Tag("long")
  @Test
  void aMemberWithoutAVoteGetsEveryVote() {
    start(Setup.of(4).beginners(3), Durability.VOLATILE);
    Configuration next =
        new Configuration(1, List.of(1, 2, 3), List.of(1, 2, 3, 4), Quorums.majority(3));
    c.change(1, 1, next);
    pass(3 * ELECTION);

    assertThat(votesOfACommit()).containsExactly("2->1", "2->4", "3->1", "3->4");
    assertThat(c.replica(4).nextSlot()).isEqualTo(c.replica(1).nextSlot());
  }

  @ParameterizedTest
  @EnumSource
  void aLostAcceptIsRepairedWithinTheRetransmissionInterval(Durability durability) {
    for (int sinceHeartbeat = 0; sinceHeartbeat < HEARTBEAT; sinceHeartbeat++) {
      sequence = 0;
      start(Setup.of(3), durability);
      pass(sinceHeartbeat);
      propose();
      c.drop("ACCEPT 1->3");
      c.stabilize();

      pass(REPEAT);

      assertAllHaveDelivered();
    }
  }

  @Test
  void afterARepairEveryVoteIsSentForAnElectionTimeout() {
    start(Setup.of(3), Durability.VOLATILE);
    propose();
    c.drop("ACCEPT 1->3");
    pass(REPEAT + HEARTBEAT);
    assertThat(votesOfACommit()).isEqualTo(ALL_VOTES);

    pass(ELECTION);

    assertThat(votesOfACommit()).containsExactly("2->1", "3->1");
  }

  @Test
  void everyVoteIsSentWhileAMemberRecovers() {
    start(Setup.of(3), Durability.VOLATILE);
    c.restart(3);
    c.deliver("RECOVER");
    c.drop("RECOVERED");
    c.tick(1, HEARTBEAT);
    c.stabilize();

    assertThat(votesOfACommit()).containsExactly("1->2", "1->3", "2->1", "2->3");
    assertAllHaveDelivered();
  }

  @ParameterizedTest
  @EnumSource
  void everyVoteForARepeatedAcceptIsSent(Durability durability) {
    start(Setup.of(3), durability);
    propose();
    c.inFlight().clear();
    c.tick(1, 2 * REPEAT);

    c.deliver("ACCEPT");
    c.deliver("LEARN");

    assertAllHaveDelivered();
  }
}
