package io.quorate.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixture.Patience;
import io.quorate.node.NodeConfig;
import io.quorate.trunk.config.Address;
import io.quorate.trunk.config.PeerConfig;
import io.quorate.trunk.config.TrunkConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Watches that require a leader, at a member whose only peer never starts. */
@Timeout(300)
@Tag("real")
class HasLeaderTest {
  @TempDir private Path folder;

  private Store open(Duration electionTimeout) {
    List<Address> addresses = LocalCluster.freeAddresses(2);
    TrunkConfig trunk = TrunkConfig.of(1, addresses.getFirst());
    trunk = trunk.withPeer(new PeerConfig(2, addresses.getLast(), trunk.defaults()));
    return Store.open(
        StoreConfig.of(NodeConfig.of(trunk, folder).withElectionTimeout(electionTimeout)));
  }

  private static Iterator<String> watch(Store store) {
    return Gateway.of(store).with("Grpc-Metadata-hasleader", "true").stream(
        "watch", "{'create_request':{'key':<a>}}");
  }

  @Test
  void theyAreAcceptedDuringAnElection() {
    try (Store store = open(Patience.LIMIT)) {
      assertThat(watch(store).next()).contains("'created':true");
    }
  }

  @Test
  void laterTheyAreEndedAndRefused() {
    try (Store store = open(Duration.ofMillis(100))) {
      assertThat(watch(store)).toIterable().last().asString().contains("etcdserver: no leader");
      assertThat(watch(store).next()).contains("etcdserver: no leader");
    }
  }
}
