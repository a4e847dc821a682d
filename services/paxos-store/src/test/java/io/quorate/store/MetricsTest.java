package io.quorate.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
@Tag("real")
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

  @Test
  void theStandardAlertsFindTheirMetersAndSeeAMemberThatIsDown(@TempDir Path folder)
      throws InterruptedException {
    try (LocalCluster cluster = new LocalCluster(folder)) {
      int leader = cluster.leader();
      int follower = leader % 3 + 1;
      Gateway client = Gateway.of(cluster.member(leader));
      client.post("kv/put", "{'key':<a>}");
      awaitPositive(client, "grpc_server_handling_seconds_count{grpc_method='Put'");
      awaitPositive(client, "etcd_disk_wal_fsync_duration_seconds_bucket{le='8.192'}");
      awaitPositive(client, "etcd_network_peer_round_trip_time_seconds_count{To='" + follower);
      String unsent = "etcd_network_peer_sent_failures_total{To='" + follower;
      double before = value(client, unsent);

      cluster.close(follower);
      while (value(client, unsent) < before + 2) {
        Thread.sleep(50);
      }
      assertThat(scrape(client).stream().filter(line -> line.startsWith("# TYPE")))
          .doesNotHaveDuplicates();
    }
  }

  private static void awaitPositive(Gateway client, String meter) throws InterruptedException {
    while (value(client, meter) == 0) {
      Thread.sleep(50);
    }
  }

  private static double value(Gateway client, String meter) {
    String line =
        scrape(client).stream().filter(each -> each.startsWith(meter)).findFirst().orElseThrow();
    return Double.parseDouble(line.substring(line.lastIndexOf(' ')));
  }

  private static List<String> scrape(Gateway client) {
    return client.get("/metrics").lines().toList();
  }
}
