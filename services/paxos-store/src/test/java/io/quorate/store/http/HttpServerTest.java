package io.quorate.store.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.http.HttpHeaderValues;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * The limits on all clients together. The handler answers GET /N with N bytes, and holds bodies.
 */
@Timeout(120)
@Tag("real")
final class HttpServerTest {

  private static final int MEMORY_BYTES = 10 << 20;
  private static final Duration NEVER = Duration.ofHours(1);
  private static final String OK = "HTTP/1.1 200";

  private final List<String> log = new CopyOnWriteArrayList<>();
  private final List<AutoCloseable> opened = new ArrayList<>();

  private HttpServer serve(int connections, int requestsPerSecond, Duration idle) {
    HttpServer server =
        new HttpServer(
            "test",
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            new HttpServer.Capacity(connections, 10, MEMORY_BYTES, requestsPerSecond, idle),
            null,
            log::add);
    opened.add(server);
    server.serve(Holder::new);
    return server;
  }

  private static final class Holder implements HttpExchange.Listener {
    private final HttpExchange exchange;
    private long bytes;

    Holder(HttpExchange exchange) {
      this.exchange = exchange;
      exchange.setAwaitingRequest(true);
    }

    @Override
    public void onData(ByteBuf data) {
      bytes += data.readableBytes();
      if (!exchange.hold(bytes)) {
        exchange.respondEmpty(429);
      }
    }

    @Override
    public void onEndOfRequest() {
      exchange.respond(
          200,
          HttpHeaderValues.TEXT_PLAIN,
          new byte[Integer.parseInt(exchange.uri().substring(1))]);
    }

    @Override
    public void onClose() {
      exchange.hold(0);
    }
  }

  @AfterEach
  void close() throws Exception {
    for (AutoCloseable each : opened) {
      each.close();
    }
  }

  private Socket send(HttpServer server, String text) throws IOException {
    Socket socket = new Socket();
    opened.add(socket);
    socket.setReceiveBufferSize(64 << 10);
    socket.connect(server.address());
    socket.getOutputStream().write(text.getBytes(ISO_8859_1));
    return socket;
  }

  private static String get(int bytes) {
    return "GET /" + bytes + " HTTP/1.1\r\n\r\n";
  }

  private static String post(int length, int sent) {
    return "POST /0 HTTP/1.1\r\nContent-Length: " + length + "\r\n\r\n" + "x".repeat(sent);
  }

  /** Empty if the connection ends first. */
  private static String read(Socket socket, int bytes) throws IOException {
    try {
      return new String(socket.getInputStream().readNBytes(bytes), ISO_8859_1);
    } catch (SocketException _) {
      return "";
    }
  }

  private static String status(Socket socket) throws IOException {
    return read(socket, OK.length());
  }

  private static void await(BooleanSupplier condition) throws InterruptedException {
    while (!condition.getAsBoolean()) {
      Thread.sleep(10);
    }
  }

  private boolean hasLogged(String text) {
    return log.stream().anyMatch(line -> line.contains(text));
  }

  @Test
  void idleAndStalledClientsAreDroppedAndLeaveNoMemoryBehind() throws Exception {
    HttpServer server = serve(10, 1_000, Duration.ofMillis(300));

    for (String text :
        List.of(
            "",
            "GET / HTTP/1.1\r\n" + "a:b\r\n".repeat(1_000),
            get(1),
            post(9_000, 8_000),
            get(20 << 20))) {
      send(server, text);
    }

    await(() -> server.dropped() >= 5 && server.connections() == 0 && server.memoryBytes() == 0);
    assertThat(log).anyMatch(line -> line.startsWith("closed an idle connection: 127.0.0.1:"));
  }

  @Test
  void aNewClientTakesThePlaceOfAnIdleOneButNotOfABusyOne() throws Exception {
    HttpServer server = serve(2, 1_000, NEVER);
    Socket busy = send(server, post(2, 1));
    Socket idle = send(server, get(0));
    assertThat(status(idle)).isEqualTo(OK);

    while (!status(send(server, get(0))).equals(OK)) {
      Thread.sleep(100);
    }

    assertThat(read(idle, 1_000)).endsWith("\r\n\r\n");
    busy.getOutputStream().write('x');
    assertThat(status(busy)).isEqualTo(OK);
    assertThat(hasLogged("a new connection needs its place")).isTrue();
  }

  @Test
  void halfSentRequestsShareOneLimitAndMakeWayForOthers() throws Exception {
    HttpServer server = serve(100, 1_000, NEVER);
    for (int i = 0; i < 30; i++) {
      send(server, post(500_000, 499_999));
      assertThat(server.memoryBytes()).isLessThan(MEMORY_BYTES / 2);
    }
    await(() -> hasLogged("refused a request for lack of memory"));
    assertThat(status(send(server, post(100, 100)))).isEqualTo(OK);

    while (!status(send(server, post(2_900_000, 2_900_000))).equals(OK)) {
      Thread.sleep(500);
    }
    assertThat(hasLogged("it has stopped sending, and others need its memory")).isTrue();
  }

  @Test
  void aLongResponseArrivesWholeWhileTheServerStops() throws Exception {
    HttpServer server = serve(10, 1_000, NEVER);
    Socket client = send(server, get(8 << 20));
    assertThat(status(client)).isEqualTo(OK);

    Thread stopping = Thread.ofPlatform().start(() -> server.drain(NEVER));

    assertThat(read(client, Integer.MAX_VALUE).split("\r\n\r\n", 2)[1].length()).isEqualTo(8 << 20);
    stopping.join();
    assertThat(log).isEmpty();
  }

  @Test
  void requestsBeyondTheRateAreRefusedAndLoggedOnce() throws Exception {
    HttpServer server = serve(10, 1, NEVER);

    String answers =
        read(send(server, get(0).repeat(99) + "GET /0 HTTP/1.0\r\n\r\n"), Integer.MAX_VALUE);

    List<String> statuses = answers.lines().filter(line -> line.startsWith("HTTP/")).toList();
    assertThat(statuses).hasSize(100).contains("HTTP/1.1 429 Too Many Requests");
    assertThat(statuses.subList(0, 5)).containsOnly("HTTP/1.1 200 OK");
    assertThat(log.getFirst()).startsWith("refused a request beyond the rate");
    assertThat(server.dropped()).isGreaterThan(log.size());
  }

  @Test
  void aMalformedHeadGetsItsReason() throws Exception {
    HttpServer server = serve(10, 1_000, NEVER);

    assertThat(read(send(server, "GET / HTTP/1.1\r\na: " + "b".repeat(33_000) + "\r\n\r\n"), 1_000))
        .contains(" 431 ", "the headers are longer than 32 KiB");
    assertThat(read(send(server, "GET / HTTP/1.1\r\nContent-Length: many\r\n\r\n"), 1_000))
        .contains(" 400 ", "malformed HTTP", "Content-Length");
  }
}
