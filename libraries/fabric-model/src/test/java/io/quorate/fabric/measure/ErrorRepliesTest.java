package io.quorate.fabric.measure;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.check.history.Call;
import io.quorate.check.history.Outcome;
import io.quorate.fabric.script.ScriptLine;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each protocol has its errors, and replies that only resemble them. */
final class ErrorRepliesTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          true  | compact 9     | error\\n
          false | get k         | errors: 0
          true  | LPUSH n x     | -WRONGTYPE Operation against a key...
          true  | EXEC          | +OK\\r\\n+QUEUED\\r\\n-EXECABORT Transaction discarded\\r\\n
          true  | EVAL          | -no such user\\r\\n
          false | GET k         | $6\\r\\n-ERR x\\r\\n
          false | DECR n        | :-1\\r\\n
          false | add -7        | -7\\r\\n
          true  | SUB           | INFO {}\\r\\n-ERR 'Parser Error'\\r\\n
          true  | PUB           | MSG inbox 1 50\\r\\n{"type":"io.nats","error":{"code":404}}
          false | PUB           | MSG inbox 1 4\\r\\nmilk\\r\\n
          true  | incr k x\\r   | CLIENT_ERROR invalid numeric delta argument\\r\\n
          false | add k\\r      | NOT_STORED\\r\\n
          true  | ab\\x00\\x00\\x00\\x01\\x00\\x00no | ab\\x00\\x00\\x00\\x01\\x00\\x00ERROR\\r\\n
          false | ab\\x00\\x00\\x00\\x01\\x00\\x00get k | ab\\x00\\x00\\x00\\x01\\x00\\x00END\\r\\n
          true  | \\x80Z23456789abcdefghijklmn | \\x81Z2345\\x00\\x8189abcdefghijklmn
          false | \\x80Z23456789abcdefghijklmn | \\x81Z2345\\x00\\x0189abcdefghijklmn
          true  | GET /         | HTTP/1.1 503 Service Unavailable\\r\\n
          true  | PUT /         | HTTP/1.1 100 Continue\\r\\n\\r\\nHTTP/1.1 413 Too Large\\r\\n
          false | GET /         | HTTP/1.1 304 Not Modified\\r\\n
          true  | a.test A      | SERVFAIL
          false | a.test A      | NXDOMAIN
          true  | ab\\x01\\x00\\x00\\x01 | ab\\x81\\x85\\x00\\x01
          false | ab\\x01\\x00\\x00\\x01 | ab\\x81\\x83\\x00\\x01
          false | ab\\x01\\x00\\x00\\x01 | ab\\x85\\x00\\x00\\x01
          false | ab\\x01\\x00\\x00\\x01 | xy\\x81\\x85\\x00\\x01
          true  | \\x00\\x1dab\\x01\\x00\\x00\\x01\\x00\\x00 | \\x00\\x1dab\\x81\\x82
          true  | A\\x01\\x00\\x02b | a\\x84\\x00\\x02b
          false | A\\x01\\x00\\x02b | aE\\x00\\x02b
          false | hello         | a\\x84\\x00\\x02b
          true  | \\x10\\x0c\\x00\\x04MQTT | \\x20\\x02\\x00\\x05
          false | \\x10\\x0c\\x00\\x04MQTT | \\x20\\x02\\x01\\x00
          true  | \\x33\\x0f    | @\\x03\\x00\\x01\\x87
          false | \\x33\\x0f    | @\\x02\\x00\\x81
          true  | \\x82\\x0e    | \\x90\\x03\\x00\\x01\\x80
          false | \\x82\\x0e    | \\x90\\x03\\x00\\x01\\x01
          true  | Q             | E\\x00\\x00\\x00`SERROR\\x00VERROR\\x00C42601
          false | Q             | N\\x00\\x00\\x00`SNOTICE\\x00VNOTICE\\x00C00000
          true  | \\x03         | \\x20\\x00\\x00\\x01\\xff(\\x04#42000You have
          false | \\x03         | \\x07\\x00\\x00\\x01\\x00\\x00\\x00\\x02\\x00\\x00\\x00
          """)
  void errorsAreToldFromAnswers(boolean isError, String request, String reply) {
    Call sent = new Call(ScriptLine.SEND, null, request, reply, Outcome.OK);
    Call captured = new Call("request", null, ScriptLine.unescaped(request), null, Outcome.OK);

    assertThat(ErrorReplies.isError(sent, reply)).isEqualTo(isError);
    assertThat(ErrorReplies.isError(captured, ScriptLine.unescaped(reply))).isEqualTo(isError);
  }
}
