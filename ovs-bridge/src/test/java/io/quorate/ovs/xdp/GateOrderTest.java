package io.quorate.ovs.xdp;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.ovs.port.PortException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The fast path runs only on processors on which opening its gate orders its writes. */
final class GateOrderTest {

  @ParameterizedTest
  @ValueSource(strings = {"amd64", "aarch64"})
  void x86AndArmAreAccepted(String processor) {
    assertThatCode(() -> KernelProgram.requireOrderedGate(processor)).doesNotThrowAnyException();
  }

  @Test
  void riscvIsDeclinedByName() {
    assertThatThrownBy(() -> KernelProgram.requireOrderedGate("riscv64"))
        .isInstanceOf(PortException.class)
        .hasMessage("it needs an x86-64 or arm64 processor, not riscv64");
  }
}
