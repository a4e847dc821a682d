package io.quorate.paxos.catchup;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.paxos.Value;
import java.util.Collections;
import org.junit.jupiter.api.Test;

/** The values after a small snapshot of ten slots. */
final class TrailingLogTest {

  @Test
  void beyondAMegabyteTheOldestValuesAreDropped() {
    Value large = Value.of(7, 1, new byte[60_000]);
    TrailingLog log = new TrailingLog(10, 100, Collections.nCopies(17, large));
    assertThat(log.isWhole()).isTrue();

    log.delivered(large);

    assertThat(log.isWhole()).isFalse();
    assertThat(log.value(10)).isNull();
    assertThat(log.value(27)).isEqualTo(large);
  }
}
