package io.quorate.fabric.run;

import static io.quorate.fabric.run.Story.scenario;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.check.history.History;
import io.quorate.check.history.Outcome;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** If no host differs, two healthy machines of three serve their clients without an operator. */
final class LostMachineTest {

  private static final long SECOND_NS = 1_000_000_000;
  private static final int SECONDS = 30;

  private static void assertServedBetween(Story story, int fromSecond, int toSecond) {
    History history = story.isFine().history();

    assertThat(IntStream.range(0, history.size()).mapToObj(history::operation))
        .as("the operations of %s", story)
        .anyMatch(each ->
            each.call().outcome() == Outcome.OK
                && each.invokedNs() > fromSecond * SECOND_NS
                && each.returnedNs() < toSecond * SECOND_NS);
  }

  @Test
  void twoServersPauseAndThenTheThirdMachineEnds() {
    Story story =
        scenario("three-machines")
            .asking("think=100ms")
            .at("500ms", "pause: h2", "for: 1500ms")
            .at("500ms", "pause: h3", "for: 1500ms")
            .at("1800ms", "crash: S1")
            .lasting("6s");

    assertServedBetween(story, 4, 6);
  }

  /** Servers pause and end, links lose replies and switches restart, before one machine is lost. */
  private static Story drawn(int seed) {
    Random random = new Random(seed * 7_919L);
    Story story =
        scenario("three-machines")
            .seed(seed)
            .asking("clients=1,think=300ms")
            .lasting(SECONDS + "s");
    for (String habit : List.of("deterministic", "on-disk", "short-log")) {
      if (random.nextInt(3) == 0) {
        story.at("0ms", "servers: " + habit);
      }
    }
    for (int left = 2 + random.nextInt(5); left > 0; left--) {
      int machine = 1 + random.nextInt(3);
      String fault =
          switch (random.nextInt(5)) {
            case 0 -> "crash: S" + machine;
            case 1 -> "crash: h" + machine;
            case 2 -> "loss: {link: h%1$s-S%1$s, probability: 30%%}".formatted(machine);
            default -> "pause: h" + machine;
          };
      story.at(random.nextInt(3_000) + "ms", fault, "for: " + (1 + random.nextInt(2_000)) + "ms");
    }
    return story.at(1_000 + random.nextInt(4_000) + "ms", "crash: S" + (1 + random.nextInt(3)));
  }

  @Tag("slow")
  @Test
  void theServiceGoesOnAfterDrawnFaults() {
    IntStream.range(0, 10).forEach(seed -> assertServedBetween(drawn(seed), SECONDS - 5, SECONDS));
  }

  @Tag("long")
  @Test
  void theServiceGoesOnInSixHundredHistories() {
    IntStream.range(10, 610)
        .forEach(seed -> assertServedBetween(drawn(seed), SECONDS - 5, SECONDS));
  }
}
