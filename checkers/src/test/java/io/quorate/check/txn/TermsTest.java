package io.quorate.check.txn;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.check.history.Edn;
import io.quorate.check.history.History;
import io.quorate.check.history.HistoryRecorder;
import io.quorate.check.verdict.Budget;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What a user vouches for of a register tells more, and is held against the history. */
class TermsTest {
  private static final Budget AMPLE = Budget.of(Duration.ofMinutes(1));

  @Test
  void aKeyThatIsVouchedForTellsMore() {
    History history =
        Script.of(
            "2 invoke [[:r :x 1] [:r :y 1]]",
            "0 do [[:w :x 1]]",
            "1 do [[:w :x 2]]",
            "3 do [[:r :x 2] [:w :y 1]]",
            "2 ok [[:r :x 1] [:r :y 1]]");
    Terms serializable = Terms.DEFAULT.withLevel(Level.SERIALIZABLE);
    assertThat(Transactions.check(history, Workload.RW_REGISTER, serializable, AMPLE).ruling())
        .isEqualTo(Ruling.VALID);
    Judgement judgement =
        Transactions.check(
            history, Workload.RW_REGISTER, serializable.withKeyOrder(KeyOrder.LINEARIZABLE), AMPLE);
    assertThat(judgement.counts()).containsKey(AnomalyKind.G_SINGLE);
  }

  @Test
  void aKeyThatIsWronglyVouchedForIsFoundOut() {
    History history =
        Script.of("0 do [[:w :x 1]]", "0 do [[:w :x 2]]", "1 do [[:r :x 2]]", "1 do [[:r :x 1]]");
    Terms linearizable = Terms.DEFAULT.withKeyOrder(KeyOrder.LINEARIZABLE);
    Judgement judgement = Transactions.check(history, Workload.RW_REGISTER, linearizable, AMPLE);
    assertThat(judgement.counts()).containsKey(AnomalyKind.CYCLIC_VERSIONS);
    assertThat(judgement.explanation())
        .contains("T0 accessed 1 before T1 accessed 2; T2 accessed 2 before T3 accessed 1");
    assertThat(judgement.explanation()).contains("key :x is not linearizable as asserted");
  }

  @Test
  void readsWithoutResultsPassOnlyIfTheTermsAllowThem() {
    HistoryRecorder recorder = new HistoryRecorder();
    recorder.invoke(0, "txn", Edn.parse("[[:w :x 1] [:r :y nil]]"), 1);
    recorder.ok(0, null, 2);
    History history = recorder.history();

    assertThat(Transactions.check(history, Workload.RW_REGISTER, AMPLE).ruling())
        .isEqualTo(Ruling.UNKNOWN);
    Terms told = Terms.DEFAULT.withUnrecordedReads();
    assertThat(Transactions.check(history, Workload.RW_REGISTER, told, AMPLE).ruling())
        .isEqualTo(Ruling.VALID);
  }

  @Test
  void aValueThatNobodyWrotePassesOnlyWithOutsideWriters() {
    History history = Script.of("0 do [[:w :x 1]]", "1 do [[:r :x 7]]");
    Judgement plain = Transactions.check(history, Workload.RW_REGISTER, AMPLE);
    assertThat(plain.ruling()).isEqualTo(Ruling.UNKNOWN);
    assertThat(plain.remarks()).singleElement().asString().contains("7", "--outside-writers");

    Terms open = Terms.DEFAULT.withOutsideWriters();
    assertThat(Transactions.check(history, Workload.RW_REGISTER, open, AMPLE).ruling())
        .isEqualTo(Ruling.VALID);
    Terms fromNil = Terms.DEFAULT.withInitial(Map.of());
    assertThat(Transactions.check(history, Workload.RW_REGISTER, fromNil, AMPLE).counts())
        .containsOnlyKeys(AnomalyKind.GARBAGE_READ);
  }
}
