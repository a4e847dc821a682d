package io.quorate.check.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.StringReader;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Fields with names of their own: where they may hold what is judged, nobody passes over them. */
class OtherFieldsTest {
  /** The calls of events that are written so: {@code invoke write value=5, ok write}. */
  private static List<String> calls(String events) {
    StringBuilder json = new StringBuilder();
    for (String event : events.split(", (?=invoke|ok)", -1)) {
      String[] words = event.split(" ", -1);
      json.append(String.format("{\"process\":0,\"type\":\"%s\",\"f\":\"%s\"", words[0], words[1]));
      for (int i = 2; i < words.length; i++) {
        String[] field = words[i].split("=", 2);
        json.append(String.format(",\"%s\":%s", field[0], field[1]));
      }
      json.append("}\n");
    }
    return HistoryReader.read("h", new StringReader(json.toString()), Keying.DETECT)
        .calls()
        .stream()
        .map(Call::toString)
        .toList();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          invoke write vlaue=5, ok write                                           | 1 | write has no value, but an unknown field "vlaue"
          invoke write value=null number=5, ok write number=5                      | 1 | write has no value, but an unknown field "number"
          invoke write value=1, ok write, invoke write vaule=2, ok write           | 3 | write has no value, but an unknown field "vaule"
          invoke write value=5, ok write, invoke read, ok read got=5               | 4 | pass --field got=value, and otherwise --field got=none
          invoke dequeue, ok dequeue item=5                                        | 2 | dequeue has no value, but an unknown field "item"
          invoke put key="a" value=1, ok put, invoke get kye="a", ok get value=1   | 3 | get has no key, but an unknown field "kye"
          """)
  void aMissingValueOrKeyMayStandUnderAnUnknownName(String events, long line, String reason) {
    assertThatExceptionOfType(MalformedHistory.class)
        .isThrownBy(() -> calls(events))
        .withMessageStartingWith("h:" + line + ": ")
        .withMessageContaining(reason);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          invoke write value=5 clock=1 node="a", ok write clock=2, invoke read clock=3 node="b", ok read value=5 | write 5 → nil, read → 5
          invoke read zone="a", ok read value=null took=3                                     | read → nil
          invoke read, ok read revision=3 latency_ms=3                                                   | read → nil
          invoke write value=1 took=1, ok write, invoke read, ok read took=2                  | write 1 → nil, read → nil
          invoke acquire caller="a", ok acquire caller="a"                                    | acquire → nil
          invoke put value=["a",1] term=1, ok put, invoke put value=["b",1] term=2, ok put    | put "a" 1 → nil, put "b" 1 → nil
          """)
  void whatIsBesideTheValueIsPassedOver(String events, String calls) {
    assertThat(String.join(", ", calls(events))).isEqualTo(calls);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          invoke cas from=5 to=6, ok cas                        | cas [5 6] → nil
          invoke cas key="x" expected=5 value=6, ok cas         | cas "x" [5 6] → nil
          invoke compare-and-set old=null new=6, ok compare-and-set | cas [nil 6] → nil
          invoke CompareAndSwap old=1 new=6, ok CompareAndSwap  | cas [1 6] → nil
          invoke transfer from=1 to=2 amount=5, ok transfer     | transfer {"amount" 5, "from" 1, "to" 2} → nil
          """)
  void argumentsMayHaveAFieldEach(String events, String calls) {
    assertThat(calls(events)).containsExactly(calls);
  }

  @Test
  void anOperationInOneRecordNeedsItsValuesToo() {
    String records =
        """
        {"client": 1, "op": "write", "input": 5, "start": 10, "end": 20}
        {"client": 1, "op": "read", "seen": 5, "start": 30, "end": 40}
        """;
    assertThatExceptionOfType(MalformedHistory.class)
        .isThrownBy(() -> HistoryReader.read("h", new StringReader(records), Keying.DETECT))
        .withMessageStartingWith("h:2: read has no value, but an unknown field \"seen\"");
    String whole = records.replace("\"read\", \"seen\": 5", "\"CAS\", \"old\": 5, \"new\": 6");
    assertThat(HistoryReader.read("h", new StringReader(whole), Keying.DETECT).calls().getLast())
        .hasToString("cas [5 6] → nil");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          "Some(1)"            | 1
          Some(1)              | 1
          "Optional[1]"        | 1
          "Optional[a b]"      | "a b"
          "Some(\\"a\\")"      | "a"
          "Some(-3)"           | -3
          "Some([1, 2])"       | [1 2]
          "Some(Some(1))"      | 1
          "Just 1"             | 1
          Just 1               | 1
          "Just (-1)"          | -1
          "None"               | nil
          None                 | nil
          "Optional.empty"     | nil
          "Ok(Some(1))"        | 1
          Ok(Some(1))          | 1
          "Right 1"            | 1
          "Err(Timeout)"       | ? (crashed)
          Err(Timeout)         | ? (crashed)
          """)
  void aValueThatMayBeAbsentIsReadAsTheValue(String answer, String value) {
    String events = "[0 :invoke :read nil]\n[0 :ok :read " + answer + "]\n";
    assertThat(HistoryReader.read("h", new StringReader(events), Keying.DETECT).calls())
        .extracting(Call::toString)
        .containsExactly("read → " + value);
  }

  @Test
  void allValuesAreWrittenAlikeWhereOneMayBeAbsent() {
    String events =
        """
        [0 :invoke :txn [[:w 1 "Some(2)"] [:r 2 nil]]]
        [0 :ok :txn [[:w 1 "Some(2)"] [:r 2 "None"]]]
        """;
    assertThat(HistoryReader.read("h", new StringReader(events), Keying.DETECT).calls())
        .extracting(Call::toString)
        .containsExactly("txn [[:w 1 2] [:r 2 nil]]");
  }
}
