package io.quorate.openflow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.fabric.flow.Flow;
import io.quorate.fabric.flow.Match;
import io.quorate.fixture.DummyOvs;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two controllers of one real switch. */
@Tag("real")
class RolesTest extends OneBridge {
  private static final SwitchSettings ONCE =
      SwitchSettings.of(List.of(OpenFlowVersion.V13), TIMEOUT).withoutReconnection();
  private static final List<Change> ADD =
      List.of(new Change.AddFlow(SwitchFlow.of(new Flow(0, 5, 0, 0, 0, Match.ANY, List.of()))));

  private OpenFlowSwitch connect() {
    return OpenFlowSwitch.connect(ovs.bridgeSocket("br0"), ONCE);
  }

  @Test
  void aLaterMasterFencesTheFormerOne() {
    try (OpenFlowSwitch former = connect();
        OpenFlowSwitch later = connect()) {
      assertThat(former.generation()).isEmpty();
      assertThat(former.requestRole(ControllerRole.MASTER, 7)).isTrue();
      assertThat(later.requestRole(ControllerRole.MASTER, 8)).isTrue();

      assertThatThrownBy(() -> former.apply(ADD)).hasMessageContaining("SLAVE");
      assertThat(former.requestRole(ControllerRole.MASTER, 7)).isFalse();
      assertThat(former.generation()).hasValue(8);
      assertThat(former.readFlows()).isEmpty();
      later.apply(ADD);
      assertThat(former.readFlows()).hasSize(1);
    }
  }

  @Test
  void withoutReconnectionASlaveDoesNotComeBackWithFullAccess() throws IOException {
    try (OpenFlowSwitch slave = connect();
        OpenFlowSwitch usual =
            OpenFlowSwitch.connect(ovs.bridgeSocket("br0"), ONCE.versions(), TIMEOUT)) {
      assertThat(slave.requestRole(ControllerRole.SLAVE, 1)).isTrue();
      ovs.stopVswitchd();
      DummyOvs.await("still connected", () -> !slave.isConnected() && !usual.isConnected());
      ovs.startVswitchdAgain();
      usual.awaitConnected();

      assertThatThrownBy(() -> slave.apply(ADD)).hasMessage("the switch is not connected");
    }
  }
}
