package io.quorate.hosts.step;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class BundleTest {

  private final Random random = new Random(1);

  private byte[] part(int bytesMax) {
    byte[] part = new byte[random.nextInt(bytesMax)];
    random.nextBytes(part);
    return part;
  }

  @Test
  void partsComeBackInTheirOrderFromFewerDatagramsThatFitAFrame() {
    List<byte[]> parts =
        Stream.generate(() -> part(random.nextInt(9) == 0 ? 3_000 : 200)).limit(500).toList();

    List<byte[]> datagrams = Bundle.join(parts);

    assertThat(datagrams.stream().map(Bundle::split).flatMap(List::stream))
        .containsExactlyElementsOf(parts);
    assertThat(datagrams)
        .hasSizeLessThan(200)
        .allMatch(each -> each.length <= 1_400 || parts.contains(each));
  }

  @Test
  void aDamagedBundleGivesNoMoreBytesThanItHas() {
    byte[] bundle = Bundle.join(List.of(new byte[9], new byte[5], new byte[7])).getFirst();

    for (int round = 0; round < 5_000; round++) {
      byte[] damaged = Arrays.copyOf(bundle, 1 + random.nextInt(bundle.length + 3));
      damaged[random.nextInt(damaged.length)] = (byte) random.nextInt(12);

      assertThat(Bundle.split(damaged).stream().mapToInt(each -> each.length).sum())
          .isLessThanOrEqualTo(damaged.length);
    }
  }
}
