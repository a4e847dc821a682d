package io.quorate.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.store.flags.EtcdFlags;
import io.quorate.store.flags.EtcdMember;
import io.quorate.store.service.StoredPeerUrl;
import io.quorate.trunk.config.Address;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** etcd's file as programs write it. */
@Tag("real")
final class EtcdFileTest {

  private static final String TWO_LISTENERS =
      "listen-peer-urls: http://127.0.0.1:2380,http://127.0.0.2:2380";

  @TempDir private Path folder;

  private final List<String> notes = new ArrayList<>();

  private StoreConfig config(String... lines) throws IOException {
    Path file = folder.resolve("etcd.yaml");
    Files.writeString(file, "data-dir: " + folder + "/data\n" + String.join("\n", lines));
    EtcdFlags flags = new EtcdFlags();
    flags.addVariables(Map.of("ETCD_CONFIG_FILE", file.toString()));
    return new EtcdMember(flags, notes::add, Duration.ZERO).config();
  }

  private static String listen(StoreConfig config) {
    return config.node().orElseThrow().trunk().listen().toString();
  }

  @ParameterizedTest
  @CsvSource({
    "5000000000, PT5S",
    "5e+09, PT5S",
    "5s, PT5S",
    "0, PT10M",
    "null, PT10M",
    "5, PT0.1S"
  })
  void aTimeWithoutAUnitIsInNanoseconds(String value, Duration meant) throws IOException {
    assertThat(config("experimental-watch-progress-notify-interval: " + value).progressInterval())
        .isEqualTo(meant);
  }

  @Test
  void theElectionTimeoutStaysInMilliseconds() throws IOException {
    assertThat(config("election-timeout: 5000").node().orElseThrow().electionTimeout())
        .hasSeconds(5);
  }

  @Test
  void nullsSwitchesAndNumbersMeanWhatTheyDoInYaml() throws IOException {
    StoreConfig config =
        config(
            "Name: upper",
            "wal-dir: null",
            "cipher-suites: ~",
            "force-new-cluster: no",
            "max-concurrent-streams: 0",
            "max-txn-ops: 1_000",
            "quota-backend-bytes: 1.6777216e+07");

    assertThat(config.name(1)).isEqualTo("upper");
    assertThat(config.limits().txnOperations()).isEqualTo(1_000);
    assertThat(config.limits().memoryBytes()).isEqualTo(16 << 20);
    assertThat(notes).isEmpty();
    assertThatThrownBy(() -> config("force-new-cluster: yes")).hasMessageContaining("not support");
    assertThatThrownBy(() -> config("max-txn-ops: 1.5")).hasMessageContaining("a whole number");
  }

  @Test
  void aFileMayBeJson() throws IOException {
    Path file = folder.resolve("etcd.json");
    Files.writeString(file, "{\"name\":\"a\",\"log-outputs\":null,\"max-txn-ops\":7}");
    EtcdFlags flags = new EtcdFlags();
    flags.take(List.of("--config-file=" + file, "--name=b"));
    flags.addVariables(Map.of("ETCD_NAME", "c", "ETCD_CONFIG_FILE", "other"));

    StoreConfig config = new EtcdMember(flags, notes::add, Duration.ZERO).config();
    assertThat(config.name(1)).isEqualTo("a");
    assertThat(config.limits().txnOperations()).isEqualTo(7);
    assertThat(notes)
        .containsExactly("these have no effect on the store: ETCD_CONFIG_FILE, ETCD_NAME, --name");
  }

  @Test
  void aLimitOnWritesIsObeyedAsFarAsTheHeapAllows() throws IOException {
    assertThat(config("max-request-bytes: 1000").limits().requestBytes()).isEqualTo(1000);
    assertThat(config("max-request-bytes: 0").limits().requestBytes()).isEqualTo(1_572_864);
    assertThat(notes).isEmpty();
    assertThat(config("max-request-bytes: 99999999999").limits().requestBytes())
        .isEqualTo(StoreConfig.requestBytesMax());
    assertThat(notes).singleElement().asString().contains("max-request-bytes: the limit is");
    assertThat(List.of(64L, 192L, 8_192L))
        .map(heap -> MemoryBudget.requestBytesMax(heap << 20) >> 10)
        .containsExactly(1_536, 4_096, 10_240);
  }

  @Test
  void ofTwoListenersTheOneBeyondLoopbackIsForPeers() throws IOException {
    assertThat(listen(config("listen-peer-urls: http://127.0.0.1:2380,http://192.0.2.1:2380")))
        .isEqualTo("192.0.2.1:2380");
    assertThatThrownBy(() -> config(TWO_LISTENERS)).hasMessageContaining("at one URL");
  }

  @Test
  void whatWasAdvertisedHoldsUntilTheMemberListensElsewhere() throws IOException {
    Address advertised = Address.parse("192.0.2.1:12380");
    new StoredPeerUrl(Address.parse("127.0.0.2:2380"), advertised).writeTo(folder.resolve("data"));

    assertThat(listen(config(TWO_LISTENERS))).isEqualTo("127.0.0.2:2380");
    assertThat(config(TWO_LISTENERS).peerAddress()).contains(advertised);
    assertThat(config("listen-peer-urls: http://127.0.0.3:2380").peerAddress()).isEmpty();
  }

  @Test
  void aStoredPeerUrlOfAnotherFormatIsRefused() throws IOException {
    Files.writeString(
        Files.createDirectory(folder.resolve("data")).resolve("peer-url"), "format 2");

    assertThatThrownBy(this::config).hasMessageContaining("of a newer format");
  }

  @Test
  void aMemberWithDataNeedsNoInitialKeys() throws IOException {
    List<Address> ports = LocalCluster.freeAddresses(2);
    String peer = "http://" + ports.get(1);
    String always =
        "listen-client-urls: http://127.0.0.1:0\nlisten-peer-urls: http://%s,%s"
            .formatted(ports.get(0), peer);
    try (Store first = Store.open(config(always, "initial-advertise-peer-urls: " + peer))) {
      first.put("a", new byte[1]).join();
    }

    try (Store again = Store.open(config(always))) {
      assertThat(again.get("a").join()).isPresent();
      assertThat(Gateway.of(again).post("cluster/member/list", "{}"))
          .contains("'peerURLs':['" + peer + "']");
    }
  }
}
