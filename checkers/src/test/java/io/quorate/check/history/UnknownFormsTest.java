package io.quorate.check.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.StringReader;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Forms that no tool writes are rejected in one line; they neither crash nor mislead the reader.
 */
class UnknownFormsTest {
  private static final String LOG = "0 :invoke :write 1\n0 :ok :write 1\n";

  private static History read(String text) {
    return HistoryReader.read("h", new StringReader(text), Keying.DETECT);
  }

  private static void assertRejected(String text, String beginning) {
    assertThatThrownBy(() -> read(text))
        .isInstanceOf(MalformedHistory.class)
        .hasMessageStartingWith(beginning);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "process,type,f\n0,invoke,read",
        "- process: 0\n  type: invoke",
        "<op process=\"0\"/>"
      })
  void otherFormats(String text) {
    assertRejected(text, "h: is not EDN, JSON or a Jepsen log");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{:process 1, :type :invoke, :f :read}",
        "{\"process\": 1, \"type\": \"invoke\", \"f\": \"read\"}"
      })
  void eventsOfAnotherFormatInALog(String event) {
    assertRejected(LOG + event, "h:3: an event in EDN or JSON among log lines");
  }

  @Test
  void jepsensAnalysisAtTheEndOfALogIsIgnored() {
    String analysis =
        "{:valid? true, :op {:type :invoke, :f :read},\n :pending\n {:process 1, :type :invoke}}";
    assertThat(read(LOG + analysis).size()).isEqualTo(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"#tag ", "#_ ", "^", "Just "})
  void endlessPrefixes(String prefix) {
    assertRejected(
        "[0 :invoke :write " + prefix.repeat(50_000) + "1]", "h:1: values are nested deeper than");
  }

  @Test
  void endlessOptionalsInAStringStayText() {
    String wrapped = "Some(".repeat(5_000) + 1 + ")".repeat(5_000);
    assertThat(read("[0 :invoke :write \"" + wrapped + "\"]").call(0).input())
        .asString()
        .startsWith("Some(");
  }

  @Test
  void aTimeThatIsNotANumber() {
    assertRejected(
        "{\"op\": \"write\", \"input\": 1, \"start\": NaN, \"end\": 2}",
        "h:1: an operation with ##NaN for a time");
  }

  @Test
  void anEmptyListIsAValue() {
    History history =
        read("[0 :invoke :write []] [0 :ok :write []] [0 :invoke :read []] [0 :ok :read []]");
    assertThat(history.calls()).extracting(Call::key).containsExactly(null, null);
    assertThat(history.call(1).output()).isEqualTo(List.of());
  }
}
