package io.quorate.testkit.example;

import io.quorate.spi.Step;
import io.quorate.spi.TextService;
import io.quorate.testkit.Trial;
import org.junit.jupiter.api.Test;

class CounterTest {
  static class Counter implements TextService {
    private long last;

    @Override
    public String answer(String request) {
      return Long.toString(++last);
    }
  }

  @Test
  void noNumberIsHandedOutTwice() {
    Trial.service(Counter::new)
        .on("wan-three")
        .runs(50)
        .requests(random -> "next")
        .model(0L, (last, request) -> new Step<>(last + 1, Long.toString(last + 1)))
        .check();
  }
}
