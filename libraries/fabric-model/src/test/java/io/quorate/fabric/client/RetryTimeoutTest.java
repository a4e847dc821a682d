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
  void inVirtualTimeEachRequestWaitsAsTheWorkloadSays() {
    assertThat(retryTimeout.first(true)).isEqualTo(20 * MS);
    assertThat(retryTimeout.next()).isBetween(20 * MS, 40 * MS);
    retryTimeout.answered(100 * MS, 2);
    assertThat(retryTimeout.first(true)).isEqualTo(20 * MS);
    retryTimeout.answered(100 * MS, 1);
    assertThat(retryTimeout.first(true)).isEqualTo(20 * MS);
  }

  @Test
  void inRealTimeTheWaitIsWhatAnswersTakeAndFourTimesTheirVariation() {
    retryTimeout.measure();

    retryTimeout.answered(30 * MS, 1);

    assertThat(retryTimeout.first(true)).isEqualTo(90 * MS);
  }

  @Test
  void itIsNeverShorterOrLongerThanTheWorkloadSays() {
    retryTimeout.measure();

    retryTimeout.answered(1 * MS, 1);
    assertThat(retryTimeout.first(true)).isEqualTo(20 * MS);
    retryTimeout.answered(10_000 * MS, 1);
    assertThat(retryTimeout.first(true)).isEqualTo(160 * MS);
  }

  @Test
  void afterARequestThatWasRepeatedTheNextWaitsAsLong() {
    retryTimeout.measure();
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
    retryTimeout.measure();

    assertThat(retryTimeout.first(false)).isEqualTo(160 * MS);
  }
}
