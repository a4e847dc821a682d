package io.quorate.control.web;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.util.AsciiString;
import io.quorate.control.access.Caller;
import io.quorate.control.api.ApiRequest;
import io.quorate.control.api.ApiResponse;
import io.quorate.control.api.WebApi;
import io.quorate.control.resource.ApiException;
import io.quorate.store.http.HttpExchange;
import io.quorate.store.http.HttpServer;
import io.quorate.store.http.ServerTls;
import io.quorate.trunk.config.Address;
import io.quorate.trunk.log.ThrottledLog;
import java.io.ByteArrayOutputStream;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Serves the API and the files of the page at one address. */
public final class WebServer implements AutoCloseable {

  static final int BODY_BYTES_MAX = 2 << 20;

  private static final HttpServer.Capacity CAPACITY =
      new HttpServer.Capacity(
          1_024,
          64,
          Math.max(HttpServer.Capacity.MEMORY_BYTES_MIN * 2, Runtime.getRuntime().maxMemory() / 4),
          // One client could use up a rate for all, so each request counts in Shares instead.
          1_000_000_000,
          Duration.ofMinutes(1));

  /** The memory of a body, by its length: while it arrives, and as text and a tree of JSON. */
  private static final int GROWTH_IN_BUFFER = 2;

  private static final int GROWTH_WHEN_PARSED = 5;

  /** A read may give all records, and its answer counts only once it has been made. */
  private static final int READS_AT_A_TIME = 16;

  private static final int WRITES_AT_A_TIME = 256;
  private static final int WATCHES_AT_A_TIME = 512;

  /** Clients ask for the versions before they authenticate, and load balancers have no token. */
  private static final List<String> WITHOUT_TOKEN = List.of("/", "/healthcheck");

  private static final Duration CLOSING_TIME = Duration.ofSeconds(5);
  private static final String PAGE = "/index.html";

  /** Other origins may not frame, embed or sniff an answer. */
  private static final List<String> ALWAYS =
      List.of(
          "cache-control", "no-store",
          "content-security-policy", "frame-ancestors 'none'",
          "cross-origin-resource-policy", "same-origin",
          "x-content-type-options", "nosniff");

  private final WebGuard guard;
  private final Function<ApiRequest, CompletableFuture<ApiResponse>> api;
  private final Map<String, byte[]> files;
  private final HttpServer server;
  private final ThrottledLog refusals;
  private final Shares shares;
  private final Turns reads = new Turns(READS_AT_A_TIME);
  private final Turns writes = new Turns(WRITES_AT_A_TIME);
  private final Turns watches = new Turns(WATCHES_AT_A_TIME);

  /**
   * Starts to listen.
   *
   * @param api is called on the server's threads, and must not block
   * @param files by path. They need no token, and browsers get {@code /index.html} for {@code /}
   * @param log is told of clients that are refused or dropped
   * @throws IllegalArgumentException if the address is not loopback, and TLS or tokens are missing
   * @throws IllegalStateException if the address cannot be used
   */
  public WebServer(
      InetSocketAddress address,
      @Nullable ServerTls tls,
      Tokens tokens,
      Function<ApiRequest, CompletableFuture<ApiResponse>> api,
      Map<String, byte[]> files,
      Consumer<String> log) {
    this(address, tls, tokens, api, files, log, System::nanoTime);
  }

  WebServer(
      InetSocketAddress address,
      @Nullable ServerTls tls,
      Tokens tokens,
      Function<ApiRequest, CompletableFuture<ApiResponse>> api,
      Map<String, byte[]> files,
      Consumer<String> log,
      LongSupplier clockNs) {
    boolean isLoopback = !address.isUnresolved() && address.getAddress().isLoopbackAddress();
    if (!isLoopback && (tls == null || !tokens.areRequired())) {
      throw new IllegalArgumentException(
          Address.of(address) + " is not a loopback address, so the API needs TLS and tokens");
    }
    this.guard = new WebGuard(tls != null, tokens);
    this.api = api;
    this.files = Map.copyOf(files);
    this.server = new HttpServer("quorate-web", address, CAPACITY, tls, log);
    this.refusals =
        new ThrottledLog("refused a request beyond a share", server.loops().next(), log);
    this.shares = new Shares(clockNs, refusals::add);
    server.serve(
        new HttpServer.Handler() {
          @Override
          public HttpExchange.Listener open(HttpExchange exchange) {
            return WebServer.this.open(exchange);
          }

          @Override
          public void refuse(HttpExchange exchange) {
            send(exchange, ApiResponse.of(busy()));
          }
        });
  }

