package io.quorate.base.json;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

final class JsonTextTest {

  @Test
  void eachLimitIsNamedWithoutTheParsersOwnTerms() {
    assertThatThrownBy(() -> JsonText.parse("[".repeat(33) + "]".repeat(33)))
        .hasMessage("the JSON is nested deeper than 32 levels");
    assertThatThrownBy(() -> JsonText.parse("[" + "1".repeat(65) + "]"))
        .hasMessage("a number has more than 64 digits");
    assertThatThrownBy(() -> JsonText.parse("{\"" + "a".repeat(50_001) + "\":1}"))
        .hasMessage("a field's name has more than 50000 characters");
  }
}
