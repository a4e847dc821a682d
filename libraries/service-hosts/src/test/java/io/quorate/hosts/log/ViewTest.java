package io.quorate.hosts.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.hosts.Bench;
import org.junit.jupiter.api.Test;

/**
 * What an ordered proposal does to the view, also one of release 0.8.0. The numbers are offsets.
 */
final class ViewTest {
  private static final int H1 = 0;
  private static final int H2 = 1;

  private final View seal = View.FIRST.after(Bench.proposal(View.FIRST, View.SEAL, 0), 100);

  @Test
  void aHostVotesAloneOnlyAfterASeal() {
    assertThat(View.FIRST.after(Bench.proposal(View.FIRST, H1, 0), 100)).isEqualTo(View.FIRST);

    View alone = seal.after(Bench.proposal(seal, H1, 60), 200);
    assertThat(alone).isEqualTo(new View(200, 60, H1, 0));
    assertThat(alone.after(Bench.proposal(alone, H2, 60), 300)).isEqualTo(alone);
  }

  @Test
  void ofTwoProposalsAfterOneSealTheFirstWins() {
    View first = seal.after(Bench.proposal(seal, H1, 60), 200);

    assertThat(first.after(Bench.proposal(seal, H2, 60), 300)).isEqualTo(first);
    assertThat(first.after(Bench.proposal(seal, View.ALL, 0), 300)).isEqualTo(first);
  }

  @Test
  void aProposalThatComesTwiceChangesNothing() {
    assertThat(seal.after(Bench.proposal(View.FIRST, View.SEAL, 0), 200)).isEqualTo(seal);
  }

  @Test
  void aProposalForAnEarlierSealDoesNotFitALaterOne() {
    View later = new View(500, 500, View.SEAL, 0);

    assertThat(later.after(Bench.proposal(seal, H1, 60), 600)).isEqualTo(later);
  }

  @Test
  void noRequestBehindASealStaysWithoutAView() {
    assertThat(seal.after(Bench.proposal(seal, H1, 150), 200).from()).isEqualTo(100);
    assertThat(seal.after(Bench.proposal(seal, View.ALL, 0), 200).from()).isEqualTo(100);
  }
}
