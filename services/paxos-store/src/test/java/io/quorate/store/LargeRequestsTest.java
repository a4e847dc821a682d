package io.quorate.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("real")
@Timeout(600)
final class LargeRequestsTest {

  private static String put(Store member, int bytes) {
    return Gateway.of(member).post("kv/put", "{'key':<json>,'value':<" + "x".repeat(bytes) + ">}");
  }

  @Test
  @Tag("long")
  void writesUpToARaisedLimitReachAllMembersAndSurviveARestart(@TempDir Path folder) {
    byte[] value = new byte[3_000_000];
    new Random(1).nextBytes(value);
    try (LocalCluster store = new LocalCluster(folder, each -> each.withRequestBytes(3 << 20))) {
      List.of(
              store.member(1).put("a", value),
              store.member(1).put("b", value),
              store.member(2).put("c", value))
          .forEach(CompletableFuture::join);
      assertThat(put(store.member(3), 3_000_000)).startsWith("200");
      assertThat(put(store.member(3), 3 << 20)).contains("etcdserver: request is too large");
      assertThat(put(store.member(3), 7 << 19)).contains("larger than max", "vs. 3670016");

      store.close(3);
      store.open(3);
      for (String key : List.of("a", "b", "c")) {
        assertThat(store.member(3).get(key).join().orElseThrow().value()).isEqualTo(value);
      }
      assertThat(store.member(1).get("json").join().orElseThrow().value()).hasSize(3_000_000);
    }
  }

  @Test
  void aLoweredLimitBindsOnlyClients() {
    try (Store store = Store.open(StoreConfig.temporary().withRequestBytes(100))) {
      assertThat(put(store, 10)).startsWith("200");
      assertThat(put(store, 100)).contains("etcdserver: request is too large");
      assertThat(store.put("own", new byte[100]).join()).isEqualTo(3);
    }
  }
}