  /** With the actual port, if port 0 was asked for. */
  public InetSocketAddress address() {
    return server.address();
  }

  /** Gives open requests a few seconds to be answered. */
  @Override
  public void close() {
    server.drain(CLOSING_TIME);
    server.close();
  }

  private HttpExchange.Listener open(HttpExchange exchange) {
    try {
      String origin = guard.origin(exchange);
      String path = exchange.uri().split("\\?", 2)[0];
      boolean isRead = method(exchange).equals("GET");
      boolean wantsPage = WebGuard.header(exchange, HttpHeaderNames.ACCEPT).contains("text/html");
      String name = path.equals("/") && wantsPage ? PAGE : path;
      byte[] file = isRead ? files.get(name) : null;
      if (file != null) {
        if (shares.admits(anybody("page", exchange))) {
          send(exchange, 200, contentType(name), file, List.of());
        } else {
          send(exchange, ApiResponse.of(busy()));
        }
        return HttpExchange.Listener.NONE;
      }
      guard.requireSameOrigin(exchange, origin);
      CompletableFuture<Caller> caller =
          isRead && WITHOUT_TOKEN.contains(path)
              ? CompletableFuture.completedFuture(anybody("none", exchange))
              : guard.identify(exchange, path);
      if (caller.isCompletedExceptionally()) {
        throw refusal(caller.exceptionNow());
      }
      Upload upload = new Upload(exchange, origin, caller);
      upload.begin();
      return upload;
    } catch (ApiException refusal) {
      turnAway(exchange, refusal);
      return HttpExchange.Listener.NONE;
    }
  }

  private void turnAway(HttpExchange exchange, ApiException refusal) {
    send(exchange, ApiResponse.of(shares.admits(anybody("refused", exchange)) ? refusal : busy()));
  }

  /**
   * Callers without a valid token have a share for each address and kind of request, so that wrong
   * tokens that come through a load balancer do not fail its health checks.
   */
  private static Caller anybody(String kind, HttpExchange exchange) {
    String host =
        exchange.channel().remoteAddress() instanceof InetSocketAddress peer
            ? peer.getHostString()
            : "";
    return new Caller("(" + kind + ", at " + host + ")", Caller.Role.READER);
  }

  private static ApiException refusal(Throwable failure) {
    return failure instanceof ApiException refusal
        ? refusal
        : new ApiException(500, "HTTPInternalServerError", "internal error: " + failure);
  }

  static ApiException busy() {
    return new ApiException(
        429, "HTTPTooManyRequests", "too many requests; nothing was changed, so try again later");
  }

  private static String method(HttpExchange exchange) {
    return exchange.method().equals("HEAD") ? "GET" : exchange.method();
  }

  /** Collects a request's body, and passes the request on when it has its turn. */
  private final class Upload implements HttpExchange.Listener {
    private final HttpExchange exchange;
    private final String origin;
    private final boolean isRead;
    private final Turns turns;
    private final CompletableFuture<Caller> caller;
    private ByteArrayOutputStream body = new ByteArrayOutputStream();

    /** Null until the request is complete and its caller is known. */
    private @Nullable Runnable start;

    /** Null until its caller is known, and has room for it. */
    private Shares.@Nullable Use use;

    private boolean isComplete;
    private boolean isClosed;

    Upload(HttpExchange exchange, String origin, CompletableFuture<Caller> caller) {
      this.caller = caller;
      this.exchange = exchange;
      this.origin = origin;
      this.isRead = method(exchange).equals("GET");
      this.turns = WebApi.isWatching(exchange.uri()) ? watches : isRead ? reads : writes;
      exchange.setAwaitingRequest(true);
    }

    /** The body is left with the client until it is known whose share it takes. */
    void begin() {
      if (caller.isDone()) {
        admit();
      } else {
        exchange.setReading(false);
        var _ = caller.whenCompleteAsync((_, _) -> admit(), exchange.channel().eventLoop());
      }
    }

    private void admit() {
      if (isClosed) {
        return;
      }
      exchange.setReading(true);
      if (caller.isCompletedExceptionally()) {
        turnAway(exchange, refusal(caller.exceptionNow()));
        return;
      }
      use = shares.open(caller.resultNow(), exchange.holdableBytes()).orElse(null);
      if (use == null) {
        send(exchange, ApiResponse.of(busy()));
        return;
      }
      exchange.chargeTo(use::hold);
      if (isComplete) {
        awaitTurn();
      }
    }

