package io.quorate.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.check.history.History;
import io.quorate.check.history.HistoryReader;
import io.quorate.check.history.Keying;
import io.quorate.check.history.MalformedHistory;
import io.quorate.check.history.TimeOrder;
import io.quorate.check.model.ByKey;
import io.quorate.check.model.FailedTake;
import io.quorate.check.model.Models;
import io.quorate.check.model.Reading;
import io.quorate.check.txn.AnomalyKind;
import io.quorate.check.txn.Level;
import io.quorate.check.txn.Ruling;
import io.quorate.check.txn.Terms;
import io.quorate.check.txn.Transactions;
import io.quorate.check.txn.Workload;
import io.quorate.check.txn.WorkloadMismatch;
import io.quorate.check.verdict.Budget;
import io.quorate.check.verdict.Verdict;
import java.io.StringReader;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Histories in the shapes that Jepsen's workloads produce, written as {@code f input > output}. */
class JepsenWorkloadsTest {
  private static final Budget BUDGET = Budget.of(Duration.ofMinutes(1));

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          true  | fifo-queue   | enqueue 1; enqueue 2; enqueue 3; drain nil > #{1 3 2}
          false | fifo-queue   | enqueue 1; enqueue 2; enqueue 3; drain nil > [1 3 2]
          false | fifo-queue   | enqueue 1; enqueue 2; drain nil > #{1}
          true  | bank         | read nil > {0 9}; transfer {:from 0 :to 1 :amount 9}; read nil > {1 9}
          true  | bank         | read nil > {"0" 9}; transfer {"from" 0 "to" 1}; read nil > {"1" 9}
          false | bank         | read nil > {0 9}; transfer {:from 0 :to 1 :amount 2}; read nil > {1 2}
          false | bank         | read nil > {0 9}; transfer {:from 0 :to 1 :amount 2}; read nil > {2 9}
          false | bank         | transfer {:from 0 :to 1 :amount 2}; read nil > {}
          true  | bank         | read nil > {}; read nil > {0 2}; transfer {:from 0 :to 1 :amount 2}
          true  | bank         | read nil > {0 9}; transfer {:from 0 :to 1}; read nil > {0 8, 1 1, 2 0}
          false | rw-register  | write [7 [[:w 0 1]]]; read [7 [[:r 0 nil]]]
          true  | bank         | read nil > {0 9}; transfer [0 1 2]; read nil > {0 7, 1 2}
          true  | cas-register | read [1 nil] :key 1; write [1 2] :key 1; cas [1 [2 3]] :key 1
          true  | long-fork    | write [[:w 1 1]]; read [[:r 0 nil] [:r 1 nil]] > [[:r 0 nil] [:r 1 1]]
          true  | rw-register  | write [7 [[:w 0 1] [:w 1 1]]]; read [7 [[:r 1 nil]]] > [7 [[:r 1 1]]]
          false | rw-register  | write [7 [[:w 0 1] [:w 1 1]]]; read [7 [[:r 1 nil]]]
          """)
  void isRecognisedAndChecked(boolean valid, String model, String operations) {
    History history = read(operations);
    assertThat(Recognition.of(history)).contains(model);
    Workload workload = Workload.named(model);
    if (workload == null) {
      assertThat(Checker.check(history, Models.named(model), BUDGET))
          .isInstanceOf(valid ? Verdict.Valid.class : Verdict.Invalid.class);
    } else {
      assertThat(Transactions.check(history, workload, BUDGET).ruling())
          .isEqualTo(valid ? Ruling.VALID : Ruling.INVALID);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          2 | instead of [:w :x 1] | txn [7 [[:w :x 1]]] > [7 [[:w :x 2]]]
          2 | key 8 instead of 7   | txn [7 [[:write :x 1]]] > [8 [[:write :x 1]]]
          2 | instead of [:w :x 1] | update [[:w :x 1]] > [[:w :x 2]]
          2 | another key          | add [1 5] > [2 5]; read [1 nil] > [1 #{5}]
          4 | another key          | enqueue [1 1]; drain [1 nil] > [2 [1]]
          2 | on line 1            | cas {:from 1 :to 2} > {:from 1 :to 3}
          2 | on line 1            | cas nil :from 1 :to 2 > nil :from 1 :to 3
          2 | on line 1            | transfer [0 1 2] > [1 0 2]
          2 | on line 1            | read {:x nil :y nil} > {:x 1 :z 1}
          6 | on line 5            | add 5; add 6; add 7 > 8
          6 | on line 5            | push 5; push 6; push 7 > 8
          4 | has no key           | add [:a 1]; read nil > [:a #{1}]
          2 | instead of [:w :x 1] | txn [7 [[:w :x 1]]] > [[:w :x 2]]
          2 | amount 3 instead     | transfer [7 {:amount 2}] > {:amount 3}
          6 | on line 5            | write "p"; write "q"; write "r" > "s"
          4 | has no key           | enqueue [:a 1]; drain nil > [:a [1]]
          6 | has no key           | write [1 2]; read [1 nil] > [1 2]; read nil
          2 | without a value      | write nil > "a"; read nil > "a"
          2 | without a value      | add [1 nil] > [1 4]; read [1 nil] > [1 [4]]
          """)
  void anInconsistentHistoryIsRejectedWithItsLine(int line, String reason, String operations) {
    assertThatThrownBy(() -> read(operations))
        .isInstanceOf(MalformedHistory.class)
        .hasMessageStartingWith("h:" + line + ":")
        .hasMessageContaining(reason);
  }

  @Test
  void repeatedIndexesDoNotOverrideTimes() {
    assertThat(TimeOrder.of(read("write 1 :index 0 :time 9; read nil :index 0 :time 2")))
        .isNotNull();
  }

  @Test
  void aDrainKeepsItsInvocationTime() {
    TimeOrder byTime =
        Objects.requireNonNull(
            TimeOrder.of(read("enqueue 1 :time 5; drain nil :time 1 > [] :time 9")));
    assertThat(Checker.check(byTime.history(), Models.named("fifo-queue"), BUDGET))
        .isInstanceOf(Verdict.Valid.class);
  }

  @Test
  void aFailedDrainDidNotFindTheQueueEmpty() {
    History history =
        parse("[0 :invoke :enqueue 1] [0 :ok :enqueue 1] [0 :invoke :drain] [0 :fail :drain]");
    Reading strict = Reading.DEFAULT.withFailedTake(FailedTake.SAW_EMPTY);
    assertThat(Checker.check(history, Models.fifoQueue(strict), BUDGET))
        .isInstanceOf(Verdict.Valid.class);
  }

  @Test
  void aBankMayBeEmptyUntilItsAccountsAreSeen() {
    History history =
        parse("[0 :invoke :read] [1 :invoke :read] [1 :ok :read {}] [0 :ok :read {0 9}]");
    assertThat(Transactions.check(history, Workload.BANK, BUDGET).ruling()).isEqualTo(Ruling.VALID);
    assertThat(Transactions.check(read("read nil > {}"), Workload.BANK, BUDGET).ruling())
        .isEqualTo(Ruling.UNKNOWN);
  }

  @Test
  void initialValuesApplyToEachStore() {
    Terms terms = Terms.DEFAULT.withInitial(Map.of(3L, 5L));
    assertThat(
            Transactions.check(read("txn [1 [[:r 3 nil]]]"), Workload.RW_REGISTER, terms, BUDGET)
                .ruling())
        .isEqualTo(Ruling.INVALID);
  }

  @Test
  void aCasSuggestsTheInitialValueOfItsKey() {
    History history = read("cas [1 [3 4]]; cas [2 [5 6]]");
    assertThat(
            Assumption.find(history, "cas-register", null, false, Reading.DEFAULT, false, BUDGET))
        .isEqualTo(new Assumption(new ByKey(Map.of(1L, 3L, 2L, 5L)), false));
  }

  @Test
  void aLongForkKeyHasOneCommittedValue() {
    History twoValues = read("read [[:r 0 1]]; read [[:r 0 2]]");
    assertThatThrownBy(() -> Transactions.check(twoValues, Workload.LONG_FORK, BUDGET))
        .isInstanceOf(WorkloadMismatch.class);
    History aborted =
        parse(
            "[0 :invoke :write [[:w 0 1]]] [0 :fail :write]"
                + " [0 :invoke :read [[:r 0 nil]]] [0 :ok :read [[:r 0 1]]]");
    assertThat(Transactions.check(aborted, Workload.LONG_FORK, BUDGET).counts())
        .containsOnlyKeys(AnomalyKind.G1A);
    assertThat(Transactions.suggestInitial(aborted, Workload.LONG_FORK, Terms.DEFAULT, BUDGET))
        .isNull();
  }

  @Test
  void aDrainOfASetFindsTheQueueEmptyLast() {
    History history =
        parse(
            "[1 :invoke :drain] [0 :invoke :enqueue 1] [0 :ok :enqueue 1]"
                + " [0 :invoke :enqueue 2] [0 :ok :enqueue 2] [1 :ok :drain #{2}]");
    assertThat(Checker.check(history, Models.named("unordered-queue"), BUDGET))
        .isInstanceOf(Verdict.Invalid.class);
  }

  @Test
  void readCommittedMaySeeOthersBeforeItsOwnAppend() {
    History history =
        read(
            "txn [[:append 0 1]]; txn [[:append 0 2]];"
                + " txn [[:append 0 3] [:r 0 [3]] [:r 0 [1 3]]]; txn [[:r 0 [1 2 3]]]");
    Terms terms = Terms.DEFAULT.withLevel(Level.READ_COMMITTED);
    assertThat(Transactions.check(history, Workload.LIST_APPEND, terms, BUDGET).ruling())
        .isEqualTo(Ruling.VALID);
  }

  @Test
  void firstReadsSuggestInitialValues() {
    History history = read("txn [[:r 0 5] [:r 1 6] [:w 0 4]]; txn [[:r 0 4] [:w 0 5]]");
    Object initial = Map.of(0L, 5L, 1L, 6L);
    assertThat(Transactions.suggestInitial(history, Workload.RW_REGISTER, Terms.DEFAULT, BUDGET))
        .isEqualTo(initial);
    assertThat(
            Assumption.find(history, "multi-register", null, false, Reading.DEFAULT, false, BUDGET))
        .isEqualTo(new Assumption(initial, false));
  }

  private static History parse(String edn) {
    return HistoryReader.read("h", new StringReader(edn), Keying.DETECT);
  }

  private static History read(String operations) {
    StringBuilder edn = new StringBuilder();
    int process = 0;
    for (String operation : operations.split("; ", -1)) {
      String[] call = operation.split(" ", 2);
      List<String> values = List.of(call[1].split(" > ", -1));
      edn.append(event(process, "invoke", call[0], values.getFirst()))
          .append(event(process++, "ok", call[0], values.getLast()));
    }
    return parse(edn.toString());
  }

  private static String event(int process, String type, String f, String value) {
    return "{:process %d, :type :%s, :f :%s, :value %s}\n".formatted(process, type, f, value);
  }
}
