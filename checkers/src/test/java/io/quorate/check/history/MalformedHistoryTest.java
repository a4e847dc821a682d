package io.quorate.check.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MalformedHistoryTest {
  private static final String OK_LINE = "{:process 0 :type :invoke :f :read :value nil}\n";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {:process 0 :type :invoke :f :read :value nil}  | 2 | while its read is pending
          {:process 0 :type :ok :f :write :value 1}       | 2 | while its pending operation is read
          {:process 1 :type :ok :f :read :value 1}        | 2 | has none pending
          {:process 0 :type :done :f :read :value 1}      | 2 | type :done; it must be invoke, ok
          {:process 0 :f :read :value 1}                  | 2 | no type
          {:client 1 :input 1 :start 1 :end 2}            | 2 | an operation with no op
          {:process 1 :type :invoke :value 1}                 | 2 | no f
          {:process 99999999999 :type :invoke :f :read}   | 2 | does not fit 32 bits
          {:process 0 :type :ok :f :read :time "1.5"}     | 2 | time "1.5" is not a whole number
          {:process 0 :type :ok :f :read :position -1}    | 2 | position -1 is negative
          {:process 0 :type :ok :f :read :position "x"}   | 2 | position "x" is not a whole number
          {:process 0 :type :ok :f :read :value}          | 2 | key :value without a value
          {:process 0 :type :ok :f :read :value [1 2}     | 2 | unexpected }
          {:process 0 :type :ok :f :read :value "x        | 2 | ends inside a string
          {:process 0 :type :ok :f :read :value 1         | 2 | is it cut off?
          {:process 0 :type :ok :f :read :value 12x}      | 2 | 12x is not a number
          {:process 0 :type :ok :f :read :value \\\\quux} | 2 | is not a character
          {:process 0 :type :ok :f :read :key 1 :value 1} | 2 | completes read of key 1
          {:process 0 :type :ok :f :read :process 1}      | 2 | has :process twice
          {:process 0 :type :ok :f :read :value {1 2 1 3}} | 2 | a map has the key 1 twice
          {:process 0 :type :ok :f :read :value 1/0}      | 2 | 1/0 is not a number
          {:process 0 :type :ok :f :read :value 2r12}     | 2 | 2r12 is not a number of base 2
          {:process 0 :type :ok :f :read :value 08}       | 2 | one that begins with 0 is octal
          {:process 0 :type :ok :f :read :value #"a       | 2 | ends inside a regular expression
          {:process 0 :type :ok :f :read :value #<A b     | 2 | inside an object; a > is missing
          {:process 0 :type :ok :f :read :value 1e99999999999M} | 2 | exponent that is out of range
          {:process 1.0 :type :invoke :f :read}           | 2 | process 1.0 is not a whole number of
          {:process 1.0M :type :info :f :read}            | 2 | is not a whole number of 32 bits
          {:process 99999999999999999999999 :type :invoke :f :read} | 2 | is not a whole number of 32
          {:process 1/2 :type :invoke :f :read}           | 2 | process 1/2 is not a whole number
          {:process "-1" :type :invoke :f :read}           | 2 | process "-1" is not a whole number; num
          {:process :1 :type :info :f :read}              | 2 | process :1 is not a whole number; num
          {:process true :type :invoke :f :read}          | 2 | process true is not a whole number
          {:process "c1" :type :ok :f :read}              | 2 | process "c1" is not a whole number, but
          {:process c1 :type :fail :f :read}              | 2 | completes with fail as clients do
          ["c1" :ok :read 1]                              | 2 | number the clients from 0
          )                                               | 2 | an event must be a map
          [0 :ok]                                         | 2 | an event must be a map
          hello                                           | 2 | an event must be a map
          """)
  void ednSaysFileLineAndReason(String secondLine, long line, String reason) {
    assertMalformed(OK_LINE + secondLine, line, reason);
  }

  /** Dropping the rest would make all writes of one key look alike. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "0 :invoke :write 1 ; first\n1 :invoke :write x 2",
        "[0 :invoke :write 1]\n[1 :invoke :write :x 2]"
      })
  void anInvocationHasOneValue(String text) {
    assertMalformed(text, 2, "an invocation with more than one value");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "0 :invoke :cas [1 2],\n0 :ok :cas [1 2] false",
        "0 :invoke :read x\n0 :ok :read x 1",
        "[0 :invoke :cas [1 2]]\n[0 :ok :cas [1 2] false]",
        "[0 :invoke :read :x]\n[0 :ok :read :x \"a\"]"
      })
  void anOkHasOneValue(String text) {
    assertMalformed(text, 2, "an ok with more than one value");
  }

  @Test
  void aVectorMayNotHideAnErrorBehindAnOk() {
    assertMalformed("[0 :invoke :write 1]\n[0 :ok :write 1 :timeout]", 2, "ok and the error");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          {"process":0,"type":"ok","f":"read","value":} | 2 | invalid JSON: Unexpected character
          {"process":0,"type":"ok","f":"read"           | 2 | invalid JSON: Unexpected end-of-input
          {"process":0,"type":"ok","f":"write"}         | 2 | while its pending operation is read
          {"process":0.5,"type":"sideways","f":"write"} | 2 | type "sideways"
          {"process":"-1","type":"invoke","f":"read"}    | 2 | process "-1" is not a whole number; number
          {"process":1.5,"type":"invoke","f":"read"}    | 2 | process 1.5 is not a whole number of 32 bits
          {"process":99999999999999999999999,"type":"invoke","f":"read"} | 2 | not a whole number of 32
          {"process":"c1","type":"ok","f":"read"}       | 2 | process "c1" is not a whole number, but
          {"process":0,"type":"ok","f":"read","process":1} | 2 | has "process" twice
          7                                             | 2 | an event must be an object
          """)
  void jsonSaysFileLineAndReason(String secondLine, long line, String reason) {
    String first = "{\"process\":0,\"type\":\"invoke\",\"f\":\"read\",\"value\":null}\n";
    assertMalformed(first + secondLine, line, reason);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          0 :invo :read nil    | 2 | no :invoke, :ok, :fail or :info after the process
          0 :ok :write 1       | 2 | while its pending operation is read
          0 :ok                | 2 | ends before its function
          0 :ok :read [1       | 2 | is it cut off?
          c1 :ok :read 1       | 2 | process c1 is not a whole number, but completes with ok
          INFO jepsen.util - "1" :fail :read 1 | 2 | process "1" is not a whole number
          """)
  void logSaysFileLineAndReason(String secondLine, long line, String reason) {
    assertMalformed("0 :invoke :read nil\n" + secondLine, line, reason);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''               | has no events
          ; nothing        | has no events
          ,; nothing       | has no events
          some other text  | is not EDN, JSON or a Jepsen log
          []               | has no client operations
          {}               | no type
          }{               | h.edn:1: an unexpected }
          """)
  void whatHoldsNoHistoryIsRefused(String text, String reason) {
    assertThatExceptionOfType(MalformedHistory.class)
        .isThrownBy(() -> read(text))
        .withMessageContaining(reason);
  }

  @ParameterizedTest
  @ValueSource(strings = {"%s", "-%sN", "%s.5", "1/%s", "%sM"})
  void digitsAreBounded(String number) {
    String event = "{:process 0 :type :ok :f :read :value " + number + "}";
    assertMalformed(
        OK_LINE + String.format(event, "7".repeat(1001)), 2, "a number has more than 1000 digits");
    assertThat(read(OK_LINE + String.format(event, "7".repeat(999))).size()).isOne();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          write   | 1     | 2
          enqueue | 1     | 2
          write   | [0 1] | [0 2]
          write   | [0 1] | [3 1]
          write   | nil   | 1
          write   | [0 nil] | [0 1]
          write   | 1.5   | 2.5
          put     | 1     | 2
          cas     | [1 2] | [3 4]
          cas     | [9 [1 2]] | [9 [1 3]]
          cas     | [9 [1 2]] | [8 [1 2]]
          cas     | [9 1 2]   | [9 1 3]
          read    | [9 nil] | [8 5]
          dequeue | [9 nil] | [8 5]
          """)
  void anOkOfAnotherArgumentIsRefused(String f, String argument, String answer) {
    assertMalformed(
        String.format("[0 :invoke :%s %s]\n[0 :ok :%s %s]", f, argument, f, answer),
        2,
        String.format("%s of %s, which it invoked with %s", f, answer, argument));
  }

  @ParameterizedTest
  @CsvSource({"write, 1, 2", "cas, [1 2], [1 3]"})
  void aCrashOfAnotherArgumentIsRefused(String f, String argument, String answer) {
    assertMalformed(
        String.format("[0 :invoke :%s %s]\n[0 :info :%s %s]", f, argument, f, answer),
        2,
        "(invoked on line 1)");
  }

  @Test
  void anAnswerThatIsTheArgumentOfAnotherIsRefused() {
    String text =
        """
        [0 :invoke :write "a"]
        [1 :invoke :write "b"]
        [0 :ok :write "b"]
        [1 :ok :write "OK"]
        """;
    assertMalformed(text, 3, "write of \"b\", which it invoked with \"a\"");
    assertThat(read(text.replace("[0 :ok :write \"b\"]", "[0 :ok :write \"OK\"]")).size())
        .isEqualTo(2);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          write   | 7                  | read    | "7"                    | "7" | 7
          put     | "7"                | get     | 7                      | 7   | "7"
          enqueue | 7                  | dequeue | "7"                    | "7" | 7
          enqueue | 7                  | drain   | ["7"]                  | "7" | 7
          add     | 7                  | read    | #{6 "7"}               | "7" | 7
          append  | 7                  | read    | [6 "7" 8]              | "7" | 7
          write   | {:x 7}             | read    | {:x "7"}               | "7" | 7
          write   | [:x 7]             | read    | [:x "7"]               | "7" | 7
          write   | true               | read    | "true"                 | "true" | true
          write   | :on                | read    | "on"                   | "on" | :on
          write   | 7                  | read    | 7.0                    | 7.0 | 7
          cas     | [6 7]              | read    | "7"                    | "7" | 7
          write   | "7"                | cas     | [7 8]                  | 7   | "7"
          txn     | [[:append :x 7]]   | txn     | [[:r :x ["7"]]]        | "7" | 7
          txn     | [[:w 1 7]]         | txn     | [[:r 1 "7"]]           | "7" | 7
          txn     | [[:write :x 7]]    | txn     | [[:read :x "7"]]       | "7" | 7
          """)
  void whatIsReadOtherwiseThanItWasWrittenIsRefused(
      String change, String brought, String f, String answer, String seen, String other) {
    String asked =
        f.equals("txn")
            ? answer.replaceAll("(:r\\S* \\S+) .*", "$1 nil]]")
            : f.equals("cas") ? answer : "nil";
    String text =
        String.format(
            "[0 :invoke :%s %s]\n[0 :ok :%s %s]\n[0 :invoke :%s %s]\n[0 :ok :%s %s]",
            change, brought, change, brought, f, asked, f, answer);
    assertMalformed(text, 4, f + " saw " + seen + ", which was only written as " + other);
    assertThat(read(text + "\n[1 :invoke :write " + seen + "]").size()).isGreaterThan(2);
  }

  @Test
  void whatIsSpelledLikeAKeyOrAnAccountIsNoOtherSpelling() {
    String counters =
        """
        [0 :invoke :add ["5" 1]]
        [0 :ok :add ["5" 1]]
        [0 :invoke :read ["5" nil]]
        [0 :ok :read ["5" 5]]
        """;
    assertThat(read(counters).size()).isEqualTo(2);
    String bank =
        """
        [0 :invoke :transfer {:from "5" :to "6" :amount 1}]
        [0 :ok :transfer nil]
        [0 :invoke :read nil]
        [0 :ok :read {"5" 6, "6" 5}]
        """;
    assertThat(read(bank).size()).isEqualTo(2);
  }

  @Test
  void nestingIsBounded() {
    String deep = "{:process 0 :type :ok :f :read :value " + "[".repeat(100_000);
    assertMalformed(OK_LINE + deep, 2, "nested deeper than 256");
    String deepJson = "{\"process\":0,\"value\":" + "[".repeat(100_000);
    assertMalformed(deepJson, 1, "invalid JSON");
  }

  @Test
  void aFileThatCannotBeReadIsOneLineToo(@TempDir Path folder) throws IOException {
    Path noText = Files.write(folder.resolve("bytes.edn"), new byte[] {(byte) 0xc3, 0x28});
    for (Path file : List.of(folder, folder.resolve("absent.edn"), noText)) {
      assertThatExceptionOfType(MalformedHistory.class)
          .isThrownBy(() -> HistoryReader.read(file))
          .satisfies(e -> assertThat(e.getMessage()).startsWith(file + ":").doesNotContain("\n"));
    }
  }

  private static void assertMalformed(String text, long line, String reason) {
    assertThatExceptionOfType(MalformedHistory.class)
        .isThrownBy(() -> read(text))
        .withMessageStartingWith("h.edn:" + line + ": ")
        .withMessageContaining(reason)
        .satisfies(e -> assertThat(e.getMessage()).doesNotContain("\n"))
        .satisfies(e -> assertThat(e.line()).isEqualTo(line));
  }

  private static History read(String text) {
    return HistoryReader.read("h.edn", new StringReader(text), Keying.DETECT);
  }
}