    @Override
    public void onData(ByteBuf data) {
      long bytes = (long) body.size() + data.readableBytes();
      if (bytes > (isRead ? 0 : BODY_BYTES_MAX)) {
        String message = "a body may have at most " + BODY_BYTES_MAX + " bytes, and none with GET";
        send(exchange, ApiResponse.of(new ApiException(413, "HTTPRequestEntityTooLarge", message)));
      } else if (exchange.hold(GROWTH_IN_BUFFER * bytes)) {
        body.writeBytes(ByteBufUtil.getBytes(data));
      } else {
        send(exchange, ApiResponse.of(busy()));
      }
    }

    @Override
    public void onEndOfRequest() {
      exchange.setAwaitingRequest(false);
      isComplete = true;
      if (use != null) {
        awaitTurn();
      }
    }

    private void awaitTurn() {
      if (isClosed) {
        return;
      }
      try {
        if (!exchange.hold((long) GROWTH_WHEN_PARSED * body.size())) {
          throw busy();
        }
        String ifMatch = exchange.header(HttpHeaderNames.IF_MATCH);
        ApiRequest request =
            new ApiRequest(
                method(exchange), exchange.uri(), text(), ifMatch, origin, caller.resultNow());
        body = new ByteArrayOutputStream(0);
        start = () -> passOn(request);
        if (!turns.await(request.caller(), start)) {
          start = null;
          refusals.add(Shares.nameOf(request.caller()) + " has too many requests that wait");
          throw busy();
        }
      } catch (ApiException refusal) {
        send(exchange, ApiResponse.of(refusal));
      }
    }

    private String text() {
      if (body.size() > 0) {
        guard.requireJson(exchange);
      }
      try {
        return UTF_8.newDecoder().decode(ByteBuffer.wrap(body.toByteArray())).toString();
      } catch (CharacterCodingException _) {
        throw new ApiException(400, "MalformedRequestBody", "the body is not UTF-8");
      }
    }

    private void passOn(ApiRequest request) {
      var _ =
          CompletableFuture.completedFuture(request)
              .thenCompose(api)
              .whenCompleteAsync(this::answer, exchange.channel().eventLoop());
    }

    private void answer(@Nullable ApiResponse response, @Nullable Throwable failure) {
      start = null;
      turns.pass(caller.resultNow());
      exchange.hold(0);
      if (isClosed) {
        return;
      }
      if (response == null) {
        send(exchange, unavailable("no answer: " + failure));
      } else if (response.body().length() <= HttpExchange.PIECE_BYTES
          || exchange.holdAnswer(response.body().length())) {
        send(exchange, response);
      } else {
        send(
            exchange,
            unavailable("the request was carried out, but there is no memory for its answer"));
      }
    }

    /** A request that has been passed on holds its memory until it is answered. */
    @Override
    public void onClose() {
      isClosed = true;
      if (use != null) {
        use.close();
      }
      if (start == null || turns.withdraw(caller.resultNow(), start)) {
        exchange.hold(0);
      }
    }
  }

  private static ApiResponse unavailable(String message) {
    return ApiResponse.of(new ApiException(503, "ServiceUnavailable", message));
  }

  private static void send(HttpExchange exchange, ApiResponse response) {
    List<String> more =
        switch (response.status()) {
          case 401 -> List.of("www-authenticate", "Bearer");
          case 429 -> List.of("retry-after", "1");
          case 405 -> List.of("allow", String.join(", ", response.allowed()));
          default -> List.of();
        };
    send(exchange, response.status(), response.mediaType(), response.body().getBytes(UTF_8), more);
  }

  private static void send(
      HttpExchange exchange, int status, String type, byte[] body, List<String> more) {
    List<String> headers = new ArrayList<>(ALWAYS);
    headers.addAll(more);
    AsciiString[] pairs = headers.stream().map(AsciiString::of).toArray(AsciiString[]::new);
    if (body.length == 0) {
      exchange.respondEmpty(status, pairs);
    } else {
      exchange.respond(status, AsciiString.of(type), body, pairs);
    }
  }

  private static String contentType(String name) {
    return switch (name.substring(name.lastIndexOf('.') + 1)) {
      case "html" -> "text/html; charset=utf-8";
      case "css" -> "text/css; charset=utf-8";
      case "js" -> "text/javascript; charset=utf-8";
      case "svg" -> "image/svg+xml";
      default -> "application/octet-stream";
    };
  }
}
