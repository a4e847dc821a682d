package io.quorate.control.web;

import io.quorate.base.json.JsonObject;
import io.quorate.base.json.JsonText;
import io.quorate.base.text.Printable;
import io.quorate.control.access.Caller;
import io.quorate.control.resource.ApiException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Asks OpenStack's identity service, by its API v3, whose a token is. Any token may validate
 * itself, so the controller needs no account there. No answer is kept, so a revoked token stops
 * working at once. Thread-safe.
 */
public final class Keystone implements AutoCloseable {

  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final int QUESTIONS_MAX = 64;
  private static final int ANSWER_BYTES_MAX = 1 << 20;

  private record Validation(Caller caller, Optional<AccessRules> rules) {
    Caller admit(String method, String path) {
      rules.ifPresent(each -> each.require(method, path));
      return caller;
    }
  }

  private final URI validations;
  private final HttpClient http;
  private final Consumer<String> log;
  private final AtomicBoolean isFailing = new AtomicBoolean();

  /** By the token's digest. */
  private final Map<String, CompletableFuture<Validation>> asked = new HashMap<>();

  /**
   * Does not connect yet.
   *
   * @param url as {@link #url} gives it
   * @param tls null for the authorities that Java trusts
   */
  public Keystone(URI url, @Nullable SSLContext tls, Consumer<String> log) {
    this.validations = URI.create(url + "/auth/tokens?nocatalog=1");
    this.log = log;
    HttpClient.Builder client =
        HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(TIMEOUT);
    this.http = (tls == null ? client : client.sslContext(tls)).build();
  }

  /** Checks an address as in {@code OS_AUTH_URL}, and makes it end with {@code /v3}. */
  public static URI url(String text) {
    URI url = URI.create(text.replaceFirst("(/v3)?/*$", "") + "/v3");
    boolean isLocal =
        "http".equals(url.getScheme())
            && url.getHost() != null
            && WebGuard.isLoopback(url.getHost());
    if (url.getHost() == null
        || url.getRawQuery() != null
        || !(isLocal || "https".equals(url.getScheme()))) {
      throw new IllegalArgumentException(
          "give a URL like https://keystone.example:5000/v3; tokens go without TLS only to loopback");
    }
    return url;
  }

  /** Fails with an {@link ApiException}, also if the token's access rules forbid the request. */
  CompletableFuture<Caller> identify(String token, String method, String path) {
    return validate(token).thenApply(found -> found.admit(method, path));
  }

  private synchronized CompletableFuture<Validation> validate(String token) {
    String key = Tokens.digest(token);
    CompletableFuture<Validation> answer = asked.get(key);
    if (answer != null) {
      return answer;
    }
    if (asked.size() >= QUESTIONS_MAX) {
      return CompletableFuture.failedFuture(WebServer.busy());
    }
    CompletableFuture<Validation> result = new CompletableFuture<>();
    asked.put(key, result);
    Thread.startVirtualThread(() -> {
      try {
        Validation found = ask(token);
        finish(key);
        result.complete(found);
      } catch (RuntimeException e) {
        finish(key);
        result.completeExceptionally(e);
      }
    });
    return result;
  }

  private synchronized void finish(String key) {
    asked.remove(key);
  }

  private Validation ask(String token) {
    HttpResponse<String> answer = send(token);
    // Keystone answers 401 as to the sender, and 404 as to the subject.
    if (answer.statusCode() == 401 || answer.statusCode() == 404) {
      throw Tokens.unknown();
    }
    if (answer.statusCode() != 200) {
      throw unavailable("its status is " + answer.statusCode());
    }
    try {
      JsonObject found = JsonText.object(answer.body()).object("token");
      if (isFailing.getAndSet(false)) {
        log.accept("Keystone answers again");
      }
      return new Validation(caller(found), AccessRules.of(found));
    } catch (IllegalArgumentException _) {
      throw unavailable("its answer is not a token of the API v3");
    }
  }

  private HttpResponse<String> send(String token) {
    HttpRequest request =
        HttpRequest.newBuilder(validations)
            .headers("X-Auth-Token", token, "X-Subject-Token", token, "Accept", "application/json")
            // Keystone validates a token with access rules only for a service that enforces them.
            .header("OpenStack-Identity-Access-Rules", "1")
            .build();
    var answer =
        http.sendAsync(
            request,
            HttpResponse.BodyHandlers.limiting(
                HttpResponse.BodyHandlers.ofString(), ANSWER_BYTES_MAX));
    try {
      return answer.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    } catch (ExecutionException e) {
      throw unavailable(String.valueOf(e.getCause()));
    } catch (TimeoutException | InterruptedException _) {
      answer.cancel(true);
      throw unavailable("no answer within " + TIMEOUT.toSeconds() + " s");
    }
  }

  /** An administrator of a domain or of the system is none here, as in Neutron. */
  private static Caller caller(JsonObject token) {
    if (!token.has("project") || token.object("project").text("id").isBlank()) {
      throw new ApiException(403, "HTTPForbidden", "the token must be scoped to a project");
    }
    List<String> roles =
        token.objects("roles").stream()
            .map(role -> role.text("name").toUpperCase(Locale.ROOT).replace("_MEMBER_", "MEMBER"))
            .toList();
    return Arrays.stream(Caller.Role.values())
        .filter(role -> roles.contains(role.name()))
        .findFirst()
        .map(role -> new Caller(token.object("project").text("id"), role))
        .orElseThrow(() ->
            new ApiException(
                403,
                "HTTPForbidden",
                "the token needs the role admin, member or reader"
                    + (roles.contains("SERVICE") ? "; the role service is not supported" : "")));
  }

  private ApiException unavailable(String reason) {
    if (!isFailing.getAndSet(true)) {
      log.accept("Keystone cannot check tokens: " + Printable.line(reason));
    }
    return new ApiException(
        503, "ServiceUnavailable", "Keystone cannot check the token; try again");
  }

  @Override
  public void close() {
    http.shutdownNow();
  }
}
