package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A history that passes only under an assumption does not pass until the user states it. */
final class CheckAssumptionsTest {
  @TempDir private Path temp = Path.of("");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          txn [[:w :x 1]]; txn [[:w :x 2]]; txn [[:r :x 1]]; txn [[:r :x 666]] | 3 | --outside-writers
          txn [[:r :x 0]]; txn [[:w :x 1]]; txn [[:r :x 1]]                    | 3 | --initial 0
          txn [[:r :x [7]]]; txn [[:append :x 1]]; txn [[:r :x [7 1]]]         | 3 | --initial [7]
          write [[:w :x 1]]; read [[:r :x 1] [:r :y 9]]                        | 3 | --initial 9
          transfer {:from 0 :to 1 :amount 5}; read {0 5 1 10}                  | 3 | --total 15
          broadcast 1; read [1 666]                                            | 3 | --outside-writers
          add 5; read 5; read nil                                              | 1 | --reading knossos
          add 1; read [1 1]                                                    | 1 | --model jepsen-set
          """)
  void theMessageNamesTheOptionThatStatesTheAssumption(String calls, int code, String option)
      throws IOException {
    Path history = history(calls);

    Invocation plain = Invocation.of("check", history);
    Invocation told =
        Invocation.of(
            Stream.concat(Stream.of("check", history), Stream.of(option.split(" "))).toArray());

    assertThat(plain.exitCode()).as(plain.out()).isEqualTo(code);
    assertThat(plain.out()).contains(option.replaceFirst(" .*", ""));
    assertThat(told.exitCode()).as(told.out()).isZero();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          txn [[:w :x 1]]; txn [[:w :x 2]]; txn [[:r :x 2]]; txn [[:r :x 2]]  | 0
          read nil; add 5; read 5; read 5                                     | 0
          read {0 10 1 5}; transfer {:from 0 :to 1 :amount 5}; read {0 5 1 10} | 0
          transfer {:from 0 :to 1 :amount 5}                                  | 3
          write [[:w :x 1]]                                                   | 3
          """)
  void aHistoryPassesIfItsRepliesShowThatItIsRight(String calls, int code) throws IOException {
    Invocation plain = Invocation.of("check", history(calls));

    assertThat(plain.exitCode()).as(plain.out()).isEqualTo(code);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          [0 :invoke :add 2] [0 :ok :add 999] [0 :invoke :read] [0 :ok :read 2]  | add=ok
          [0 :invoke :pop] [0 :ok :pop :banana] [0 :invoke :push 1] [0 :ok :push 1] | pop=no:banana
          """)
  void aReplyThatMayBeWrongPassesOnlyWithItsMeaning(String events, String rule) throws IOException {
    Path history = Files.writeString(temp.resolve("h.edn"), events);

    assertThat(Invocation.of("check", history).exitCode()).isEqualTo(ExitCode.UNKNOWN);
    assertThat(Invocation.of("check", history, "--answers", rule).exitCode()).isZero();
  }

  @Test
  void withoutInvocationsRealTimeIsUnknown() throws IOException {
    Path history =
        Files.writeString(
            temp.resolve("h.edn"), "[0 :ok :txn [[:w :x 1]]] [1 :ok :txn [[:r :x nil]]]");

    assertThat(Invocation.of("check", history).exitCode()).isEqualTo(ExitCode.UNKNOWN);
    assertThat(Invocation.of("check", history, "--level", "strong-session-serializable").exitCode())
        .isZero();
  }

  /** Writes the calls of one process, each given by its function and the value of its reply. */
  private Path history(String calls) throws IOException {
    StringBuilder events = new StringBuilder();
    for (String call : calls.split("; ", -1)) {
      String asked =
          call.replaceFirst("^read (?!\\[\\[).*", "read nil")
              .replaceAll("(:r :.) (\\w+|\\[.*?])", "$1 nil");
      events.append("[0 :invoke :%s]\n[0 :ok :%s]\n".formatted(asked, call));
    }
    return Files.writeString(temp.resolve("history.edn"), events);
  }
}
