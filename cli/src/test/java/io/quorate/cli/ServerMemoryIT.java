package io.quorate.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The store and the controller with small heaps, as the launcher starts them. */
@Tag("long")
@Timeout(600)
@Tag("real")
final class ServerMemoryIT {

  @TempDir private Path folder = Path.of("");

  private @Nullable Process server;

  private Process start(String javaOptions, String arguments) throws IOException {
    List<String> command = new ArrayList<>(List.of(arguments.split(" ")));
    command.addFirst(Invocation.ROOT.resolve("quorate").toString());
    ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile());
    builder.environment().put("QUORATE_JAVA_OPTIONS", javaOptions);
    server = builder.redirectError(folder.resolve("log").toFile()).start();
    return server;
  }

  private URI endpoint(Process process) throws IOException {
    String line = process.inputReader().readLine();
    assertThat(line).as(log()).startsWith("serving");
    return URI.create(line.substring(line.lastIndexOf(' ') + 1));
  }

  private String log() throws IOException {
    return Files.readString(folder.resolve("log"));
  }

  @AfterEach
  void stop() throws InterruptedException {
    if (server != null) {
      server.destroyForcibly().waitFor();
    }
  }

  private static byte[] post(String path, String body) {
    return "POST %s HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\nContent-Length: %d\r\n\r\n%s"
        .formatted(path, body.length(), body)
        .getBytes(ISO_8859_1);
  }

  private static String status(URI endpoint, byte[] request) throws IOException {
    try (Socket socket = new Socket(endpoint.getHost(), endpoint.getPort())) {
      socket.getOutputStream().write(request);
      return new String(socket.getInputStream().readNBytes(12), ISO_8859_1)
          .replace("HTTP/1.1 ", "");
    }
  }

  /** Each request is within all limits on one, and is invalid, so that nothing is stored. */
  @Test
  void theControllerAnswersOrRefusesManyLargeRequestsAtOnce() throws Exception {
    URI api =
        endpoint(
            start(
                "-Xmx256m",
                "control --listen 127.0.0.1:0 --openflow 127.0.0.1:0 --ovsdb 127.0.0.1:0"));
    String item =
        "{\"name\":\"%1$s\",\"description\":\"%1$s\",\"tags\":[\"%1$s\",\"b\"],\"mtu\":1}"
            .formatted("a".repeat(250));
    byte[] request =
        post(
            "/v2.0/networks",
            "{\"networks\":[" + String.join(",", Collections.nCopies(2_000, item)) + "]}");
    Callable<String> client = () -> status(api, request);

    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      assertThat(threads.invokeAll(Collections.nCopies(150, client)))
          .extracting(Future::get)
          .contains("400")
          .isSubsetOf("400", "429");
    }

    assertThat(status(api, post("/v2.0/networks", "{\"network\":{}}"))).isEqualTo("201");
  }

  /** The member's budget needs more than this heap. */
  @Test
  void aMemberWhoseMemoryRunsOutEndsWithALine() throws Exception {
    Process member = start("-Xmx32m", "store --listen 127.0.0.1:0");
    URI store = endpoint(member);
    byte[] put =
        post("/v3/kv/put", "{\"key\":\"YQ==\",\"value\":\"" + "A".repeat(2_000_000) + "\"}");

    for (int i = 0; i < 100 && member.isAlive(); i++) {
      try {
        status(store, put);
      } catch (IOException _) {
        member.waitFor();
      }
    }

    assertThat(member.isAlive()).isFalse();
    assertThat(member.exitValue()).isEqualTo(ExitCode.UNKNOWN);
    assertThat(log()).contains("OutOfMemoryError");
  }

  @Test
  void aMemberThatIsTerminatedAnswersTheCallThatItHasBegun() throws Exception {
    Process member = start("-Xmx256m", "store --listen 127.0.0.1:0");
    URI store = endpoint(member);
    try (Socket watch = new Socket(store.getHost(), store.getPort());
        Socket put = new Socket(store.getHost(), store.getPort())) {
      watch.getOutputStream().write(post("/v3/watch", "{\"create_request\":{}}"));
      put.getOutputStream()
          .write(
              "POST /v3/kv/put HTTP/1.1\r\nExpect: 100-continue\r\nContent-Length: 14\r\n\r\n"
                  .getBytes(ISO_8859_1));
      assertThat(watch.getInputStream().read()).isEqualTo('H');
      assertThat(put.getInputStream().read()).isEqualTo('H');

      member.destroy();

      assertThat(new String(watch.getInputStream().readAllBytes(), ISO_8859_1))
          .contains("server stopped");
      put.getOutputStream().write("{\"key\":\"YQ==\"}".getBytes(ISO_8859_1));
      assertThat(new String(put.getInputStream().readAllBytes(), ISO_8859_1)).contains("200 OK");
    }
    assertThat(member.waitFor()).isEqualTo(143);
  }
}
