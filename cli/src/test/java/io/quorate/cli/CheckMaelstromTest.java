package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Histories in the form of Maelstrom's workloads, and those in which nothing succeeded. */
final class CheckMaelstromTest {
  @TempDir Path temp;

  /** An operation is written as: process, function, argument, ">", type and result. */
  private Invocation check(String model, String operations) throws IOException {
    StringBuilder text = new StringBuilder();
    int index = 0;
    for (String operation : operations.split("; ", -1)) {
      String[] halves = operation.split(" > ", -1);
      String[] call = halves[0].split(" ", 3);
      String[] end = halves[1].split(" ", 2);
      String event = "{:index %d, :time %1$d, :type :%s, :process %s, :f :%s, :value %s}%n";
      text.append(event.formatted(index++, "invoke", call[0], call[1], call[2]));
      text.append(
          event.formatted(index++, end[0], call[0], call[1], end.length > 1 ? end[1] : call[2]));
    }
    Path file = Files.writeString(temp.resolve("history.edn"), text);
    return model.equals("-")
        ? Invocation.of("check", file)
        : Invocation.of("check", file, "--model", model);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          0 | -          | 0 broadcast 7 > ok; 1 read nil > ok []; 1 read nil :final? true > ok [7] :final? true
          0 | set-full   | 0 broadcast 7 > ok; 1 broadcast 8 > info 8 :error :net-timeout; 2 read nil > ok [7]
          1 | broadcast  | 0 broadcast 7 > ok; 0 broadcast 8 > ok; 1 read nil > ok [7 8]; 1 read nil > ok [8]
          0 | g-set      | 0 add 1 > ok; 1 read nil > ok []; 1 read nil > ok [1]
          1 | g-set      | 0 add 1 > ok; 0 add 2 > ok; 1 read nil > ok [2]
          0 | g-counter  | 0 add 2 > ok; 1 read nil > ok 0; 1 read nil :final? true > ok 2 :final? true
          0 | pn-counter | 0 add 2 > ok; 2 read nil > ok 9; 1 add -5 > info; 0 read nil > ok -3
          1 | pn-counter | 0 add 2 > ok; 0 add -1 > ok; 0 read nil > ok 1; 1 read nil > ok 2
          3 | pn-counter | 1 read nil > ok 0; 0 add 2 > ok; 1 read nil > fail
          0 | lin-kv     | 0 read [0 nil] > fail [0 nil] :error [:key-does-not-exist "no"]; 0 write [0 1] > ok; 1 cas [0 [2 3]] > fail [0 [2 3]] :error [:precondition-failed "1"]; 1 read [0 nil] > ok [0 1]
          1 | lin-kv     | 0 write [0 1] > ok; 1 cas [0 [1 3]] > ok; 1 read [0 nil] > ok [0 1]
          0 | txn-list-append | 0 txn [[:append 1 1]] > ok; 1 txn [[:r 1 nil]] > ok [[:r 1 [1]]]
          1 | txn-list-append | 0 txn [[:append 1 1]] > fail; 1 txn [[:r 1 nil]] > ok [[:r 1 [1]]]
          0 | txn-rw-register | 0 txn [[:w 1 1]] > ok; 1 txn [[:r 1 nil]] > ok [[:r 1 1]]
          1 | txn-rw-register | 0 txn [[:w 1 1]] > fail; 1 txn [[:r 1 nil]] > ok [[:r 1 1]]
          """)
  void aWorkloadIsJudgedByItsModel(int exitCode, String model, String operations)
      throws IOException {
    Invocation check = check(model, operations);

    assertThat(check.exitCode()).as(check.out() + check.err()).isEqualTo(exitCode);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          -              | 0 txn [[:append 4 1] [:r 5 nil]] > fail; 1 txn [[:r 4 nil]] > fail
          rw-register    | 0 txn [[:w 4 1]] > info
          register       | 0 write 1 > info; 1 read nil > fail
          cas-register   | 0 cas [1 2] > fail
          fifo-queue     | 0 enqueue 1 > fail; 0 dequeue nil > info
          mutex          | 0 acquire nil > fail
          jepsen-counter | 0 add 1 > fail
          bank           | 0 transfer {:from 0 :to 1 :amount 2} > fail
          """)
  void aHistoryInWhichNothingSucceededIsUnknown(String model, String operations)
      throws IOException {
    Invocation check = check(model, operations);

    assertThat(check.exitCode()).as(check.out() + check.err()).isEqualTo(ExitCode.UNKNOWN);
    assertThat(check.out()).contains("no operation succeeded");
  }
}
