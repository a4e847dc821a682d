package io.quorate.check.parse;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import org.junit.jupiter.api.Test;

final class PunctuationReaderTest {
  @Test
  void theResultDoesNotDependOnTheBufferSize() throws IOException {
    String text = "a \"stray\nplain\n\"kept\\\"\u00A0\" b\u00A0c\nplain\n `\u201Cd\u201D`\n";
    String expected = "a \"stray\nplain\n\"kept\\\"\u00A0\" b c\nplain\n  \"d\"`\n";

    for (int size = 1; size <= text.length(); size++) {
      StringBuilder result = new StringBuilder();
      char[] buffer = new char[size + 1];
      Reader reader = new PunctuationReader(new StringReader(text));
      for (int got = 0; got >= 0; got = reader.read(buffer, 1, size)) {
        result.append(buffer, 1, got);
      }
      assertThat(result.toString()).as("buffer of %d", size).isEqualTo(expected);
    }
  }
}
