package io.quorate.check.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.check.Checker;
import io.quorate.check.history.Call;
import io.quorate.check.history.HistoryRecorder;
import io.quorate.check.model.Model;
import io.quorate.check.verdict.Budget;
import io.quorate.check.verdict.Verdict;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ChoicesTest {

  /** Answers every call with its total, and does not say which calls are reads. */
  private static final class Counter implements Model<Long> {
    @Override
    public String name() {
      return "counter";
    }

    @Override
    public Long init() {
      return 0L;
    }

    @Override
    public @Nullable Long step(Long total, Call call) {
      Long next = total + (call.f().equals("next") ? 1 : 0);
      return next.equals(call.output()) ? next : null;
    }
  }

  @Test
  void theSubsetsOfUndeclaredReadsAreNotSearched() {
    HistoryRecorder recorder = new HistoryRecorder();
    recorder.invoke(0, "next", null, null, 0);
    IntStream.rangeClosed(1, 40).forEach(i -> recorder.invoke(i, "show " + i, null, null, 0));
    recorder.ok(0, 1L, 1);
    IntStream.rangeClosed(1, 40).forEach(i -> recorder.ok(i, i < 40 ? 1L : 0L, 1 + i));
    Budget small = Budget.unlimitedTime().withMemoryBytes(16 << 20);

    assertThat(Checker.check(recorder.history(), new Counter(), small))
        .isInstanceOf(Verdict.Valid.class);
  }
}
