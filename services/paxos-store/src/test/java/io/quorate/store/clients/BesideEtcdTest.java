package io.quorate.store.clients;

import static io.quorate.store.clients.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.quorate.base.json.JsonText;
import io.quorate.fixture.Programs;
import io.quorate.store.Gateway;
import io.quorate.store.LocalCluster;
import io.quorate.store.Store;
import io.quorate.store.StoreConfig;
import io.quorate.store.clients.RandomCalls.Call;
import io.quorate.trunk.config.Address;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** A store and the installed etcd get the same random calls, and must give the same answers. */
@Tag("long")
@Tag("real")
final class BesideEtcdTest {

  private static final long SEED = Long.getLong("quorate.seed", 1);
  private static final int CALLS = Integer.getInteger("quorate.calls", 2_000);

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path folder;

  @Test
  void theAnswersAreTheSame() throws Exception {
    Programs.assumeOnPath("etcd");
    List<Address> ports = LocalCluster.freeAddresses(2);
    String command =
        """
        etcd --listen-client-urls=http://%1$s --advertise-client-urls=http://%1$s
        --listen-peer-urls=http://%2$s
        """
            .formatted(ports.getFirst(), ports.getLast());
    try (Program _ = Program.start(folder, command);
        Store store = Store.open(StoreConfig.temporary())) {
      Gateway etcd = new Gateway("http://" + ports.getFirst(), List.of());
      eventually(() ->
          assertThatCode(() -> assertThat(etcd.post("kv/range", "{'key':<a>}")).startsWith("200"))
              .doesNotThrowAnyException());
      compare(etcd, Gateway.of(store));
    }
  }

  private static void compare(Gateway etcd, Gateway store) {
    RandomCalls calls = new RandomCalls(SEED);
    Map<String, Integer> outcomes = new TreeMap<>();
    long revision = 1;
    for (int i = 1; i <= CALLS; i++) {
      Call call = calls.next(revision);
      String expected = etcd.post(call.path(), call.request());
      String found = store.post(call.path(), call.request());
      if (isOtherMistake(call, expected, found)) {
        continue;
      }
      assertThat(comparable(found))
          .as(
              "%s%nrepeat with: ./test --only BesideEtcdTest -Dquorate.seed=%d -Dquorate.calls=%d",
              call, SEED, i)
          .isEqualTo(comparable(expected));
      if (expected.contains("'revision'")) {
        revision = Long.parseLong(Gateway.field("revision", expected));
      }
      outcomes.merge(expected.substring(0, 3), 1, Integer::sum);
    }
    assertThat(outcomes).containsKeys("200", "400", "404");
    assertThat(outcomes.get("200")).isGreaterThan(CALLS / 2);
  }

  /** Of several mistakes in a transaction, etcd 3.4 names a put's first, and of those the key's. */
  private static boolean isOtherMistake(Call call, String expected, String found) {
    return call.path().equals("kv/txn")
        && expected.matches("4.*(lease|key) not found.*")
        && found.matches("4.*(mvcc: required revision|lease not found).*");
  }

  /** Without the order of fields, and without the ids and the term, which are each server's own. */
  private static Object comparable(String answer) {
    String json =
        answer
            .substring("200 ".length())
            .replaceAll("'(cluster_id|member_id)':'\\d+',|,'raft_term':'\\d+'", "")
            .replaceAll("<([^>]*)>", "'$1'")
            .replace('\'', '"');
    // A failed precondition has the status 412 only in older versions of etcd.
    return List.of(answer.substring(0, 3).replace("412", "400"), List.of(JsonText.parse(json)));
  }
}
