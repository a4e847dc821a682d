package io.quorate.base.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class PrintableLinesTest {

  @Test
  void aLineShowsWhatIsInvisible() {
    assertThat(Printable.line("a\n\u001b[0m\u200b \u00e9\ud83d\ude00\udb40\udc01\ud800"))
        .isEqualTo("a\\u000a\\u001b[0m\\u200b \u00e9\ud83d\ude00\\udb40\\udc01\\ud800");
  }

  @Test
  void longTextIsCutBetweenCharacters() {
    assertThat(Printable.line("x".repeat(5_000))).hasSize(1_001).endsWith("x…");
    assertThat(Printable.quoted("x".repeat(59) + "\ud83d\ude00")).endsWith("x…\"");
  }
}
