package io.quorate.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.fixture.DummyAuthority;
import io.quorate.node.Group;
import io.quorate.node.Node;
import io.quorate.node.NodeConfig;
import io.quorate.node.engine.EmptyMachine;
import io.quorate.trunk.config.Address;
import io.quorate.trunk.config.PeerConfig;
import io.quorate.trunk.config.TlsConfig;
import io.quorate.trunk.config.TrunkConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("real")
@Timeout(600)
final class ForeignAuthorityTest {

  private static final String REASON =
      "no connection to peer %d at %s: wrong certificate: its certificate is of another authority";

  @TempDir private Path folder;

  private final List<Address> peers = LocalCluster.freeAddresses(2);

  /** Each founder has an authority of its own. */
  private NodeConfig founder(int id) throws IOException {
    DummyAuthority own = DummyAuthority.create(folder.resolve("authority-" + id));
    TrunkConfig trunk =
        TrunkConfig.of(id, peers.get(id - 1))
            .withPeer(PeerConfig.of(3 - id, peers.get(2 - id)))
            .withTls(new TlsConfig(own.certificate(), own.key(), own.trust()));
    return NodeConfig.of(trunk, folder.resolve("data-" + id))
        .withHostCertificates(true)
        .withElectionTimeout(Duration.ofMillis(100))
        .withRequestTimeout(Duration.ofMillis(100));
  }

  @Test
  void aWriteThatFailsForAPeersCertificateSaysSo() throws Exception {
    try (Store store = Store.open(StoreConfig.of(founder(1)));
        Node node = Node.open(founder(2))) {
      Group group = node.join("store", new EmptyMachine());
      while (!store.status().problem().orElse("").contains("certificate:")
          || !group.status().problem().orElse("").contains("certificate:")) {
        Thread.sleep(20);
      }

      assertThatThrownBy(group.propose(new byte[1])::join)
          .hasMessageContaining(REASON, 1, peers.get(0));
      Throwable failure = store.put("a", new byte[1]).handle((_, thrown) -> thrown).join();
      assertThat(failure.getCause()).hasMessage("etcdserver: no leader");
      assertThat(failure).rootCause().hasMessageContaining(REASON, 2, peers.get(1));
    }
  }
}
