package io.quorate.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Requests at the edges of the API, where etcd does what one would not guess. */
@Tag("real")
final class OddRequestsTest {

  private static String nested(int levels) {
    return "{'success':[{'request_txn':".repeat(levels)
        + "{'success':[{'request_put':{'key':<deep>,'value':<%d>}}]}".formatted(levels)
        + "}]}".repeat(levels);
  }

  private static String putAndRead(long revision) {
    return "{'success':[{'request_put':{'key':<a>}},{'request_range':{'key':<a>,'revision':%d}}]}"
        .formatted(revision);
  }

  @Test
  void withoutAnOrderOnlyTheKeysUpToTheLimitAndOneMoreAreSorted() {
    try (Store store = Store.open(StoreConfig.temporary())) {
      List.of("c", "b", "a").forEach(key -> store.put(key, new byte[0]).join());
      String oldest = "{'key':<a>,'range_end':<z>,'limit':1,'sort_target':'MOD'%s}";

      assertThat(Gateway.of(store).post("kv/range", oldest.formatted("")))
          .contains("'key':<b>", "'more':true", "'count':'3'");
      assertThat(Gateway.of(store).post("kv/range", oldest.formatted(",'sort_order':'ASCEND'")))
          .contains("'key':<c>");
    }
  }

  @Test
  void insideATransactionANegativeRevisionCountsAsCompacted() {
    try (Store store = Store.open(StoreConfig.temporary())) {
      Gateway gateway = Gateway.of(store);
      assertThat(gateway.post("kv/txn", putAndRead(-1))).startsWith("200");
      assertThat(gateway.post("kv/txn", putAndRead(-2))).contains("has been compacted");
      store.compact(2).join();

      assertThat(gateway.post("kv/txn", putAndRead(-1))).contains("has been compacted");
      assertThat(gateway.post("kv/txn", putAndRead(Long.MAX_VALUE))).contains("future revision");
      assertThat(gateway.post("kv/range", "{'key':<a>,'revision':-1}")).contains("'version':'1'");
    }
  }

  @Test
  void transactionsNestAsDeeplyAsTheLimitOnOperationsAllows(@TempDir Path data) {
    try (Store store = Store.open(StoreConfig.of(data))) {
      for (int levels : List.of(32, 33, 48, 49, 127)) {
        assertThat(Gateway.of(store).post("kv/txn", nested(levels)).split("response_txn", -1))
            .hasSize(levels + 1);
      }
      assertThat(Gateway.of(store).post("kv/txn", nested(128))).contains("too many operations");
      assertThat(Gateway.of(store).post("kv/txn", nested(127).replace("<deep>", "{}")))
          .startsWith("400");
    }
    try (Store store = Store.open(StoreConfig.of(data))) {
      assertThat(Gateway.of(store).post("kv/range", "{'key':<deep>}"))
          .contains("'version':'5'", "'value':<127>");
    }
  }
}
