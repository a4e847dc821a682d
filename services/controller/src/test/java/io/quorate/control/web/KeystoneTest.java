package io.quorate.control.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.quorate.control.access.Caller;
import io.quorate.control.resource.ApiException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** With a server that answers as Keystone's API v3 is documented. A token is its own roles. */
@Tag("real")
final class KeystoneTest {

  private final HttpServer server;
  private final Keystone keystone;
  private final Tokens tokens;
  private final List<String> log = new CopyOnWriteArrayList<>();
  private final AtomicInteger questions = new AtomicInteger();
  private volatile int status = 200;
  private volatile String scope = "'project':{'id':'p1','name':'red'}";

  KeystoneTest() throws IOException {
    server =
        HttpServer.create(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            0,
            "/identity/v3/auth/tokens",
            this::answer);
    server.start();
    URI url = Keystone.url("http://127.0.0.1:" + server.getAddress().getPort() + "/identity/");
    keystone = new Keystone(url, null, log::add);
    tokens = new Tokens(Map.of("listed", Caller.ADMINISTRATOR), keystone);
  }

  @AfterEach
  void close() {
    keystone.close();
    server.stop(0);
  }

  private void answer(HttpExchange exchange) throws IOException {
    questions.incrementAndGet();
    String roles =
        exchange.getRequestHeaders().getFirst("X-Subject-Token").replace(",", "'},{'name':'");
    byte[] body =
        "{'token':{'expires_at':'2030-01-01T00:10:00.000000Z',%s,'roles':[{'name':'%s'}]}}"
            .formatted(scope, roles)
            .replace('\'', '"')
            .getBytes(UTF_8);
    boolean isWithheld =
        scope.contains("access_rules")
            && !exchange.getRequestHeaders().containsKey("OpenStack-Identity-Access-Rules");
    try (exchange) {
      exchange.sendResponseHeaders(isWithheld ? 404 : status, body.length);
      exchange.getResponseBody().write(body);
    }
  }

  private Caller callerOf(String token) {
    return tokens.identify(token, "GET", "/v2.0/networks").join();
  }

  /** The status, and the message of a refusal. */
  private String answerTo(String token, String method, String path) {
    CompletableFuture<Caller> caller = tokens.identify(token, method, path);
    if (caller.handle((_, failure) -> failure == null).join()) {
      return "200";
    }
    ApiException refusal = (ApiException) caller.exceptionNow();
    return refusal.status() + " " + refusal.getMessage();
  }

  private int statusFor(String token) {
    return Integer.parseInt(answerTo(token, "GET", "/v2.0/networks").substring(0, 3));
  }

  @Test
  void theHighestKnownRoleCountsInTheTokensProject() {
    assertThat(callerOf("reader,Admin")).isEqualTo(new Caller("p1", Caller.Role.ADMIN));
    assertThat(callerOf("_member_")).isEqualTo(new Caller("p1", Caller.Role.MEMBER));
    assertThat(callerOf("other,reader")).isEqualTo(new Caller("p1", Caller.Role.READER));
    assertThat(statusFor("load-balancer_admin")).isEqualTo(403);
  }

  @Test
  void theRoleServiceIsRefusedByName() {
    assertThat(answerTo("service", "GET", "/v2.0/networks"))
        .startsWith("403")
        .endsWith("the role service is not supported");
  }

  @Test
  void aTokenIsHeldToItsAccessRules() {
    scope =
        "'project':{'id':'p1'},'application_credential':{'access_rules':"
            + "[{'service':'network','method':'GET','path':'/v2.0/networks'}]}";

    assertThat(answerTo("admin", "GET", "/v2.0/networks")).isEqualTo("200");
    assertThat(answerTo("admin", "POST", "/v2.0/networks")).matches("401 .* no access rule .*");
    assertThat(answerTo("admin", "GET", "/v2.0/ports")).startsWith("401");
  }

  @Test
  void theAdministratorOfADomainIsRefused() {
    scope = "'domain':{'id':'d1'}";

    assertThat(statusFor("admin")).isEqualTo(403);
  }

  @Test
  void aRevokedTokenStopsWorkingAtOnce() {
    assertThat(List.of(statusFor("member"), statusFor("listed"))).containsOnly(200);
    assertThat(questions).hasValue(1);

    status = 401;
    assertThat(statusFor("member")).isEqualTo(401);
  }

  @Test
  void aKeystoneThatFailsIsReportedOnceAndAdmitsNobody() {
    status = 502;
    assertThat(List.of(statusFor("admin"), statusFor("member"))).containsOnly(503);
    assertThat(statusFor("listed")).isEqualTo(200);

    status = 200;
    assertThat(statusFor("member")).isEqualTo(200);
    assertThat(log)
        .containsExactly(
            "Keystone cannot check tokens: its status is 502", "Keystone answers again");
  }

  @Test
  void anAnswerThatIsNoTokenAdmitsNobody() {
    scope = "'project':7";

    assertThat(statusFor("admin")).isEqualTo(503);
  }

  @Test
  void tokensLeaveTheMachineOnlyByTls() {
    assertThatThrownBy(() -> Keystone.url("http://keystone.example/v3"))
        .hasMessageContaining("without TLS only to loopback");
    assertThat(Keystone.url("https://keystone.example:5000/v3/"))
        .hasToString("https://keystone.example:5000/v3");
  }
}
