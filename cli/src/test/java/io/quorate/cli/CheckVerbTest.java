package io.quorate.cli;

import static io.quorate.cli.SampleHistories.FINE;
import static io.quorate.cli.SampleHistories.STALE;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.check.command.CheckResult;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The output, exit codes and options of {@code check}. */
final class CheckVerbTest {
  @TempDir private Path temp = Path.of("");
  private Path stale = Path.of("");
  private Path fine = Path.of("");

  @BeforeEach
  void write() throws IOException {
    stale = Files.writeString(temp.resolve("stale.edn"), STALE);
    fine = Files.writeString(temp.resolve("fine.edn"), FINE);
  }

  @Test
  void oneBadHistoryAmongGoodOnesDecidesTheExitCode() {
    Invocation check = Invocation.of("check", stale, fine, "--model", "register", "--initial", 0);

    assertThat(check.exitCode()).isEqualTo(ExitCode.VIOLATION);
    assertThat(check.out())
        .contains(stale + ": not linearizable", "1 fine, 1 wrong")
        .doesNotContain(fine + ": ");
  }

  @Test
  void aTableKeepsItsColumnsWhateverFilesAreCalled() throws IOException {
    Path strange = Files.copy(fine, temp.resolve("two\nlines.edn"));
    Invocation check = Invocation.of("check", strange, stale);
    assertThat(check.out()).contains("two\\u000alines.edn  ").doesNotContain("two\nlines");

    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    StandardOutput out = new StandardOutput(bytes, StandardCharsets.UTF_8);
    CheckReport table = new CheckReport(out, false, List.of(Path.of("a"), Path.of("b")));
    table.add(Path.of("a"), CheckResult.unusable("empty"), 0);
    List<String> lines = bytes.toString(StandardCharsets.UTF_8).lines().toList();
    assertThat(lines.getLast().indexOf("unusable")).isEqualTo(lines.getFirst().indexOf("verdict"));
  }

  @Test
  void oneOperationIsNotSeveral() throws IOException {
    Path bank =
        Files.writeString(
            temp.resolve("bank.edn"), "[0 :invoke :read nil] [0 :ok :read {0 5, 1 5}]");
    assertThat(Invocation.of("check", bank, "--model", "bank").out())
        .contains("no anomalies in 1 operation\n");
  }

  @Test
  void aBudgetThatIsSpentIsUnknown() {
    Invocation check = Invocation.of("check", stale, "--model", "register", "--budget", "0s");

    assertThat(check.exitCode()).isEqualTo(ExitCode.UNKNOWN);
    assertThat(check.out()).contains("unknown: the time budget ran out");
  }

  @Test
  void theModelIsRecognised() {
    Invocation check = Invocation.of("check", fine, "--engine", "search");

    assertThat(check.out()).contains("(model register, 2 operations, by search, ");
  }

  @Test
  void anEngineThatCannotTellIsUnknownAndSaysWhy() {
    Invocation check = Invocation.of("check", fine, "--engine", "witness");

    assertThat(check.exitCode()).isEqualTo(ExitCode.UNKNOWN);
    assertThat(check.out()).contains("try another engine", "has no positions");
  }

  @Test
  void jsonIsOneObjectALine() throws IOException {
    Invocation check = Invocation.of("check", fine, stale, "--json");

    assertThat(check.exitCode()).isEqualTo(ExitCode.VIOLATION);
    assertThat(check.out().lines()).hasSize(2);
    assertThat(JsonValues.of(check.out().lines().toList().getFirst()))
        .containsEntry("/history", fine.toString())
        .containsEntry("/verdict", "linearizable")
        .containsEntry("/operations", "2");
    assertThat(JsonValues.of(check.out().lines().toList().getLast()))
        .containsEntry("/verdict", "not-linearizable")
        .containsKey("/explanation");
  }

  @Test
  void whatIsVouchedForTellsMoreOfTransactions() throws IOException {
    Path history =
        Files.writeString(
            temp.resolve("txn.edn"),
            """
            {:process 0, :type :invoke, :f :txn, :value [[:w :x 1]]}
            {:process 0, :type :ok, :f :txn, :value [[:w :x 1]]}
            {:process 0, :type :invoke, :f :txn, :value [[:w :x 2]]}
            {:process 0, :type :ok, :f :txn, :value [[:w :x 2]]}
            {:process 1, :type :invoke, :f :txn, :value [[:r :x nil]]}
            {:process 1, :type :ok, :f :txn, :value [[:r :x 2]]}
            {:process 1, :type :invoke, :f :txn, :value [[:r :x nil]]}
            {:process 1, :type :ok, :f :txn, :value [[:r :x 1]]}
            """);

    Invocation plain = Invocation.of("check", history, "--level", "serializable");
    assertThat(plain.exitCode()).isZero();
    Invocation vouched =
        Invocation.of("check", history, "--level", "serializable", "--key-order", "sequential");
    assertThat(vouched.exitCode()).isEqualTo(ExitCode.VIOLATION);
    assertThat(vouched.out()).contains("key :x is not sequential as asserted");
  }

  @Test
  void aBanksTotalCanBeGiven() throws IOException {
    Path history =
        Files.writeString(
            temp.resolve("bank.edn"),
            """
            {:process 0, :type :invoke, :f :read, :value nil}
            {:process 0, :type :ok, :f :read, :value {0 5, 1 5}}
            """);
    assertThat(Invocation.of("check", history, "--model", "bank").exitCode()).isZero();
    Invocation poor = Invocation.of("check", history, "--model", "bank", "--total", "1");
    assertThat(poor.exitCode()).isEqualTo(ExitCode.VIOLATION);
    assertThat(poor.out()).contains("instead of 1");
  }

  @Test
  void aStretchThatFailsByItselfIsTold() {
    Invocation check = Invocation.of("check", stale, "--model", "register", "--initial", 0);
    assertThat(check.out()).contains("the shortest stretch that fails by itself: events 0 to 3");
    Invocation json =
        Invocation.of("check", stale, "--model", "register", "--initial", 0, "--json");
    assertThat(json.out()).contains("\"failing-events\":[0,3]");
  }

  @Test
  void transactionsWithoutInvocationsSaySo() throws IOException {
    Path history =
        Files.writeString(
            temp.resolve("txn.edn"), "{:process 3, :type :ok, :f :txn, :value [[:append 4 1]]}");
    assertThat(Invocation.of("check", history).out()).contains("the history has no invocations");
  }

  @Test
  void whatAHistoryQuotesCommandsNoTerminal() throws IOException {
    String value = "value \"\u001b[31m\u009b2J\u007f\" ";
    Path history = Files.writeString(temp.resolve("esc.edn"), STALE.replace("value 0", value));
    Path word =
        Files.writeString(temp.resolve("word.edn"), STALE.replace("value 0", "value :a\u009b"));
    Invocation check = Invocation.of("check", history, word, "--model", "register");
    assertThat(check.exitCode()).isEqualTo(ExitCode.VIOLATION);
    assertThat(check.out()).doesNotContainPattern("[\\p{Cc}&&[^\n]]");
  }
}
