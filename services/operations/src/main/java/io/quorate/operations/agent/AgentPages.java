package io.quorate.operations.agent;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.quorate.base.json.JsonText;
import io.quorate.operations.OperationFailure;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Serves a machine's {@code /metrics}, and its health at the paths that the store has. */
final class AgentPages implements AutoCloseable {

  private static final String METRICS = "text/plain; version=0.0.4; charset=utf-8";
  private static final Executor SURVEYOR = Thread.ofPlatform().daemon().name("health")::start;

  // The JDK's server has no limits of its own, so stalled clients could take every descriptor.
  // It reads the time as seconds, although its Javadoc says milliseconds.
  static {
    System.setProperty("jdk.httpserver.maxConnections", "64");
    System.setProperty("sun.net.httpserver.maxReqTime", "10");
  }

  /** As etcd's {@code /health}. */
  private record Health(String health, String reason) {}

  private record Page(int status, String type, String text) {
    static Page plain(int status, String line) {
      return new Page(status, "text/plain", line + "\n");
    }
  }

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
      @Nullable InetSocketAddress address, Supplier<MachineHealth> survey) {
    if (address == null) {
      return null;
    }
    try {
      AgentPages pages = new AgentPages(HttpServer.create(address, 0), survey);
      pages.server.createContext("/", pages::answer);
      pages.server.setExecutor(Thread::startVirtualThread);
      pages.server.start();
      return pages;
    } catch (IOException e) {
      throw new OperationFailure(
          "cannot listen on %s:%s: %s; give --metrics another address"
              .formatted(address.getHostString(), address.getPort(), e.getMessage()),
          e);
    }
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      Page page = page(exchange.getRequestURI().getRawPath());
      byte[] body =
          exchange.getRequestMethod().equals("HEAD") ? new byte[0] : page.text.getBytes(UTF_8);
      exchange.getResponseHeaders().set("Content-Type", page.type);
      exchange.sendResponseHeaders(page.status, body.length == 0 ? -1 : body.length);
      exchange.getResponseBody().write(body);
    }
  }

  private Page page(String path) {
    try {
      return switch (path) {
        case "/livez" -> Page.plain(200, "ok");
        case "/readyz" ->
            surveyed()
                .join()
                .fault()
                .map(why -> Page.plain(503, why))
                .orElse(Page.plain(200, "ok"));
        case "/health" -> json(surveyed().join().fault());
        case "/metrics" -> new Page(200, METRICS, surveyed().join().metrics());
        default -> Page.plain(404, "there are /metrics, /health, /readyz and /livez");
      };
    } catch (CompletionException e) {
      return Page.plain(503, String.valueOf(e.getCause()));
    }
  }

  private synchronized CompletableFuture<MachineHealth> surveyed() {
    if (latest == null || latest.isDone()) {
      latest = CompletableFuture.supplyAsync(survey, SURVEYOR);
    }
    return latest;
  }

  private static Page json(Optional<String> fault) {
    String text = JsonText.write(new Health(Boolean.toString(fault.isEmpty()), fault.orElse("")));
    return new Page(fault.isEmpty() ? 200 : 503, "application/json", text);
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
