package io.quorate.hosts.votes;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class AnsweredRequestsTest {

  private static final int KEPT = 1 << 20;

  private final AnsweredRequests answered = new AnsweredRequests();

  @Test
  void theLatestMillionAreKnownAndEarlierOnesCountAsAnswered() {
    answered.add(KEPT + 1);

    answered.add(2 * KEPT);
    answered.add(5);

    assertThat(answered.mayHave(KEPT - 1)).isTrue();
    assertThat(answered.mayHave(KEPT)).isFalse();
    assertThat(answered.mayHave(KEPT + 1)).isTrue();
    assertThat(answered.mayHave(2 * KEPT)).isTrue();
    answered.add(KEPT);
    assertThat(answered.mayHave(KEPT)).isTrue();
  }

  @Test
  void farNumbersAreNotTakenForNearOnes() {
    answered.add(1);
    assertThat(answered.mayHave((1L << 32) + 1)).isFalse();

    answered.add(1L << 40);

    assertThat(answered.mayHave(1L << 40)).isTrue();
    assertThat(answered.mayHave((1L << 40) - KEPT + 1)).isFalse();
  }
}
