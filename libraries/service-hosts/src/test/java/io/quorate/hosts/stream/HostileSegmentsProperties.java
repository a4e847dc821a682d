package io.quorate.hosts.stream;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.LongSupplier;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** The parser of segments, and the servers' side, given damaged ones. */
class HostileSegmentsProperties {

  private static byte[] damaged(Random random) {
    byte[] sample =
        new Segment(
                List.of(Segment.Kind.values()).get(random.nextInt(random.nextInt(20) == 0 ? 5 : 2)),
                random.nextInt(32),
                random.nextInt(2),
                random.nextInt(3),
                random.nextInt(4),
                1,
                random.nextInt(3),
                random.nextInt(3),
                new byte[random.nextInt(3)])
            .encode();
    byte[] bytes =
        Arrays.copyOf(sample, random.nextInt(9) > 0 ? sample.length : random.nextInt(70));
    for (int left = random.nextInt(3); left > 0 && bytes.length > 0; left--) {
      bytes[random.nextInt(bytes.length)] = (byte) random.nextInt(256);
    }
    return bytes;
  }

  @Property(tries = 100, seed = "1")
  void eachSegmentThatCanBeReadIsWrittenAlikeAndAnswered(@ForAll long seed) {
    Random random = new Random(seed);
    List<Segment> answers = new ArrayList<>();
    ServerStreams server = new ServerStreams((_, _, answer) -> answers.add(answer));
    ServerStreams.Program echo = ServerConnection::send;
    for (long nowNs = 0; nowNs < 300; nowNs++) {
      byte[] bytes = damaged(random);
      Segment segment = Segment.decode(bytes);
      if (segment != null) {
        assertThat(segment.encode()).isEqualTo(bytes);
        answers.clear();
        server.take(segment, 1, 1, 1, nowNs, echo);
        server.finishStep(nowNs, echo);
        assertThat(answers).allMatch(each -> Segment.decode(each.encode()) != null);
        assertThat(
                segment.kind() == Segment.Kind.CUT
                    || answers.stream().anyMatch(each -> each.stamp() == segment.stamp()))
            .isTrue();
      }
    }
  }

  @Property(tries = 300, seed = "1")
  void joinedSegmentsAreReadAsWrittenAndDamagedOnesStayInRange(@ForAll long seed) {
    Random random = new Random(seed);
    LongSupplier number = () -> random.nextLong() >>> random.nextInt(1, Long.SIZE);
    int bytesMax = random.nextInt(70, 400);
    Joined joined = new Joined(7, bytesMax);
    List<byte[]> added = new ArrayList<>();
    for (int i = 0; i < 10; i++) {
      Segment data =
          new Segment(
              Segment.Kind.DATA,
              random.nextInt(256),
              7,
              random.nextLong(),
              number.getAsLong(),
              number.getAsLong(),
              number.getAsLong(),
              number.getAsLong(),
              damaged(random));
      if (joined.add(data)) {
        added.add(data.encode());
      }
    }
    byte[] datagram = joined.finish();
    assertThat(datagram).hasSizeLessThanOrEqualTo(bytesMax);
    assertThat(Joined.decode(datagram)).map(Segment::encode).containsExactlyElementsOf(added);

    for (int at = 0; at < datagram.length; at++) {
      byte[] bad = Arrays.copyOf(datagram, random.nextBoolean() ? at + 1 : datagram.length);
      bad[at] = (byte) random.nextInt(256);
      assertThat(Joined.decode(bad)).allMatch(each -> Segment.decode(each.encode()) != null);
    }
  }
}
