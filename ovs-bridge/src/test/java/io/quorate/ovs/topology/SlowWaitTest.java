package io.quorate.ovs.topology;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("real")
final class SlowWaitTest {
  private final List<String> told = new CopyOnWriteArrayList<>();

  @Test
  void onlyAWaitThatLastsIsNamed() {
    SlowWait.telling(
        told::add,
        () -> {
          new SlowWait("a short one", Duration.ofHours(1)).close();
          try (var _ = new SlowWait("a long one", Duration.ofMillis(1))) {
            return Wait.atMost(Duration.ofHours(1), () -> !told.isEmpty()) ? 0 : 1;
          }
        });

    assertThat(told).containsExactly("a long one");
  }
}
