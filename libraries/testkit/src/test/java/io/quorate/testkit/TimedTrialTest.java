package io.quorate.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.spi.ServiceContext;
import io.quorate.spi.Step;
import io.quorate.spi.TextService;
import io.quorate.spi.TimedService;
import io.quorate.testkit.example.ChainReplication;
import io.quorate.testkit.example.ExpiringLock;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Trials of a {@link TimedService}. */
class TimedTrialTest {

  @TempDir private Path runs = Path.of("");

  private Trial trial(Supplier<? extends TextService> copies) {
    return Trial.service(copies).keptIn(runs).runs(1).withoutFaults().shrinking(Duration.ZERO);
  }

  /** Counts its requests, and is woken every 5 ms for ever. */
  private static class Metronome implements TimedService {
    ServiceContext context;
    int count;

    @Override
    public void start(ServiceContext given) {
      context = given;
      wake();
    }

    @Override
    public String answer(String request) {
      return Integer.toString(++count);
    }

    @Override
    public void wake() {
      context.wakeAt(context.nowMs() + 5);
    }
  }

  /** Fails when its timer finds that two requests have come. */
  private static final class Fragile extends Metronome {
    @Override
    public void wake() {
      if (count >= 2) {
        throw new IllegalStateException("too many");
      }
      super.wake();
    }
  }

  @Test
  void aRunWithEndlessTimersEndsAndItsModelIsChecked() {
    Trial trial = trial(Metronome::new).requests(List.of("a", "b", "c"));

    assertThat(trial.model(0, (n, _) -> new Step<>(n + 1, "" + (n + 1))).check().answered())
        .isEqualTo(3);
    assertThatThrownBy(trial.model(0, (n, _) -> new Step<>(n + 1, "" + n))::check)
        .hasMessageContaining("the right answer is");
  }

  @Tag("long")
  @Test
  void anExceptionOfATimerIsShrunkAndRepeated() {
    Trial trial = Trial.service(Fragile::new).keptIn(runs).runs(1).named("fragile");

    assertThatThrownBy(trial::check)
        .hasMessageContaining("IllegalStateException: too many in wake()")
        .hasMessageContaining("Shrunk to no fault, 2 requests")
        .hasRootCauseMessage("too many");
    assertThatThrownBy(trial.seed(77)::check).hasMessageContaining("too many in wake()");
  }

  @Test
  @Tag("slow")
  void copiesThatSetDifferentTimersAreNamed() {
    AtomicInteger copies = new AtomicInteger();
    Trial trial =
        trial(() ->
            new Metronome() {
              private final int delayMs = 1_000 + copies.incrementAndGet();

              @Override
              public void wake() {
                context.wakeAt(context.nowMs() + delayMs);
              }
            });

    assertThatThrownBy(trial::check).hasMessageContainingAll("with a timer at", "another copy");
  }

  @Test
  @Tag("slow")
  void anotherProtocolCanOrderTheTicks() {
    assertThat(
            Trial.service(ExpiringLock::new)
                .orderedBy(ChainReplication::new)
                .keptIn(runs)
                .runs(3)
                .check()
                .answered())
        .isPositive();
  }

  @Test
  void aFabricWithoutServiceHostsIsRefused() {
    assertThatThrownBy(trial(ExpiringLock::new).on("wan-three-kv")::check)
        .hasMessageContainingAll("no clock for a TimedService", "delivery: packets");
  }
}
