package io.quorate.check.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Histories with what other programs and people put into them, around them and before them. */
class AsPeopleSaveThemTest {
  private static final String MAPS =
      """
      {:process 3, :type :invoke, :f :write, :value 6}
      {:process 3, :type :ok, :f :write, :value 6}
      """;
  private static final String LOG =
      "INFO  jepsen.util - 3\t:invoke\t:write\t6\nINFO  jepsen.util - 3\t:ok\t:write\t6\n";
  private static final String JSON =
      """
      {"process":3,"type":"invoke","f":"write","value":6}
      {"process":3,"type":"ok","f":"write","value":6}
      """;

  private static History read(String text) {
    return HistoryReader.read("h", new StringReader(text), Keying.DETECT);
  }

  private static void assertWrites6(History history) {
    assertThat(history.size()).isOne();
    assertThat(history.operation(0).call()).isEqualTo(new Call("write", null, 6L, 6L, Outcome.OK));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "; a note\n\n",
        "// a note\n",
        "# a note\n",
        "#a note\n",
        "\n#!/usr/bin/tail\n",
        "# one\n// two\n"
      })
  void aNoteInFrontIsPassedOver(String note) {
    assertWrites6(read(note + MAPS));
    assertWrites6(read(MAPS.replaceFirst("\n", "\n" + note)));
    assertWrites6(read(note + LOG));
    if (!note.startsWith(";")) {
      assertWrites6(read(note + JSON));
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"[2026-02-03 04:05:06] started\n", "[main] [node 1] INFO up\n", "# up\n[1] up\n"})
  void aLogMayBeginWithBrackets(String line) {
    assertWrites6(read(line + LOG));
    assertWrites6(read(LOG.replace("INFO", "[2026-02-03 04:05:06,7] INFO")));
  }

  @Test
  void aCommaMayStandBehindTheLastEvent() {
    assertWrites6(read("[" + JSON.replace("}\n", "},\n") + "]"));
  }

  /** How a program writes two stores, one of which is then read or emptied, and what is read. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          ["x", 6]              | ["y", 7]              | "x"                        | 6
          ["x", 6]              | ["y", 7]              | "x"                        | ["x", 6]
          ["x", 6]              | ["y", 7]              | ["x"]                      | 6
          ["x", 6]              | ["y", 7]              | ["x", 0]                   | 6
          ["x", 6]              | ["y", 7]              | {"key": "x"}               | {"key": "x", "value": 6}
          {"key":"x","value":6} | {"key":"y","value":7} | {"key": "x"}               | {"key": "x", "value": 6}
          {"key":"x","value":6} | {"key":"y","value":7} | {"key": "x", "value":null} | 6
          {"key":"x","value":6} | {"key":"y","value":7} | "x"                        | 6
          """)
  void keysAreFoundInTheArguments(String one, String other, String asked, String answer) {
    String text =
        """
        {"process": 0, "type": "invoke", "f": "put", "value": %s}
        {"process": 0, "type": "ok", "f": "put", "value": %s}
        {"process": 0, "type": "invoke", "f": "put", "value": %s}
        {"process": 0, "type": "ok", "f": "put", "value": null}
        {"process": 1, "type": "invoke", "f": "get", "value": %s}
        {"process": 1, "type": "ok", "f": "get", "value": %s}
        """
            .formatted(one, one, other, asked, answer);
    List<Call> calls = read(text).calls();
    assertThat(calls).extracting(Call::key).containsExactly("x", "y", "x");
    assertThat(calls).extracting(Call::output).containsExactly(6L, null, 6L);
    assertThat(calls.get(1).input()).isEqualTo(7L);
  }

  /** Programs that have no nil write 0 where they ask. */
  @Test
  void aRegisterMayHoldPairs() {
    String text =
        """
        [0 :invoke :write [0 6]]
        [0 :ok :write [0 6]]
        [0 :invoke :write [7 8]]
        [0 :ok :write [7 8]]
        [0 :invoke :read ASKED]
        [0 :ok :read [7 8]]
        """;
    for (String asked : List.of("0", "nil", "[0 0]")) {
      assertThat(read(text.replace("ASKED", asked)).calls())
          .extracting(Call::key)
          .containsOnlyNulls();
    }
  }

  @Test
  void linesInBracketsAreStillEvents() {
    assertWrites6(read("[3 :invoke :write 6] [3 :ok :write 6]"));
    assertWrites6(read("[ 3, :invoke, :write, 6 ]\n[3 :ok :write 6]"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          0x1F      | 31
          -0xff     | -255
          16r1F     | 31
          2r101     | 5
          -36rZ     | -35
          017       | 15
          0xFFFFFFFFFFFFFFFFFF | 4722366482869645213695N
          4/6       | 2/3
          6/3       | 2
          0         | 0
          """)
  void numbersAreThoseOfClojure(String written, String meant) {
    assertThat(Edn.print(Edn.parse(written))).isEqualTo(meant);
    History history = read(MAPS.replace("6}", written + "}"));
    assertThat(Edn.print(history.operation(0).call().input())).isEqualTo(meant);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "#object[java.net.SocketTimeoutException 0x3c1d \"timed out\"]",
        "#object[demo.core$fn__12 0x5e \"demo.core$fn__12@5e\"]",
        "#<SocketTimeoutException java.net.SocketTimeoutException: <none> in time>",
        "#\"(?i)out of (memory|\\\"disk\\\") \\d+\\\\\"",
        "#'demo.core/client",
        "#error {:cause \"x\", :via [{:type java.io.IOException, :at [a.B c \"B.java\" 3]}]}"
      })
  void whatClojurePrintsOfObjectsIsRead(String object) {
    History history = read(MAPS + "{:process 3, :type :invoke, :f :read, :error " + object + "}");
    assertThat(history.size()).isEqualTo(2);
    Object value = Edn.parse(object);
    assertThat(value).isInstanceOf(Tagged.class);
    assertThat(Edn.parse(Edn.print(value))).isEqualTo(value);
  }

  /** What an editor, a web page or a chat makes of a text: each replaces one thing in it. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      value = {
        "' '    | '\u00a0'",
        "' '    | '\u202f'",
        "' '    | '\u3000'",
        "'\\n' | '\\r\\n'",
        "'\\n' | '\u00a0\\n'",
        "'\\n' | '\u200b\\n'",
        "'\\n' | '\\n\\f'",
        "'\\n' | '\u2028'",
        "'\\n' | '\u0085'",
        "'\\n' | '\\n\\n \\t'",
        "'\\n' | '\\n\u001a'",
      })
  void blanksAndLineEndsOfOtherKindsAreNeverMisread(String plain, String other) {
    String from = unquoted(plain);
    String to = unquoted(other);
    for (String text : List.of(MAPS, "; a note\n[" + MAPS + "]\n", LOG, JSON)) {
      byte[] saved = text.replace(from, to).getBytes(StandardCharsets.UTF_8);
      try {
        assertWrites6(read(saved));
      } catch (MalformedHistory refused) {
        assertThat(to).as("is no ordinary blank").isNotIn("\r\n", "\n\n \t");
        assertThat(refused).hasMessageFindingMatch("is not ASCII|invalid JSON|has no events");
      }
    }
  }

  private static String unquoted(String written) {
    return written.substring(1, written.length() - 1).translateEscapes();
  }

  @Test
  void blanksInStringsAreKept() {
    String value = "\"a\u00a0\u200b\\\"\u00a0`b\"";
    assertThat(read(MAPS.replace("6", value)).operation(0).call().input())
        .isEqualTo("a\u00a0\u200b\"\u00a0`b");
  }

  @Test
  void aMarkdownFenceIsNamed() {
    for (String text : List.of(MAPS, JSON)) {
      assertThatExceptionOfType(MalformedHistory.class)
          .isThrownBy(() -> read("```edn\n" + text + "```\n"))
          .withMessageContaining("begins with '```edn'");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"Monday's test", "$ cat h.edn", "h.edn:"})
  void otherWordsInFrontAreNamed(String words) {
    for (String text : List.of(MAPS, JSON)) {
      assertThatExceptionOfType(MalformedHistory.class)
          .isThrownBy(() -> read("\n" + words + "\n" + text))
          .withMessageStartingWith("h: is not EDN, JSON or a Jepsen log")
          .withMessageContaining("begins with '" + words + "'");
    }
  }

  @Test
  void capitalsMeanTheSame() {
    assertWrites6(read(MAPS.toUpperCase(Locale.ROOT)));
    assertWrites6(read(LOG.toUpperCase(Locale.ROOT)));
    assertWrites6(read(JSON.toUpperCase(Locale.ROOT)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"NIL", "null", "None"})
  void nothingIsWrittenInManyWays(String nothing) {
    History history =
        read(
            "{:process 1, :type :invoke, :f :read, :value %s}\n".formatted(nothing)
                + "{:process 1, :type :ok, :f :read, :value 5}");
    assertThat(history.operation(0).call()).isEqualTo(new Call("read", null, null, 5L, Outcome.OK));
  }

  @Test
  void damageIsNamed() {
    assertThatExceptionOfType(MalformedHistory.class)
        .isThrownBy(() -> read(MAPS + "\0\0"))
        .withMessageStartingWith("h:3: zero bytes");
    String curly = JSON.replaceAll("\"(\\w+)\"", "\u201c$1\u201d");
    assertThatExceptionOfType(MalformedHistory.class)
        .isThrownBy(() -> read(curly))
        .withMessageStartingWith("h:1: U+201C LEFT DOUBLE QUOTATION MARK");
  }

  @Test
  void packedAndTwoByteTextIsRead() throws IOException {
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(packed)) {
      out.write(MAPS.getBytes(StandardCharsets.UTF_8));
    }
    assertWrites6(read(packed.toByteArray()));
    assertWrites6(read(("\uFEFF" + MAPS).getBytes(StandardCharsets.UTF_16LE)));
    assertWrites6(read(("\uFEFF" + MAPS).getBytes(StandardCharsets.UTF_16BE)));
    assertWrites6(read(("\uFEFF" + MAPS).getBytes(StandardCharsets.UTF_8)));
    assertThatExceptionOfType(MalformedHistory.class)
        .isThrownBy(() -> read(new byte[] {'P', 'K', 3, 4, 0}))
        .withMessage("h:1: is not UTF-8; unpack the file, or save it as UTF-8");
  }

  private static History read(byte[] bytes) {
    InputStream in = new ByteArrayInputStream(bytes);
    return HistoryReader.read("h", in, Keying.DETECT);
  }

  @Test
  void transactionsNeedNoInvocations() {
    History history =
        read(
            """
            {:process 1, :type :ok, :f :txn, :value [[:append 5 1]], :index 3}
            {:process 2, :type :ok, :f :txn, :value [[:r 5 [1]]], :index 4}
            {:process 1, :type :fail, :f :txn, :value [[:append 5 2]], :index 5}
            """);
    assertThat(history.isOfCompletionsAlone()).isTrue();
    assertThat(history.events())
        .extracting(event -> event.process() + " " + event.type().word())
        .containsExactly("1 invoke", "2 invoke", "1 ok", "1 invoke", "2 ok", "1 fail");
    assertThat(history.operation(0).call().output()).isEqualTo(List.of(steps("[:append 5 1]")));
  }

  private static Object steps(String text) {
    return java.util.Objects.requireNonNull(Edn.parse(text));
  }

  @Test
  void transactionsOfNobodyAreOfDifferentProcesses() {
    History history = read("{:type :ok, :value [[:r 5 []]]}\n{:type :ok, :value [[:r 6 []]]}");
    assertThat(history.processOf(0)).isNotEqualTo(history.processOf(1));
  }

  @ParameterizedTest
  @ValueSource(strings = {":f :read, :value 1", ":f :txn, :value [[:read 5 1]]"})
  void whatElseHasNoInvocationsIsRefused(String event) {
    assertThatExceptionOfType(MalformedHistory.class)
        .isThrownBy(() -> read("{:process 1, :type :ok, " + event + "}"))
        .withMessageContaining("h:1: ")
        .withMessageContaining("the history has no invocations");
  }
}
