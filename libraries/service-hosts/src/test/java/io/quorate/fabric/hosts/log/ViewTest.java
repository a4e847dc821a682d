package io.quorate.fabric.hosts.log;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** What an ordered proposal does to the view. The numbers are offsets. */
final class ViewTest {
  private static final int H1 = 0;
  private static final int H2 = 1;

  private final View seal = View.FIRST.after(View.FIRST.proposal(View.SEAL, 0), 100);

  @Test
  void aHostVotesAloneOnlyAfterASeal() {
    assertThat(View.FIRST.after(View.FIRST.proposal(H1, 0), 100)).isEqualTo(View.FIRST);

    View alone = seal.after(seal.proposal(H1, 60), 200);
    assertThat(alone).isEqualTo(new View(200, 60, H1));
    assertThat(alone.after(alone.proposal(H2, 60), 300)).isEqualTo(alone);
  }

  @Test
  void ofTwoProposalsAfterOneSealTheFirstWins() {
    View first = seal.after(seal.proposal(H1, 60), 200);

    assertThat(first.after(seal.proposal(H2, 60), 300)).isEqualTo(first);
    assertThat(first.after(seal.proposal(View.ALL, 0), 300)).isEqualTo(first);
  }

  @Test
  void aProposalThatComesTwiceChangesNothing() {
    assertThat(seal.after(View.FIRST.proposal(View.SEAL, 0), 200)).isEqualTo(seal);
  }

  @Test
  void aProposalForAnEarlierSealDoesNotFitALaterOne() {
    View later = new View(500, 500, View.SEAL);

    assertThat(later.after(seal.proposal(H1, 60), 600)).isEqualTo(later);
  }

  @Test
  void noRequestBehindASealStaysWithoutAView() {
    assertThat(seal.after(seal.proposal(H1, 150), 200).from()).isEqualTo(100);
    assertThat(seal.after(seal.proposal(View.ALL, 0), 200).from()).isEqualTo(100);
  }
}
