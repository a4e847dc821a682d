package io.quorate.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.spi.Step;
import io.quorate.testkit.example.Tickets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GivenRequestsTest {

  @TempDir Path runs;

  /** The service echoes every request, and the model rejects that for "bad". */
  private Trial echo(String... requests) {
    return Trial.service(() -> request -> request)
        .model(0, (state, request) -> new Step<>(state, request.replace("bad", "good")))
        .requests(List.of(requests))
        .runs(1)
        .shrinking(Duration.ZERO)
        .keptIn(runs);
  }

  @Tag("slow")
  @Test
  void everyRunAnswersEachRequestInSpiteOfFaults() {
    TrialReport report =
        Trial.service(Tickets::new)
            .requests(Collections.nCopies(36, "next"))
            .runs(5)
            .keptIn(runs)
            .check();

    assertThat(report.answered()).isEqualTo(5 * 36);
    assertThat(report.faults()).isPositive();
  }

  @Tag("slow")
  @Test
  void theVerdictDependsOnlyOnTheListAndTheLastFailureStaysSaved() {
    assertThatThrownBy(echo("fine", "bad 1")::check).hasMessageContaining("bad 1");
    assertThatThrownBy(echo("bad 2")::check).hasMessageContaining("bad 2");
    assertThat(echo("fine").check().answered()).isOne();

    assertThat(runs.toFile().listFiles())
        .singleElement()
        .satisfies(
            run -> assertThat(run.toPath().resolve("scenario.yaml")).content().contains("bad 2"));
  }

  @Tag("slow")
  @Test
  void aListTooLongForTheTimeOfTheFaultsIsSentWhole() {
    TrialReport report =
        Trial.service(Tickets::new)
            .requests(Collections.nCopies(400, "next"))
            .longestRun(Duration.ofMillis(100))
            .runs(3)
            .keptIn(runs)
            .check();

    assertThat(report.answered()).isEqualTo(3 * 400);
  }

  @Tag("long")
  @Test
  void aWrongReplyToTheLastOfManyRequestsIsFound() {
    String[] requests = Collections.nCopies(400, "fine").toArray(String[]::new);
    requests[399] = "bad at last";

    assertThatThrownBy(echo(requests).longestRun(Duration.ofMillis(20))::check)
        .hasMessageContaining("bad at last");
  }

  @Test
  void anEmptyListIsRefused() {
    assertThatIllegalArgumentException().isThrownBy(this::echo).withMessageContaining("empty");
  }
}
