package io.quorate.testkit;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.fixture.Till;
import io.quorate.spi.Step;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Trials of a real server process. */
@Tag("real")
@Tag("long")
class ServerTrialTest {
  @TempDir private Path folder;

  private Trial trial(String arguments) throws IOException, InterruptedException {
    String command = Till.compile(folder.resolve("till")) + " " + arguments;
    return Trial.server(arguments.startsWith("tcp") ? Server.tcp(command) : Server.udp(command))
        .requests(random -> Till.REQUESTS.get(random.nextInt(Till.REQUESTS.size())))
        .named("till")
        .keptIn(folder);
  }

  private static Step<Integer> next(int total, String request) {
    int after = total + (request.equals("add") ? 1 : 0);
    return new Step<>(after, Integer.toString(after));
  }

  @ParameterizedTest
  @ValueSource(strings = {"tcp none", "udp none"})
  void aSoundServerFitsItsModel(String arguments) throws IOException, InterruptedException {
    trial(arguments).model(0, ServerTrialTest::next).runs(20).check();
  }

  @Test
  void aWrongAnswerIsShrunkAndRunFirstTheNextTime() throws IOException, InterruptedException {
    Trial trial = trial("tcp miscount").model(0, ServerTrialTest::next);

    assertThatThrownBy(trial::check)
        .hasMessageContainingAll(
            "not linearizable",
            "no fault, 3 requests",
            "sends \"open\"",
            "sends \"lock\"",
            "sends \"refund\"");
    assertThatThrownBy(trial::check).hasMessageContaining("still fails as in");
  }

  @Test
  void aCrashIsFoundWithAListOrAFile() throws IOException, InterruptedException {
    Trial trial = trial("tcp crash").shrinking(Duration.ZERO);
    Path file = Files.write(folder.resolve("requests"), Till.REQUESTS);

    assertThatThrownBy(trial.requests(file)::check)
        .hasMessageContainingAll("does not crash", "refund from a locked till");
    assertThatThrownBy(trial.requests(List.of("open", "a\\b", "lock", "refund"))::check)
        .hasMessageContaining("does not crash");
  }

  @Test
  void aServerThatAnswersNothingDoesNotPass() throws IOException, InterruptedException {
    assertThatThrownBy(trial("tcp mute")::check).hasMessageContaining("answered none");
  }

  @Test
  void linesThatNoRunHasSentAreNamed() throws IOException, InterruptedException {
    List<String> lines = new ArrayList<>(Collections.nCopies(5_000, "add"));
    lines.addAll(List.of("refund", "", "add"));
    Trial trial =
        trial("tcp none")
            .requests(Files.write(folder.resolve("requests"), lines))
            .runs(2)
            .withoutFaults()
            .longestRun(Duration.ofMillis(300));

    assertThatThrownBy(trial::check)
        .isInstanceOf(InconclusiveTrial.class)
        .hasMessageContaining(
            "no run sent 1 of the file's 2 distinct requests, such as \"refund\"");
  }
}
