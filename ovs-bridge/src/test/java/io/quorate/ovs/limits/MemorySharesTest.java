package io.quorate.ovs.limits;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.base.file.BadFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class MemorySharesTest {

  private static final long MIB = 1 << 20;
  private static final long GIB = 1 << 30;

  @Test
  void onALargeMachineEachSwitchMayHaveAGibibyte() {
    MemoryShares shares = new MemoryShares(64 * GIB, 3, 1);

    assertThat(shares.heapBytes(3, 1)).isEqualTo(4 * GIB);
    assertThat(shares.heapBytes(1, 0)).isEqualTo(GIB);
    assertThat(shares.heapBytes(0, 1)).isEqualTo(GIB);
  }

  @ParameterizedTest
  @CsvSource({"680, 3, 1", "1024, 3, 1", "2048, 5, 20", "4096, 9, 100", "512, 1, 0", "512, 0, 1"})
  void heapsAndFilesLeaveMemoryForTheOtherProcesses(long memoryMiB, int members, int others) {
    MemoryShares shares = new MemoryShares(memoryMiB * MIB, members, others);

    assertThatCode(() -> shares.require("lab")).doesNotThrowAnyException();
    assertThat(shares.heapBytes(members, others) + shares.filesBytes())
        .isEqualTo((memoryMiB - 384) * MIB);
    assertThat(shares.heapBytes(1, 0)).isGreaterThan(95 * MIB);
    assertThat(members * shares.heapBytes(1, 0))
        .isLessThanOrEqualTo(shares.heapBytes(members, others));
  }

  @Test
  void aMachineThatIsTooSmallIsRefused() {
    assertThatThrownBy(() -> new MemoryShares(512 * MIB, 3, 1).require("lab"))
        .isInstanceOf(BadFile.class)
        .hasMessageContaining("needs 680MiB of memory")
        .hasMessageContaining("has only 512MiB");
  }

  @Test
  void garbageMayGrowWithTheBusySwitchesButNotToTheHeapsLimit() {
    assertThat(MemoryShares.uncollectedBytes(1, GIB)).isEqualTo(64 * MIB);
    assertThat(MemoryShares.uncollectedBytes(100, 100 * GIB)).isEqualTo(256 * MIB);
    assertThat(MemoryShares.uncollectedBytes(4, 300 * MIB)).isEqualTo(150 * MIB);
  }
}
