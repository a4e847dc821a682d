package io.quorate.check.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.quorate.fixture.Rounds;
import java.io.StringReader;
import java.io.StringWriter;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The history of a run is read back exactly as it was recorded, whatever the replies look like. */
class DeclarationTest {

  private static final List<String> ODD =
      List.of(
          "",
          "OK",
          "nil",
          "timeout",
          "5",
          "false",
          "“a” – ‘b’\u00a0",
          "a\r\n```\n\"\\",
          "\u0000ÿ",
          "[1 2]");

  private static History drawn(Random random) {
    HistoryRecorder recorder = new HistoryRecorder();
    recorder.fault("start", "crash S1", 0);
    for (int i = 0; i < 12; i++) {
      String text = ODD.get(random.nextInt(ODD.size()));
      String other = ODD.get(random.nextInt(ODD.size()));
      switch (random.nextInt(5)) {
        case 0 -> {
          recorder.invoke(i, "get", "k", null, i);
          recorder.ok(i, text, i);
        }
        case 1 -> {
          recorder.invoke(i, "cas", "k", List.of(text, other), i);
          ReplyClaims.fail(recorder, i, new Tagged(ReplyClaims.OLD, other), "fail " + other, i);
        }
        case 2 -> {
          recorder.invoke(i, "append", "k", text, i);
          recorder.ok(i, new Tagged(ReplyClaims.NEW, random.nextBoolean() ? other : 5), i);
        }
        case 3 -> {
          recorder.invoke(i, "send", text, i);
          recorder.ok(i, other, i);
        }
        default -> recorder.invoke(i, "put", "k", text, i);
      }
    }
    return Declaration.with("kv", recorder.history());
  }

  private static String written(History history, boolean asJson) {
    StringWriter text = new StringWriter();
    if (asJson) {
      HistoryWriter.writeJsonLines(history, text);
    } else {
      HistoryWriter.writeEdn(history, text);
    }
    return text.toString();
  }

  private static History read(String text) {
    return HistoryReader.read("run", new StringReader(text), Keying.DETECT);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void nothingIsGuessedOrLost(boolean asJson) {
    for (int seed = 0; seed < 50; seed++) {
      History history = drawn(new Random(seed));
      String text = written(history, asJson);

      assertThat(read(text).events()).as(text).isEqualTo(history.events());
      assertThat(read(text).calls()).as(text).hasSameElementsAs(history.calls());
      assertThat(Declaration.modelOf(read(text))).isEqualTo("kv");
      assertThat(text).as("other tools cannot read tags").doesNotContain("#");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aDamagedFileIsReadOrRefused(boolean asJson) {
    Random random = new Random(1);
    for (int round = 0; round < Rounds.of(1_000); round++) {
      StringBuilder text = new StringBuilder(written(drawn(random), asJson));
      int at = random.nextInt(text.length());
      String damaged = text.delete(at, at + 1 + random.nextInt(12)).toString();

      Throwable thrown = catchThrowable(() -> read(damaged));
      assertThat(thrown == null || thrown instanceof MalformedHistory)
          .as("%s for %s", thrown, damaged)
          .isTrue();
    }
  }

  @Test
  void anotherToolsTaggedResultIsNoClaim() {
    History history =
        read(
            """
            {:process 0, :type :invoke, :f :add, :value 1}
            {:process 0, :type :ok, :f :add, :value #new 5}
            """);

    assertThat(history.events().getLast().value()).isEqualTo(new Tagged("new", 5L));
    assertThat(history.claimOf(0)).isNull();
  }

  @Test
  void aLaterFormatAndTwoRunsInOneFileAreRefused() {
    String text = written(drawn(new Random(1)), false);

    assertThatThrownBy(() -> read(text.replace(":format 2", ":format 3")))
        .hasMessageContaining("unknown format 3");
    assertThatThrownBy(() -> read(text + text)).hasMessageContaining("a second run");
  }
}
