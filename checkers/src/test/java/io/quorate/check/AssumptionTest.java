package io.quorate.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.check.history.Edn;
import io.quorate.check.history.History;
import io.quorate.check.history.HistoryReader;
import io.quorate.check.history.Keying;
import io.quorate.check.model.Reading;
import io.quorate.check.verdict.Budget;
import java.io.StringReader;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a history that seems wrong would have to be read by. */
class AssumptionTest {
  private static @Nullable Assumption of(String model, String events, boolean sure) {
    History history = HistoryReader.read("h", new StringReader(events), Keying.DETECT);
    return Assumption.find(
        history, model, null, sure, Reading.DEFAULT, sure, Budget.of(Duration.ofMinutes(1)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          register     | [0 :invoke :read nil] [0 :ok :read 5]                        | 5    | false
          register     | [0 :invoke :read nil] [0 :ok :read 5] [0 :invoke :write 5] [0 :ok :write 5] | 5 | false
          cas-register | [0 :invoke :cas [4 6]] [0 :ok :cas [4 6]]                    | 4    | false
          kv           | [0 :invoke :append "a"] [0 :ok :append "a"] [0 :invoke :get nil] [0 :ok :get "a"] [1 :invoke :get nil] [1 :ok :get ""] | none | false
          kv           | [0 :invoke :get nil] [0 :ok :get ""] [0 :invoke :append "a"] [0 :ok :append "a"] | "" | false
          counter      | [0 :invoke :read nil] [0 :ok :read 3]                        | 3    | false
          register     | [0 :invoke :write 1] [0 :ok :write 1] [0 :invoke :read nil] [0 :ok :read nil] | nil | true
          register     | [0 :invoke :read nil] [0 :ok :read 0] [0 :invoke :read nil] [0 :ok :read nil] | 0 | true
          register     | [0 :invoke :read nil] [0 :ok :read 5] [0 :invoke :read nil] [0 :ok :read 6] | none | false
          multi-register | [0 :invoke :txn [[:read :x nil]]] [0 :ok :txn [[:read :x 4]]]   | 4    | false
          multi-register | [0 :invoke :read {:x nil}] [0 :ok :read {:x 4 :y 5}] | {:x 4 :y 5} | false
          multi-register | [0 :invoke :write {:x 1}] [0 :ok :write {:x 1}] [0 :invoke :read {:x nil}] [0 :ok :read {:x nil}] | nil | true
          """)
  void isTheLeastThatExplainsIt(String model, String events, String initial, boolean nil) {
    Assumption found = of(model, events, false);
    if (initial.equals("none")) {
      assertThat(found).isNull();
    } else {
      assertThat(found).isEqualTo(new Assumption(Edn.parse(initial), nil));
    }
  }

  @Test
  void whatIsSureIsNotSupposedOtherwise() {
    assertThat(of("register", "[0 :invoke :read nil] [0 :ok :read 5]", true)).isNull();
  }
}
