package com.example;

import io.quorate.testkit.Trial;
import java.time.Duration;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.RandomDistribution;
import net.jqwik.api.ShrinkingMode;

class SeatsProperties {

  @Provide
  static Arbitrary<List<String>> requests() {
    Arbitrary<String> passenger = Arbitraries.of("ann", "bob");
    Arbitrary<Integer> seat = Arbitraries.integers().between(1, 3);
    Arbitrary<String> book = Combinators.combine(passenger, seat).as("book %s %d"::formatted);
    Arbitrary<String> who = seat.map("who %d"::formatted);
    return Arbitraries.oneOf(book, who)
        .list()
        .ofMinSize(1)
        .ofMaxSize(20)
        .withSizeDistribution(RandomDistribution.uniform());
  }

  @Property(tries = 20, seed = "1", shrinking = ShrinkingMode.FULL)
  void followsTheModel(@ForAll("requests") List<String> requests) {
    Trial.service(Seats::new)
        .model(new SeatsModel())
        .requests(requests)
        .runs(1)
        .shrinking(Duration.ZERO) // jqwik shrinks the list.
        .check();
  }
}
