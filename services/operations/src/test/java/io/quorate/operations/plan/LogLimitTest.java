package io.quorate.operations.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.operations.plan.LogLimit.Log;
import io.quorate.operations.plan.LogLimit.Need;
import io.quorate.operations.plan.RestartTimer.Step;
import java.time.Duration;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class LogLimitTest {
  private static final long MIB = 1 << 20;
  private static final long ROUND_SECONDS = 10;
  private static final LogLimit PLAIN = at(null);

  private static LogLimit at(@Nullable String time) {
    return new LogLimit(256 * MIB, MIB, false, time == null ? null : LocalTime.parse(time));
  }

  /** A service that starts at midnight, and whose log grows steadily. */
  private static final class Service {
    final RestartTimer timer = new RestartTimer();
    final List<Duration> attempts = new ArrayList<>();
    final LogLimit limit;
    final long bytesPerSecond;
    long diskBytes = Long.MAX_VALUE;
    boolean isReady = true;
    boolean fails;
    long bytes;
    long mostBytes;
    Duration now = Duration.ZERO;
    Duration shortestNotice = Duration.ofDays(1_000);
    @Nullable Duration announced;

    Service(LogLimit limit, long bytesPerSecond) {
      this.limit = limit;
      this.bytesPerSecond = bytesPerSecond;
    }

    Service run(Duration length) {
      for (long left = length.toSeconds(); left > 0; left -= ROUND_SECONDS) {
        now = now.plusSeconds(ROUND_SECONDS);
        bytes = Math.min(diskBytes, bytes + ROUND_SECONDS * bytesPerSecond);
        mostBytes = Math.max(mostBytes, bytes);
        Need need = limit.need(List.of(new Log(0, bytes, bytes == diskBytes, false)));
        Step step = timer.next(limit, need, isReady, LocalTime.MIDNIGHT.plus(now), now.toNanos());
        if (step == Step.ANNOUNCE) {
          assertThat(announced).isNull();
          announced = now;
        } else if (step == Step.RESTART) {
          restart();
        }
      }
      return this;
    }

    private void restart() {
      assertThat(announced).isNotNull();
      Duration notice = now.minus(announced == null ? now : announced);
      shortestNotice = notice.compareTo(shortestNotice) < 0 ? notice : shortestNotice;
      attempts.add(now);
      if (fails) {
        var _ = timer.failed(now.toNanos());
      } else {
        timer.succeeded();
        bytes = 0;
        announced = null;
      }
    }
  }

  @Test
  void aMonthHasOneAnnouncedRestartForEachFullLog() {
    Service service = new Service(PLAIN, 2_000).run(Duration.ofDays(30));

    assertThat(service.attempts).hasSize((int) (30 * 86_400L * 2_000 / (256 * MIB)));
    assertThat(service.mostBytes).isBetween(256 * MIB, 257 * MIB);
    assertThat(service.shortestNotice).isGreaterThan(Duration.ofHours(9));
  }

  @Test
  void aFloodShortensTheNoticeOnlyToBoundTheLog() {
    assertThat(new Service(PLAIN, 4 * MIB).run(Duration.ofHours(1)).shortestNotice)
        .isEqualTo(Duration.ofSeconds(30));
    assertThat(new Service(PLAIN, 26 * MIB).run(Duration.ofHours(1)).mostBytes)
        .isEqualTo(520 * MIB);
  }

  @Test
  void largeFilesAreCopiedMoreSeldom() {
    LogLimit limit = new LogLimit(256 * MIB, 1_000 * MIB, false, null);

    assertThat(new Service(limit, MIB).run(Duration.ofMinutes(150)).attempts)
        .containsExactly(Duration.ofSeconds(4_000), Duration.ofSeconds(8_000));
  }

  @Test
  void aChosenTimeHasOneRestartADayAndNoneForAShortLog() {
    Duration first = Duration.parse("PT23H30M");

    // The service starts within the hour that began before midnight.
    assertThat(new Service(at("23:30"), MIB).run(Duration.ofDays(3)).attempts)
        .containsExactly(Duration.ofSeconds(260), first, first.plusDays(1), first.plusDays(2));
    assertThat(new Service(at("23:30"), 2_000).run(Duration.ofDays(3)).attempts)
        .containsExactly(first.plusDays(1));
  }

  @Test
  void aServiceThatIsNotReadyAtTheChosenTimeHasAnHour() {
    for (int minutes : List.of(50, 70)) {
      Service service = new Service(at("23:30"), MIB);
      service.isReady = false;
      service.run(Duration.parse("PT23H30M").plusMinutes(minutes)).isReady = true;

      assertThat(service.run(Duration.ofHours(12)).attempts).hasSize(minutes < 60 ? 1 : 0);
    }
  }

  @Test
  void aFullDiskDoesNotWaitForThePauseAfterFailures() {
    Service service = new Service(PLAIN, MIB);
    service.fails = true;
    int failures = service.run(Duration.ofHours(10)).attempts.size();
    service.fails = false;
    service.diskBytes = service.bytes;

    assertThat(service.run(Duration.ofMinutes(1)).attempts).hasSize(failures + 1);
  }

  @Test
  void aFullDiskWaitsForNoTimeUnlessTheLogIsNotItsCause() {
    Service service = new Service(at("23:30"), MIB);
    service.diskBytes = 100 * MIB;
    assertThat(service.run(Duration.ofMinutes(2)).attempts).hasSize(1);

    service.diskBytes = 10 * MIB;
    assertThat(service.run(Duration.ofDays(1)).attempts).hasSize(1);
  }

  @Test
  void failedRestartsBecomeRareAndNeverEnd() {
    for (LogLimit limit : List.of(PLAIN, at("03:00"))) {
      Service service = new Service(limit, MIB);
      service.fails = true;
      assertThat(service.run(Duration.ofDays(10)).attempts).hasSizeBetween(10, 50);

      service.fails = false;
      service.run(Duration.ofDays(1));
      assertThat(service.bytes).isLessThan(86_400 * MIB);
    }
  }

  @Test
  void aMemberThatHasMissedTheLastRestartCausesNoOther() {
    Log stale = new Log(0, 600 * MIB, true, false);

    assertThat(PLAIN.need(List.of(stale, new Log(600 * MIB, MIB, false, false))))
        .isEqualTo(Need.NONE);
    assertThat(PLAIN.need(List.of(stale, new Log(0, MIB, false, false)))).isEqualTo(Need.DISK_FULL);
  }

  @Test
  void withImagesOnlyALongFailureCallsForARestart() {
    LogLimit limit = new LogLimit(2 * MIB, 0, true, null);

    assertThat(limit.need(List.of(new Log(0, 900 * MIB, false, false)))).isEqualTo(Need.NONE);
    assertThat(limit.need(List.of(new Log(0, 100 * MIB, false, true)))).isEqualTo(Need.NONE);
    assertThat(limit.need(List.of(new Log(0, 300 * MIB, false, true)))).isEqualTo(Need.DUE);
  }

  @Test
  void aRollingUpgradeDelaysTheRestartUntilItIsOverdue() {
    assertThat(LogLimit.areAlike(List.of(7L, 7L), 3, Need.DUE)).isTrue();
    assertThat(LogLimit.areAlike(List.of(7L, 7L, 0L), 3, Need.DUE)).isFalse();
    assertThat(LogLimit.areAlike(List.of(7L, 7L, 0L), 3, Need.OVERDUE)).isTrue();
    assertThat(LogLimit.areAlike(List.of(7L, 0L), 3, Need.DISK_FULL)).isFalse();
  }
}
