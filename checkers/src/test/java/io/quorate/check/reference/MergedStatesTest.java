package io.quorate.check.reference;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.check.history.Call;
import io.quorate.check.history.History;
import io.quorate.check.history.HistoryRecorder;
import io.quorate.check.model.AppendModel;
import io.quorate.check.model.FailedCas;
import io.quorate.check.model.Model;
import io.quorate.check.model.Models;
import io.quorate.check.model.NilRead;
import io.quorate.check.model.Reading;
import io.quorate.check.model.Role;
import io.quorate.check.reference.AppendSpecification.Form;
import io.quorate.check.reference.AppendSpecification.Reply;
import io.quorate.check.search.Proofs;
import io.quorate.check.search.Search;
import io.quorate.check.verdict.Budget;
import io.quorate.check.verdict.Verdict;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The search merges the states that no call reads, and hides appends behind overwrites. That must
 * save work, and change no verdict.
 */
class MergedStatesTest {
  private static final int OPERATIONS_MAX = 8;
  private static final int CONCURRENT = 12;

  /** Notes whether a search has merged two states. */
  private static final class Watched<S> implements AppendModel<S> {
    final Model<S> whole;
    boolean hasMerged;
    boolean areUpdatesBlind;

    Watched(Model<S> whole) {
      this.whole = whole;
    }

    @Override
    public @Nullable Reads<S> reads(List<Call> calls) {
      Reads<S> reads = AppendModel.readsOf(whole, calls);
      if (reads == null) {
        return null;
      }
      areUpdatesBlind |= reads.areUpdatesBlind();
      Map<Integer, S> firsts = new HashMap<>();
      return new Reads<>() {
        @Override
        public int group(S state) {
          int group = reads.group(state);
          hasMerged |= group != READ && !firsts.computeIfAbsent(group, _ -> state).equals(state);
          return group;
        }

        @Override
        public boolean areUpdatesBlind() {
          return reads.areUpdatesBlind();
        }
      };
    }

    @Override
    public String name() {
      return whole.name();
    }

    @Override
    public S init() {
      return whole.init();
    }

    @Override
    public @Nullable S step(S state, Call call) {
      return whole.step(state, call);
    }

    @Override
    public Role role(Call call) {
      return whole.role(call);
    }
  }

  private int valid;
  private int merged;
  private int blind;

  @ParameterizedTest
  @EnumSource
  void verdictsAndExplanationsAreThoseOfBruteForce(Form form) {
    compare(form, 2_000);
  }

  @Tag("long")
  @ParameterizedTest
  @EnumSource
  void theSameHoldsForManyHistories(Form form) {
    compare(form, 100_000);
  }

  private void compare(Form form, int histories) {
    for (int seed = 0; seed < histories; seed++) {
      compareOne(form, seed);
    }
    System.out.printf(
        "%s: %d histories, %d valid, %d merged, %d blind%n", form, histories, valid, merged, blind);
    assertThat(valid).isBetween(histories * 3 / 10, histories * 9 / 10);
    assertThat(merged).isGreaterThan(histories / 10);
    assertThat(blind).isBetween(histories / 4, histories * 3 / 4);
  }

  private void compareOne(Form form, int seed) {
    Random random = new Random(new SplittableRandom(seed).nextLong());
    AppendSpecification object = object(form, random);
    History history = Trial.history(object, OPERATIONS_MAX, random);
    Watched<?> model =
        new Watched<>(
            Models.named(
                form == Form.LOG ? "log" : "kv",
                object.initial(),
                new Reading(object.failedCas(), NilRead.SAW_NIL)));
    boolean expected = Definition.isLinearizable(history, object);
    try {
      Verdict verdict = Search.check(history, model, Budget.unlimitedTime());
      Trial.agree("search", verdict, expected, history, model);
    } catch (AssertionError | RuntimeException e) {
      throw new AssertionError(
          "history %d of %s:%n%sto see it again: ./test --only MergedStatesTest"
              .formatted(seed, object, Trial.events(history)),
          e);
    }
    valid += expected ? 1 : 0;
    merged += model.hasMerged ? 1 : 0;
    blind += model.areUpdatesBlind ? 1 : 0;
  }

  private static AppendSpecification object(Form form, Random random) {
    boolean isBlind = random.nextInt(3) == 0;
    List<Reply> reveals =
        Stream.of(Reply.values())
            .filter(each -> form != Form.LOG || each != Reply.EXISTED)
            .filter(_ -> !isBlind && random.nextInt(3) == 0)
            .toList();
    String initial =
        form == Form.TEXT ? Arrays.asList(null, "", "ab").get(random.nextInt(3)) : null;
    FailedCas failedCas =
        random.nextBoolean() ? FailedCas.SAYS_NOTHING : FailedCas.SAW_ANOTHER_VALUE;
    return new AppendSpecification(form, initial, !isBlind, failedCas, reveals);
  }

  @ParameterizedTest
  @EnumSource
  void theSearchTriesSetsOfConcurrentAppendsAndNotTheirOrders(Form form) {
    HistoryRecorder recorder = new HistoryRecorder();
    for (int process = 0; process < CONCURRENT; process++) {
      var _ =
          recorder.invoke(
              process,
              "append",
              null,
              form == Form.TEXT ? "v" + process : (Object) (long) process,
              0);
    }
    for (int process = 0; process < CONCURRENT; process++) {
      recorder.ok(process, null, 0);
    }
    var _ = recorder.invoke(0, "get", null, null, 0);
    recorder.ok(0, form == Form.TEXT ? "wrong" : List.of(-1L), 0);
    Model<?> model = Models.named(form == Form.LOG ? "log" : "kv");

    Verdict verdict = Search.check(recorder.history(), model, Budget.unlimitedTime());

    assertThat(verdict).isInstanceOf(Verdict.Invalid.class);
    assertThat(verdict.effort().configurations()).isLessThan(CONCURRENT << CONCURRENT);
    Proofs.hold(recorder.history(), model, verdict);
  }
}
