package io.quorate.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.base.json.JsonObject;
import io.quorate.base.json.JsonText;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;

/** Calls a controller's web API. Each call opens its connection on the calling thread. */
record ControlClient(String endpoint) {

  private static final int TIMEOUT_MS = 90_000;

  /** Creates a resource such as {@code security_group} from JSON members, and returns it. */
  JsonObject create(String resource, String members) {
    String body = "{\"%s\": {%s}}".formatted(resource, members);
    return call("POST", resource.replace('_', '-') + "s", body).object(resource);
  }

  boolean isActive(String portId) {
    return call("GET", "ports/" + portId, "").object("port").text("status").equals("ACTIVE");
  }

  /** Returns when all switches have installed all changes. */
  void awaitInstalled() {
    var _ = call("GET", "installed?timeout=60", "");
  }

  /** A path below {@code /v2.0/}. Throws {@link UncheckedIOException} unless the call succeeds. */
  JsonObject call(String method, String path, String body) {
    try {
      var connection =
          (HttpURLConnection)
              URI.create(endpoint + "/v2.0/" + path).toURL().openConnection(Proxy.NO_PROXY);
      connection.setRequestMethod(method);
      connection.setReadTimeout(TIMEOUT_MS);
      connection.setRequestProperty("Connection", "close");
      connection.setRequestProperty("Accept", "application/json");
      if (!body.isEmpty()) {
        byte[] bytes = body.getBytes(UTF_8);
        connection.setRequestProperty("Content-Type", "application/json");
        connection.setFixedLengthStreamingMode(bytes.length); // Also prevents a silent retry.
        connection.setDoOutput(true);
        connection.getOutputStream().write(bytes);
      }
      boolean succeeded = connection.getResponseCode() < HttpURLConnection.HTTP_BAD_REQUEST;
      try (InputStream in = succeeded ? connection.getInputStream() : connection.getErrorStream()) {
        String answer = in == null ? "" : new String(in.readAllBytes(), UTF_8);
        if (!succeeded) {
          throw new IOException(connection.getResponseCode() + " " + answer);
        }
        return JsonText.object(answer.isEmpty() ? "{}" : answer);
      }
    } catch (IOException e) {
      throw new UncheckedIOException("%s %s failed: %s".formatted(method, path, e.getMessage()), e);
    }
  }
}
