package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixture.Till;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * {@code run}, {@code soak}, {@code replay}, {@code shrink} and {@code explain} with a real server.
 */
@Tag("real")
@Tag("long")
final class SimulatedServerTest {
  @TempDir private Path folder;
  private Path till = Path.of("");
  private Path requests = Path.of("");

  @BeforeEach
  void compile() throws IOException, InterruptedException {
    till = Till.compile(folder.resolve("till"));
    requests = Files.write(folder.resolve("requests"), Till.REQUESTS);
  }

  @AfterEach
  void noServerIsLeft() {
    assertThat(ProcessHandle.allProcesses().flatMap(each -> each.info().commandLine().stream()))
        .noneMatch(each -> each.contains(folder.toString()));
  }

  private Invocation call(String verb, String server, Object... more) {
    List<Object> words =
        new ArrayList<>(
            List.of(verb, "wan-three", "--server", till + " " + server, "--requests", requests));
    words.addAll(server.startsWith("tcp") ? List.of("--tcp") : List.of());
    words.addAll(List.of(more));
    return Invocation.of(words.toArray());
  }

  private static Invocation ending(int exitCode, Invocation call) {
    assertThat(call.exitCode()).as(call.out() + call.err()).isEqualTo(exitCode);
    return call;
  }

  /** Finds a failure, shrinks it, and returns its explanation. */
  private String explained(String server) {
    Invocation soak =
        ending(
            ExitCode.VIOLATION,
            call("soak", server, "--seeds", "4..40", "--jobs", 1, "--step-timeout", "500ms"));
    String seed = soak.field("VIOLATION").replace("seed ", "");
    Path run = folder.resolve("run");
    Path small = folder.resolve("small");
    ending(
        ExitCode.VIOLATION,
        call(
            "run",
            server,
            "--seed",
            seed,
            "--faults",
            "random",
            "--knobs",
            "--step-timeout",
            "500ms",
            "--out",
            run));
    Invocation shrink =
        ending(
            ExitCode.VIOLATION,
            Invocation.of("shrink", run, "--server", till + " " + server, "--out", small));
    assertThat(Invocation.of("replay", small, "--server", till + " " + server).field("replay"))
        .startsWith("the same digest");
    String explanation = ending(ExitCode.FINE, Invocation.of("explain", small)).out();
    assertThat(Pattern.compile("(\\S+ s) +Request ").matcher(explanation).results())
        .isNotEmpty()
        .allSatisfy(each -> assertThat(shrink.out()).contains("at " + each.group(1) + " client"));
    assertThat(shrink.out()).doesNotContainPattern("needs help +the server printed");
    return explanation.replace("\n    ", " ");
  }

  private static List<String> requestsIn(String explanation) {
    return Pattern.compile("Request [^:]+: \"([^\"]*)\"")
        .matcher(explanation)
        .results()
        .map(each -> each.group(1))
        .toList();
  }

  @ParameterizedTest
  @CsvSource({
    "tcp crash, the server does not crash",
    "udp crash, the server does not crash",
    "tcp child, the server does not crash",
    "tcp exit, the server does not crash",
    "tcp spin, the server does not hang",
    "tcp poll, the server does not hang",
    "tcp block, the server does not hang",
    "udp block, the server does not hang",
    "tcp differ, copies answer alike"
  })
  void aBugShrinksToTheThreeRequestsThatItNeeds(String server, String rule) {
    String explanation = explained(server);

    assertThat(explanation).contains("Broken rule: " + rule);
    assertThat(requestsIn(explanation)).as(explanation).containsExactly("open", "lock", "refund");
  }

  @Test
  void aBugThatNeedsAResetKeepsItsMark() {
    assertThat(requestsIn(explained("tcp reset")))
        .singleElement()
        .asString()
        .containsPattern("\\{(reset|split) ");
  }

  @Test
  void aSoundServerPassesAlsoWhenRequestsAreSkipped() {
    ending(ExitCode.FINE, call("soak", "tcp none", "--seeds", "4..9"));
    ending(
        ExitCode.FINE,
        call("soak", "tcp none", "--seeds", "4..9", "--lasting", "--duration", "2s"));
  }

  @Test
  void aReplayNamesAnotherVersionOfTheServer() throws IOException, InterruptedException {
    Path run = folder.resolve("run");
    ending(ExitCode.FINE, call("run", "tcp none", "--duration", "500ms", "--out", run));
    Files.delete(requests);

    assertThat(
            ending(ExitCode.FINE, Invocation.of("replay", run, "--server", till + " tcp none"))
                .out())
        .doesNotContain("another version");
    assertThat(
            ending(
                    ExitCode.UNKNOWN,
                    Invocation.of("replay", run, "--server", till + " tcp miscount"))
                .field("replay"))
        .contains("another version of the server");
    Till.compile(till, "-O1");
    assertThat(
            ending(ExitCode.FINE, Invocation.of("replay", run, "--server", till + " tcp none"))
                .out())
        .containsPattern("another version than recorded: .*till");
  }

  @Test
  void noVerbRunsTheCommandOfARunDirectory() throws IOException {
    Path run = folder.resolve("run");
    ending(ExitCode.VIOLATION, call("run", "tcp crash", "--out", run));
    Files.delete(till);
    assertThat(Files.writeString(till, "#!/bin/sh\necho I have run\n").toFile().setExecutable(true))
        .isTrue();

    for (String verb : List.of("replay", "shrink")) {
      assertThat(ending(ExitCode.BAD_INPUT, Invocation.of(verb, run)).err())
          .contains("--server '" + till + " tcp crash'")
          .doesNotContain("I have run");
    }
    assertThat(ending(ExitCode.FINE, Invocation.of("explain", run)).out())
        .doesNotContain("I have run");
    assertThat(ending(ExitCode.BAD_INPUT, Invocation.of("replay", run, "--server", till)).err())
        .contains("I have run");
  }

  @Test
  void aRunThatTestsNothingDoesNotPass() throws IOException {
    assertThat(ending(ExitCode.BAD_INPUT, call("run", "tcp mute", "--no-out")).err())
        .contains("answered none");
    ending(ExitCode.BAD_INPUT, call("run", "tcp", "--no-out"));
    assertThat(
            ending(
                    ExitCode.UNKNOWN,
                    call(
                        "run",
                        "tcp none",
                        "--no-out",
                        "--duration",
                        "1ms",
                        "--workload",
                        "kv:think=1s"))
                .out())
        .contains("answered no request");
    Files.writeString(requests, "# nothing\n");
    assertThat(ending(ExitCode.BAD_INPUT, call("run", "tcp none", "--no-out")).err())
        .contains("has no request");
  }

  @Test
  void aServerThatRejectsEveryRequestIsQuoted() throws IOException {
    assertThat(ending(ExitCode.BAD_INPUT, call("run", "tcp deny", "--no-out")).err())
        .contains("'-DENIED", "answers no request");
    assertThat(
            ending(ExitCode.BAD_INPUT, call("run", "tcp deny", "--no-out", "--workload=redis"))
                .err())
        .contains("unexpected answer: -DENIED");
    assertThat(ending(ExitCode.FINE, call("run", "tcp none", "--no-out", "--duration=300ms")).err())
        .doesNotContain("all got");
    Files.writeString(requests, "wrong\nunknown\n");
    assertThat(call("run", "tcp none", "--no-out", "--duration=300ms").err())
        .contains("all got the answer '0\\n'");
  }
}
