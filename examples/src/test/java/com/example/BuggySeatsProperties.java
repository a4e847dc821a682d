package com.example;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixture.Recorded;
import io.quorate.testkit.Trial;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.Tag;
import net.jqwik.api.lifecycle.PerProperty;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import org.junit.jupiter.api.Assertions;

/** {@link SeatsProperties} before the fix: jqwik finds the bug and shrinks the requests. */
class BuggySeatsProperties {

  @Provide
  Arbitrary<List<String>> requests() {
    return SeatsProperties.requests();
  }

  @Tag("recorded")
  @Tag("long")
  @Property(tries = 20, seed = "1", shrinking = ShrinkingMode.FULL)
  @PerProperty(ShrinksAsTheTutorialSays.class)
  void breaksTheModel(@ForAll("requests") List<String> requests) {
    Trial.service(BuggySeats::new)
        .model(new SeatsModel())
        .requests(requests)
        .runs(1)
        .shrinking(Duration.ZERO)
        .keptIn(Path.of("target/runs"))
        .check();
  }

  static class ShrinksAsTheTutorialSays implements PerProperty.Lifecycle {
    @Override
    public void onSuccess() {
      Assertions.fail("the bug was not found");
    }

    @Override
    public PropertyExecutionResult onFailure(PropertyExecutionResult result) {
      List<?> shrunk = (List<?>) result.falsifiedParameters().orElseThrow().getFirst();

      assertThat(result.throwable().orElseThrow()).hasMessageContaining("not linearizable");
      assertThat(shrunk).hasSize(4);
      Recorded.parts(
          TutorialTest.PAGE,
          "Shrunk Sample\\*:\n\n {4}(.*)",
          _ -> shrunk.stream().map("\"%s\""::formatted).toList().toString());
      return result.mapToSuccessful();
    }
  }
}
