package io.quorate.bench;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class IdleGroupsTest {

  @Tag("long")
  @Test
  void aMemberThatWasBusyShrinksToEightKilobytes() {
    assertThat(IdleGroups.bytesPerMember(200, 10, 1)).isBetween(1_000L, 8_000L);
  }
}
