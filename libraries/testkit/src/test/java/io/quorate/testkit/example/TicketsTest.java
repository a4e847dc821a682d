package io.quorate.testkit.example;

import io.quorate.spi.Step;
import io.quorate.testkit.Trial;
import org.junit.jupiter.api.Test;

class TicketsTest {

  static Step<Long> next(Long last, String request) {
    return new Step<>(last + 1, Long.toString(last + 1));
  }

  @Test
  void ticketsAreLinearizable() {
    Trial.service(Tickets::new)
        .on("wan-three")
        .runs(50)
        .requests(random -> "next")
        .model(0L, TicketsTest::next)
        .check();
  }

  @Test
  void chainReplicationAgrees() {
    Trial.protocol(ChainReplication::new)
        .on("wan-three")
        .runs(50)
        .requests(random -> "next")
        .model(0L, TicketsTest::next)
        .check();
  }
}
