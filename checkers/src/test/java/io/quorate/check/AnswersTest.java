package io.quorate.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.quorate.check.history.Answers;
import io.quorate.check.history.Call;
import io.quorate.check.history.FieldNames;
import io.quorate.check.history.History;
import io.quorate.check.history.HistoryReader;
import io.quorate.check.history.Keying;
import io.quorate.check.history.MalformedHistory;
import io.quorate.check.model.Models;
import io.quorate.check.verdict.Budget;
import java.io.StringReader;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a user says of a system's answers is how they are read. */
class AnswersTest {
  private static History read(String events, String... said) {
    return HistoryReader.read(
        "h", new StringReader(events), Keying.DETECT, Answers.of(List.of(said)), FieldNames.NONE);
  }

  private static String operation(String call) {
    String[] parts = call.split(" → ", 2);
    return String.format("[0 :invoke :%s]%n[0 :ok :%s]%n", parts[0], withAnswer(parts));
  }

  private static String withAnswer(String[] parts) {
    return parts[0].replaceFirst(" .*", " ") + parts[1];
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          cas [1 2] → 1            | cas=ok:1,no:0          | cas [1 2] → nil
          cas [1 2] → 0            | cas=ok:1,no:0          | cas [1 2] → false
          cas [1 2] → 0            | cas=no:0               | cas [1 2] → false
          cas [1 2] → 5            | cas=no:0               | cas [1 2] → nil
          cas [1 2] → 5            | cas=ok:0               | cas [1 2] → false
          cas [1 2] → 1            | cas=old                | cas [1 2] → nil
          cas [1 2] → 3            | cas=old                | read → 3
          cas [1 2] → 2            | cas=new                | cas [1 2] → nil
          acquire nil → "got"      | acquire=ok:got,no:held | acquire → nil
          acquire nil → "held"     | acquire=ok:got,no:held | acquire → false
          write 5 → 3              | write=ok               | write 5 → nil
          write 5 → 3              | write=old              | write 5 → #old 3
          write 5 → "lost, retry"  | write=fail:lost, retry | write 5 → fail
          write 5 → "queued"       | write=info:queued      | write 5 → ? (crashed)
          write 5 → "OK"           | write=no:3             | write 5 → "OK"
          increment nil → 7        | increment=new          | add 1 → #new 7
          increment nil → 7        | add=old                | add 1 → #old 7
          delete ["x" nil] → 0     | delete=yes:1,no:0      | delete "x" → #existed false
          pop nil → "exhausted"    | pop=no:exhausted       | pop → nil
          pop nil → "busy"         | pop=fail:busy          | pop → fail
          """)
  void readWhatTheyAreSaidToMean(String call, String said, String meant) {
    assertThat(read(operation(call), said).calls())
        .extracting(Call::toString)
        .containsExactly(meant);
  }

  @Test
  void whatIsInDoubtIsNamedWithTheLineAndTheRemedy() {
    String events =
        operation("increment nil → 1")
            + operation("increment nil → 2")
            + operation("increment nil → 2")
            + operation("read nil → 3");
    Answer answer =
        Checker.judge(
            read(events), Models.named("counter"), Engine.AUTO, Budget.of(Duration.ofMinutes(1)));
    assertThat(answer.remark())
        .isEqualTo(
            "the verdict depends on what the answer on line 4 means, add 1 → 2; pass --answers"
                + " add=new or --answers add=old or --answers add=ok");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          increment     | 'increment' names no function
          =new          | '=new' names no function
          cas=          | '' is not a meaning
          cas=newest    | 'newest' is not a meaning; use ok, yes, no, fail, info, old or new
          """)
  void whatSaysNothingIsRefused(String said, String reason) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Answers.of(List.of(said)))
        .withMessageContaining(reason);
  }

  @Test
  void aFunctionIsNamedOnceAndIsOneOfTheHistory() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Answers.of(List.of("cas=ok", "cas=no:0")))
        .withMessageContaining("cas is given twice");
    assertThatExceptionOfType(MalformedHistory.class)
        .isThrownBy(() -> read(operation("write 5 → \"a\""), "wriet=ok"))
        .withMessage("h: has no wriet, which --answers names; it has write");
  }
}
