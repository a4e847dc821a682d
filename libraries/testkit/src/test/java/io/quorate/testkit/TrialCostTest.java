package io.quorate.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.quorate.fabric.Host;
import io.quorate.fabric.run.RunDirectory;
import io.quorate.spi.TextService;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a trial does to be quick and small changes nothing that it reports. */
@Tag("slow")
final class TrialCostTest {

  @TempDir Path runs;

  /** Skips the number after {@code last}. */
  private static TextService skippingAfter(long last) {
    long[] count = {0};
    return _ -> Long.toString(++count[0] > last ? count[0] + 1 : count[0]);
  }

  private Trial counting(Trial trial) {
    return trial.named("count").keptIn(runs).requests(_ -> "next").model(0L, TrialTest::next);
  }

  private String failureWith(int jobs) {
    Path own = runs.resolve("jobs" + jobs);
    Trial trial = counting(Trial.service(() -> skippingAfter(4))).keptIn(own).jobs(jobs);
    return String.valueOf(catchThrowable(trial.shrinking(Duration.ofHours(1))::check).getMessage())
        .replace(own.toString(), "runs");
  }

  @Test
  void theStoryDoesNotDependOnTheCores() {
    assertThat(failureWith(1)).contains("Shrunk to no fault, 5 requests").isEqualTo(failureWith(5));
    assertThat(runs.resolve("jobs1/count-1-shrunk/scenario.yaml"))
        .hasSameTextualContentAs(runs.resolve("jobs5/count-1-shrunk/scenario.yaml"));
  }

  @Test
  void withOneJobNoTwoCallsOverlap() {
    AtomicInteger inside = new AtomicInteger();
    AtomicInteger most = new AtomicInteger();
    Trial trial =
        Trial.service(() -> {
          TextService service = skippingAfter(4);
          return request -> {
            most.accumulateAndGet(inside.incrementAndGet(), Math::max);
            String reply = service.answer(request);
            LockSupport.parkNanos(50_000);
            inside.decrementAndGet();
            return reply;
          };
        });

    assertThatThrownBy(counting(trial).jobs(1)::check).hasMessageContaining("Shrunk to");
    assertThat(most).hasValue(1);
  }

  @ParameterizedTest
  @CsvSource({"1, 3", "4, 9"})
  void everyFourthSeedHasAllHosts(long seed, int hosts) {
    Trial trial = counting(Trial.service(() -> skippingAfter(0))).seed(seed).runs(1);

    assertThatThrownBy(trial.shrinking(Duration.ZERO)::check).hasMessageContaining("seed " + seed);
    assertThat(RunDirectory.fabric(runs.resolve("count-" + seed)).hosts())
        .filteredOn(host -> host.role() == Host.Role.SERVICE)
        .hasSize(hosts);
  }

  @Tag("long")
  @Test
  void aLongFailedRunHasOnlyTheBeginningOfItsCapture() throws IOException {
    Path faults = Files.writeString(runs.resolve("f.yaml"), "faults: [{at: 3s, crash: S3}]");
    Trial trial = counting(Trial.service(() -> skippingAfter(4))).faults(faults).runs(1);

    assertThatThrownBy(trial.shrinking(Duration.ofMillis(1))::check)
        .hasMessageContaining("ran out of time");
    Path capture = runs.resolve("count-1/trace.pcapng");
    assertThat(Files.size(capture)).isBetween(8L << 20, 9L << 20);
    assertThat(capture).content(StandardCharsets.ISO_8859_1).containsOnlyOnce("replay --pcap");
  }
}
