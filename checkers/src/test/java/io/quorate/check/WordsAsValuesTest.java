package io.quorate.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.check.GeneratedHistories.Shape;
import io.quorate.check.history.Answers;
import io.quorate.check.history.Event;
import io.quorate.check.history.EventType;
import io.quorate.check.history.FieldNames;
import io.quorate.check.history.History;
import io.quorate.check.history.HistoryReader;
import io.quorate.check.history.HistoryRecorder;
import io.quorate.check.history.HistoryWriter;
import io.quorate.check.history.Keying;
import io.quorate.check.model.Model;
import io.quorate.check.model.Models;
import io.quorate.check.model.Reading;
import io.quorate.check.report.FailingStretch;
import io.quorate.check.verdict.Budget;
import io.quorate.check.verdict.Verdict;
import java.io.StringReader;
import java.io.StringWriter;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A word such as "timeout" that nobody wrote may be a value that should not be there. */
class WordsAsValuesTest {
  private static final Budget AMPLE = Budget.of(Duration.ofMinutes(1));

  private static final Shape SHAPE = new Shape(3, 8, 3, 0.5, 0.1, 1);

  private static History read(String events, String... said) {
    return HistoryReader.read(
        "h", new StringReader(events), Keying.DETECT, Answers.of(List.of(said)), FieldNames.NONE);
  }

  /** Operations one after another, as {@code write "a" → nil; read nil → "a"}. */
  private static String events(String operations) {
    StringBuilder events = new StringBuilder();
    for (String operation : operations.split("; *", -1)) {
      String[] words = operation.split(" ", 2);
      String[] values = words[1].split(" → ", 2);
      events.append(String.format("[0 :invoke :%s %s]%n", words[0], values[0]));
      events.append(String.format("[0 :ok :%s %s]%n", words[0], values[1]));
    }
    return events.toString();
  }

  private static Answer judge(History history) {
    String model = Recognition.of(history).getFirst();
    return Checker.judge(history, Models.named(model), Engine.AUTO, AMPLE);
  }

  private static String verdict(History history) {
    return judge(history).verdict().getClass().getSimpleName();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          write "a" → nil; read nil → "timeout"; read nil → "a"                  | Unknown
          write "a" → nil; read nil → "error"; read nil → "a"                    | Unknown
          write "a" → nil; write "b" → nil; read nil → "timeout"; read nil → "a" | Invalid
          write "timeout" → nil; read nil → "timeout"                            | Valid
          write "timeout" → nil; write "a" → nil; read nil → "timeout"           | Invalid
          read nil → "none"; write "a" → nil; read nil → "a"                     | Unknown
          read nil → "nil"; cas [nil "a"] → true; read nil → "a"                 | Unknown
          write "a" → nil; read nil → "none"                                     | Invalid
          write :a → nil; read nil → :timeout                                    | Unknown
          put ["x" "a"] → nil; get ["y" nil] → ["y" "not found"]                 | Unknown
          append ["x" "a"] → nil; get ["x" nil] → ["x" "unknown"]                | Unknown
          push "a" → nil; pop nil → "a"; pop nil → "empty"                       | Unknown
          push "a" → nil; pop nil → "timeout"; pop nil → nil                     | Unknown
          push "a" → nil; pop nil → "none"                                       | Invalid
          write 1 → nil; read nil → "error"                                      | Unknown
          """)
  void noVerdictHingesOnWhetherTheyAre(String operations, String verdict) {
    assertThat(verdict(read(events(operations)))).isEqualTo(verdict);
  }

  /** Values are of another kind, or a program documents the message. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "write 1 → nil; read nil → \"timeout\"",
        "read nil → \"None\"; write 1 → nil",
        "write \"a\" → nil; read nil → :timeout",
        "add \"a\" → nil; read nil → \"timeout\"; read nil → [\"a\"]",
        "push 5 → nil; pop nil → 5; pop nil → \"empty\"",
        "push \"a\" → nil; pop nil → \"a\"; pop nil → \"\"",
        "get [\"x\" nil] → [\"x\" \"ErrNoKey\"]; put [\"x\" \"a\"] → nil",
        "write \"a\" → nil; read nil → \"etcdserver: request timed out\"",
        "write \"a\" → nil; read nil → \"context deadline exceeded\"",
      })
  void someWordsCanBeNone(String operations) {
    assertThat(verdict(read(events(operations)))).isEqualTo("Valid");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        ":type :info, :value \"timeout\"",
        ":type :fail, :value \"timeout\"",
        ":type :info, :error :timeout",
        ":type :fail, :value nil, :error \"none\"",
      })
  void theTypeOfAnEventSaysWhatCameOfIt(String completion) {
    String events =
        """
        {:process 0, :type :invoke, :f :write, :value "a"}
        {:process 0, :type :ok, :f :write, :value "a"}
        {:process 0, :type :invoke, :f :read, :value nil}
        {:process 0, :f :read, COMPLETION}
        """;
    assertThat(verdict(read(events.replace("COMPLETION", completion)))).isEqualTo("Valid");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          write "a" → nil; read nil → "timeout"; read nil → "a" | 4 | read → "timeout"   | read=info:timeout  | read=ok:timeout
          read nil → "None"; write "a" → nil; read nil → "a"    | 2 | read → "None"      | read=no:None       | read=ok:None
          push "a" → nil; pop nil → "a"; pop nil → "not found"  | 6 | pop → "not found"  | 'pop=no:not found' | 'pop=ok:not found'
          """)
  void theWordIsNamedWithTheRemedy(
      String operations, int line, String call, String noValue, String value) {
    String events = events(operations);
    assertThat(judge(read(events)).remark())
        .isEqualTo(
            "the verdict depends on what the answer on line %d means, %s; pass --answers %s or"
                + " --answers %s",
            line, call, noValue, value);
    assertThat(verdict(read(events, noValue.replace("'", "")))).isEqualTo("Valid");
    assertThat(verdict(read(events, value.replace("'", "")))).isEqualTo("Invalid");
  }

