package io.quorate.check.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.StringReader;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Operations of Porcupine, whose users have a struct for what is asked and one for the answer. */
class StructsTest {
  /** The calls of operations that each are {@code input > output}. */
  private static List<String> calls(String operations, String... fields) {
    StringBuilder json = new StringBuilder();
    int at = 1;
    for (String operation : operations.split(" ; ", -1)) {
      String[] parts = operation.strip().split(" > ", -1);
      json.append(
          String.format(
              "{\"ClientId\":1,\"Input\":%s,\"Call\":%d,\"Output\":%s,\"Return\":%d}%n",
              parts[0], at, parts[1], at + 1));
      at += 2;
    }
    return HistoryReader.read(
            "h",
            new StringReader(json.toString()),
            Keying.DETECT,
            Answers.NONE,
            FieldNames.of(List.of(fields)))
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
          {"Op":"put","Key":"x","Value":"5"} > {"Value":""}                 | put "x" "5" → nil
          {"Op":"put","Key":"x","Value":"5"} > {"Value":"","Found":false}   | put "x" "5" → nil
          {"Op":"Append","Key":"x","Value":"5"} > {"Err":"OK","Version":3}  | append "x" "5" → nil
          {"Op":"get","Key":"x","Value":""} > {"Value":"5","Version":3}     | get "x" → "5"
          {"Op":"get","Key":"x","Value":""} > {"Value":""}                  | get "x" → ""
          {"Op":"get","Key":"x"} > {"Value":"","Found":false}               | get "x" → nil
          {"Op":"get","Key":"x"} > {"Value":"","Err":"ErrNoKey"}            | get "x" → nil
          {"Op":"get","Key":"x"} > {"Value":"","Err":"ErrTimeout"}          | get "x" → ? (crashed)
          {"Op":"get","Key":"x"} > {"status":"ok"}                          | get "x" → nil
          {"Op":"get","Key":"x"} > {}                                       | get "x" → nil
          {"Op":"get","Key":"x"} > {"Found":false}                          | get "x" → nil
          {"Op":"get","Key":"x"} > {"Err":"ErrNoKey"}                       | get "x" → nil
          {"Op":"get","Key":"x"} > {"Err":"ErrTimeout"}                     | get "x" → ? (crashed)
          {"Op":"get","Key":"x"} > "5"                                      | get "x" → "5"
          {"Op":"Increment","Value":0} > {"Value":0}                        | add 1 → nil
          {"Op":"get","Key":"x","Value":""} > null                          | get "x" → nil
          {"Op":"contains","Value":0} > {"Value":false}                     | contains 0 → false
          {"Kind":"Write","Value":5} > {"Value":0}                          | write 5 → nil
          {"Kind":"Read","Value":0} > {"Value":5}                           | read → 5
          {"Kind":"Cas","From":5,"To":6,"Value":0} > {"Ok":false,"Value":0} | cas [5 6] → false
          {"Kind":"Cas","Key":"x","Old":5,"New":6} > {"Ok":true,"Value":0}  | cas "x" [5 6] → nil
          """)
  void whatIsAskedAndReturnedIsTakenOutOfThem(String operation, String call) {
    assertThat(calls(operation)).containsExactly(call);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          {"Op":1,"Key":"x","Value":"5"} > {"Value":""}        | an operation with Op 1 for its function, which is not a name
          {"Op":"get","Key":"x"} > {"Value":"","Ok":false}     | get returned Ok false, which may mean
          {"Op":"put","Key":"x","Value":"5"} > {"Ok":false}    | each put returned Ok false, which may mean
          {"Op":"put","Value":0} > {} ; {"Op":"get"} > {}      | a reply without a value may mean nil or
          {"Op":"get"} > {"status":"ok"} ; {"Op":"put","Value":{"status":"ok"}} > {} | a reply without a value may mean nil or
          {"Op":"put","Value":1} > {} ; {"Op":"get"} > {"A":1} | get returns {"A" 1}, but only single values were
          """)
  void whatNobodyCanKnowIsNamed(String operations, String reason) {
    assertThatExceptionOfType(MalformedHistory.class)
        .isThrownBy(() -> calls(operations))
        .withMessageContaining(reason);
  }

  @Test
  void aMissingValueIsNilIfEmptyValuesAreShown() {
    assertThat(
            calls(
                "{\"Op\":\"get\"} > {} ; {\"Op\":\"put\",\"Value\":0} > {} ;"
                    + " {\"Op\":\"get\"} > {\"Value\":0}"))
        .containsExactly("get → nil", "put 0 → nil", "get → 0");
  }

  @Test
  void aMapThatWasWrittenIsAValue() {
    String map = "{\"status\":\"ok\"}";

    assertThat(calls("{\"Op\":\"put\",\"Value\":" + map + "} > {} ; {\"Op\":\"get\"} > " + map))
        .endsWith("get → {\"status\" \"ok\"}");
  }

  @Test
  void aFlagMeansWhatIsSaid() {
    String put = "{\"Op\":\"put\",\"Value\":1} > {\"Ok\":false}";
    String get = "{\"Op\":\"get\"} > {\"Value\":0,\"Ok\":false}";
    assertThat(calls(put, "Ok=success")).containsExactly("put 1 → fail");
    assertThat(calls(put, "Ok=none")).containsExactly("put 1 → nil");
    assertThat(calls(get, "Ok=success")).containsExactly("get → fail");
    assertThat(calls(get, "Ok=found")).containsExactly("get → nil");
    assertThat(calls(put.replace("1", "2").replace("false", "true") + " ; " + put))
        .containsExactly("put 2 → nil", "put 1 → fail");
  }

  @ParameterizedTest
  @CsvSource({
    "9223372036854775807, ''",
    "-1, ''",
    "0, ''",
    "Infinity, ''",
    "9223372036854775807, 5"
  })
  void whoNeverReturnedHasATimeAllTheSame(String returned, String output) {
    String operation =
        String.format(
            "{\"client\":1,\"op\":\"read\",\"start\":5,\"output\":\"%s\",\"end\":%s}",
            output, returned);
    assertThat(HistoryReader.read("h", new StringReader(operation), Keying.DETECT).calls())
        .extracting(Call::toString)
        .containsExactly(output.isEmpty() ? "read → ? (crashed)" : "read → \"5\"");
  }

  @Test
  void whatEndsBeforeItBeginsIsRefused() {
    String operation = "{\"client\":1,\"op\":\"read\",\"start\":5,\"output\":1,\"end\":4}";
    assertThatExceptionOfType(MalformedHistory.class)
        .isThrownBy(() -> HistoryReader.read("h", new StringReader(operation), Keying.DETECT))
        .withMessageContaining("h:1: an operation that began at 5 and ended at 4");
  }
}
