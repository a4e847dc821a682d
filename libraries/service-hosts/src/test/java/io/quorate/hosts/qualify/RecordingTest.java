package io.quorate.hosts.qualify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.base.file.BadFile;
import io.quorate.fixture.Rounds;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class RecordingTest {

  private static final String FORMAT_1 =
      """
      quorate recording 1 tcp
      0 1 0 open
      1500 1 0 send "a \\"\\\\\\x00\\xff\\r\\n"
      2100 1 7 end
      2100 1 9 reset
      """;

  @Test
  void aFileIsReadAsEditorsSaveIt() {
    Recording read = Recording.parse("file", "\uFEFF" + FORMAT_1.strip().replace("\n", "\r\n"));

    assertThat(read.text()).isEqualTo(FORMAT_1);
    assertThat(read.events().get(1).bytes())
        .containsExactly('a', ' ', '"', '\\', 0, -1, '\r', '\n');
  }

  @Test
  void anEventThatCannotHappenIsNamed() {
    assertThatThrownBy(() -> Recording.parse("file", FORMAT_1 + "2200 2 0 end"))
        .hasMessageContainingAll("file:6", "was not opened");
    assertThatThrownBy(() -> Recording.parse("file", FORMAT_1.replace("1 tcp", "2 tcp")))
        .hasMessageContaining("not a recording of format 1");
  }

  @Test
  void aDamagedFileIsRefusedOrCanBeWrittenAgain() {
    Random random = new Random(1);
    for (int round = 0; round < Rounds.of(10_000); round++) {
      int at = random.nextInt(FORMAT_1.length());
      char stray =
          random.nextBoolean()
              ? (char) random.nextInt(300)
              : FORMAT_1.charAt(random.nextInt(FORMAT_1.length()));
      String damaged =
          new StringBuilder(FORMAT_1)
              .replace(
                  at,
                  at + random.nextInt(4),
                  String.valueOf(stray).repeat(round % 3 == 0 ? 20 : round % 2))
              .toString();
      String text;
      try {
        text = Recording.parse("file", damaged).text();
      } catch (BadFile refused) {
        assertThat(refused.line()).as(damaged).isPositive();
        continue;
      }
      assertThat(Recording.parse("file", text).text()).as(damaged).isEqualTo(text);
    }
  }
}
