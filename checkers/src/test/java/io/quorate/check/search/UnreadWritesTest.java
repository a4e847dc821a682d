package io.quorate.check.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.check.Checker;
import io.quorate.check.history.HistoryRecorder;
import io.quorate.check.history.Tagged;
import io.quorate.check.model.Models;
import io.quorate.check.model.Reading;
import io.quorate.check.verdict.Budget;
import io.quorate.check.verdict.Verdict;
import org.junit.jupiter.api.Test;

class UnreadWritesTest {

  private final HistoryRecorder recorder = new HistoryRecorder();

  private void crash(String f, int times) {
    for (int process = 10; process < 10 + times; process++) {
      recorder.invoke(process, f, "k", "lost " + process, 0);
      recorder.info(process, null, 0);
    }
  }

  private Verdict verdict() {
    Budget small = Budget.unlimitedTime().withMemoryBytes(16 << 20);
    return Checker.check(recorder.history(), Models.keyValue(null, Reading.DEFAULT), small);
  }

  @Test
  void theOrdersOfUnreadAppendsAreNotSearched() {
    crash("append", 30);
    recorder.invoke(0, "put", "k", "first", 1);
    recorder.invoke(1, "put", "k", "second", 2);
    recorder.ok(0, 3);
    recorder.ok(1, 4);
    recorder.invoke(0, "get", "k", null, 5);
    recorder.ok(0, "first", 6);

    assertThat(verdict()).isInstanceOf(Verdict.Valid.class);
  }

  @Test
  void anOrderThatHoldsOnlyForEqualWritesProvesNothing() {
    crash("put", 6);
    for (int round = 1; round <= 2; round++) {
      recorder.invoke(0, "put", "k", "new", round);
      recorder.ok(0, new Tagged("old", "lost 10"), round);
    }

    assertThat(verdict()).isInstanceOf(Verdict.Invalid.class);
  }
}
