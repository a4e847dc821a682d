package io.quorate.fabric.planted;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the judges. If all servers falsify one field alike, no vote notices that, and only the
 * clients' checks can fail the run. In a replacement, {@code ~} stands for CRLF.
 */
@Tag("long")
final class FalsifiedRepliesTest {

  private static final BiFunction<List<String>, Long, List<String>> TRIAL =
      Mutant.of(FalsifyingTrial.PATCH).make(FalsifyingTrial.class);

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          get    | ' ok .*'   | ' ok invented'
          get    | ' ok .*'   | ' ok'
          get    | ' ok .*'   | ' nil'
          get    | ' ok '     | ' fail '
          get    | ' nil'     | ' ok invented'
          get    | ' nil'     | ' none'
          put    | ' ok'      | ' ok invented'
          put    | ' ok'      | ' nil'
          put    | ' ok'      | ' error busy'
          put    | '^c'       | 'x'
          put    | ' (\\d+) ' | ' 99$1 '
          append | ' ok .*'   | ' ok invented'
          append | ' ok '     | ' fail '
          cas    | ' ok'      | ' ok invented'
          cas    | ' ok'      | ' fail'
          cas    | ' fail .*' | ' fail invented'
          cas    | ' fail .*' | ' nil'
          cas    | ' fail .*' | ' ok'
          cas    | ' fail '   | ' failed '
          cas    | ' nil'     | ' fail invented'
          cas    | ' nil'     | ' ok'
          del    | ' ok'      | ' nil'
          del    | ' ok'      | ' ok invented'
          del    | ' nil'     | ' fail'
          del k1 | ' nil'     | ' ok'
          """)
  void keyValue(String request, String field, String forged) {
    assertOutcome("VIOLATION", "kv", request, field, forged);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          gets   | VALUE k          | VALUE x
          gets   | ' 0 '            | ' 1 '
          gets   | ' 0 '            | ' 0 1'
          gets   | ' (\\d+)\\r\\n'  | ' 9$1~'
          gets   | \\r\\nc          | ~x
          gets   | \\r\\nEND        | ~FIN
          gets   | END\\r\\n        | END~END~
          gets   | VALUE.*          | END~
          gets   | (?<=^.{8})END    | NOT_FOUND
          set    | STORED           | DELETED
          set    | STORED           | NOT_STORED
          set    | ^.               | x
          append | (?<!_)STORED     | NOT_STORED
          append | NOT_STORED       | STORED
          append | NOT_STORED       | EXISTS
          cas    | STORED           | EXISTS
          cas    | EXISTS           | STORED
          cas    | EXISTS           | NOT_FOUND
          cas    | NOT_FOUND        | EXISTS
          delete | DELETED          | NOT_FOUND
          delete | DELETED          | STORED
          delete | NOT_FOUND        | DELETED
          """)
  void memcached(String request, String field, String forged) {
    assertOutcome("VIOLATION", "memcached", request, field, forged);
    assertOutcome("VIOLATION", "memcached-retry", request, field, forged);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          GET    | \\r\\nc   | ~x
          GET    | \\$\\d.*  | \\$-1~
          GET    | \\$\\d+   | \\$1
          GET    | \\$-1     | \\$1~x
          GET    | \\$-1     | *-1
          SET    | OK        | QUEUED
          APPEND | :         | :1
          APPEND | :\\d+     | :many
          EVAL   | :1        | :0
          EVAL   | :0        | :1
          DEL    | :1        | :0
          DEL    | :0        | :1
          DEL    | :1        | :2
          """)
  void redis(String request, String field, String forged) {
    assertOutcome("VIOLATION", "redis", request, field, forged);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          id                | test | ^..              | 7f
          reply bit         | test | (?<=^.{4})85     | 05
          opcode            | test | (?<=^.{4})85     | 8d
          truncated         | test | (?<=^.{4})85     | 87
          recursion desired | test | (?<=^.{4})85     | 84
          reserved bit      | test | (?<=^.{6})80     | c0
          response code     | test | (?<=^.{6})80     | 83
          questions         | test | (?<=^.{8})0001   | 0002
          answers           | test | (?<=^.{12})0001  | 0000
          authorities       | test | (?<=^.{16})0000  | 0001
          additionals       | test | (?<=^.{20})0000  | 0001
          name              | test | 74657374         | 74657375
          type of question  | test | 00010001c00c     | 00020001c00c
          class of question | test | 0001c00c         | 0003c00c
          type of answer    | test | c00c0001         | c00c0002
          class of answer   | test | c00c00010001     | c00c00010003
          address           | test | ..$              | ff
          further bytes     | test | $                | 00
          length of a name  | arpa | (?<=c00c.{18}).. | 01
          name in an answer | arpa | 7400$            | 7500
          """)
  void dns(String name, String request, String field, String forged) {
    assertOutcome("VIOLATION", "dns", request, field, forged);
  }

  /** These rows also show that the patch alone fails no run. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          kv        | append | ' ok .*'         | ' ok'
          kv        | cas    | ' fail .*'       | ' fail'
          kv        | del    | ' nil'           | ' ok'
          kv        | get    | ' nil'           | ' error busy'
          memcached | delete | DELETED          | SERVER_ERROR busy
          redis     | APPEND | :                | :+
          dns       | test   | (?<=c00c.{14})00 | 3c
          dns       | test   | (?<=^.{4})8580   | 8100
          """)
  void whatTheProtocolAllowsPasses(String protocol, String request, String field, String other) {
    assertOutcome("FINE", protocol, request, field, other);
  }

  @Test
  void serversThatRefuseEverythingDoNotPass() {
    assertOutcome("UNKNOWN", "kv", "", " (ok|nil|fail).*", " error busy");
  }

  private static void assertOutcome(
      String outcome, String protocol, String request, String field, String forged) {
    String workload =
        protocol + (protocol.equals("dns") ? "" : ":keys=2,puts=2,appends=2,cas=4,deletes=2");
    List<String> result = TRIAL.apply(List.of(workload, request, field, forged), 1L);

    assertThat(result.get(1)).as("falsified replies").isNotEqualTo("0");
    assertThat(result.getFirst()).as(result.getLast()).isEqualTo(outcome);
  }
}
