package io.quorate.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class MetricsTest {

  private static final String PUTS =
      "grpc_server_handled_total{grpc_code='%s',grpc_method='Put',grpc_service='etcdserverpb.KV',grpc_type='unary'} %s";

  @Test
  void metersCountFromTheStartAndFollowTheStore() {
    try (Store store = Store.open(StoreConfig.temporary().withMemoryBytes(1_000_000))) {
      Gateway client = Gateway.of(store);
      client.post("kv/put", "{'key':<a>,'value':<1>}");
      assertThat(scrape(client))
          .contains(
              PUTS.formatted("OK", 1.0),
              "etcd_server_has_leader 1.0",
              "etcd_server_is_leader 1.0",
              "etcd_server_leader_changes_seen_total 1.0",
              "etcd_server_quota_backend_bytes 1000000.0",
              "etcd_mvcc_db_total_size_in_bytes 130.0",
              "quorate_group_problem{group='store',node='1'} 0.0");

      System.gc(); // Micrometer holds what it measures only weakly.
      client.post("kv/put", "{'key':<b>}");
      client.post("kv/put", "{'key':<c>,'lease':5}");
      assertThat(scrape(client))
          .contains(
              PUTS.formatted("OK", 2.0),
              PUTS.formatted("NotFound", 1.0),
              "etcd_debugging_mvcc_current_revision 3.0",
              "quorate_store_keys 2.0")
          .noneMatch(line -> line.endsWith("NaN"));
    }
  }

  private static List<String> scrape(Gateway client) {
    return client.get("/metrics").lines().toList();
  }
}
