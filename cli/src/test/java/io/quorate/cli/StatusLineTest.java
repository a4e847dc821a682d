package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class StatusLineTest {

  private final ByteArrayOutputStream written = new ByteArrayOutputStream();
  private long nowNs;

  private StatusLine line(boolean terminal, int columns) {
    Console console =
        new Console(
            new StandardOutput(new ByteArrayOutputStream(), StandardCharsets.UTF_8),
            new PrintStream(written, true, StandardCharsets.UTF_8),
            terminal,
            columns,
            null,
            "quorate");
    return new StatusLine(console, () -> nowNs);
  }

  /** Shows whatever is due, ten times a second; the tenths of a second at which it was. */
  private List<Long> shown(StatusLine line, long seconds) {
    List<Long> tenths = new ArrayList<>();
    for (long tenth = 0; tenth <= 10 * seconds; tenth++) {
      nowNs = tenth * TimeUnit.MILLISECONDS.toNanos(100);
      if (line.isDue()) {
        line.show("at " + tenth);
        tenths.add(tenth);
      }
    }
    return tenths;
  }

  private String text() {
    return written.toString(StandardCharsets.UTF_8);
  }

  @Test
  void aLogGetsALineAfterTenSecondsAndThenEverMoreSeldom() {
    try (StatusLine line = line(false, 80)) {
      assertThat(shown(line, 200)).containsExactly(100L, 300L, 700L, 1500L);
    }
    assertThat(text().lines()).containsExactly("at 100", "at 300", "at 700", "at 1500");
  }

  @Test
  void whatIsOverSoonLeavesNothingInALog() {
    try (StatusLine line = line(false, 80)) {
      assertThat(shown(line, 9)).isEmpty();
    }
    assertThat(text()).isEmpty();
  }

  @Test
  void aTerminalHasOneLineThatFitsItAndGoes() {
    try (StatusLine line = line(true, 4)) {
      assertThat(shown(line, 1)).hasSize(11);
    }
    String clear = "\r\u001b[K";
    assertThat(text()).startsWith(clear + "at " + clear + "at ").endsWith(clear + "at " + clear);
    assertThat(text()).doesNotContain("\n");
  }

  @Test
  void namesCannotCommandTheTerminal() {
    try (StatusLine line = line(true, 80)) {
      line.show("a\u001b[2Jb\u202ec.edn");
    }
    assertThat(text().replace("\r\u001b[K", ""))
        .doesNotContain("\u001b", "\u202e")
        .contains("[2Jb");
  }
}
