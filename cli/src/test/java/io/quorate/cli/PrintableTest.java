package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.text.Printable;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/** What a file holds is shown by a terminal, and never obeyed. */
class PrintableTest {

  @Test
  void whateverIsPrintedGoesThroughIt() {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    Console console = Console.of(out, err, null);

    console.out().print("a\u001b[31mred\u009b0m \u202eback\t\u00e9\ud83d\ude00\r\n");
    console.complain("x\u001b]0;title\u0007 \u2066y");

    assertThat(out.toString(StandardCharsets.UTF_8))
        .isEqualTo("a\\u001b[31mred\\u009b0m \\u202eback\t\u00e9\ud83d\ude00\r\n");
    assertThat(err.toString(StandardCharsets.UTF_8).strip())
        .isEqualTo("quorate: x ]0;title  \\u2066y");
  }

  @Test
  void whatACharsetLacksIsNoQuestionMark() {
    assertThat(Printable.of("{\"a\":\"\u00e9\ud83d\ude00\u2192\"}", StandardCharsets.US_ASCII))
        .isEqualTo("{\"a\":\"\\u00e9\\ud83d\\ude00\\u2192\"}");
    assertThat(Printable.ofWords("read \u2192 \u00e9\u2026", StandardCharsets.ISO_8859_1))
        .isEqualTo("read -> \u00e9...");
    assertThat(Printable.ofWords("read \u2192 1", StandardCharsets.UTF_8))
        .isEqualTo("read \u2192 1");
  }
}
