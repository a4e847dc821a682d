package io.quorate.fabric.packet;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;

class ReassemblyProperties {

  private static final int IP = Ethernet.HEADER_BYTES;
  private static final long SECOND_NS = 1_000_000_000;

  private static byte[] datagram(int identification, int bytes) {
    byte[] payload = new byte[bytes];
    new Random(bytes).nextBytes(payload);
    byte[] frame = Udp.frame(1, 2, 3, 4, 5, 6, payload);
    Ipv4.setIdentification(frame, IP, identification, false);
    return frame;
  }

  @Property(tries = 100, seed = "1")
  void fragmentsInAnyOrderGiveThePacketOnce(
      @ForAll @IntRange(min = 1_500, max = 65_507) int bytes,
      @ForAll @IntRange(min = 68, max = 1_500) int mtuBytes,
      @ForAll long seed) {
    byte[] whole = datagram(7, bytes);
    List<byte[]> fragments = new ArrayList<>(Ipv4.fragments(whole, IP, mtuBytes));
    Collections.shuffle(fragments, new Random(seed));
    fragments.add(1, fragments.getFirst());
    Reassembly reassembly = new Reassembly();

    assertThat(fragments.stream().map(each -> reassembly.add(each, IP, 0)).filter(Objects::nonNull))
        .containsExactly(whole);
  }

  @Property(tries = 300, seed = "1")
  void fragmentsWithAnyOffsetsGiveValidPacketsOrNone(@ForAll long seed) {
    Random random = new Random(seed);
    Reassembly reassembly = new Reassembly();
    for (int i = 0; i < 50; i++) {
      byte[] fragment = datagram(1, 8 * random.nextInt(3));
      int offset = random.nextInt(8) == 0 ? 0x1fff : random.nextInt(5);
      BigEndian.put16(fragment, IP + 6, offset | random.nextInt(2) << 13);
      byte[] whole = reassembly.add(fragment, IP, 0);

      assertThat(whole == null || (Ipv4.at(whole) == IP && !Ipv4.isFragment(whole, IP))).isTrue();
    }
  }

  @Example
  void aPacketThatTakesOverThirtySecondsIsDropped() {
    List<byte[]> fragments = Ipv4.fragments(datagram(1, 2_000), IP, 1_500);
    Reassembly reassembly = new Reassembly();

    assertThat(reassembly.add(fragments.getFirst(), IP, 0)).isNull();
    assertThat(reassembly.add(fragments.getLast(), IP, 31 * SECOND_NS)).isNull();
    assertThat(reassembly.dropped()).isEqualTo(1);
  }

  @Example
  void unfinishedPacketsMakeRoomForNewOnes() {
    Reassembly reassembly = new Reassembly();
    for (int id = 0; id < 5_000; id++) {
      var _ = reassembly.add(Ipv4.fragments(datagram(id, 2_000), IP, 1_500).getFirst(), IP, 0);
    }

    assertThat(reassembly.dropped()).isBetween(2_000L, 4_000L);
    assertThat(reassembly.add(Ipv4.fragments(datagram(4_999, 2_000), IP, 1_500).getLast(), IP, 0))
        .isEqualTo(datagram(4_999, 2_000));
  }
}
