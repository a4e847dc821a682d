package io.quorate.check.txn;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.check.history.Event;
import io.quorate.check.history.History;
import io.quorate.check.history.HistoryRecorder;
import io.quorate.check.history.HistoryWriter;
import io.quorate.check.history.Keyword;
import io.quorate.check.txn.SmallTransactions.Shape;
import io.quorate.check.verdict.Budget;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import org.jspecify.annotations.Nullable;

/**
 * The checks of transactions against the definition of serializability, on histories small enough
 * to try every order. A history is drawn from a seed, which a failure prints.
 */
class TransactionsProperties {
  private static final int TRANSACTIONS_MAX = 5;
  private static final Shape LARGE = new Shape(2_000, 8, 5, 4, 0.05);
  private static final Budget AMPLE = Budget.of(Duration.ofMinutes(1));

  @Property(tries = 20, seed = "1", shrinking = ShrinkingMode.OFF)
  void whatHappenedOneAfterAnotherIsProvenSo(@ForAll long seed) {
    History lists = SmallTransactions.lists(LARGE, new Random(seed));
    Judgement ofLists = Transactions.check(lists, Workload.LIST_APPEND, AMPLE);
    assertThat(ofLists.ruling()).as(ofLists.explanation()).isEqualTo(Ruling.VALID);
    assertThat(ofLists.anomalies()).isEmpty();
    assertThat(ofLists.proven()).isTrue();

    History registers = SmallTransactions.registers(LARGE, new Random(seed));
    for (KeyOrder order : KeyOrder.values()) {
      Judgement ofRegisters =
          Transactions.check(
              registers, Workload.RW_REGISTER, Terms.DEFAULT.withKeyOrder(order), AMPLE);
      assertThat(ofRegisters.ruling()).as(ofRegisters.explanation()).isEqualTo(Ruling.VALID);
      assertThat(ofRegisters.anomalies()).isEmpty();
    }
  }

  @Property(tries = 10_000, seed = "1", shrinking = ShrinkingMode.OFF)
  void judgesListsAsTheDefinitionDoes(@ForAll long seed) {
    Random random = new Random(seed);
    History history = disturbed(SmallTransactions.lists(small(random), random), random, true);

    agree(history, true, Level.SERIALIZABLE, SerialSearch.isSerializable(history, true));
    agree(
        history, true, Level.STRICT_SERIALIZABLE, SerialSearch.isStrictSerializable(history, true));
  }

  @Property(tries = 10_000, seed = "1", shrinking = ShrinkingMode.OFF)
  void judgesRegistersAsTheDefinitionDoes(@ForAll long seed) {
    Random random = new Random(seed);
    History history = disturbed(SmallTransactions.registers(small(random), random), random, false);

    agree(history, false, Level.SERIALIZABLE, SerialSearch.isSerializable(history, false));
    agree(
        history,
        false,
        Level.STRICT_SERIALIZABLE,
        SerialSearch.isStrictSerializable(history, false));
  }

  @Property(tries = 10_000, seed = "1", shrinking = ShrinkingMode.OFF)
  void judgesSnapshotsAsTheDefinitionDoes(@ForAll long seed) {
    Random random = new Random(seed);
    Shape few = Shape.small(4, random);
    boolean lists = random.nextBoolean();
    History history =
        lists
            ? disturbed(SmallTransactions.lists(few, random), random, true)
            : disturbed(SmallTransactions.registers(few, random), random, false);

    boolean isolated = SnapshotSearch.isSnapshotIsolated(history, lists);
    agree(history, lists, Level.SNAPSHOT_ISOLATION, isolated);
  }

  @Property(tries = 5_000, seed = "1", shrinking = ShrinkingMode.OFF)
  void judgesEachLevelAsItsDefinitionDoes(@ForAll long seed) {
    Random random = new Random(seed);
    Shape shape = Shape.small(TRANSACTIONS_MAX, random).withoutRepeats();
    boolean lists = random.nextBoolean();
    History drawn =
        lists ? SmallTransactions.lists(shape, random) : SmallTransactions.registers(shape, random);
    History history = disturbed(drawn, random, lists);

    AdyaSearch definition = new AdyaSearch(history, lists);
    for (Level level : Level.values()) {
      Judgement judgement = check(history, lists, level);
      assertThat(judgement.ruling())
          .as(level + ": " + told(judgement, history))
          .isEqualTo(definition.keeps(level) ? passing(judgement) : Ruling.INVALID);
    }
  }

