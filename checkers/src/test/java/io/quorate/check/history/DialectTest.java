package io.quorate.check.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.StringReader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Events in JSON as programs write them that keep to their own language's ways. */
class DialectTest {

  private static final String CLEAN =
      """
      {"process":3,"type":"invoke","f":"write","value":7,"time":1736071234000000001}
      {"process":3,"type":"ok","f":"write","value":7,"time":1736071235500000000}
      """;

  private static String meaning(String text) {
    StringBuilder out = new StringBuilder();
    HistoryWriter.writeEdn(
        HistoryReader.read("x.jsonl", new StringReader(text), Keying.DETECT), out);
    return out.toString();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "\"process\":3 | \"process\":\"3\"",
        "\"process\" | \"Process\"",
        "\"invoke\" | \"INVOKE\"",
        "\"ok\" | \" Ok\"",
        "1736071234000000001 | \"2025-01-05T10:00:34.000000001Z\"",
        "1736071235500000000 | \"2025-01-05 10:00:35.500\"",
        "1736071235500000000 | \"2025-01-05 10:00:35,5\"",
        "1736071235500000000 | \"2025-01-05T12:00:35.5+0200\"",
      })
  void aFieldInOtherWords(String clean, String written) {
    assertThat(CLEAN).contains(clean);
    assertThat(meaning(CLEAN.replace(clean, written))).isEqualTo(meaning(CLEAN));
  }

  @Test
  void valuesThatAreNoNumber() {
    assertThat(meaning(CLEAN.replace("\"value\":7", "\"value\":NaN"))).contains(":value ##NaN");
  }
}
