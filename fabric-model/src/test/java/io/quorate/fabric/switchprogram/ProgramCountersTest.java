package io.quorate.fabric.switchprogram;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

final class ProgramCountersTest {
  private static final String OF_0_5 =
      "datagrams of servers' timers for an address that is no client's";
  private static final String OF_0_6 =
      "datagrams of timers or shared steps for an address that is no client's";

  @Test
  void theRenamedCountHasBothReleasedKeys() {
    assertThat(ProgramCounters.withFormerKey(Map.of(OF_0_6, 3L)))
        .isEqualTo(Map.of(OF_0_5, 3L, OF_0_6, 3L));
    assertThat(ProgramCounters.withFormerKey(Map.of(OF_0_5, 1L, OF_0_6, 3L)))
        .isEqualTo(Map.of(OF_0_5, 4L, OF_0_6, 4L));
    assertThat(ProgramCounters.withFormerKey(Map.of("other", 2L))).isEqualTo(Map.of("other", 2L));
  }
}