  @Property(tries = 3_000, seed = "1", shrinking = ShrinkingMode.OFF)
  void whatIsRightStaysSoWhereAClientIsNotInTheHistory(@ForAll long seed) {
    Random random = new Random(seed);
    Shape shape = Shape.small(TRANSACTIONS_MAX, random).withoutRepeats();
    History whole = disturbed(SmallTransactions.registers(shape, random), random, false, 15);
    History part = changed(whole, event -> event.process() != 0, value -> value);

    for (Level level : Level.values()) {
      Terms terms = Terms.DEFAULT.withLevel(level);
      if (Transactions.check(whole, Workload.RW_REGISTER, terms, AMPLE).ruling() == Ruling.VALID) {
        Judgement judgement =
            Transactions.check(part, Workload.RW_REGISTER, terms.withOutsideWriters(), AMPLE);
        assertThat(judgement.ruling())
            .as(level + ": " + told(judgement, whole))
            .isEqualTo(passing(judgement));
      }
    }
  }

  @Property(tries = 2_000, seed = "1", shrinking = ShrinkingMode.OFF)
  void aHistoryThatIsValidWithRealTimeIsValidWithout(@ForAll long seed) {
    Random random = new Random(seed);
    Shape shape = small(random).withoutRepeats();
    History history = disturbed(SmallTransactions.registers(shape, random), random, false);

    if (Transactions.check(history, Workload.RW_REGISTER, AMPLE).ruling() == Ruling.VALID) {
      for (Level level :
          List.of(Level.SERIALIZABLE, Level.SNAPSHOT_ISOLATION, Level.READ_COMMITTED)) {
        Judgement weaker =
            Transactions.check(
                history, Workload.RW_REGISTER, Terms.DEFAULT.withLevel(level), AMPLE);
        assertThat(weaker.ruling())
            .as(level + ": " + told(weaker, history))
            .isEqualTo(Ruling.VALID);
      }
    }
  }

  /** A history in which nothing has committed does not pass. */
  private static Ruling passing(Judgement judgement) {
    return judgement.judged() == 0 ? Ruling.UNKNOWN : Ruling.VALID;
  }

  private static Shape small(Random random) {
    return Shape.small(TRANSACTIONS_MAX, random);
  }

  private static void agree(History history, boolean lists, Level level, boolean expected) {
    Judgement judgement = check(history, lists, level);
    assertThat(judgement.ruling())
        .as(told(judgement, history))
        .isEqualTo(expected ? passing(judgement) : Ruling.INVALID);
  }

  private static String told(Judgement judgement, History history) {
    StringBuilder text = new StringBuilder(judgement.explanation()).append('\n');
    HistoryWriter.writeEdn(history, text);
    return text.toString();
  }

  private static Judgement check(History history, boolean lists, Level level) {
    Workload workload = lists ? Workload.LIST_APPEND : Workload.RW_REGISTER;
    return Transactions.check(
        history, workload, Terms.DEFAULT.withInitial(Map.of()).withLevel(level), AMPLE);
  }

  private static History disturbed(History history, Random random, boolean lists) {
    return disturbed(history, random, lists, 5);
  }

  /** Changes what one in so many reads saw, to what could be there or almost could. */
  static History disturbed(History history, Random random, boolean lists, int oneIn) {
    return changed(history, event -> true, steps -> disturbedSteps(steps, random, lists, oneIn));
  }

  /** Some of the events, with other answers. */
  private static History changed(
      History history, Predicate<Event> kept, UnaryOperator<@Nullable Object> answer) {
    HistoryRecorder recorder = new HistoryRecorder();
    for (Event event : history.events().stream().filter(kept).toList()) {
      switch (event.type()) {
        case INVOKE -> recorder.invoke(event.process(), event.f(), event.value(), 0);
        case OK -> recorder.ok(event.process(), answer.apply(event.value()), 0);
        case FAIL -> recorder.fail(event.process(), null, 0);
        case INFO -> recorder.info(event.process(), null, 0);
      }
    }
    return recorder.history();
  }

  private static Object disturbedSteps(
      @Nullable Object steps, Random random, boolean lists, int oneIn) {
    List<@Nullable Object> changed = new ArrayList<>();
    assert steps != null;
    for (Object step : (List<?>) steps) {
      List<?> parts = (List<?>) step;
      boolean hit = new Keyword("r").equals(parts.getFirst()) && random.nextInt(oneIn) == 0;
      if (!hit) {
        changed.add(step);
        continue;
      }
      List<@Nullable Object> other = new ArrayList<>(parts);
      other.set(2, lists ? otherList(parts.get(2), random) : otherValue(random));
      changed.add(other);
    }
    return changed;
  }

  private static @Nullable Object otherValue(Random random) {
    int value = random.nextInt(9);
    return value == 0 ? null : (Object) (long) value;
  }

  private static @Nullable Object otherList(@Nullable Object list, Random random) {
    List<@Nullable Object> elements = new ArrayList<>();
    if (list instanceof List<?> before) {
      elements.addAll(before);
    }
    switch (random.nextInt(4)) {
      case 0 -> elements.add((long) random.nextInt(9));
      case 1 -> elements.clear();
      case 2 -> Collections.shuffle(elements, random);
      default -> {
        if (!elements.isEmpty()) {
          elements.removeLast();
        }
      }
    }
    return elements;
  }
}
