package io.quorate.ovs.port;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.ovs.BpfSupport;
import io.quorate.ovs.Live;
import org.junit.jupiter.api.Test;

final class VerifierLogTest {

  private static final long EXIT = 0x95;

  @Test
  void theQuotationHasTheInstructionAndTheReason() {
    String log =
        """
        211: (bf) r3 = r7                     ; R3_w=scalar(id=4) R7=scalar(id=4)
        212: (bf) r4 = r8                     ; R4_w=scalar(id=5)
        213: (85) call bpf_skb_load_bytes#26
        invalid access to map value, value_size=16 off=0 size=0
        R3 min value is outside of the allowed memory range
        processed 90 insns (limit 1000000) max_states_per_insn 0 total_states 7
        """;

    assertThat(VerifierLog.quote(log))
        .endsWith(
            "\"213: (85) call bpf_skb_load_bytes#26 / invalid access to map value, value_size=16"
                + " off=0 size=0 / R3 min value is outside of the allowed memory range\"");
  }

  @Test
  void aLogWithoutAReasonIsNoRefusal() {
    assertThat(VerifierLog.quote("")).isEmpty();
    assertThat(VerifierLog.quote("processed 0 insns (limit 1000000)\n")).isEmpty();
    assertThat(VerifierLog.isQuotedIn("cannot load a tc program: Operation not permitted"))
        .isFalse();
  }

  @Live
  @Test
  void aProgramWithoutAResultIsRefusedInTheKernelsWords() {
    BpfSupport.assumeCache();
    try (Bpf bpf = new Bpf()) {
      assertThatThrownBy(() -> bpf.loadXdp("no_result", new long[] {EXIT}))
          .hasMessageContaining("R0 !read_ok")
          .matches(refusal -> VerifierLog.isQuotedIn(String.valueOf(refusal.getMessage())));
      assertThatThrownBy(() -> bpf.loadTc("no_result", new long[] {EXIT}, new int[] {0}))
          .hasMessageContaining("R0 !read_ok");
    }
  }
}
