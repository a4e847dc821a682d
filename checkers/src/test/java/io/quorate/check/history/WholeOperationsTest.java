package io.quorate.check.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.StringReader;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Operations of which one record tells all, as programs of many kinds write them. */
class WholeOperationsTest {
  private static History read(String text) {
    return HistoryReader.read("h", new StringReader(text), Keying.DETECT);
  }

  private static List<String> calls(String text) {
    return read(text).calls().stream().map(Call::toString).toList();
  }

  /** What a form calls its fields: began, ended, value or answer, and what came of it. */
  @ParameterizedTest
  @CsvSource({
    "start, end, value, status",
    "start_ns, end_ns, value, outcome",
    "startTime, stopTime, value, result",
    "invoke, complete, value, type",
    "started_at, finished_at, value, state",
    "call, return, value, result",
    "inv, ret, value, status",
  })
  void fieldsHaveManyNames(String began, String ended, String value, String status) {
    String form =
        "{\"client\":%d,\"op\":\"%s\",\""
            + value
            + "\":%s,\""
            + began
            + "\":%d,\""
            + ended
            + "\":%d,\""
            + status
            + "\":\"%s\"}\n";
    String text =
        String.format(form, 0, "write", "5", 1, 4, "ok")
            + String.format(form, 1, "read", "5", 2, 3, "ok")
            + String.format(form, 1, "write", "6", 5, 7, "info")
            + String.format(form, 0, "write", "7", 6, 8, "fail")
            + String.format(form, 0, "read", "null", 9, 10, "error");
    History history = read(text);
    assertThat(history.calls())
        .extracting(call -> call.toString().replace("\"ok\"", "nil"))
        .containsExactlyInAnyOrder(
            "write 5 → nil",
            "read → 5",
            "write 6 → ? (crashed)",
            "write 7 → fail",
            "read → ? (crashed)");
    assertThat(history.returnedAt(0)).isEqualTo(3);
    assertThat(history.returnedAt(1)).isEqualTo(2);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          "op":"read","return":5                    | read → 5
          "op":"read","ret":5                       | read → 5
          "op":"read","value":null,"output":""      | read → ""
          "op":"cas","args":[1,2],"ret":"fail"      | cas [1 2] → fail
          "op":"cas","args":[1,2],"ret":false       | cas [1 2] → false
          "op":"read","value":null,"status":404     | read → nil
          "op":"write","value":1,"status":409       | write 1 → fail
          "op":"write","value":1,"status":503       | write 1 → ? (crashed)
          "op":"read","error":"key not found"       | read → nil
          """)
  void whatItReturnedMayStandBesideItsEnd(String fields, String call) {
    assertThat(calls("{\"client\":0,\"start\":1,\"end\":2," + fields + "}")).containsExactly(call);
  }

  @Test
  void aStatusThatMayMeanAnythingIsRefused() {
    String text = "{\"op\":\"write\",\"value\":1,\"start\":1,\"end\":2,\"status\":\"S3\"}";
    assertThatExceptionOfType(MalformedHistory.class)
        .isThrownBy(() -> read(text))
        .withMessageContaining("h:1: an operation with the status \"S3\"");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          "return" | "res":"failure"   | an unknown field "res" set to "failure"
          "return" | "how":"timed out" | pass --field how=status, and otherwise --field how=none
          "return" | "committed":false | pass --field committed=success, and otherwise
          "return" | "Pending":true    | pass --field Pending=error, and otherwise
          "ok"     | "error":"timeout" | ended with ok and the error "timeout"
          "ok"     | "err":"rejected"  | ended with ok and the error "rejected"
          """)
  void aFailureIsNotPassedOver(String type, String told, String reason) {
    String event = "{\"process\":0,\"type\":%s,\"f\":\"write\",\"value\":1,%s}\n";
    String text = event.formatted("\"call\"", "\"n\":1") + event.formatted(type, told);
    assertThatExceptionOfType(MalformedHistory.class)
        .isThrownBy(() -> read(text))
        .withMessageContaining(reason);
  }

  /** Otherwise all would be taken for crashed, which explains whatever was read. */
  @ParameterizedTest
  @ValueSource(strings = {"duration", "until"})
  void theEndMustBeKnown(String name) {
    String text = "{\"op\":\"write\",\"value\":1,\"start\":1,\"" + name + "\":2}";
    assertThatExceptionOfType(MalformedHistory.class)
        .isThrownBy(() -> read(text))
        .withMessageContaining("h:1: no operation has an end time");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          "return"   | "status":"timeout"     | write 1 → ? (crashed)
          "return"   | "error":"no quorum"    | write 1 → ? (crashed)
          "response" | "status":"fail"        | write 1 → fail
          "return"   | "status":"ok"          | write 1 → nil
          "return"   | "error":null           | write 1 → nil
          "ok"       | "status":"S3"          | write 1 → nil
          "ok"       | "error":"n1 took over" | write 1 → nil
          """)
  void whoReturnsNeedNotHaveDoneIt(String type, String told, String call) {
    String event = "{\"process\":0,\"type\":%s,\"f\":\"write\",%s}\n";
    assertThat(calls(event.formatted("\"call\"", "\"value\":1") + event.formatted(type, told)))
        .containsExactly(call);
  }
}
