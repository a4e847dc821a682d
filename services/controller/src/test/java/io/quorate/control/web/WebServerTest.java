package io.quorate.control.web;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.control.access.Caller;
import io.quorate.control.api.ApiRequest;
import io.quorate.control.api.ApiResponse;
import io.quorate.control.api.WebApi;
import io.quorate.fixture.DummyOvs;
import io.quorate.fixture.Patience;
import io.quorate.fixture.Programs;
import io.quorate.store.http.ServerTls;
import io.quorate.trunk.pem.PemFiles;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("real")
final class WebServerTest {

  private static final InetSocketAddress LOOPBACK =
      new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
  private static final String POST = "POST /v2.0/networks HTTP/1.1;Host: localhost:9696;";
  private static final int READS_AT_A_TIME = 16;
  private static final String JSON = "Content-Type: application/json";

  private final List<ApiRequest> passed = new CopyOnWriteArrayList<>();
  private volatile CompletableFuture<?> answers = CompletableFuture.completedFuture(0);
  private volatile long nowNs;
  private final List<WebServer> servers = new ArrayList<>();

  private WebServer open(InetSocketAddress address, @Nullable ServerTls tls, String... tokens) {
    servers.add(
        new WebServer(
            address,
            tls,
            new Tokens(
                Stream.of(tokens)
                    .collect(Collectors.toMap(token -> token, WebServerTest::callerOf)),
                null),
            request -> {
              passed.add(request);
              return answers.thenApply(_ -> new ApiResponse(200, "{}", List.of()));
            },
            Map.of("/index.html", "<p>page".getBytes(UTF_8), "/app.js", "app()".getBytes(UTF_8)),
            _ -> {},
            () -> nowNs));
    return servers.getLast();
  }

  private static Caller callerOf(String token) {
    return token.startsWith("of-") ? new Caller(token, Caller.Role.MEMBER) : Caller.ADMINISTRATOR;
  }

  @AfterEach
  void close() {
    servers.forEach(WebServer::close);
  }

  /** Lines of the head are separated by semicolons. */
  private static String send(WebServer server, String head, String body) throws IOException {
    try (Socket socket = new Socket(server.address().getAddress(), server.address().getPort())) {
      socket.setSoTimeout(Patience.LIMIT_MS);
      String all = head + ";Connection: close;Content-Length: " + body.length() + ";;";
      socket.getOutputStream().write((all.replace(";", "\r\n") + body).getBytes(ISO_8859_1));
      return new String(socket.getInputStream().readAllBytes(), UTF_8);
    }
  }

  private void assertStatus(WebServer server, int status, String head, String body)
      throws IOException {
    passed.clear();
    assertThat(send(server, head, body))
        .as(head)
        .startsWith("HTTP/1.1 " + status)
        .doesNotContainIgnoringCase("access-control");
    assertThat(passed).as(head).hasSize(status == 200 ? 1 : 0);
  }

  @ParameterizedTest
  @CsvSource({
    "200, GET /app.js HTTP/1.1;Host: localhost",
    "401, GET /v2.0/networks HTTP/1.1;Host: localhost;X-Auth-Token: wrong",
    "403, GET /v2.0/networks HTTP/1.1;Host: localhost;Origin: http://other.example"
  })
  void requestsOfNoProjectHaveARateThatHarmsNobodyElse(int status, String head) throws IOException {
    WebServer server = open(LOOPBACK, null, "of-blue");
    for (int i = 0; i < 1_250; i++) {
      assertThat(send(server, head, "")).startsWith("HTTP/1.1 " + status);
    }

    assertStatus(server, 429, head, "");
    assertStatus(server, 200, POST + JSON + ";X-Auth-Token: of-blue", "{}");
    assertStatus(server, 200, "GET /healthcheck HTTP/1.1;Host: localhost", "");
    nowNs = 1_000_000_000;
    assertThat(send(server, head, "")).startsWith("HTTP/1.1 " + status);
  }

  @Test
  void aPageOfAnotherOriginCanChangeAndReadNothing() throws IOException {
    WebServer server = open(LOOPBACK, null);

    assertStatus(
        server,
        200,
        POST + JSON + ";Origin: http://localhost:9696;Sec-Fetch-Site: same-origin",
        "{}");
    for (String origin :
        List.of(
            "http://other.example", "http://localhost:8080", "https://localhost:9696", "null")) {
      assertStatus(server, 403, POST + JSON + ";Origin: " + origin, "{}");
    }
    assertStatus(
        server,
        403,
        "OPTIONS /v2.0/networks HTTP/1.1;Host: localhost;Origin: http://other.example",
        "");
    assertStatus(
        server, 403, "GET /v2.0/networks HTTP/1.1;Host: localhost;Sec-Fetch-Site: cross-site", "");
    assertStatus(
        server, 403, "GET /v2.0/networks HTTP/1.1;Host: localhost;Sec-Fetch-Site: same-site", "");
    assertStatus(server, 415, POST + "Content-Type: text/plain", "{}");
    assertStatus(server, 415, POST + "Origin: http://localhost:9696", "{}");
    assertStatus(server, 415, POST + "Sec-Fetch-Site: none", "{}");
    assertStatus(server, 200, POST + "Accept: */*", "{}");
  }

