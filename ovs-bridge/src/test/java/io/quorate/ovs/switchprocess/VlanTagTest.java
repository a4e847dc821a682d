package io.quorate.ovs.switchprocess;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.switchprogram.VlanTag;
import org.junit.jupiter.api.Test;

/** The tag by which a frame on its detour says what to run. */
final class VlanTagTest {

  @Test
  void tagsAreReadAndWrittenBehindTheAddresses() {
    byte[] frame = new byte[60];
    for (int i = 0; i < frame.length; i++) {
      frame[i] = (byte) i;
    }

    byte[] tagged = VlanTag.tagged(frame, 0xabc);

    assertThat(tagged).hasSize(64);
    assertThat(VlanTag.tag(tagged)).isEqualTo(0xabc);
    assertThat(VlanTag.untagged(tagged)).isEqualTo(frame);
    assertThat(VlanTag.tag(frame)).isEqualTo(-1);
    assertThat(VlanTag.tag(new byte[13])).isEqualTo(-1);
  }
}
