package io.quorate.operations.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.fabric.plan.Participants;
import io.quorate.trunk.socket.ControlSocket;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MachineRequestTest {
  @Test
  void aStepOfARunReadsBackEqual() {
    MachineRequest request =
        new MachineRequest.Publish(
            7, List.of(new Participants(List.of("S1", "S2"), List.of("S1"))));

    assertThat(ControlSocket.request(MachineRequest.class, ControlSocket.text(request)))
        .isEqualTo(request);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"crew.json", "agent/state.json", "inputs/..", "inputs/../crew.json", "/inputs/a"})
  void onlyTheFilesOfARunCanBeRead(String file) {
    String text = "{\"do\":\"read\",\"run\":1,\"offset\":0,\"file\":\"" + file + "\"}";

    assertThatThrownBy(() -> ControlSocket.request(MachineRequest.class, text))
        .hasMessageContaining("is not a file of a run");
  }
}
