package io.quorate.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.spi.ServiceContext;
import io.quorate.spi.Step;
import io.quorate.spi.StreamService;
import io.quorate.testkit.example.Sum;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Trials of a {@link StreamService}. */
class StreamTrialTest {

  @TempDir private Path runs = Path.of("");

  private Trial trial(Supplier<? extends StreamService> copies) {
    return Trial.service(copies).keptIn(runs).requests(random -> "" + random.nextInt(10, 1_000));
  }

  private Trial calm(Supplier<? extends StreamService> copies) {
    return trial(copies)
        .runs(1)
        .withoutFaults()
        .longestRun(Duration.ofSeconds(2))
        .shrinking(Duration.ZERO);
  }

  private static Step<Long> add(Long sum, String request) {
    long next = sum + Long.parseLong(request);
    return new Step<>(next, Long.toString(next));
  }

  /** Takes each read for a whole line. */
  private static final class Hasty implements StreamService {
    private long sum;

    @Override
    public void received(Connection from, byte[] bytes) {
      String line = new String(bytes, UTF_8).strip();
      if (!line.isEmpty()) {
        sum += Long.parseLong(line);
        from.send((sum + "\n").getBytes(UTF_8));
      }
    }
  }

  /** Answers from its timer, with a random number, in a framing of its own. */
  private static final class Late implements StreamService {
    private final List<Connection> waiting = new ArrayList<>();
    private ServiceContext context;

    @Override
    public void start(ServiceContext given) {
      context = given;
    }

    @Override
    public void received(Connection from, byte[] bytes) {
      if (bytes[bytes.length - 1] == ';') {
        waiting.add(from);
        context.wakeAt(context.nowMs() + 2);
      }
    }

    @Override
    public void wake() {
      waiting.forEach(each -> each.send((context.random().nextLong() + ";").getBytes(UTF_8)));
      waiting.clear();
    }

    @Override
    public byte[] encodeRequest(String request) {
      return (request + ";").getBytes(UTF_8);
    }

    @Override
    public @Nullable String decodeAnswer(byte[] received) {
      return received[received.length - 1] == ';' ? new String(received, UTF_8) : null;
    }
  }

  @Test
  @Tag("slow")
  void theManualsServicePassesUnderFaults() {
    TrialReport report = trial(Sum::new).runs(3).model(0L, StreamTrialTest::add).check();

    assertThat(report.answered()).isPositive();
  }

  @Test
  void aServiceThatTakesEachReadForALineIsCaught() {
    assertThat(calm(Sum::new).model(0L, StreamTrialTest::add).check().answered()).isPositive();
    assertThatThrownBy(calm(Hasty::new).model(0L, StreamTrialTest::add)::check)
        .hasMessageContaining("failed with seed 1")
        .hasMessageNotContaining("use TCP");
  }

  @Test
  @Tag("slow")
  void whatAServiceThrowsIsTheFailuresCause() {
    StreamService throwing =
        (_, _) -> {
          throw new IllegalStateException("no such command");
        };

    assertThatThrownBy(calm(() -> throwing)::check).hasRootCauseMessage("no such command");
  }

  @Test
  @Tag("long")
  void suchAFailureIsShrunkAndRepeated() {
    Trial trial = trial(Hasty::new).runs(3).model(0L, StreamTrialTest::add).named("hasty");

    assertThatThrownBy(trial::check).hasMessageContaining("Shrunk to no fault");
    assertThatThrownBy(trial.seed(77)::check).hasMessageContaining("hasty");
  }

  @Test
  @Tag("slow")
  void aServiceHasTheLogsClockAndItsOwnFraming() {
    assertThat(calm(Late::new).check().answered()).isPositive();
  }

  @Test
  @Tag("slow")
  void copiesThatSendDifferentBytesAreNamed() {
    AtomicInteger copies = new AtomicInteger();
    Supplier<StreamService> named =
        () -> {
          byte[] name = ("copy " + copies.incrementAndGet() + "\n").getBytes(UTF_8);
          return (from, _) -> from.send(name);
        };

    assertThatThrownBy(calm(named)::check).hasMessageContainingAll("'copy ", "another copy");
  }
}
