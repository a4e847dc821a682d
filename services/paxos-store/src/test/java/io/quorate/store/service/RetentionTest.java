package io.quorate.store.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class RetentionTest {

  /** By the minute, for a store that makes a revision a second. */
  private static Map<Long, Long> compactions(Retention retention, Duration time) {
    Map<Long, Long> byMinute = new LinkedHashMap<>();
    for (long ms = 0; ms <= time.toMillis(); ms += retention.stepMs()) {
      long revision = retention.step(ms, 1 + ms / 1000);
      if (revision > 0) {
        byMinute.put(ms / 60_000, revision);
      }
    }
    return byMinute;
  }

  @Test
  void aShortTimeIsAlsoTheInterval() {
    assertThat(compactions(Retention.of(Duration.ofMinutes(10)), Duration.ofMinutes(35)))
        .isEqualTo(Map.of(10L, 1L, 20L, 601L, 30L, 1201L));
  }

  @Test
  void aLongTimeIsKeptWholeAndCompactedEveryHour() {
    assertThat(compactions(Retention.of(Duration.ofHours(72)), Duration.ofHours(74)))
        .isEqualTo(Map.of(72 * 60L, 1L, 73 * 60L, 3601L, 74 * 60L, 7201L));
  }

  @Test
  void revisionsAreCountedEveryFiveMinutes() {
    assertThat(compactions(Retention.ofRevisions(400), Duration.ofMinutes(16)))
        .isEqualTo(Map.of(10L, 201L, 15L, 501L));
  }
}
