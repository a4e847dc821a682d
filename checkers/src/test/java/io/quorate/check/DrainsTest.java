package io.quorate.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.check.history.Event;
import io.quorate.check.history.History;
import io.quorate.check.history.HistoryReader;
import io.quorate.check.history.Keying;
import io.quorate.check.model.ModelMismatch;
import io.quorate.check.model.Models;
import io.quorate.check.verdict.Budget;
import io.quorate.check.verdict.Verdict;
import java.io.StringReader;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A drain takes one value after another until there is none; others may drain beside it. */
class DrainsTest {
  private static final String FILLED =
      """
      [4 :invoke :enqueue 7]
      [4 :ok :enqueue 7]
      [4 :invoke :enqueue 8]
      [4 :ok :enqueue 8]
      [4 :invoke :enqueue 9]
      [4 :ok :enqueue 9]
      """;

  private static boolean isValid(String model, String events) {
    History history = HistoryReader.read("h", new StringReader(FILLED + events), Keying.DETECT);
    Verdict verdict = Checker.check(history, Models.named(model), Budget.of(Duration.ofMinutes(1)));
    assertThat(verdict).isNotInstanceOf(Verdict.Unknown.class);
    return verdict instanceof Verdict.Valid;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ok [7 8 9]  | true  | true
          ok [8 7 9]  | false | true
          ok [7 8]    | false | false
          ok []       | false | false
          ok [7 8 9 6] | false | false
          fail nil    | true  | true
          info nil    | true  | true
          """)
  void aloneItTakesAllInTheirOrder(String end, boolean queue, boolean bag) {
    String events = "[5 :invoke :drain nil]\n[5 :" + end.replaceFirst(" ", " :drain ") + "]";
    assertThat(isValid("fifo-queue", events)).isEqualTo(queue);
    assertThat(isValid("unordered-queue", events)).isEqualTo(bag);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          [7 9] | [8]   | true  | true
          [9 7] | [8]   | false | true
          [7]   | [8]   | false | false
          []    | [7 8 9] | true | true
          [7 8] | [8 9] | false | false
          """)
  void besideAnotherItSharesWhatThereIs(String one, String other, boolean queue, boolean bag) {
    String events =
        String.format(
            "[5 :invoke :drain nil] [6 :invoke :drain nil] [5 :ok :drain %s] [6 :ok :drain %s]",
            one, other);
    assertThat(isValid("fifo-queue", events)).isEqualTo(queue);
    assertThat(isValid("unordered-queue", events)).isEqualTo(bag);
  }

  @ParameterizedTest
  @CsvSource({
    "unordered-queue, 8, true",
    "unordered-queue, 9, false",
    "fifo-queue, nil, true",
    "fifo-queue, 8, false"
  })
  void whatACrashedOneTookIsGone(String model, String next, boolean valid) {
    String events =
        """
        [5 :invoke :drain nil]
        [4 :invoke :dequeue nil]
        [4 :ok :dequeue 7]
        [5 :info :drain nil]
        [4 :invoke :dequeue nil]
        [4 :ok :dequeue 9]
        [4 :invoke :dequeue nil]
        [4 :ok :dequeue NEXT]
        """;
    assertThat(isValid(model, events.replace("NEXT", next))).isEqualTo(valid);
  }

  @Test
  void oneThatDoesNotSayWhatItTookIsRefused() {
    String events = "[5 :invoke :drain nil] [5 :ok :drain 3]";
    assertThatThrownBy(() -> isValid("fifo-queue", events))
        .isInstanceOf(ModelMismatch.class)
        .hasMessageContaining("drain");
  }

  @Test
  void itsStepsCarryTheNumberOfItsEvents() {
    History history =
        HistoryReader.read(
            "h",
            new StringReader(FILLED + "[5 :invoke :drain nil]\n[5 :ok :drain [7 8 9]]"),
            Keying.DETECT);
    assertThat(history.size()).isEqualTo(7);
    assertThat(history.events()).last().extracting(Event::index).isEqualTo(7L);
  }
}
