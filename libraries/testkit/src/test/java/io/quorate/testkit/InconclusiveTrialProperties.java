package io.quorate.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.disk.FileTrees;
import io.quorate.spi.Step;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.lifecycle.PerProperty;
import net.jqwik.api.lifecycle.PropertyExecutionResult;

/** An inconclusive trial does not hide a failure from jqwik. */
@net.jqwik.api.Tag("slow")
class InconclusiveTrialProperties {

  static final class EndsWithTheWrongReply implements PerProperty.Lifecycle {
    @Override
    public void onSuccess() {
      throw new AssertionError("the wrong reply was not found");
    }

    @Override
    public PropertyExecutionResult onFailure(PropertyExecutionResult result) {
      assertThat(result.throwable().orElseThrow()).hasMessageContaining("not linearizable");
      assertThat(result.falsifiedParameters()).contains(List.of(List.of("look")));
      return result.mapToSuccessful();
    }
  }

  @Provide
  Arbitrary<List<String>> requests() {
    return Arbitraries.of("knock", "look").list().ofMinSize(1).ofMaxSize(12);
  }

  /** The smallest list is one knock, to which the model accepts any reply. */
  @Property(tries = 5, seed = "1", shrinking = ShrinkingMode.FULL, edgeCases = EdgeCasesMode.NONE)
  @PerProperty(EndsWithTheWrongReply.class)
  void shrinkingKeepsTheFailure(@ForAll("requests") List<String> requests) throws IOException {
    Path runs = Files.createTempDirectory("runs");
    try {
      Trial.service(() -> _ -> "shut")
          .model(0, (state, request) -> new Step<>(state, request.equals("look") ? "open" : null))
          .requests(requests)
          .runs(1)
          .withoutFaults()
          .longestRun(Duration.ofMillis(20))
          .shrinking(Duration.ZERO)
          .keptIn(runs)
          .check();
    } finally {
      FileTrees.delete(runs);
    }
  }
}
