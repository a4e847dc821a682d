package io.quorate.operations.agent;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.util.AsciiString;
import io.quorate.base.json.JsonText;
import io.quorate.net.http.HttpExchange;
import io.quorate.net.http.HttpServer;
import io.quorate.ovs.topology.TopologyException;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Serves a machine's {@code /metrics}, and its health at the paths that the store has. */
final class AgentPages implements HttpServer.Handler, AutoCloseable {

  private static final HttpServer.Capacity CAPACITY = new HttpServer.Capacity(64, 4);
  private static final AsciiString METRICS =
      AsciiString.cached("text/plain; version=0.0.4; charset=utf-8");
  private static final Executor SURVEYOR = Thread.ofPlatform().daemon().name("health")::start;

  /** As etcd's {@code /health}. */
  private record Health(String health, String reason) {}

  private final HttpServer server;
  private final Supplier<MachineHealth> survey;

  /** Requests that come while the switches are asked share the answer. */
  private @Nullable CompletableFuture<MachineHealth> latest;

  private AgentPages(HttpServer server, Supplier<MachineHealth> survey) {
    this.server = server;
    this.survey = survey;
  }

  /** Returns null if there is no address. {@code survey} may block. */
  static @Nullable AgentPages serve(
      @Nullable InetSocketAddress address,
      Supplier<MachineHealth> survey,
      Consumer<String> logger) {
    if (address == null) {
      return null;
    }
    try {
      HttpServer server = new HttpServer("pages", address, CAPACITY, null, logger);
      AgentPages pages = new AgentPages(server, survey);
      server.serve(pages);
      return pages;
    } catch (IllegalStateException e) {
      throw new TopologyException(e.getMessage() + "; give --metrics another address", e);
    }
  }

  InetSocketAddress address() {
    return server.address();
  }

  @Override
  public HttpExchange.Listener open(HttpExchange exchange) {
    switch (exchange.uri().split("\\?", 2)[0]) {
      case "/livez" -> plain(exchange, 200, "ok");
      case "/readyz" ->
          whenSurveyed(
              exchange,
              found ->
                  plain(exchange, found.fault().isEmpty() ? 200 : 503, found.fault().orElse("ok")));
      case "/health" -> whenSurveyed(exchange, found -> json(exchange, found.fault()));
      case "/metrics" ->
          whenSurveyed(
              exchange, found -> exchange.respond(200, METRICS, found.metrics().getBytes(UTF_8)));
      default -> plain(exchange, 404, "there are /metrics, /health, /readyz and /livez");
    }
    return HttpExchange.Listener.NONE;
  }

  private synchronized void whenSurveyed(HttpExchange exchange, Consumer<MachineHealth> answer) {
    if (latest == null || latest.isDone()) {
      latest = CompletableFuture.supplyAsync(survey, SURVEYOR);
    }
    var _ =
        latest.whenCompleteAsync(
            (found, failure) -> {
              if (failure == null) {
                answer.accept(found);
              } else {
                plain(exchange, 503, String.valueOf(failure.getCause()));
              }
            },
            exchange.channel().eventLoop());
  }

  private static void json(HttpExchange exchange, Optional<String> fault) {
    String text = JsonText.write(new Health(Boolean.toString(fault.isEmpty()), fault.orElse("")));
    exchange.respond(
        fault.isEmpty() ? 200 : 503, HttpHeaderValues.APPLICATION_JSON, text.getBytes(UTF_8));
  }

  private static void plain(HttpExchange exchange, int status, String text) {
    exchange.respond(status, HttpHeaderValues.TEXT_PLAIN, (text + "\n").getBytes(UTF_8));
  }

  @Override
  public void close() {
    server.close();
  }
}
