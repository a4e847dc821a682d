package io.quorate.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.spi.Step;
import io.quorate.testkit.origin.TestCall;
import io.quorate.testkit.origin.TrialOrigin;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class TrialNamesTest {

  @TempDir private Path runs = Path.of("");

  private Trial failing() {
    return Trial.service(() -> request -> "no")
        .model(0, (state, _) -> new Step<>(state, "yes"))
        .runs(1)
        .withoutFaults()
        .longestRun(Duration.ofMillis(200))
        .shrinking(Duration.ZERO)
        .keptIn(runs);
  }

  private static String errorsOf(Trial trial) {
    PrintStream err = System.err;
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    System.setErr(new PrintStream(printed, true, UTF_8));
    try {
      assertThatThrownBy(trial::check).hasMessageContaining("failed with seed 1");
    } finally {
      System.setErr(err);
    }
    return printed.toString(UTF_8);
  }

  @Tag("slow")
  @Test
  void twoTrials() {
    Trial first = failing();

    assertThatThrownBy(first::check).hasMessageStartingWith("TrialNamesTest.twoTrials on");
    assertThatThrownBy(failing()::check).hasMessageStartingWith("TrialNamesTest.twoTrials.2 on");
    assertThatThrownBy(first::check).hasMessageStartingWith("TrialNamesTest.twoTrials still fails");
  }

  @Tag("slow")
  @ParameterizedTest
  @ValueSource(strings = {"", ".2"})
  void cases(String number) {
    assertThatThrownBy(failing()::check)
        .hasMessageStartingWith("TrialNamesTest.cases" + number + " on");

    Path run = runs.resolve("TrialNamesTest.cases" + number + "-1");
    TrialOrigin origin = Objects.requireNonNull(TrialOrigin.of(run));
    assertThatThrownBy(() -> TestCall.code(origin, getClass().getClassLoader()))
        .hasMessageContaining("because it has parameters")
        .hasMessageEndingWith(
            "mvn test -Dtest='io.quorate.testkit.TrialNamesTest#cases' -Dquorate.seed=1");
  }

  @Tag("slow")
  @Test
  void anotherSubject() {
    Trial trial = failing();
    assertThat(errorsOf(trial)).isEmpty();

    assertThat(errorsOf(trial.on("wan-three-kv")))
        .contains("does not rerun", "it was saved by", "on wan-three, no faults");
  }

  @Test
  void oldName() throws IOException {
    Files.createDirectory(runs.resolve("TrialNamesTest.failing-9-shrunk"));

    assertThat(errorsOf(failing())).contains("rename it to TrialNamesTest.oldName-9-shrunk");
  }

  @Test
  void theFirstFormatIsRead() throws IOException {
    Files.writeString(
        runs.resolve("trial.json"),
        """
        {"format":1,"trial":{"name":"A.b","subject":"C on wan-three, random faults","seed":-4,
         "test":{"type":"p.A","method":"b","selector":"p.A#b","obstacle":""}}}\
        """);
    TrialOrigin origin = Objects.requireNonNull(TrialOrigin.of(runs));

    assertThatThrownBy(() -> TestCall.code(origin, getClass().getClassLoader()))
        .hasMessage(
            "A.b: the class path does not have p.A; to repeat the trial, run mvn test"
                + " -Dtest='p.A#b' -Dquorate.seed=-4");
  }
}
