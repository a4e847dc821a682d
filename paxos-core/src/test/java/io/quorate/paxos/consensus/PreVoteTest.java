package io.quorate.paxos.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.paxos.Ballot;
import io.quorate.paxos.Configuration;
import io.quorate.paxos.Configurations;
import io.quorate.paxos.QuorumSystem;
import io.quorate.paxos.Quorums;
import java.util.List;
import org.junit.jupiter.api.Test;

class PreVoteTest {

  private final PreVote preVote =
      new PreVote(
          new Ballot(3, 2),
          List.of(
              new Configurations.Epoch(
                  0,
                  Configuration.of(List.of(1, 2, 3, 4, 5), Quorums.majority(5)),
                  QuorumSystem.of(Quorums.majority(5)))));

  @Test
  void itIsWelcomeOnceAQuorumSaysSo() {
    preVote.support(0);
    preVote.support(4);
    assertThat(preVote.hasQuorum()).isFalse();

    preVote.support(2);
    assertThat(preVote.hasQuorum()).isTrue();
  }

  @Test
  void whoeverSaysItTwiceCountsOnce() {
    preVote.support(1);
    preVote.support(1);
    preVote.support(1);

    assertThat(preVote.hasQuorum()).isFalse();
    assertThat(preVote.supports(1)).isTrue();
    assertThat(preVote.supports(0)).isFalse();
  }
}
