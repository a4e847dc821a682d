package io.quorate.paxos;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

final class SuccessionTest {

  @Test
  void whatMeansNothingIsRefused() {
    assertThatThrownBy(() -> new Succession(0, 4, 200)).hasMessageContaining("200 ticks");
    assertThatThrownBy(() -> new Succession(1, 4, -1)).hasMessageContaining("-1 ticks");
    assertThatThrownBy(() -> new Succession(4, 4, 200)).hasMessageContaining("own backup");
    ReplicaConfig three = ReplicaConfig.of(1, 3);
    assertThatThrownBy(() -> three.withSuccession(new Succession(1, 4, 200)))
        .hasMessageContaining("not among the members");
    assertThatThrownBy(() -> three.withSuccession(new Succession(5, 1, 200)))
        .hasMessageContaining("not among the members");
  }
}