  @Test
  @Timeout(120)
  void readsTakeTurnsAndOneWhoseClientHasLeftIsNotMade() throws Exception {
    WebServer server = open(LOOPBACK, null);
    answers = new CompletableFuture<>();
    for (int i = 0; i < READS_AT_A_TIME + 5; i++) {
      try (Socket leaving = new Socket(server.address().getAddress(), server.address().getPort())) {
        leaving
            .getOutputStream()
            .write("GET /v2.0/ports HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(UTF_8));
        leaving.shutdownOutput();
        assertThat(leaving.getInputStream().read()).isEqualTo(-1);
      }
    }
    // The server learns of a closed connection a moment after it has closed it.
    assertThat(send(server, "GET /app.js HTTP/1.1;Host: localhost", "")).startsWith("HTTP/1.1 200");

    answers.complete(null);

    assertThat(send(server, "GET /v2.0/ports HTTP/1.1;Host: localhost", ""))
        .startsWith("HTTP/1.1 200");
    assertThat(passed).hasSizeBetween(READS_AT_A_TIME + 1, READS_AT_A_TIME + 4);
  }

  @Test
  @Timeout(120)
  void aProjectThatFillsItsShareOfTheMemoryIsRefusedAlone() throws IOException {
    assumeTrue(Runtime.getRuntime().maxMemory() < 16L << 30, "turns would run out before memory");
    WebServer server = open(LOOPBACK, null, "of-red", "of-blue");
    answers = new CompletableFuture<>();
    String body = " ".repeat(WebServer.BODY_BYTES_MAX);
    String head = POST + JSON + ";Content-Length: " + body.length() + ";X-Auth-Token: ";
    List<Socket> open = new ArrayList<>();
    try {
      while (isPassedOn(server, open, head + "of-red;;" + body)) {
        assertThat(open).hasSizeLessThan(32);
      }
      assertThat(new String(open.getLast().getInputStream().readNBytes(12), UTF_8))
          .isEqualTo("HTTP/1.1 429");
      assertThat(isPassedOn(server, open, head + "of-blue;;" + body)).isTrue();
    } finally {
      answers.complete(null);
      for (Socket each : open) {
        each.close();
      }
    }
  }

  @Test
  void aLongPollTakesNoTurnOfTheReadsHoweverItsPathIsWritten() {
    assertThat(List.of("/v2.0/changes?after=1", "/v2.0//installed/", "/v2.0/%63hanges.json"))
        .allMatch(WebApi::isWatching);
    assertThat(WebApi.isWatching("/v2.0/ports")).isFalse();
  }

  /** Sends a request on a new connection. False if the server answers it without the API. */
  private boolean isPassedOn(WebServer server, List<Socket> open, String request)
      throws IOException {
    int before = passed.size();
    Socket socket = new Socket(server.address().getAddress(), server.address().getPort());
    open.add(socket);
    socket.getOutputStream().write(request.replace(";", "\r\n").getBytes(UTF_8));
    while (passed.size() == before && socket.getInputStream().available() == 0) {
      LockSupport.parkNanos(1_000_000);
    }
    return passed.size() > before;
  }

  @Test
  void withoutTokensOnlyLoopbackNamesAreServed() throws IOException {
    WebServer server = open(LOOPBACK, null);

    for (String host : List.of("LocalHost", "127.0.0.1:1", "[::1]:9696")) {
      assertStatus(server, 200, "GET /v2.0/ports HTTP/1.1;Host: " + host, "");
    }
    for (String host :
        List.of("other.example", "127.0.0.1.other.example", "localhost.other.example", "0.0.0.0")) {
      assertStatus(
          server, 403, "GET /v2.0/ports HTTP/1.1;Host: " + host + ";Origin: http://" + host, "");
    }
    assertStatus(server, 400, "GET /v2.0/ports HTTP/1.1;Host: localhost@other.example", "");
    assertStatus(server, 400, "GET /v2.0/ports HTTP/1.0", "");
  }

  @Test
  void onlyFilesAndVersionsNeedNoToken() throws IOException {
    WebServer server = open(LOOPBACK, null, "first", "second");
    String get = "GET /v2.0/ports HTTP/1.1;Host: controller.example;";

    assertStatus(server, 200, get + "X-Auth-Token: first", "");
    assertStatus(server, 200, get + "Authorization: bearer second", "");
    for (String wrong :
        List.of(
            "Accept: */*", "X-Auth-Token:", "X-Auth-Token: firs", "Authorization: Basic first")) {
      assertStatus(server, 401, get + wrong, "");
    }
    assertStatus(server, 200, "GET / HTTP/1.1;Host: a;Accept: */*", "");
    assertThat(send(server, "GET / HTTP/1.1;Host: a;Accept: text/html,*/*", ""))
        .contains("text/html", "frame-ancestors 'none'")
        .endsWith("<p>page");
    assertThat(send(server, "GET /app.js?v=1 HTTP/1.1;Host: a", ""))
        .contains("text/javascript")
        .endsWith("app()");
    assertThat(send(server, "HEAD /app.js HTTP/1.1;Host: a", ""))
        .contains("content-length: 5")
        .endsWith("\r\n\r\n");
  }

  @Test
  void aBodyIsLimitedAndIsUtf8() throws IOException {
    WebServer server = open(LOOPBACK, null);
    String most = " ".repeat(WebServer.BODY_BYTES_MAX);

    assertStatus(server, 413, POST + JSON, most + " ");
    assertStatus(server, 413, "GET / HTTP/1.1;Host: localhost", " ");
    assertStatus(server, 400, POST + JSON, "\u00ff");
    assertStatus(server, 200, POST + JSON + ";If-Match: revision_number=3", most);
    assertThat(passed)
        .containsExactly(
            new ApiRequest(
                "POST",
                "/v2.0/networks",
                most,
                "revision_number=3",
                "http://localhost:9696",
                Caller.ADMINISTRATOR));
  }

  @Test
  void otherAddressesNeedTlsAndTokens(@TempDir Path folder) throws Exception {
    SSLContext trusting = certify(folder);
    ServerTls tls =
        new ServerTls(folder.resolve("certificate.pem"), folder.resolve("key.pem"), null);

    assertThatThrownBy(() -> open(new InetSocketAddress(0), null, "a"))
        .hasMessageContaining("needs TLS and tokens");
    assertThatThrownBy(() -> open(new InetSocketAddress(0), tls))
        .hasMessageContaining("needs TLS and tokens");
    assertThatThrownBy(() -> open(LOOPBACK, tls, "")).hasMessageContaining("a token must be");

    String origin = "https://127.0.0.1:" + open(LOOPBACK, tls, "secret").address().getPort();
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(origin + "/v2.0/ports"))
            .header("X-Auth-Token", "secret")
            .build();
    try (HttpClient client = HttpClient.newBuilder().sslContext(trusting).build()) {
      assertThat(client.send(request, HttpResponse.BodyHandlers.ofString()).version())
          .isEqualTo(HttpClient.Version.HTTP_2);
    }
    assertThat(passed).extracting(ApiRequest::origin).containsExactly(origin);
  }

