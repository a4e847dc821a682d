package io.quorate.store.rpc;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixture.Rounds;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.util.Base64;
import java.util.Random;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** JSON over HTTP/1, as bytes on a socket. */
@Timeout(120)
@Tag("real")
final class JsonTest {

  private static final String CLOSE = "Connection: close\r\n";
  private static final String REQUEST = "{\"key\":\"YQ==\",\"limit\":2}";
  private static final String ANSWER =
      "{\"count\":\"2\",\"kvs\":[{\"key\":\"YQ==\"},{\"key\":\"YQ==\"}]}";

  @AutoClose private final EchoServer server = new EchoServer();

  private static String post(String path, String headers, String body) {
    return "POST /v3/%s HTTP/1.1\r\n%sContent-Length: %d\r\n\r\n%s"
        .formatted(path, headers, body.length(), body);
  }

  private Socket send(String text) throws IOException {
    Socket socket = new Socket(server.http.address().getAddress(), server.http.address().getPort());
    socket.getOutputStream().write(text.getBytes(ISO_8859_1));
    return socket;
  }

  private String exchange(String text) throws IOException {
    try (Socket socket = send(text)) {
      return new String(socket.getInputStream().readAllBytes(), ISO_8859_1);
    }
  }

  @Test
  void pipelinedRequestsAreAnsweredInOrderWhateverBecomesOfEach() throws IOException {
    String answers =
        exchange(
            post("range", "", REQUEST)
                + post("nowhere", "", REQUEST)
                + post("range", "", "{}")
                + "GET /v3/range HTTP/1.1\r\n\r\n"
                + post("range", "Origin: http://pages.example\r\n", REQUEST)
                + post("range", CLOSE + "Expect: 100-continue\r\n", REQUEST)
                    .replace("/v3/", "/v3beta/"));

    assertThat(answers)
        .containsSubsequence(
            "200 OK", ANSWER, "404", "Not Found", "404", "100% \\\"", "405", "403", "200 OK")
        .endsWith(ANSWER);
  }

  @Test
  void anOldClientGetsAStreamWithoutChunks() throws IOException {
    assertThat(
            exchange(
                post("echo", "", "{\"ID\":1}\n{\"ID\":\"2\"}").replace("HTTP/1.1", "HTTP/1.0")))
        .endsWith("\r\n\r\n{\"result\":{\"ID\":\"1\"}}\n{\"result\":{\"ID\":\"2\"}}\n");
  }

  @Test
  void objectsAreFoundHoweverTheBodyIsCut() throws IOException {
    StringBuilder chunks =
        new StringBuilder(
            "POST /v3/echo HTTP/1.1\r\n" + CLOSE + "Transfer-Encoding: chunked\r\n\r\n");
    " {\"x\":\"}\\\"{\\\\\",\"ID\":1}{\"y\":[{}],\"ID\":2} {\"ID\":"
        .chars()
        .forEach(each -> chunks.append("1\r\n" + (char) each + "\r\n"));

    assertThat(exchange(chunks + "0\r\n\r\n"))
        .containsSubsequence(
            "\r\n{\"result\":{\"ID\":\"1\"}}\n\r\n",
            "\r\n{\"result\":{\"ID\":\"2\"}}\n\r\n",
            "{\"error\":{\"code\":3",
            "ends too early");
  }

  @Test
  void whatIsPastALimitIsRefused() throws IOException {
    assertThat(exchange(post("range", CLOSE, "{\"key\":\"" + "A".repeat(9 << 20))))
        .contains("429", "larger than max");
    assertThat(exchange(post("range", CLOSE, "{\"a\":".repeat(100_000))))
        .contains("400", "nested too deeply");
    assertThat(exchange("GET /" + "a".repeat(33_000) + " HTTP/1.1\r\n\r\n"))
        .contains("414", "the address is longer than 32 KiB");
    assertThat(exchange(post("range", CLOSE, "{\"x\":[" + "0,".repeat(200_000) + "0]}")))
        .contains("429", "parsing the request would take");
  }

  @Test
  void aLongAnswerIsMadeOnlyAsItIsRead() throws Exception {
    String key = Base64.getEncoder().encodeToString(new byte[3_000]);
    try (Socket socket = send(post("range", "", "{\"key\":\"" + key + "\",\"limit\":100000}"));
        InputStream in = socket.getInputStream()) {
      in.skipNBytes(1 << 20);
      assertThat(exchange(post("range", CLOSE, REQUEST))).endsWith(ANSWER);

      assertThat(server.made.get() - 100_000).isBetween(250L, 10_000L);
    }
    server.awaitNoCalls();
    assertThat(server.made.get() - 100_000)
        .as("keys made after the client has left")
        .isLessThan(10_000L);
  }

  @Test
  void damagedRequestsAreAnsweredOrRefusedButBreakNothing() throws Exception {
    Random random = new Random(36);
    String alphabet = "{}[]\":,\\ \n-0e9.tu\u00ff\0";
    for (int round = 0; round < Rounds.of(1_000); round++) {
      StringBuilder body =
          new StringBuilder(
              "{\"key\":\"YQ==\",\"ID\":7,\"sort_order\":\"ASCEND\",\"x\":[1,{\"y\":null}]}");
      for (int edits = random.nextInt(1, 4); edits > 0; edits--) {
        int at = random.nextInt(body.length());
        int letter = random.nextInt(alphabet.length());
        body.replace(at, at + random.nextInt(3), alphabet.substring(letter, letter + 1));
      }

      assertThat(exchange(post(random.nextBoolean() ? "range" : "echo", CLOSE, body.toString())))
          .as("the answer to " + body)
          .matches("(?s)HTTP/1.1 (200|400|404) .*")
          .doesNotContain("internal error");
    }
    server.awaitNoCalls();
  }
}
