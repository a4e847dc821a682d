package io.quorate.ovs.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.hosts.supervision.HostStatus;
import java.util.List;
import org.junit.jupiter.api.Test;

final class HostCatchUpTest {
  private final HostCatchUp catchUp = new HostCatchUp(List.of(inStep(5, 5)));

  private static HostStatus inStep(long packets, long behind) {
    return new HostStatus("h1", HostStatus.State.IN_STEP, packets, behind, "");
  }

  @Test
  void aClientThatNeverStopsDoesNotExtendTheWait() {
    assertThat(catchUp.advance(inStep(8, 3))).isTrue();
    assertThat(catchUp.advance(inStep(12, 1))).isTrue();
    assertThat(catchUp.advance(inStep(20, 1))).isFalse();
    assertThat(catchUp.servesNewPackets(inStep(20, 1))).isTrue();
  }

  @Test
  void aHostThatIsStuckOrSilentStillLags() {
    assertThat(catchUp.advance(inStep(8, 2))).isTrue();
    assertThat(catchUp.advance(inStep(8, 9))).isFalse();
    assertThat(catchUp.servesNewPackets(inStep(8, 9))).isFalse();
    assertThat(catchUp.servesNewPackets(new HostStatus("h1", HostStatus.State.SILENT, 20, 1, "")))
        .isFalse();
  }
}
