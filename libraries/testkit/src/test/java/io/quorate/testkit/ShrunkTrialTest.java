package io.quorate.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.quorate.fabric.TestFabrics;
import io.quorate.fixture.Recorded;
import io.quorate.fixture.Seeds;
import io.quorate.spi.Step;
import io.quorate.spi.TextService;
import io.quorate.testkit.example.Stock;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A failed trial ends with the fewest requests that show its bug. */
@Tag("slow")
final class ShrunkTrialTest {

  @TempDir Path runs;

  /** Anybody can unlock it, although the reply says otherwise. */
  private static final class Lock implements TextService {
    private String holder = "";

    @Override
    public String answer(String request) {
      Step<String> step = next(holder, request);
      holder = request.startsWith("unlock") ? "" : step.state();
      return Objects.requireNonNull(step.answer());
    }
  }

  private static Step<String> next(String holder, String request) {
    String who = request.substring(request.indexOf(' ') + 1);
    if (request.startsWith("lock")) {
      return holder.isEmpty() ? new Step<>(who, "granted") : new Step<>(holder, "busy");
    }
    return holder.equals(who) ? new Step<>("", "released") : new Step<>(holder, "not yours");
  }

  @Tag("long")
  @Test
  void aSnapshotThatLosesStateTakesOneCommand() {
    class Forgetful extends Stock {
      @Override
      public byte[] snapshot() {
        return new byte[Long.BYTES];
      }
    }
    NodeTrial trial =
        NodeTrial.of(Forgetful::new)
            .named("stock")
            .commands(random -> Integer.toString(1 + random.nextInt(9)))
            .runs(1)
            .longestRun(Duration.ofMillis(200))
            .keptIn(runs)
            .shrinking(Duration.ofHours(1));

    assertThatThrownBy(trial::check)
        .hasMessageContaining("Shrunk to no fault, 1 request by 1 client");
    assertThat(runs.resolve("stock-1-shrunk/scenario.yaml"))
        .content()
        .contains("propose ", "node: ", "deadline: ");
    assertThatThrownBy(trial::check).hasMessageContainingAll("still fails", "stock-1-shrunk");
  }

  private Trial lock(long seed) {
    return Trial.service(Lock::new)
        .named("lock")
        .on("wan-three")
        .seed(seed)
        .runs(1)
        .keptIn(runs.resolve("seed" + seed))
        .shrinking(Duration.ofHours(1))
        .requests(r -> (r.nextBoolean() ? "lock " : "unlock ") + (r.nextBoolean() ? "ann" : "bob"))
        .model("", ShrunkTrialTest::next);
  }

  /** Not every failed run shrinks that far. */
  @Test
  @Tag("recorded")
  void aLockThatAnybodyCanUnlockTakesThreeRequestsOfOneClient() {
    List<String> messages = new ArrayList<>();
    long seed =
        Seeds.first(
            "three requests of one client are left",
            each -> {
              messages.add(String.valueOf(catchThrowable(lock(each)::check)));
              return messages.getLast().contains("Shrunk to no fault, 3 requests by 1 client");
            });
    String message = messages.getLast();
    String shrunk = "lock-" + seed + "-shrunk";

    assertThat(seed).as("runs that it took").isLessThanOrEqualTo(10);
    assertThat(message).contains("sends \"unlock ");
    Recorded.quotations(
        TestFabrics.root().resolve("docs/test/testkit.md"),
        "anybody can unlock:\n\n((?: {4}.*\n)+)",
        _ -> message.indent(4));
    assertThat(runs.resolve("seed" + seed).resolve(shrunk).resolve("scenario.yaml"))
        .content()
        .contains("requests:", "unlock ");
    assertThatThrownBy(lock(seed)::check).hasMessageContainingAll("still fails", shrunk);
  }
}