  @Test
  void aViolationIsExplainedAsIfTheyWereNone() {
    History history = read(events("write \"a\" → nil; read nil → \"none\""));
    Model<?> register = Models.named("register");
    Verdict verdict = Checker.check(history, register, AMPLE);
    assertThat(verdict).isInstanceOf(Verdict.Invalid.class);
    FailingStretch stretch =
        Objects.requireNonNull(
            FailingStretch.of(history, register, (Verdict.Invalid) verdict, AMPLE));
    assertThat(stretch.explanation()).contains("events 0 to 3", "read → nil");
    assertThat(Assumption.find(history, "register", null, false, Reading.DEFAULT, false, AMPLE))
        .isEqualTo(new Assumption(null, true));
  }

  @Test
  void severalWordsMayBeOfSeveralKinds() {
    String events =
        events("read nil → \"none\"; write \"a\" → nil; read nil → \"timeout\"; read nil → \"a\"");
    assertThat(verdict(read(events))).isEqualTo("Unknown");
    assertThat(verdict(read(events, "read=no:none"))).isEqualTo("Unknown");
    assertThat(verdict(read(events, "read=no:none,info:timeout"))).isEqualTo("Valid");
    assertThat(Checker.check(read(events), Models.register("none", Reading.DEFAULT), AMPLE))
        .as("a register that began with the word")
        .isInstanceOf(Verdict.Unknown.class);
  }

  private static @Nullable Object text(@Nullable Object value) {
    return switch (value) {
      case null -> null;
      case List<?> pair -> List.of("v" + pair.getFirst(), "v" + pair.getLast());
      default -> "v" + value;
    };
  }

  /** A history of texts in which a read was lost, or returned this word. */
  private static History withRead(History history, int lost, @Nullable String word) {
    HistoryRecorder recorder = new HistoryRecorder();
    int reads = 0;
    for (Event e : history.events()) {
      boolean isLost = e.type() == EventType.OK && e.f().equals("read") && reads++ == lost;
      switch (e.type()) {
        case INVOKE -> recorder.invoke(e.process(), e.f(), text(e.value()), e.timeNs());
        case OK -> {
          if (isLost && word == null) {
            recorder.info(e.process(), null, e.timeNs());
          } else {
            recorder.ok(e.process(), isLost ? word : text(e.value()), e.timeNs());
          }
        }
        case FAIL -> recorder.fail(e.process(), e.error(), e.timeNs());
        case INFO -> recorder.info(e.process(), e.error(), e.timeNs());
      }
    }
    return recorder.history();
  }

  /** It is a violation if the word is a value; so it is one for certain only if it is without. */
  @Tag("slow")
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void drawnHistoriesAreJudgedAsIfTheReadWereLost(boolean broken) {
    Model<?> model = Models.named("cas-register", "v0", Reading.DEFAULT);
    int invalid = 0;
    for (int seed = 0; seed < 300; seed++) {
      Random random = new Random(seed);
      History drawn = GeneratedHistories.casRegister(SHAPE, random);
      History history = broken ? Mutations.changeOneRead(drawn, random, 3) : drawn;
      long reads =
          history.events().stream()
              .filter(e -> e.type() == EventType.OK && e.f().equals("read"))
              .count();
      if (reads > 0) {
        int lost = random.nextInt((int) reads);
        boolean isValid =
            Checker.check(withRead(history, lost, null), model, AMPLE) instanceof Verdict.Valid;
        StringWriter events = new StringWriter();
        HistoryWriter.writeEdn(withRead(history, lost, "timeout"), events);
        assertThat(Checker.check(read(events.toString()), model, AMPLE))
            .as("seed %d%n%s", seed, events)
            .isInstanceOf(isValid ? Verdict.Unknown.class : Verdict.Invalid.class);
        invalid += isValid ? 0 : 1;
      }
    }
    assertThat(invalid > 0).isEqualTo(broken);
  }
}
