package io.quorate.control.web;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.quorate.base.json.JsonText;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/**
 * As much of Keystone as Tempest and the controller call. A user's project has the user's name, and
 * the users whose names begin with "admin" are administrators.
 */
final class SmallKeystone implements AutoCloseable {

  private final HttpServer server;
  private final Map<String, String> usersByToken = new ConcurrentHashMap<>();

  /** The controller's address, for the catalog. */
  volatile String network = "";

  SmallKeystone() throws IOException {
    server =
        HttpServer.create(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", this::answer);
    server.start();
  }

  String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort() + "/v3";
  }

  String issue(String user) {
    String token = UUID.randomUUID().toString();
    usersByToken.put(token, user);
    return token;
  }

  private void answer(HttpExchange exchange) throws IOException {
    String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
    String call = exchange.getRequestMethod() + " " + exchange.getRequestURI().getPath();
    switch (call) {
      case "POST /v3/auth/tokens" -> {
        String user =
            JsonText.object(body)
                .object("auth")
                .object("identity")
                .object("password")
                .object("user")
                .text("name");
        exchange.getResponseHeaders().add("X-Subject-Token", issue(user));
        send(exchange, 201, token(user));
      }
      case "GET /v3/auth/tokens" -> {
        String user = usersByToken.get(exchange.getRequestHeaders().getFirst("X-Subject-Token"));
        send(exchange, user == null ? 401 : 200, user == null ? Map.of() : token(user));
      }
      case "GET /v3/domains" -> send(exchange, 200, Map.of("domains", List.of(entity("default"))));
      case "POST /v3/projects" ->
          send(
              exchange,
              201,
              Map.of("project", entity(JsonText.object(body).object("project").text("name"))));
      default -> send(exchange, call.startsWith("DELETE /v3/projects/") ? 204 : 404, Map.of());
    }
  }

  private static Map<String, Object> entity(String name) {
    return Map.of("id", name, "name", name, "domain", Map.of("id", "default", "name", "Default"));
  }

  private Map<String, Object> token(String user) {
    return Map.of(
        "token",
        Map.of(
            "user", entity(user),
            "project", entity(user),
            "roles", List.of(entity(user.startsWith("admin") ? "admin" : "member")),
            "expires_at", "2999-01-01T00:00:00.000000Z",
            "catalog", List.of(service("identity", url()), service("network", network))));
  }

  private static Map<String, Object> service(String type, String url) {
    return Map.of(
        "type",
        type,
        "name",
        type,
        "endpoints",
        List.of(Map.of("interface", "public", "region", "here", "url", url)));
  }

  private static void send(HttpExchange exchange, int status, Object json) throws IOException {
    byte[] body = status == 204 ? new byte[0] : JsonText.write(json).getBytes(UTF_8);
    try (exchange) {
      exchange.getResponseHeaders().add("Content-Type", "application/json");
      exchange.sendResponseHeaders(status, status == 204 ? -1 : body.length);
      exchange.getResponseBody().write(body);
    }
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
