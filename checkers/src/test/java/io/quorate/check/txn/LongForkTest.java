package io.quorate.check.txn;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.check.Recognition;
import io.quorate.check.history.History;
import io.quorate.check.history.HistoryReader;
import io.quorate.check.history.Keying;
import io.quorate.check.verdict.Budget;
import java.io.StringReader;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Two reads of a group of keys that are written once agree about which came first. */
class LongForkTest {
  private static final Budget AMPLE = Budget.of(Duration.ofMinutes(1));
  private static final String[] FORK = {
    "0 do [[:w :a 1]]",
    "1 do [[:w :b 1]]",
    "2 do [[:r :a 1] [:r :b nil] [:r :c nil]]",
    "3 do [[:r :c nil] [:r :b 1] [:r :a nil]]"
  };

  private static Judgement check(String... lines) {
    return Transactions.check(Script.of(lines), Workload.LONG_FORK, AMPLE);
  }

  @Test
  void eachOfTwoReadsLacksWhatTheOtherSaw() {
    Judgement fork = check(FORK);
    assertThat(fork.ruling()).isEqualTo(Ruling.INVALID);
    assertThat(fork.explanation())
        .contains(
            "not a valid history of long-fork: forked-reads",
            "T2 saw the write of key :a and not that of :b, and T3 that of :b and not that of :a");
  }

  @Test
  void itNeedsNoWriterToBeWrong() {
    assertThat(check(FORK[2], FORK[3]).counts()).containsOnlyKeys(AnomalyKind.FORKED_READS);
  }

  @ParameterizedTest
  @EnumSource(
      names = {"READ_UNCOMMITTED", "READ_COMMITTED"},
      mode = EnumSource.Mode.EXCLUDE)
  void registersShowItTooWithoutTheWriters(Level level) {
    Terms terms = Terms.DEFAULT.withLevel(level);
    for (History history : new History[] {Script.of(FORK), Script.of(FORK[2], FORK[3])}) {
      Judgement judgement = Transactions.check(history, Workload.RW_REGISTER, terms, AMPLE);
      assertThat(judgement.ruling()).as(judgement.explanation()).isEqualTo(Ruling.INVALID);
    }
  }

  @Test
  void readsThatSawEverMoreAreInOrder() {
    Judgement judgement =
        check(
            FORK[0],
            FORK[1],
            "2 do [[:r :a 1] [:r :b 1] [:r :c nil]]",
            "3 do [[:r :b 1] [:r :c nil] [:r :a nil]]",
            "3 do [[:r :c nil] [:r :b nil] [:r :a nil]]",
            "3 do [[:w :x 1]]",
            "3 do [[:r :x 1] [:r :y nil]]");
    assertThat(judgement.ruling()).as(judgement.explanation()).isEqualTo(Ruling.VALID);
    assertThat(check("0 do [[:w :a 1]]").explanation()).contains("no read returned");
  }

  @Test
  void aValueThatWasNeverWrittenIsNotTakenForTheOneThatWas() {
    assertThat(check("0 do [[:w :a 1]]", "1 do [[:r :a 2] [:r :b nil]]").explanation())
        .contains("garbage-read: T1 read 2 of key :a, to which only another value was written");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "[[:w :a 2]]",
        "[[:w :b 1] [:w :c 1]]",
        "[[:r :b nil] [:w :c 1]]",
        "[[:r :y 1] [:r :z 1]]",
        "[[:r :b 1] [:r :b 1]]"
      })
  void whatIsOfAnotherShapeIsRefused(String steps) {
    assertThatThrownBy(
            () -> check("0 do [[:w :a 1]]", "1 do [[:r :x nil] [:r :y 1]]", "2 do " + steps))
        .isInstanceOf(WorkloadMismatch.class)
        .hasMessageContaining("operation 2", "long-fork");
  }

  @Test
  void isRecognisedWhereReadsAndWritesAreTransactions() {
    String events =
        """
        {:process 0, :type :invoke, :f :write, :value [[:w 6 1]]}
        {:process 0, :type :ok, :f :write, :value [[:w 6 1]]}
        {:process 0, :type :invoke, :f :read, :value [[:r 7 nil] [:r 6 nil]]}
        {:process 0, :type :ok, :f :read, :value [[:r 7 nil] [:r 6 1]]}
        """;
    History history = HistoryReader.read("fork", new StringReader(events), Keying.DETECT);
    assertThat(Recognition.of(history)).containsExactly("long-fork");
    assertThat(Transactions.check(history, Workload.LONG_FORK, AMPLE).ruling())
        .isEqualTo(Ruling.VALID);
    assertThat(Recognition.of(Script.of(FORK))).containsExactly("rw-register");
  }
}
