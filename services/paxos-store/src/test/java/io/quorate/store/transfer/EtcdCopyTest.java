package io.quorate.store.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.quorate.store.Store;
import io.quorate.store.StoreConfig;
import io.quorate.store.StoreEntry;
import io.quorate.store.StoreTransaction;
import io.quorate.store.StoreWatch;
import io.quorate.store.access.Access;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Copies a store that changes after each page, through a proxy that makes the changes. */
@Tag("real")
final class EtcdCopyTest {

  private static final byte[] VALUE = new byte[1];

  private final Store source = Store.open(StoreConfig.temporary());
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private long lease;

  @BeforeEach
  void fill() {
    lease = source.grant(Duration.ofHours(1)).join();
    StoreTransaction keys = new StoreTransaction().put("leased", VALUE, lease);
    for (int i = 10; i < 40; i++) {
      keys.put("key-" + i, VALUE);
    }
    source.commit(keys).join();
  }

  @AfterEach
  void close() {
    http.close();
    source.close();
  }

  private EtcdCopy copy(Runnable betweenPages) throws IOException {
    HttpServer proxy =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    proxy.createContext("/v3/", exchange -> forward(exchange, betweenPages));
    proxy.start();
    String endpoint = "127.0.0.1:" + proxy.getAddress().getPort();
    try (EtcdGateway etcd = new EtcdGateway(endpoint, new EtcdGateway.Tls(null, null, null))) {
      return EtcdCopy.of(etcd, Access.DISABLED);
    } finally {
      proxy.stop(0);
    }
  }

  private void forward(HttpExchange exchange, Runnable betweenPages) throws IOException {
    try (exchange) {
      HttpResponse<String> answer =
          http.sendAsync(
                  HttpRequest.newBuilder(URI.create(source.endpoint() + exchange.getRequestURI()))
                      .POST(
                          HttpRequest.BodyPublishers.ofByteArray(
                              exchange.getRequestBody().readAllBytes()))
                      .build(),
                  HttpResponse.BodyHandlers.ofString())
              .join();
      if (answer.body().contains("\"more\":true")) {
        betweenPages.run();
      }
      exchange.sendResponseHeaders(answer.statusCode(), 0);
      exchange.getResponseBody().write(answer.body().getBytes(UTF_8));
    }
  }

  @Test
  void theCopyIsOfOneRevisionAndKeysOfAnEndedLeaseSoonGo(@TempDir Path data) throws IOException {
    List<StoreEntry> before = source.list("").join().entries();
    EtcdCopy copy =
        copy(() -> {
          source.commit(new StoreTransaction().delete("key-39").put("new", VALUE)).join();
          source.revoke(lease).join();
        });
    assertThat(copy.laterRevisions()).isEqualTo(2);
    assertThat(copy.contents().keys()).isEqualTo(before.size());

    StoreConfig config = StoreConfig.of(data);
    long revision = copy.contents().found(List.of(config.node().orElseThrow()), null).revision();
    try (Store store = Store.open(config);
        StoreWatch watch = store.watch("", revision + 1)) {
      assertThat(watch.next().join()).hasToString("[leased deleted at " + (revision + 1) + "]");
      assertThat(store.list("").join().entries()).isEqualTo(before.subList(0, before.size() - 1));
    }
  }

  @Test
  void theEndOfALeaseIsNoWriteThatTheCopyLacks() throws IOException {
    assertThat(copy(() -> source.revoke(lease).join()).laterRevisions()).isZero();
  }

  @Test
  void aDeletionAloneOrAChangedValueIsSuchAWrite() throws IOException {
    StoreTransaction deletion = new StoreTransaction().delete("key-39");

    assertThat(copy(() -> source.commit(deletion).join()).laterRevisions()).isEqualTo(1);
    assertThat(copy(() -> source.put("key-10", VALUE).join()).laterRevisions()).isEqualTo(1);
  }

  @Test
  void aCompactionBetweenPagesFailsTheCopy() {
    assertThatThrownBy(() -> copy(() -> source.compact(source.put("new", VALUE).join()).join()))
        .hasMessageContaining("has been compacted");
  }
}
