package io.quorate.fabric.switchprogram;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.paxos.message.Message;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class MessagePartsTest {
  private static final int FRAME_BYTES = 100;

  private final AtomicInteger givenUp = new AtomicInteger();
  private final MessageParts receiver = new MessageParts(givenUp::incrementAndGet);
  private final Random random = new Random(1);

  private byte[] message(int length) {
    byte[] message = new byte[length];
    random.nextBytes(message);
    return message;
  }

  private record Part(int sender, Message.Custom frame) {}

  private static List<Part> frames(int sender, long first, byte[] message) {
    return new ArrayList<>(
        MessageParts.cut(message, 3, first, FRAME_BYTES).stream()
            .map(each -> new Part(sender, each))
            .toList());
  }

  private List<byte[]> receive(List<Part> frames) {
    return frames.stream()
        .map(each -> receiver.join(each.sender, each.frame))
        .filter(Objects::nonNull)
        .toList();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 100, 101, 200, 5_001})
  void messagesOfTwoSendersArriveWholeInAnyOrder(int length) {
    byte[] one = message(length);
    byte[] other = message(length);
    List<Part> frames = frames(1, 7, one);
    frames.addAll(frames(2, 7, other));
    Collections.shuffle(frames, random);

    assertThat(receive(frames)).containsExactlyInAnyOrder(one, other);
    assertThat(frames).allMatch(each -> each.frame.value().length() <= FRAME_BYTES);
  }

  @Test
  void aRepeatedPartDoesNotReplaceALostOne() {
    List<Part> frames = frames(1, 0, message(300));

    assertThat(receive(List.of(frames.get(0), frames.get(2), frames.get(2)))).isEmpty();
  }

  @Test
  void unfinishedMessagesAreLimitedAndCounted() {
    for (int i = 0; i < 70; i++) {
      receive(frames(1, 2L * i, message(200)).subList(0, 1));
    }

    assertThat(givenUp).hasValue(6);
  }
}
