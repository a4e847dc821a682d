package io.quorate.fabric.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

class RespProperties {
  private static final String SIGNIFICANT = "\r\n*$+-:0129x\u00ff";

  /** Returns a message, and adds its items. */
  private static String message(SplittableRandom random, int depth, List<String> items) {
    return switch (random.nextInt(depth == 0 ? 3 : 5)) {
      case 0 -> {
        items.add(List.of("+OK", "-ERR no", ":-17", "+").get(random.nextInt(4)));
        yield items.getLast() + "\r\n";
      }
      case 1 -> {
        items.add(Resp.NIL);
        yield random.nextBoolean() ? "$-1\r\n" : "*-1\r\n";
      }
      case 2 -> {
        items.add("$" + noise(random, random.nextInt(12)));
        yield Resp.string(items.getLast().substring(1));
      }
      default -> {
        int elements = random.nextInt(4);
        items.add("*" + elements);
        StringBuilder text = new StringBuilder(items.getLast() + "\r\n");
        for (int i = 0; i < elements; i++) {
          text.append(message(random, depth - 1, items));
        }
        yield text.toString();
      }
    };
  }

  private static String noise(SplittableRandom random, int length) {
    StringBuilder text = new StringBuilder();
    random.ints(length, 0, SIGNIFICANT.length()).forEach(i -> text.append(SIGNIFICANT.charAt(i)));
    return text.toString();
  }

  @Property(tries = 300, seed = "1")
  void aMessageEndsAtItsLastByteWhateverFollows(@ForAll long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    List<String> items = new ArrayList<>();
    String message = message(random, 3, items);
    for (int length = 0; length < message.length(); length++) {
      assertThat(Resp.end(message.substring(0, length))).isEqualTo(Resp.INCOMPLETE);
    }
    assertThat(Resp.end(message + noise(random, 5))).isEqualTo(message.length());
    assertThat(Resp.items(message)).isEqualTo(items);
  }

  @Property(tries = 2_000, seed = "1")
  void damageGivesAVerdictThatMoreBytesDoNotChange(@ForAll long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    StringBuilder text =
        new StringBuilder(
            random.nextBoolean()
                ? message(random, 3, new ArrayList<>())
                : Resp.command("SET", "k", noise(random, 4)));
    int at = random.nextInt(text.length());
    text.replace(at, at + random.nextInt(3), noise(random, random.nextInt(12)));
    String damaged = text.toString();
    int end = Resp.end(damaged);
    assertThat(end).isBetween(Resp.MALFORMED, damaged.length());
    if (end != Resp.INCOMPLETE) {
      assertThat(Resp.end(damaged + noise(random, 9))).isEqualTo(end);
    }
    assertThat(Resp.items(damaged).isEmpty()).isEqualTo(end != damaged.length());
    byte[] reply = new RedisService().answer(damaged.getBytes(StandardCharsets.ISO_8859_1));
    assertThat(Resp.items(new String(reply, StandardCharsets.ISO_8859_1))).hasSize(1);
  }

  @Example
  void nothingMakesAReaderKeepBytesWithoutLimit() {
    assertThat(List.of("$999999999\r\n", "$99999999999\r\n", "$-2\r\n", "+" + "x".repeat(5_000)))
        .allMatch(each -> Resp.end(each) == Resp.MALFORMED);
    assertThat(Resp.end("*1\r\n".repeat(100_000))).isEqualTo(Resp.INCOMPLETE);
  }
}
