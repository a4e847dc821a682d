package io.quorate.control.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.quorate.store.transfer.EtcdGateway;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Logging in to etcd. */
@Tag("real")
final class RemoteEtcdTest {

  private volatile String validToken = "first";

  private static RemoteEtcd client(int port) {
    return new RemoteEtcd(
        List.of("127.0.0.1:" + port),
        new EtcdGateway.Tls(null, null, null),
        new RemoteEtcd.Login("user", "password"));
  }

  private static long keys(RemoteEtcd etcd) throws IOException {
    return etcd.range(EtcdLayout.USUAL.rangeOfRevision()).getCount();
  }

  /** Like etcd 3.4, it checks the token of a login too. */
  private void answer(HttpExchange exchange) throws IOException {
    String token = exchange.getRequestHeaders().getFirst("Authorization");
    boolean isLogin = exchange.getRequestURI().getPath().endsWith("/authenticate");
    boolean isValid = token == null ? isLogin : token.equals(validToken);
    String result = isLogin ? "{\"token\":\"" + validToken + "\"}" : "{\"count\":1}";
    byte[] body = (isValid ? result : "{\"message\":\"invalid auth token\"}").getBytes(UTF_8);
    try (exchange) {
      exchange.sendResponseHeaders(isValid ? 200 : 401, body.length);
      exchange.getResponseBody().write(body);
    }
  }

  @Test
  void anExpiredTokenIsReplaced() throws IOException {
    HttpServer server =
        HttpServer.create(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", this::answer);
    server.start();
    try (RemoteEtcd etcd = client(server.getAddress().getPort())) {
      assertThat(keysOnceItAnswers(etcd)).isOne();
      validToken = "second";
      assertThatThrownBy(() -> keys(etcd)).isInstanceOf(IOException.class);
      assertThat(keysOnceItAnswers(etcd)).isOne();
    } finally {
      server.stop(0);
    }
  }

  private static long keysOnceItAnswers(RemoteEtcd etcd) throws IOException {
    while (true) {
      try {
        return keys(etcd);
      } catch (IOException e) {
        if (!String.valueOf(e.getMessage()).contains("has not answered")) {
          throw e;
        }
      }
    }
  }

  @Test
  void aLoginToAMemberThatHangsEndsBeforeALeaseDoes() throws IOException {
    try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        RemoteEtcd etcd = client(silent.getLocalPort())) {
      assertThatThrownBy(() -> keys(etcd)).hasMessageContaining("not answered within 2 s");
    }
  }
}
