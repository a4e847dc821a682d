package io.quorate.check.txn;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.check.history.Edn;
import io.quorate.check.history.History;
import io.quorate.check.verdict.Budget;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Keys begin as the terms say. What the reads suggest can show a violation, but gives no pass. */
class BeginningsTest {
  private static final Budget AMPLE = Budget.of(Duration.ofMinutes(1));

  private static Judgement judge(Workload workload, Terms terms, String... lines) {
    return Transactions.check(Script.of(lines), workload, terms, AMPLE);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          [[:r :x 0]]   | [[:w :x 1]] | [[:r :x 0]]   | INVALID
          [[:r :x 0]]   | [[:w :x 1]] | [[:r :x 1]]   | UNKNOWN
          [[:r :x 0]]   | [[:w :x 0]] | [[:r :x 0]]   | UNKNOWN
          [[:w :x 1]]   | [[:w :y 1]] | [[:r :x 0]]   | INVALID
          [[:r :x ""]]  | [[:w :x 1]] | [[:r :x ""]]  | INVALID
          [[:r :x 7]]   | [[:w :x 1]] | [[:r :x 7]]   | INVALID
          [[:w :x 1]]   | [[:r :x 7]] | [[:r :x 1]]   | UNKNOWN
          [[:r :x nil]] | [[:r :x 0]] | [[:r :x nil]] | INVALID
          [[:r :x nil]] | [[:r :x 0]] | [[:w :x 1]]   | UNKNOWN
          """)
  void whatNobodyWroteAndWasReadFirstWasThere(
      String first, String second, String third, Ruling expected) {
    Judgement judgement =
        judge(
            Workload.RW_REGISTER,
            Terms.DEFAULT,
            "0 do " + first,
            "1 do " + second,
            "2 do " + third);
    assertThat(judgement.ruling()).as(judgement.explanation()).isEqualTo(expected);
  }

  @Test
  void whoReadTheSameBeginningAndBothWriteLoseAnUpdate() {
    Judgement judgement =
        judge(
            Workload.RW_REGISTER,
            Terms.DEFAULT.withLevel(Level.SNAPSHOT_ISOLATION),
            "0 invoke [[:r :x nil] [:w :x 1]]",
            "1 do [[:r :x 0] [:w :x 2]]",
            "0 ok [[:r :x 0] [:w :x 1]]");
    assertThat(judgement.counts()).containsKey(AnomalyKind.LOST_UPDATE);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          [[:r :x [7 8]]] | [[:r :x [7 8 1]]] | UNKNOWN
          [[:r :x [7 8]]] | [[:r :x [7 8]]]   | INVALID
          [[:r :x [7 8]]] | [[:r :x [7 1]]]   | INVALID
          [[:r :x [7 8]]] | [[:r :x [1]]]     | INVALID
          [[:r :x []]]    | [[:r :x [7 1]]]   | INVALID
          """)
  void listsMayHaveElementsFromBefore(String before, String after, Ruling expected) {
    Judgement judgement =
        judge(
            Workload.LIST_APPEND,
            Terms.DEFAULT,
            "0 do " + before,
            "1 do [[:append :x 1]]",
            "2 do " + after);
    assertThat(judgement.ruling()).as(judgement.explanation()).isEqualTo(expected);
  }

  @Test
  void aListThatLacksItsFirstElementsIsNoVersion() {
    Terms told = Terms.DEFAULT.withLevel(Level.READ_COMMITTED).withInitial(Edn.parse("[7 8]"));
    Judgement judgement = judge(Workload.LIST_APPEND, told, "0 do [[:r :x [7]]]");
    assertThat(judgement.ruling()).isEqualTo(Ruling.INVALID);
    assertThat(judgement.explanation()).contains("T0 read [7] of key :x, which began with [7 8]");
  }

