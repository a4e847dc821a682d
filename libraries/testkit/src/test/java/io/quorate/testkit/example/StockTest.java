package io.quorate.testkit.example;

import io.quorate.spi.Step;
import io.quorate.testkit.NodeTrial;
import org.junit.jupiter.api.Test;

class StockTest {

  static Step<Long> next(Long items, String request) {
    if (request.equals("count")) {
      return new Step<>(items, items.toString());
    }
    long next = items + Long.parseLong(request);
    return next < 0 ? new Step<>(items, "too few") : new Step<>(next, "ok");
  }

  @Test
  void nothingIsSoldTwice() {
    NodeTrial.of(Stock::new)
        .runs(20)
        .commands(random -> Integer.toString(random.nextInt(-5, 6)))
        .questions(random -> "count")
        .model(0L, StockTest::next)
        .check();
  }
}
