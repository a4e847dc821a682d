package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.spi.ServiceModel;
import io.quorate.spi.Step;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** All commands give one verdict on one run, and name the same request. */
final class OneVerdictTest {

  private static final Pattern OPERATION = Pattern.compile("operation (\\d+)");
  private static final String OWN = ".:" + OwnServiceTest.class.getName() + "$";

  private static final Path PYTHON = Path.of("/usr/bin/python3");

  @TempDir private Path temp = Path.of("");

  static final class AnyReply implements ServiceModel<String> {
    @Override
    public String initial() {
      return "";
    }

    @Override
    public Step<String> next(String state, String request) {
      return new Step<>(state, null);
    }
  }

  static String server(String flaw) {
    assumeTrue(Files.isExecutable(PYTHON), "it needs " + PYTHON);
    return "%s -S '%s' %s"
        .formatted(PYTHON, Invocation.ROOT.resolve("cli/src/test/resources/wrong_store.py"), flaw);
  }

  private Path place() {
    return temp.resolve("run");
  }

  private Invocation run(String fabric, Object... options) {
    return Invocation.of(
        Stream.concat(
                Stream.of("run", fabric, "--duration", "100ms", "--out", place()),
                Stream.of(options))
            .toArray());
  }

  /** A copy of one of the run's files, outside the run's directory. */
  private Path bare(String name) throws IOException {
    return Files.copy(
        place().resolve(name), temp.resolve("bare-" + name), StandardCopyOption.REPLACE_EXISTING);
  }

  private static String operationIn(String text) {
    return OPERATION
        .matcher(text)
        .results()
        .findFirst()
        .orElseThrow(() -> new AssertionError(text))
        .group(1);
  }

  private void assertAllFail(Invocation run, Invocation... others) throws IOException {
    String operation = operationIn(run.out());
    assertThat(Stream.concat(Stream.of(run, Invocation.of("check", place())), Stream.of(others)))
        .allSatisfy(each -> {
          assertThat(each.exitCode()).as(each.toString()).isEqualTo(ExitCode.VIOLATION);
          assertThat(operationIn(each.out())).isEqualTo(operation);
        });
    assertThat(operationIn(Invocation.of("explain", place(), "--json").out())).isEqualTo(operation);
    Path page = temp.resolve("page.html");
    assertThat(Invocation.of("view", place(), "--out", page).exitCode()).isZero();
    assertThat(operationIn(part(page, "histories"))).isEqualTo(operation);
  }

