package io.quorate.fabric.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.base.file.BadFile;
import io.quorate.base.file.TextFile;
import io.quorate.base.random.SeededRandom;
import java.nio.charset.StandardCharsets;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RequestScriptTest {
  private static RequestScript script(String text, boolean isTcp) {
    return new RequestScript(TextFile.of("file", text.getBytes(StandardCharsets.UTF_8)), isTcp);
  }

  private static List<String> sent(RequestScript script) {
    return script.sessions().stream()
        .map(lines ->
            lines.stream()
                .map(each -> new String(each.bytes(true), StandardCharsets.UTF_8))
                .collect(Collectors.joining()))
        .toList();
  }

  @Test
  void aFileFromWindowsSendsTheSameBytes() {
    assertThat(
            sent(
                script("\ufeff# note\r\na\r\nb\\r\r\n \r\n\r\n\\x23c\\c\r\nd\\\\n\\{close}", true)))
        .containsExactly("a\nb\r\n", "#cd\\n\n");
  }

  @Test
  void aRecordedClientWaitsWhereTheRealOneDid() {
    String text =
        """
        quorate recording 1 tcp
        0 1 0 open
        1 1 0 send "a"
        2 2 0 open
        3 2 0 send "x\\n"
        4 1 0 send "b"
        5 1 3 send "c"
        """;

    assertThat(script(text, true).sessions()).hasToString("[[a\\c\\{nowait}, b\\c, c\\c], [x\\n]]");
    assertThatThrownBy(() -> script(text, false)).hasMessageContaining("add --tcp");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "a\\",
        "a\\q",
        "\\x4",
        "a\\{",
        "a\\{close}b",
        "a\\{slow}",
        "a\\{slow 1h}",
        "\0",
        "GET / HTTP/1.1"
      })
  void aMistakeIsNamedWithItsLine(String line) {
    assertThatThrownBy(() -> script("fine\n" + line, true))
        .isInstanceOf(BadFile.class)
        .hasMessageStartingWith("file:2: ");
  }

  @Test
  void anyBytesSurviveTheirText() {
    SeededRandom random = new SeededRandom(1);
    Set<Mark.Kind> drawn = EnumSet.of(Mark.Kind.CLOSE);
    for (int round = 0; round < 2_000; round++) {
      byte[] bytes = new byte[random.nextInt(8)];
      random.nextBytes(bytes);
      boolean isTcp = random.nextBoolean();
      ScriptLine line = ScriptLine.of(bytes, isTcp).disturbed(random, bytes.length, _ -> true);
      line.marks().forEach(each -> drawn.add(each.kind()));

      assertThat(ScriptLine.parse(line.toString())).isEqualTo(line);
      assertThat(line.bytes(isTcp)).as("%s", line).isEqualTo(bytes);
    }
    assertThat(drawn).containsExactly(Mark.Kind.values());
  }

  @Test
  void anyTextIsReadOrRefused() {
    List<String> parts =
        List.of(
            "\\",
            "\\{",
            "}",
            "x",
            "4",
            "n",
            "c",
            " ",
            "\n",
            "#",
            "split 1 ",
            "slow ",
            "ms",
            "close",
            "99999999999",
            "\u00e9");
    SeededRandom random = new SeededRandom(1);
    for (int round = 0; round < 5_000; round++) {
      String text =
          Stream.generate(() -> parts.get(random.nextInt(parts.size())))
              .limit(random.nextInt(8))
              .collect(Collectors.joining());

      assertThat(ScriptLine.parse(ScriptLine.ofLiteral(text).toString()).literal()).isEqualTo(text);
      try {
        assertThat(sent(script(text, random.nextBoolean()))).as(text).isNotEmpty();
      } catch (BadFile refused) {
        assertThat(refused).as(text).hasMessageStartingWith("file:");
      }
    }
  }
}