  @Test
  void aRenewedCertificateIsUsedWithoutARestart(@TempDir Path folder) throws Exception {
    certify(folder);
    ServerTls tls =
        new ServerTls(folder.resolve("certificate.pem"), folder.resolve("key.pem"), null);
    int port = open(LOOPBACK, tls).address().getPort();

    SSLContext renewed = certify(folder);

    DummyOvs.await("the old certificate stays", () -> shakesHands(renewed, port));
  }

  private static boolean shakesHands(SSLContext client, int port) {
    try (SSLSocket socket = (SSLSocket) client.getSocketFactory().createSocket("127.0.0.1", port)) {
      socket.startHandshake();
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  /**
   * Writes a key and a certificate for 127.0.0.1, and returns a client's context that trusts it.
   */
  private static SSLContext certify(Path folder) throws Exception {
    Programs.assumeOnPath("openssl");
    String command =
        "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout key.pem"
            + " -out certificate.pem -subj /O=test -addext subjectAltName=IP:127.0.0.1";
    assertThat(
            new ProcessBuilder(command.split(" ", -1)).directory(folder.toFile()).start().waitFor())
        .isZero();
    KeyStore trusted = KeyStore.getInstance("PKCS12");
    trusted.load(null, null);
    trusted.setCertificateEntry(
        "server", PemFiles.certificates(folder.resolve("certificate.pem")).getFirst());
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(trusted);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, trust.getTrustManagers(), null);
    return context;
  }
}
