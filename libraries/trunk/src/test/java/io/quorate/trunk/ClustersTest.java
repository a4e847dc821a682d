package io.quorate.trunk;

import static io.quorate.trunk.TestTrunks.config;
import static io.quorate.trunk.TestTrunks.connect;
import static io.quorate.trunk.TestTrunks.waitUntil;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.trunk.TestTrunks.End;
import io.quorate.trunk.config.Address;
import io.quorate.trunk.config.ConfigValue;
import io.quorate.trunk.config.PeerConfig;
import io.quorate.trunk.config.TrunkConfig;
import java.net.InetAddress;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Trunks of different clusters that use the same ids. */
@Tag("real")
final class ClustersTest {

  @AutoClose private final TestTrunks trunks = new TestTrunks();

  private static boolean verify(End end, int peer) {
    return CompletableFuture.supplyAsync(() -> end.trunk.verify(peer), end.trunk.executor()).join();
  }

  private static TrunkConfig parse(String cluster) {
    return TrunkConfig.from(
        ConfigValue.parse("a.yaml", "id: 1\nlisten: 127.0.0.1:0\ncluster: " + cluster));
  }

  @Test
  void differentNamesDoNotConnectAndBothEndsSayWhy() {
    End ours = trunks.open(parse("stock"));
    End theirs = trunks.open(config(2).withCluster("staging"));
    ours.expectPeer(2);
    theirs.dial(ours);
    String why = "trunk 2 is in cluster staging, but trunk 1 is in cluster stock";
    assertThat(ours.firstWarning()).startsWith("wrong cluster").contains(why);
    assertThat(theirs.firstWarning()).contains(why);
    assertThat(ours.events).isEmpty();
  }

  @Test
  void aNamedTrunkConnectsToItsClusterAndToTrunksWithoutAName() {
    End named = trunks.open(parse("stock"));
    connect(named, trunks.open(config(2).withCluster("stock")));
    connect(named, trunks.open(3));
    End unnamed = trunks.open(4);
    connect(unnamed, named);
    unnamed.assertReaches(named);
  }

  @Test
  void aBadNameIsReportedWithItsLine() {
    assertThatThrownBy(() -> parse("our stock"))
        .hasMessageContaining("a.yaml:3")
        .hasMessageContaining("1 to 100 letters");
  }

  @Test
  void theTrunkAtThePeersAddressTakesOverFromOneThatOnlyClaimsItsId() {
    End ours = trunks.open(1);
    End right = trunks.open(2);
    right.expectPeer(1);
    connect(trunks.open(2), ours);
    ours.dial(right);
    assertThat(verify(ours, 2)).isFalse();
    waitUntil(() -> verify(ours, 2));
    ours.assertReaches(right);
  }

  @Test
  void aPeerThatComesFromItsAddressIsVerifiedWithoutANewConnection() {
    List<InetAddress> loopback = List.of(InetAddress.getLoopbackAddress());
    End ours = trunks.open(Trunk.builder(config(1)).resolver(_ -> loopback));
    End peer = trunks.open(2);
    connect(peer, ours);
    ours.trunk.putPeer(PeerConfig.of(2, new Address("b.example", peer.trunk.address().port())));
    waitUntil(() -> verify(ours, 2));
    assertThat(ours.events).containsExactly("up 2 version 1");
  }

  @Test
  void aRejectedProcessStaysOutWhileTheRightOneConnects() {
    End ours = trunks.open(1);
    connect(trunks.open(2), ours);
    ours.trunk.reject(2, "it is not ours");
    waitUntil(() -> ours.refusals(Refusal.WRONG_CLUSTER) >= 2);
    End right = trunks.open(2);
    connect(right, ours);
    ours.assertReaches(right);
    assertThat(ours.firstWarning()).endsWith("it is not ours");
  }
}
