package io.quorate.check.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.StringReader;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Histories under other names and in other forms, as programs of their own write them. */
class OtherFormsTest {
  private static final String CLEAN =
      """
      {"process":1,"type":"invoke","f":"write","key":"a","value":5,"time":10}
      {"process":1,"type":"ok","f":"write","key":"a","value":5,"time":20}
      {"process":2,"type":"invoke","f":"read","key":"a","time":20}
      {"process":2,"type":"ok","f":"read","key":"a","value":5,"time":30}
      """;

  private static History read(String text) {
    return HistoryReader.read("x.jsonl", new StringReader(text), Keying.DETECT);
  }

  private static String meaning(String text) {
    StringBuilder out = new StringBuilder();
    HistoryWriter.writeEdn(read(text), out);
    return out.toString();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "process | client",
        "process | thread",
        "\"f\" | \"op\"",
        "\"key\" | \"k\"",
        "\"key\" | \"register\"",
        "\"time\" | \"timestamp\"",
        "\"invoke\" | \"call\"",
        "\"ok\" | \"return\"",
      })
  void aFieldUnderAnotherName(String name, String other) {
    assertThat(CLEAN).contains(name);
    assertThat(meaning(CLEAN.replace(name, other))).isEqualTo(meaning(CLEAN));
  }

  @ParameterizedTest
  @ValueSource(strings = {"Write", "WRITE", "write"})
  void functionsInOtherLetterCase(String write) {
    assertThat(meaning(CLEAN.replace("\"write\"", "\"" + write + "\""))).isEqualTo(meaning(CLEAN));
    String edn = "{:process 0, :type :invoke, :f :" + write + ", :value 5}";
    assertThat(read(edn).calls().getFirst().f()).isEqualTo("write");
  }

  @Test
  void functionsThatNobodyKnowsStayAsTheyAre() {
    assertThat(read("{:process 0, :type :invoke, :f :Mix, :value 5}").calls().getFirst().f())
        .isEqualTo("Mix");
  }

  @Test
  void quotationMarksOfWordProcessors() {
    String edn =
        "{:process 0, :type :invoke, :f :put, :key \"a b\", :value \"\u00e9 \u201cx\u201d\"}";

    for (String typed :
        List.of(CLEAN.replace('"', '\u201d'), edn.replace("\"a b\"", "\u201ca b\u201d"))) {
      assertThatThrownBy(() -> read(typed))
          .hasMessageContaining("DOUBLE QUOTATION MARK is not ASCII");
    }
    assertThat(read(edn).calls().getFirst().input()).isEqualTo("\u00e9 \u201cx\u201d");
  }

  @Test
  void whoReturnsNeedNotSayFromWhat() {
    assertThat(meaning(CLEAN.replace("\"type\":\"ok\",\"f\":\"read\"", "\"type\":\"return\"")))
        .isEqualTo(meaning(CLEAN));
  }

  @Test
  void locksAndQueuesHaveNames() {
    String lock =
        """
        {"process":0,"type":"invoke","f":"acquire","lock":"a"}
        {"process":0,"type":"ok","f":"acquire","lock":"a"}
        """;
    assertThat(read(lock).operation(0).call().key()).isEqualTo("a");
    String edn = "{:process 0, :type :invoke, :f :dequeue, :queue 3, :value nil}";
    assertThat(read(edn).operation(0).call().key()).isEqualTo(3L);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "\"f\":\"cas\",\"value\":[1,2] | \"success\":false | cas [1 2] → false",
        "\"f\":\"cas\",\"value\":[1,2] | \"success\":true | cas [1 2]",
        "\"f\":\"cas\",\"value\":[1,2] | \"success\":1 | cas [1 2]",
        "\"f\":\"write\",\"value\":1 | \"ok\":false | write 1 → fail",
      })
  void successMayHaveAFieldOfItsOwn(String operation, String success, String call) {
    String events =
        String.format(
            "{\"process\":0,\"type\":\"invoke\",%s}%n{\"process\":0,\"type\":\"ok\",%s,%s}",
            operation, operation, success);
    assertThat(read(events).operation(0).call()).hasToString(call);
  }

  @Test
  void oneRecordMayTellAWholeOperation() {
    History history =
        read(
            """
            {"client":2,"op":"read","key":"a","output":5,"start":20,"end":30}
            {"client":1,"op":"write","key":"a","input":5,"start":10,"end":20}
            {"client":1,"op":"write","key":"a","input":6,"start":20}
            """);
    assertThat(history.operation(0).call()).hasToString("write \"a\" 5 → nil");
    assertThat(history.size()).isEqualTo(3);
    int read = history.operation(1).call().f().equals("read") ? 1 : 2;
    assertThat(history.invokedAt(read)).isLessThan(history.returnedAt(0));
    assertThat(history.returnedAt(3 - read)).isEqualTo(History.NEVER);
  }

  @Test
  void timesOfWholeOperationsMayCountSeconds() {
    History history =
        read(
            """
            {"op":"write","input":5,"start":1.5,"end":2.0}
            {"op":"read","output":5,"start":1.0,"end":1.25}
            """);
    assertThat(history.operation(0).call().f()).isEqualTo("read");
  }

  @Test
  void aWholeOperationMayCallAndReturn() {
    History history = read("{\"client\":1,\"op\":\"read\",\"output\":5,\"call\":3,\"return\":9}");
    assertThat(history.operation(0).call()).hasToString("read → 5");
    assertThat(history.returnedAt(0)).isEqualTo(1);
  }

  @Test
  void whatPythonPrintsIsRefusedWithTheCause() {
    assertThatExceptionOfType(MalformedHistory.class)
        .isThrownBy(() -> read("{'process': 0, 'type': 'invoke', 'f': 'read', 'value': None}"))
        .withMessageContaining("write them with json.dumps");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "\"error\":\"timeout\" | INFO",
        "\"err\":\"connection reset\" | INFO",
        "\"status\":\"timeout\" | INFO",
        "\"status\":\"failed\" | FAIL",
        "\"error\":\"aborted\" | FAIL",
        "\"error\":null | OK",
        "\"error\":\"\" | OK",
        "\"error\":false | OK",
        "\"status\":\"ok\" | OK",
        "\"status\":200 | OK",
        "\"applied\":false | FAIL",
      })
  void whatCameOfAWholeOperationIsToldInManyWays(String told, Outcome outcome) {
    History history =
        read("{\"client\":0,\"op\":\"write\",\"val\":2,\"start\":2,\"end\":3," + told + "}\n");

    Call call = history.calls().getFirst();
    assertThat(call.input()).isEqualTo(2L);
    assertThat(call.outcome()).isEqualTo(outcome);
  }

  @Test
  void clientsMayHaveNamesAndGoOnAfterACrash() {
    String text =
        """
        {"client":"a","op":"write","value":1,"start":0,"end":5}
        {"client":"b","op":"write","value":2,"start":1}
        {"client":"b","op":"read","value":1,"start":6,"end":7}
        {"client":"a","op":"read","value":2,"start":8,"end":9}
        """;

    assertThat(meaning(text).lines().map(line -> line.replaceAll(".*:process (\\d+).*", "$1")))
        .containsExactly(
            "1000000", "1000001", "1000000", "2000000", "2000000", "1000000", "1000000");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "\"ErrNoKey\" | nothing | OK",
        "\"key not found\" | nothing | OK",
        "\"timeout\" | nothing | INFO",
        "\"other\" | other | OK",
      })
  void aReadMaySayInAWordWhatCameOfIt(String answer, String told, Outcome outcome) {
    History history =
        read(
            """
            {"process":0,"type":"invoke","f":"read"}
            {"process":0,"type":"ok","f":"read","value":%s}
            """
                .formatted(answer));

    assertThat(history.calls().getFirst().outcome()).isEqualTo(outcome);
    assertThat(history.calls().getFirst().output()).isEqualTo(told.equals("nothing") ? null : told);
  }

  @Test
  void theOnlyArgumentStandsInAList() {
    String record = "{\"client\":0,\"op\":\"write\",\"args\":[1],\"start\":2,\"end\":3}\n";

    assertThat(read(record).calls().getFirst().input()).isEqualTo(1L);
  }

  /** Events on one line are read by other code than events on two. */
  @ParameterizedTest
  @ValueSource(strings = {"val", "v", "data", "payload", "content"})
  void ednKnowsTheSameNames(String name) {
    String event = "{:process 0, :type :%s, :f :write, :%s 5}\n";
    String text = event.formatted("invoke", name) + event.formatted("ok", name);

    History history = HistoryReader.read("x.edn", new StringReader(text), Keying.DETECT);

    assertThat(history.calls().getFirst().input()).isEqualTo(5L);
  }
}