  private static String part(Path page, String name) throws IOException {
    String packed =
        Files.readString(page).replaceFirst("(?s).*?id=\"data-" + name + "\">([^<]*).*", "$1");
    try (InputStream bytes =
        new GZIPInputStream(new ByteArrayInputStream(Base64.getDecoder().decode(packed)))) {
      return new String(bytes.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  @Tag("real")
  @ParameterizedTest
  @ValueSource(strings = {"stubborn", "shouts"})
  void aWrongReplyToACas(String flaw) throws IOException {
    assertAllFail(
        run("wan-three", "--server", server(flaw), "--workload", "kv:keys=1,reads=20,clients=1"),
        Invocation.of("replay", place(), "--server", server(flaw)),
        Invocation.of("check", bare("history.edn")),
        Invocation.of("check", bare("history.jsonl")),
        Invocation.of("check", bare("history.edn"), "--model", "kv"));
  }

  @Tag("slow")
  @Test
  void aReplyThatAUsersModelRefuses() throws IOException {
    assertAllFail(
        run(
            "wan-three",
            "--service",
            OWN + "Tickets",
            "--model",
            OwnServiceTest.OtherModel.class.getName()),
        Invocation.of("replay", place()),
        Invocation.of("check", bare("history.edn"), "--model", OWN + "OtherModel"));
    assertThat(Invocation.of("check", bare("history.edn")).err())
        .contains("pass --model PATH:CLASS");
  }

  @Tag("slow")
  @ParameterizedTest
  @CsvSource({
    "wan-three, dns, dns",
    "wan-three, redis, kv",
    "wan-three, memcached, kv",
    "wan-three-store, kv, store"
  })
  void aBareFileNamesItsModel(String fabric, String workload, String model) throws IOException {
    assertThat(run(fabric, "--workload", workload).exitCode()).isZero();

    for (String name : List.of("history.edn", "history.jsonl")) {
      assertThat(Invocation.of("check", bare(name)).out())
          .contains(": linearizable", "(model " + model);
    }
  }

  @Tag("real")
  @Test
  void requestsWithoutAModelAreNotLinearizable() throws IOException {
    Path requests =
        Files.writeString(temp.resolve("requests"), "ann 1 put lamp on\nann 2 get lamp\n");

    Invocation run = run("wan-three", "--server", server("nothing"), "--requests", requests);

    assertThat(run.exitCode()).isZero();
    assertThat(run.field("history")).startsWith("not checked");
    assertThat(Invocation.of("check", place()).exitCode()).isEqualTo(ExitCode.UNKNOWN);
    assertThat(Invocation.of("check", bare("history.edn")).exitCode())
        .isEqualTo(ExitCode.BAD_INPUT);
  }

  @Tag("slow")
  @Test
  void aModelThatAcceptsAnyReplyPassesNowhere() {
    String model = AnyReply.class.getName();

    assertThat(
            List.of(
                run("wan-three", "--service", OWN + "Tickets", "--model", model),
                Invocation.of("replay", place()),
                Invocation.of("check", place()),
                Invocation.of("check", place(), "--model", ".:" + model),
                Invocation.of(
                    "soak",
                    "wan-three",
                    "--seeds",
                    "1..2",
                    "--duration",
                    "200ms",
                    "--service",
                    OWN + "Tickets",
                    "--model",
                    model)))
        .extracting(Invocation::exitCode)
        .containsOnly(ExitCode.UNKNOWN);
  }

  @Test
  void aRunWithoutARequestDoesNotPass() {
    Invocation run = run("wan-three", "--workload", "kv:clients=1,think=50s");

    assertThat(run.field("history")).isEqualTo("not checked");
    assertThat(run.exitCode()).isEqualTo(ExitCode.UNKNOWN);
    assertThat(Invocation.of("check", place()).exitCode()).isEqualTo(ExitCode.UNKNOWN);
  }

  /** The stored run is of format 1, which has the reply to a failed cas only as an error. */
  @Tag("slow")
  @Test
  void theWrongHistoryOfAnEarlierLiveRun() throws IOException {
    Path stored = Invocation.ROOT.resolve("cli/src/test/resources/saved-runs/live");
    try (Stream<Path> files = Files.walk(stored)) {
      for (Path each : files.toList()) {
        Files.copy(each, place().resolve(stored.relativize(each)));
      }
    }
    Files.writeString(
        place().resolve("history.edn"),
        """
        {:process 0, :type :invoke, :f :put, :value ["k0" "a"], :time 1, :index 0}
        {:process 0, :type :ok, :f :put, :value ["k0" "a"], :time 2, :index 1}
        {:process 0, :type :invoke, :f :cas, :value ["k0" ["a" "b"]], :time 3, :index 2}
        {:process 0, :type :fail, :f :cas, :value ["k0" ["a" "b"]], :error "fail a", :time 4, :index 3}
        """);

    assertAllFail(Invocation.of("replay", place()));
    assertThat(Invocation.of("check", bare("history.edn")).exitCode())
        .as("the file alone could be another tool's")
        .isZero();
  }

  @Test
  void aServerThatOnlyAcknowledgesWritesDoesNotPass() throws IOException {
    Path file =
        Files.writeString(
            temp.resolve("history.edn"),
            """
            {:process 0, :type :invoke, :f :put, :value ["k" "a"], :quorate {:format 2, :model "kv"}}
            {:process 0, :type :ok, :f :put, :value ["k" "a"]}
            {:process 0, :type :invoke, :f :get, :value ["k" nil]}
            {:process 0, :type :fail, :f :get, :value ["k" nil], :error "error busy"}
            """);

    assertThat(Invocation.of("check", file).out()).contains("unknown", "only writes succeeded");
  }
}
