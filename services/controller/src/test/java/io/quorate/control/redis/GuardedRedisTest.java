package io.quorate.control.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.control.store.ControlStore;
import io.quorate.control.store.ControlStore.Commit;
import io.quorate.control.store.ServerProcess;
import io.quorate.control.store.StoreRefusedException;
import io.quorate.fixture.Programs;
import io.quorate.fixture.ReservedPorts;
import io.quorate.trunk.config.ConfigValue;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.RedisClient;

/**
 * Debian's Redis with TLS, which by default asks for a client certificate, and with no memory; and
 * with settings that lose writes.
 */
@Tag("long")
@Timeout(600)
@Tag("real")
final class GuardedRedisTest {

  @Test
  void aClientWithACertificateIsRefusedAnOrdinaryCommitButNotOneFromTheReserve(@TempDir Path folder)
      throws Exception {
    String certify =
        Programs.require("openssl", "openssl")
            + " req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout k -out c -subj /CN=net -addext subjectAltName=IP:127.0.0.1";
    assertThat(
            new ProcessBuilder(certify.split(" ", -1)).directory(folder.toFile()).start().waitFor())
        .isZero();
    String address = ReservedPorts.takeAddress();
    String command =
        "%1$s --bind 127.0.0.1 --port 0 --tls-port %2$s --dir %3$s --tls-cert-file %3$s/c --tls-key-file %3$s/k --tls-ca-cert-file %3$s/c --maxmemory 1 --appendonly yes --appendfsync always"
            .formatted(
                Programs.require("redis-server", "redis-server"), address.split(":", 2)[1], folder);
    Path settings =
        Files.writeString(
            folder.resolve("store.yaml"),
            "{endpoints: ['" + address + "'], tls: {trust: c, certificate: c, key: k}}");
    Commit commit = new Commit(1, Map.of("a/1", "{}"));

    try (ServerProcess _ = new ServerProcess(folder, List.of(command.split(" ", -1)));
        ControlStore store = new RedisKind().configure(ConfigValue.read(settings)).get()) {
      while (store.revision().exceptionally(_ -> -1L).get() < 0) {
        Thread.sleep(100);
      }
      assertThatThrownBy(store.commit(commit)::get).hasCauseInstanceOf(StoreRefusedException.class);
      assertThat(store.commitFromReserve(commit).get()).isTrue();
      assertThat(store.read().get().values()).containsOnlyKeys("a/1");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "appendonly, no, yes, appendonly, yes",
    "appendfsync, everysec, always, appendfsync, always",
    "no-appendfsync-on-rewrite, yes, no, no-appendfsync-on-rewrite, no",
    "maxmemory-policy, allkeys-lru, noeviction, maxmemory-policy, volatile-lru",
    "maxmemory-policy, allkeys-lru, noeviction, maxmemory, 0"
  })
  void onlyARedisThatMayLoseAWriteIsRefused(
      String key, String unsafe, String safe, String nextKey, String harmless, @TempDir Path folder)
      throws Exception {
    String address = ReservedPorts.takeAddress();
    String command =
        "%s --bind 127.0.0.1 --port %s --dir %s --appendonly yes --appendfsync always --maxmemory 1gb"
            .formatted(
                Programs.require("redis-server", "redis-server"), address.split(":", 2)[1], folder);
    Path file = Files.writeString(folder.resolve("store.yaml"), "{endpoints: ['" + address + "']}");
    Supplier<ControlStore> opening = new RedisKind().configure(ConfigValue.read(file));
    String advice = "set " + key + " to " + safe;

    try (ServerProcess _ = new ServerProcess(folder, List.of(command.split(" ", -1)));
        ControlStore store = opening.get();
        RedisClient operator = RedisClient.create("redis://" + address)) {
      while (store.revision().exceptionally(_ -> -1L).get() < 0) {
        Thread.sleep(100);
      }
      operator.configSet(key, unsafe);

      assertThatThrownBy(store.commit(new Commit(1, Map.of("a/1", "{}")))::get)
          .hasCauseInstanceOf(StoreRefusedException.class)
          .hasMessageContaining(advice);
      assertThat(store.revision().get()).isZero();
      assertThatThrownBy(opening::get).hasMessageContainingAll("store.yaml", advice);

      operator.configSet(nextKey, harmless);
      assertThat(store.commit(new Commit(1, Map.of("a/1", "{}"))).get()).isTrue();
      opening.get().close();
    }
  }
}
