package io.quorate.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.fixture.Patience;
import io.quorate.fixture.Seeds;
import io.quorate.spi.Step;
import io.quorate.spi.TextService;
import io.quorate.testkit.example.Tickets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A mistake in a test gets a message that names it, and a trial that tests nothing fails. */
final class UsersMistakesTest {
  private static final String HALF_AN_EMOJI = "ann" + Character.highSurrogate(0x1f600);

  @TempDir private Path runs = Path.of("");

  private Trial brief(Supplier<TextService> copies) {
    return Trial.service(copies)
        .runs(1)
        .withoutFaults()
        .longestRun(Duration.ofMillis(100))
        .shrinking(Duration.ZERO)
        .keptIn(runs);
  }

  @Test
  void defaultRequestsThatTheServiceRefusesAreInconclusive() {
    Trial trial = brief(() -> request -> "unknown: " + request);

    assertThatThrownBy(trial::check).hasMessageContainingAll("inconclusive", "default requests");
    assertThat(trial.requests(List.of("mine")).check().answered()).isOne();
  }

  @Test
  void aModelThatChecksNoReplyIsInconclusive() {
    Trial trial =
        brief(Tickets::new)
            .model(0, (state, request) -> new Step<>(state, request.equals("first") ? "1" : null));

    assertThatThrownBy(trial.requests(List.of("any"))::check)
        .hasMessageContaining("inconclusive: the model checked no reply");
    assertThat(trial.requests(List.of("first", "any")).check().answered()).isEqualTo(2);
  }

  private Trial oneRequest() {
    return brief(() -> _ -> "true").requests(List.of("push"));
  }

  @Test
  void aStateThatIsChangedInPlaceIsNamedWithOrWithoutAHashCode() {
    for (Collection<String> empty :
        List.<Collection<String>>of(new ArrayList<>(), new ArrayDeque<>())) {
      Trial trial = oneRequest().model(empty, (jobs, job) -> new Step<>(jobs, "" + jobs.add(job)));

      assertThatThrownBy(trial::check)
          .hasMessageContaining("your model changed its state in place on the request \"push\"");
    }
  }

  @Test
  void aModelWithAHiddenStateIsNamed() {
    AtomicInteger calls = new AtomicInteger();
    Trial trial =
        oneRequest().model(0, (state, _) -> new Step<>(state, "" + calls.incrementAndGet()));

    assertThatThrownBy(trial::check).hasMessageContaining("your model changed its answer");
  }

  @Test
  void aModelThatThrowsGetsSeedRequestAndState() {
    Trial trial = oneRequest().model(17, (_, request) -> new Step<>(Integer.valueOf(request), ""));

    assertThatThrownBy(trial::check)
        .isInstanceOf(AssertionError.class)
        .hasMessageContainingAll("seed 1", "request \"push\"", "state is 17")
        .hasCauseInstanceOf(NumberFormatException.class);
  }

  @Test
  void serviceAndModelAgreeOnHalfAnEmoji() {
    TextService service = request -> request.hashCode() + HALF_AN_EMOJI;
    Trial trial =
        brief(() -> service)
            .requests(List.of(HALF_AN_EMOJI))
            .model(0, (state, request) -> new Step<>(state, service.answer(request)));

    assertThat(trial.check().answered()).isOne();
  }

  @Tag("long")
  @Test
  void aFailureWithHalfAnEmojiIsSavedAndExplained() {
    Trial wrong = oneRequest().model(HALF_AN_EMOJI, (state, _) -> new Step<>(state, state));
    Trial throwing = brief(() -> _ -> "" + Integer.parseInt(HALF_AN_EMOJI));

    for (Trial trial : List.of(wrong, throwing)) {
      assertThatThrownBy(trial.requests(List.of(HALF_AN_EMOJI))::check)
          .hasMessageContainingAll("failed with seed 1", "ann", "The run's page is");
    }
  }

  private static List<String> numbers(int count) {
    return IntStream.range(0, count).mapToObj(Integer::toString).toList();
  }

  @Tag("long")
  @Test
  void everyListedRequestReachesTheServiceAlthoughSessionsExpire() {
    var _ =
        Seeds.first(
            "a client gives up a request",
            seed -> {
              Set<String> seen = ConcurrentHashMap.newKeySet();
              TextService service =
                  request -> {
                    seen.add(request);
                    return "ok";
                  };
              TrialReport report =
                  Trial.service(() -> service)
                      .on("wan-three-kv")
                      .requests(numbers(600))
                      .model(0, (state, _) -> new Step<>(state, "ok"))
                      .seed(seed)
                      .runs(1)
                      .keptIn(runs)
                      .check();

              assertThat(seen).as("seed %d", seed).hasSize(600);
              return report.answered() < 600;
            });
  }

  @Tag("long")
  @Tag("real")
  @Test
  void aServiceThatBlocksIsShown() {
    CompletableFuture<String> note =
        new CompletableFuture<String>().orTimeout(Patience.LIMIT_MS, TimeUnit.MILLISECONDS);
    TextService blocking =
        _ -> {
          try (StallWatch _ = new StallWatch(Duration.ofMillis(20), note::complete)) {
            return "" + note.join().isEmpty();
          }
        };

    assertThat(brief(() -> blocking).requests(List.of("wait")).check().answered()).isOne();
    assertThat(note.join()).contains("must not block", "aServiceThatBlocksIsShown");
  }

  @Tag("slow")
  @Test
  void aServiceWithoutStatePassesIfItsModelChecksDifferentReplies(@TempDir Path folder) {
    Function<UnaryOperator<String>, Trial> trial =
        answer ->
            Trial.service(() -> answer::apply)
                .model(0, (state, request) -> new Step<>(state, answer.apply(request)))
                .runs(1)
                .withoutFaults()
                .longestRun(Duration.ofMillis(200))
                .keptIn(folder);

    assertThat(trial.apply(request -> request + "!").check().answered()).isGreaterThan(10);
    assertThatThrownBy(trial.apply(_ -> "unknown request")::check)
        .isInstanceOf(InconclusiveTrial.class);
  }
}
