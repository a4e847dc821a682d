package io.quorate.check.txn;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.check.history.History;
import io.quorate.check.history.HistoryReader;
import io.quorate.check.history.Keying;
import io.quorate.check.verdict.Budget;
import java.io.StringReader;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Where values are pairs {@code [key value]}, each bank, counter and set is judged by itself. */
class KeyedChecksTest {
  private static final Budget AMPLE = Budget.of(Duration.ofMinutes(1));

  /** Lines such as {@code add 1 → 1}: invoked with what is before the arrow, returned the rest. */
  private static Judgement check(Workload workload, String... lines) {
    StringBuilder text = new StringBuilder();
    for (String line : lines) {
      String[] parts = line.split(" ", 2);
      String[] values = parts[1].split(" → ", 2);
      for (int i = 0; i < 2; i++) {
        text.append(
            String.format(
                "{:process 0, :type :%s, :f :%s, :value %s}%n",
                i == 0 ? "invoke" : "ok", parts[0], values[i]));
      }
    }
    History history = HistoryReader.read("keyed", new StringReader(text.toString()), Keying.DETECT);
    return Transactions.check(history, workload, AMPLE);
  }

  @Test
  void eachBankHasATotalOfItsOwn() {
    String transfer =
        "transfer [:n {:from 1, :to 2, :amount 1}] → [:n {:from 1, :to 2, :amount 1}]";
    assertThat(
            check(
                    Workload.BANK,
                    "read [:n nil] → [:n {1 3, 2 4}]",
                    "read [:s nil] → [:s {1 30, 9 40}]",
                    transfer,
                    "read [:n nil] → [:n {1 2, 2 5}]")
                .ruling())
        .isEqualTo(Ruling.VALID);

    Judgement wrong =
        check(
            Workload.BANK,
            "read [:n nil] → [:n {1 3, 2 4}]",
            "read [:s nil] → [:s {1 30, 2 40}]",
            "read [:n nil] → [:n {1 30, 2 40}]");
    assertThat(wrong.counts()).containsOnlyKeys(AnomalyKind.WRONG_TOTAL);
    assertThat(wrong.explanation()).contains("add up to 70 instead of 7");
  }

  @Test
  void eachCounterCountsItsOwnAdditions() {
    assertThat(
            check(
                    Workload.COUNTER,
                    "add [1 7] → [1 7]",
                    "read [2 nil] → [2 0]",
                    "read [1 nil] → [1 7]")
                .ruling())
        .isEqualTo(Ruling.VALID);
    assertThat(check(Workload.COUNTER, "add [1 7] → [1 7]", "read [2 nil] → [2 7]").counts())
        .containsOnlyKeys(AnomalyKind.OUT_OF_BOUNDS);
  }

  @Test
  void eachSetHasItsOwnLastRead() {
    assertThat(
            check(
                    Workload.SET,
                    "add [1 7] → [1 7]",
                    "add [2 8] → [2 8]",
                    "read [1 nil] → [1 [7]]",
                    "read [2 nil] → [2 [8]]")
                .ruling())
        .isEqualTo(Ruling.VALID);
    assertThat(
            check(
                    Workload.SET,
                    "add [1 7] → [1 7]",
                    "add [2 8] → [2 8]",
                    "read [1 nil] → [1 [8]]",
                    "read [2 nil] → [2 [8]]")
                .counts())
        .containsOnlyKeys(AnomalyKind.LOST_ELEMENT, AnomalyKind.UNEXPECTED_ELEMENT);
    Judgement unread =
        check(Workload.SET, "add [1 7] → [1 7]", "add [2 8] → [2 8]", "read [1 nil] → [1 [7]]");
    assertThat(unread.ruling()).isEqualTo(Ruling.UNKNOWN);
    assertThat(unread.explanation()).contains("the set of key 2 cannot be checked");
  }

  @Test
  void eachFullSetKeepsItsOwnElements() {
    assertThat(
            check(
                    Workload.SET_FULL,
                    "add [1 7] → [1 7]",
                    "read [1 nil] → [1 [7]]",
                    "add [2 8] → [2 8]",
                    "read [2 nil] → [2 [8]]")
                .ruling())
        .isEqualTo(Ruling.VALID);
    assertThat(
            check(
                    Workload.SET_FULL,
                    "add [1 7] → [1 7]",
                    "add [2 7] → [2 7]",
                    "read [1 nil] → [1 []]",
                    "read [2 nil] → [2 [7]]")
                .counts())
        .containsOnlyKeys(AnomalyKind.LOST_ELEMENT);
  }

  @Test
  void whatIsAddedAfterTheLastReadIsNotInIt() {
    assertThat(
            check(Workload.SET, "add [1 7] → [1 7]", "read [1 nil] → [1 [7]]", "add [1 8] → [1 8]")
                .ruling())
        .isEqualTo(Ruling.VALID);
    assertThat(check(Workload.SET, "read [1 nil] → [1 [8]]", "add [1 8] → [1 8]").counts())
        .containsOnlyKeys(AnomalyKind.UNEXPECTED_ELEMENT);
  }

  @Test
  void eachKeyOfTransactionsIsAStoreOfItsOwn() {
    String events =
        """
        {:process 0, :type :invoke, :f :txn, :key 7, :value [[:w :x 1]]}
        {:process 0, :type :ok, :f :txn, :key 7, :value [[:w :x 1]]}
        {:process 1, :type :invoke, :f :txn, :key 8, :value [[:w :x 1]]}
        {:process 0, :type :invoke, :f :txn, :key 8, :value [[:r :x nil]]}
        {:process 0, :type :ok, :f :txn, :key 8, :value [[:r :x nil]]}
        {:process 1, :type :ok, :f :txn, :key 8, :value [[:w :x 1]]}
        """;
    History history = HistoryReader.read("stores", new StringReader(events), Keying.DETECT);
    Judgement judgement = Transactions.check(history, Workload.RW_REGISTER, AMPLE);
    assertThat(judgement.ruling()).as(judgement.explanation()).isEqualTo(Ruling.VALID);
    assertThat(judgement.remarks()).isEmpty();
  }
}
