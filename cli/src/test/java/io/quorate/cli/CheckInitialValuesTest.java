package io.quorate.cli;

import static io.quorate.cli.SampleHistories.STALE;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Initial values and readings: the options, and the hints that name them. */
final class CheckInitialValuesTest {
  @TempDir private Path temp = Path.of("");

  @Test
  void theInitialValueMatters() throws IOException {
    Path history =
        Files.writeString(
            temp.resolve("read.edn"),
            """
            {:process 1, :type :invoke, :f :read, :value nil}
            {:process 1, :type :ok, :f :read, :value 7}
            """);

    assertThat(exitCode("check", history, "--model", "register", "--initial", 7)).isZero();
    assertThat(exitCode("check", history, "--model", "register", "--initial", "8"))
        .isEqualTo(ExitCode.VIOLATION);
    assertThat(exitCode("check", history, "--model", "register")).isEqualTo(ExitCode.UNKNOWN);
    assertThat(exitCode("check", history, "--model", "register", "--initial", "nil"))
        .isEqualTo(ExitCode.VIOLATION);
  }

  @Test
  void anInferredInitialValueGivesNoPass() throws IOException {
    Path file = Files.writeString(temp.resolve("zero.edn"), "[0 :ok :txn [[:r 1 0] [:w 1 0]]]");
    assertThat(exitCode("check", file, "--level", "serializable")).isEqualTo(ExitCode.UNKNOWN);
    assertThat(Invocation.of("check", file, "--initial", "nil").exitCode())
        .isEqualTo(ExitCode.VIOLATION);
  }

  @Test
  void theReadingMatters() throws IOException {
    Path history =
        Files.writeString(temp.resolve("nil.edn"), STALE.replace("value 0", "value nil"));

    assertThat(Invocation.of("check", history).exitCode()).isEqualTo(ExitCode.VIOLATION);
    assertThat(Invocation.of("check", history, "--reading", "knossos").exitCode()).isZero();
  }

  @ParameterizedTest
  @CsvSource(
      quoteCharacter = '~',
      value = {"0, --initial 0", "~\"\"~, ~--initial '\"\"'~", ":a, --initial :a"})
  void theInitialValueThatWouldHelpIsNamed(String first, String option) throws IOException {
    String events =
        """
        {:process 0, :type :invoke, :f :read, :value nil}
        {:process 0, :type :ok, :f :read, :value FIRST}
        {:process 0, :type :invoke, :f :write, :value FIRST}
        {:process 0, :type :ok, :f :write, :value FIRST}
        """;
    Path history = Files.writeString(temp.resolve("first.edn"), events.replace("FIRST", first));
    assertThat(Invocation.of("check", history).out()).contains(": pass " + option + "\n");
    assertThat(Invocation.of("check", history, "--initial", 7).out()).doesNotContain(": pass --");
    assertThat(exitCode("check", history, "--initial", first)).isZero();
  }

  @Test
  void registersOfTransactionsMayBeginWithAValue() throws IOException {
    String events =
        """
        [0 :invoke :txn [[:r :x nil]]]
        [0 :ok :txn [[:r :x 0]]]
        [0 :invoke :txn [[:w :x 1]]]
        [0 :ok :txn [[:w :x 1]]]
        [0 :invoke :txn [[:r :x nil]]]
        [0 :ok :txn [[:r :x LAST]]]
        """;
    Path fresh = Files.writeString(temp.resolve("fresh.edn"), events.replace("LAST", "1"));
    Path stale = Files.writeString(temp.resolve("stale.edn"), events.replace("LAST", "0"));
    assertThat(exitCode("check", fresh, "--initial", 0)).isZero();
    assertThat(exitCode("check", stale, "--initial", 0)).isEqualTo(ExitCode.VIOLATION);
    Path lost = Files.writeString(temp.resolve("lost.edn"), events.replace("LAST", "nil"));
    assertThat(exitCode("check", lost, "--initial", 0)).isEqualTo(ExitCode.VIOLATION);
    assertThat(exitCode("check", stale)).isEqualTo(ExitCode.VIOLATION);
    assertThat(Invocation.of("check", stale).out())
        .contains("T2 read 0 of key :x before 1", "--initial");
  }

  @Test
  void theInitialValueIsReadAsTheHistorySpellsIt() throws IOException {
    String events =
        """
        [0 :invoke :cas ["0" "1"]]
        [0 :ok :cas ["0" "1"]]
        [0 :invoke :read nil]
        [0 :ok :read "LAST"]
        """;
    Path fresh = Files.writeString(temp.resolve("fresh.edn"), events.replace("LAST", "1"));
    Path stale = Files.writeString(temp.resolve("stale.edn"), events.replace("LAST", "0"));
    assertThat(exitCode("check", fresh, "--initial", 0)).isZero();
    assertThat(exitCode("check", stale, "--initial", 0)).isEqualTo(ExitCode.VIOLATION);
  }

  @Test
  void theCountWithWhichACounterBeganIsNamed() throws IOException {
    String events =
        """
        [0 :invoke :add 5]
        [0 :ok :add 5]
        [0 :invoke :read nil]
        [0 :ok :read 105]
        """;
    Path used = Files.writeString(temp.resolve("used.edn"), events);
    assertThat(Invocation.of("check", used).out()).contains("pass --initial 100\n");
  }

  @Test
  void listsMayBeginWithElements() throws IOException {
    String events =
        """
        [0 :invoke :txn [[:append :x 1]]]
        [0 :ok :txn [[:append :x 1]]]
        [0 :invoke :txn [[:r :x nil]]]
        [0 :ok :txn [[:r :x [7 1]]]]
        """;
    Path used = Files.writeString(temp.resolve("used.edn"), events);
    assertThat(exitCode("check", used)).isEqualTo(ExitCode.VIOLATION);
    assertThat(Invocation.of("check", used).out()).contains("pass --initial '[7]'\n");
    assertThat(exitCode("check", used, "--initial", "[7]")).isZero();
    assertThat(exitCode("check", used, "--initial", "{:x [7]}")).isZero();
    assertThat(exitCode("check", used, "--initial", "[8]")).isEqualTo(ExitCode.VIOLATION);
  }

  @Test
  void eachKeyMayBeginWithAValueOfItsOwn() throws IOException {
    String events =
        """
        [0 :invoke :get ["x" nil]] [0 :ok :get ["x" 7]]
        [0 :invoke :get ["y" nil]] [0 :ok :get ["y" 8]]
        """;
    Path used = Files.writeString(temp.resolve("used.edn"), events);
    String initial = "{\"x\" 7, \"y\" 8}";
    assertThat(Invocation.of("check", used).out()).contains("--initial '" + initial + "'\n");
    assertThat(exitCode("check", used, "--initial", initial)).isZero();
    assertThat(exitCode("check", used, "--initial", initial.replace('8', '9')))
        .isEqualTo(ExitCode.VIOLATION);
  }

  @Test
  void theReadingThatWouldHelpIsNamed() throws IOException {
    Path nil = Files.writeString(temp.resolve("nil.edn"), STALE.replace("value 0", "value nil"));
    assertThat(Invocation.of("check", nil).out()).contains("pass --reading knossos\n");
    assertThat(Invocation.of("check", nil, "--reading", "default").out())
        .doesNotContain(": pass --");
    assertThat(exitCode("check", nil, "--reading", "knossos")).isZero();
  }

  private static int exitCode(Object... args) {
    return Invocation.of(args).exitCode();
  }
}