  @Test
  void eachKeyMayBeginWithAnotherValue() {
    History history =
        Script.of("0 do [[:r :x 1] [:r :y 2]]", "0 do [[:w :x 3]]", "0 do [[:r :x 3]]");
    Object values = Edn.parse("{:x 1, :y 2}");
    assertThat(values).isInstanceOf(Map.class);
    Terms told = Terms.DEFAULT.withInitial(values);
    assertThat(Transactions.check(history, Workload.RW_REGISTER, told, AMPLE).ruling())
        .isEqualTo(Ruling.VALID);
  }

  @Test
  void aForkShowsAlsoWhereKeysBeginWithZero() {
    Judgement judgement =
        judge(
            Workload.LONG_FORK,
            Terms.DEFAULT,
            "0 do [[:r :x 1] [:r :y 0]]",
            "1 do [[:r :x 0] [:r :y 1]]");
    assertThat(judgement.counts()).containsOnlyKeys(AnomalyKind.FORKED_READS);
  }

  @Test
  void overlappingUpdatesOfAnUnwrittenValueLoseOne() {
    Judgement judgement =
        judge(
            Workload.RW_REGISTER,
            Terms.DEFAULT,
            "0 invoke [[:r :x nil] [:w :x 6]]",
            "1 do [[:r :x 5] [:w :x 7]]",
            "0 ok [[:r :x 5] [:w :x 6]]");
    assertThat(judgement.counts()).containsKey(AnomalyKind.LOST_UPDATE);
  }

  @Test
  void aValueThatMayBeInitialOrExternalLeavesTheVerdictOpen() {
    String[] lines = {
      "0 invoke [[:w :x 1]]", "1 do [[:r :x 5]]", "0 ok [[:w :x 1]]", "1 do [[:r :x 5]]"
    };
    assertThat(judge(Workload.RW_REGISTER, Terms.DEFAULT, lines).explanation())
        .startsWith("unknown")
        .contains("--initial");
    assertThat(judge(Workload.RW_REGISTER, Terms.DEFAULT.withInitial(5L), lines).ruling())
        .isEqualTo(Ruling.INVALID);
    assertThat(judge(Workload.RW_REGISTER, Terms.DEFAULT.withOutsideWriters(), lines).ruling())
        .isEqualTo(Ruling.VALID);
  }

  @Test
  void aZeroThatIsAlsoWrittenIsSuggested() {
    History history =
        Script.of(
            "0 invoke [[:r :x nil] [:w :x 4]]",
            "1 do [[:r :x 4] [:w :x 0]]",
            "0 ok [[:r :x 0] [:w :x 4]]");
    assertThat(Transactions.suggestInitial(history, Workload.RW_REGISTER, Terms.DEFAULT, AMPLE))
        .isEqualTo(0L);
  }

  @ParameterizedTest
  @CsvSource({"SEQUENTIAL", "LINEARIZABLE"})
  void aKeyOrderPutsTheInitialValueFirst(KeyOrder order) {
    Terms terms = Terms.DEFAULT.withLevel(Level.SERIALIZABLE).withKeyOrder(order);
    assertThat(
            judge(Workload.RW_REGISTER, terms, "0 do [[:w :x 1]]", "0 do [[:r :x nil]]").counts())
        .containsKey(AnomalyKind.CYCLIC_VERSIONS);
  }

  @Test
  void aDoubtAboutInitialValuesAlsoAppliesToStrongerLevels() {
    for (Level level : Level.SNAPSHOT_ISOLATION.andStronger()) {
      Judgement torn =
          judge(
              Workload.RW_REGISTER,
              Terms.DEFAULT.withLevel(level),
              "0 do [[:w :x 3] [:w :y 4]]",
              "1 do [[:r :x 3] [:r :y 8]]");
      assertThat(torn.explanation()).as(level.word()).startsWith("unknown").contains("--initial");
    }
  }

  @Test
  void anInferredValueThatIsNeedlessDoesNotForbidAPass() {
    Terms terms = Terms.DEFAULT.withLevel(Level.SERIALIZABLE);
    Judgement judgement =
        judge(Workload.RW_REGISTER, terms, "0 do [[:r :x 0]]", "1 do [[:w :x 0]]");
    assertThat(judgement.ruling()).isEqualTo(Ruling.VALID);
  }
}
