package io.quorate.fabric.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.app.Workload;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

final class RetryTimeoutTest {

  private static final long MS = 1_000_000;

  private final RetryTimeout retryTimeout = timeout(1);

  private static RetryTimeout timeout(long seed) {
    return new RetryTimeout(Workload.parse("kv:timeout=20ms"), new SeededRandom(seed));
  }

  @Test
  void clientsThatRetryTogetherAreSpreadOverHalfTheLongestTimeout() {
    int[] clientsInTenth = new int[10];
    for (int client = 0; client < 1000; client++) {
      RetryTimeout own = timeout(client);
      own.next();
      own.next();
      own.next();
      long waitNs = own.next();
      assertThat(waitNs).isBetween(80 * MS, 160 * MS);
      clientsInTenth[(int) ((waitNs - 80 * MS) / (8 * MS + 1))]++;
    }

    assertThat(Arrays.stream(clientsInTenth)).allSatisfy(n -> assertThat(n).isBetween(60, 140));
  }

  @Test
  void aLostRequestOfAFastServiceDoesNotLengthenTheNextWait() {
    retryTimeout.answered(2 * MS, 1);
    assertThat(retryTimeout.next()).isBetween(20 * MS, 40 * MS);
    retryTimeout.answered(3 * MS, 2);
    assertThat(retryTimeout.first(true)).isEqualTo(20 * MS);

    assertThat(retryTimeout.next()).isBetween(20 * MS, 40 * MS);
    retryTimeout.answered(10 * MS, 2);
    assertThat(retryTimeout.first(true)).isEqualTo(40 * MS);
  }

  @Test
  void steadyRoundTripsLeaveAMargin() {
    for (int request = 0; request < 100; request++) {
      retryTimeout.answered(30 * MS, 1);
    }

    assertThat(retryTimeout.first(true)).isEqualTo(45 * MS);
  }

  @Test
  void theWaitIsWhatAnswersTakeAndFourTimesTheirVariation() {
    retryTimeout.answered(30 * MS, 1);

    assertThat(retryTimeout.first(true)).isEqualTo(90 * MS);
  }

  @Test
  void itIsNeverShorterOrLongerThanTheWorkloadSays() {
    retryTimeout.answered(1 * MS, 1);
    assertThat(retryTimeout.first(true)).isEqualTo(20 * MS);
    retryTimeout.answered(10_000 * MS, 1);
    assertThat(retryTimeout.first(true)).isEqualTo(160 * MS);
  }

  @Test
  void afterARequestThatWasRepeatedTheNextWaitsAsLong() {
    assertThat(retryTimeout.first(true)).isEqualTo(20 * MS);
    assertThat(retryTimeout.next()).isBetween(20 * MS, 40 * MS);
    assertThat(retryTimeout.next()).isBetween(40 * MS, 80 * MS);

    retryTimeout.answered(90 * MS, 3);

    assertThat(retryTimeout.first(true)).isEqualTo(80 * MS);
    retryTimeout.answered(8 * MS, 1);
    assertThat(retryTimeout.first(true)).isEqualTo(24 * MS);
  }

  @Test
  void whatMayNotBeRepeatedWaitsLongest() {
    assertThat(retryTimeout.first(false)).isEqualTo(160 * MS);
  }
}
