package io.quorate.check.history;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.check.parse.RegisterHistory;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The fast reader of registers gives what the general reader gives, or leaves the file to it. */
final class RegisterFilesTest {
  private static final List<String> ODDITIES =
      List.of(
          "",
          " ",
          "0",
          "7",
          "-",
          ".",
          "N",
          "nil",
          "[",
          "]",
          "}",
          "\"",
          "\n",
          "\r",
          ";",
          "é",
          "`",
          "#_",
          "99999999999999999999",
          ":ok",
          ":fail",
          " :time 3",
          " :key 1",
          " :error :x",
          ",",
          ":",
          "null",
          "\"key\":1,",
          "\"time\":3,",
          "\"error\":\"x\",");

  private static String history(SplittableRandom random, int events) {
    boolean isKeyed = random.nextBoolean();
    String tag = random.nextInt(4) == 0 ? "#jepsen.history.Op" : "";
    String end = random.nextInt(4) == 0 ? "\r\n" : "\n";
    int indexStep = random.nextInt(3);
    String[] pending = new String[3];
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < events; i++) {
      int process = random.nextInt(pending.length);
      String fields;
      if (random.nextInt(30) == 0) {
        fields =
            ":process :nemesis, :type :info, :f :start, :value [:isolated \"n%d\"]"
                .formatted(process);
      } else if (pending[process] == null) {
        pending[process] = call(random, isKeyed);
        fields = ":type :invoke, %s, :process %d".formatted(pending[process], 300 * process);
      } else {
        fields = ":process %d, %s".formatted(300 * process, completion(random, pending[process]));
        pending[process] = null;
      }
      String index = indexStep == 0 ? "" : ", :index " + indexStep * i;
      text.append("%s{%s, :time %d%s}%s".formatted(tag, fields, 10L * i, index, end));
    }
    return random.nextBoolean() ? text.toString() : text.toString().strip();
  }

  /** The same events in EDN or JSON, with their keys in the values or in fields. */
  private static String respelled(SplittableRandom random, String edn) {
    String text = edn;
    if (random.nextBoolean() && edn.matches("(?s).*:read, :value \\[.*")) {
      text = text.replaceAll(":value \\[(\\d) (nil|\\d|\\[\\d \\d])]", ":key $1, :value $2");
    }
    if (random.nextBoolean()) {
      return text;
    }
    text =
        text.replaceAll("(?m)^.*nemesis.*\\R?|#jepsen.history.Op", "")
            .replaceAll("\\[:refused .*?]", ":refused")
            .replaceAll("(?<=\\{|, ):(\\w+) ", "\"$1\": ")
            .replaceAll(" :(\\w+)", " \"$1\"")
            .replaceAll("(?<=\\d) ", ", ")
            .replace("nil", "null");
    return random.nextBoolean() ? text : text.replace(" ", "");
  }

  private static String anyHistory(SplittableRandom random, int events) {
    return respelled(random, history(random, events));
  }

  private static String call(SplittableRandom random, boolean isKeyed) {
    int f = random.nextInt(3);
    String value =
        List.of("nil", "%d", "[%d %d]").get(f).formatted(random.nextInt(3), random.nextInt(3));
    return ":f :%s, :value %s"
        .formatted(
            List.of("read", "write", "cas").get(f),
            isKeyed ? "[%d %s]".formatted(random.nextInt(3), value) : value);
  }

  private static String completion(SplittableRandom random, String call) {
    return switch (random.nextInt(12)) {
      case 0 -> ":type :fail, " + call;
      case 1 -> ":type :info, " + call + ", :error :timeout";
      case 2 -> ":type :fail, " + call + ", :error [:refused \"n" + random.nextInt(3) + "\"]";
      case 3 -> ":type :ok, " + call;
      default -> ":type :ok, " + call.replace("nil", Integer.toString(random.nextInt(3)));
    };
  }

  private static @Nullable History fast(String text) throws IOException {
    byte[] bytes = text.getBytes(UTF_8);
    return RegisterHistory.read(new ByteArrayInputStream(bytes), bytes.length);
  }

  private static List<Object> contents(History history) {
    List<Object> all =
        new ArrayList<>(
            List.of(
                history.events(), history.calls(), history.annotations(), history.isNumbered()));
    IntStream.range(0, history.size()).mapToObj(history::operation).forEach(all::add);
    history.calls().stream().limit(20).map(history::lineOf).forEach(all::add);
    return all;
  }

  private static History general(String text) {
    return HistoryReader.read("h", new ByteArrayInputStream(text.getBytes(UTF_8)), Keying.DETECT);
  }

  @Test
  void whatJepsenWritesIsReadAlike() throws IOException {
    for (int seed = 0; seed < 80; seed++) {
      String text = anyHistory(new SplittableRandom(seed), seed < 3 ? 3_000 : 60);

      assertThat(fast(text))
          .as(text)
          .extracting(RegisterFilesTest::contents)
          .isEqualTo(contents(general(text)));
    }
  }

  @Tag("long")
  @Test
  void aDamagedFileIsReadAlikeOrLeft() throws IOException {
    int taken = 0;
    int tries = Integer.getInteger("tries", 2_000);
    for (int seed = 0; seed < tries; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      StringBuilder text = new StringBuilder(anyHistory(random, 12));
      int at = random.nextInt(text.length());
      text.replace(at, at + random.nextInt(3), ODDITIES.get(random.nextInt(ODDITIES.size())));

      History read = fast(text.toString());
      if (read != null) {
        taken++;
        assertThat(contents(read)).as("%s", text).isEqualTo(contents(general(text.toString())));
      }
    }
    assertThat(taken).isBetween(tries / 100, tries / 2);
  }

  @Test
  void aLargeFileWithAMistakeGetsTheGeneralMessage(@TempDir Path temp) throws IOException {
    String write = "{:process 0, :type :%s, :f :write, :value 1}\n";
    String text = (write.formatted("invoke") + write.formatted("ok")).repeat(12_000);
    Path file = Files.writeString(temp.resolve("h.edn"), text);
    assertThat(HistoryReader.read(file).size()).isEqualTo(12_000);

    Files.writeString(file, text + write.formatted("ok"));
    assertThatThrownBy(() -> HistoryReader.read(file))
        .hasMessageContaining("h.edn:24001: process 0 completes write (ok) but has none pending");
  }
}
