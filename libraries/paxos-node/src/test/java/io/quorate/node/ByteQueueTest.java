package io.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.node.engine.ByteQueue;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class ByteQueueTest {

  @Test
  void bytesStayAsTheyWereAddedWhileChunksAreUsedAgain() {
    SplittableRandom random = new SplittableRandom(1);
    ByteQueue queue = new ByteQueue();
    TreeMap<Long, byte[]> added = new TreeMap<>();
    for (int step = 0; step < 300; step++) {
      byte[] bytes = new byte[random.nextBoolean() ? 32 << 10 : random.nextInt(1, 200_000)];
      random.nextBytes(bytes);
      added.put(queue.add(bytes), bytes);
      for (int kept = random.nextInt(12); added.size() > kept; ) {
        var oldest = added.pollFirstEntry();
        long position = oldest.getKey();
        byte[] expected = oldest.getValue();
        assertThat(Arrays.mismatch(queue.get(position, expected.length), expected)).isEqualTo(-1);
        queue.dropBelow(position + expected.length);
      }
    }
  }
}
