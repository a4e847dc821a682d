package io.quorate.node;

import static io.quorate.node.Journal.bytes;
import static io.quorate.node.Journal.text;
import static io.quorate.node.LoopbackCluster.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.quorate.fixture.Patience;
import io.quorate.fixture.ReservedPorts;
import io.quorate.trunk.config.Address;
import io.quorate.trunk.config.PeerConfig;
import io.quorate.trunk.config.TrunkConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Crossed and moved groups of two, on sockets and files. Every start takes a new port. */
@Tag("real")
final class WrongAddressesTest {

  private record Member(Node node, Group group) {}

  @TempDir private Path folder;
  private final List<Node> opened = new ArrayList<>();

  @AfterEach
  void closeNodes() {
    opened.forEach(Node::close);
  }

  private Member start(String cluster, int id, @Nullable Member peer) {
    TrunkConfig trunk = TrunkConfig.of(id, Address.parse(ReservedPorts.takeAddress()));
    Address address = peer == null ? null : peer.node().address();
    Node node =
        Node.open(
            NodeConfig.of(
                    trunk.withPeer(new PeerConfig(3 - id, address, trunk.defaults())),
                    folder.resolve(cluster + id))
                .withElectionTimeout(Duration.ofMillis(250))
                .withRequestTimeout(Patience.LIMIT));
    opened.add(node);
    return new Member(node, node.join("stock", new Journal()));
  }

  private List<Member> found(String cluster) {
    Member first = start(cluster, 1, null);
    Member second = start(cluster, 2, first);
    second.group().propose(bytes(cluster)).join();
    return List.of(first, second);
  }

  private static String read(Member member) {
    return text(member.group().read(bytes("")).join());
  }

  @Test
  void aNodeOfAnotherClusterIsRejectedAndTheMemberGetsItsConnectionBack() {
    found("theirs").forEach(each -> each.node().close());
    List<Member> ours = found("ours");
    SimpleMeterRegistry meters = new SimpleMeterRegistry();
    ours.getFirst().node().bindTo(meters);
    ours.getLast().node().close();
    start("theirs", 2, ours.getFirst());
    await(() ->
        meters.get("quorate.connections.refused").functionCounters().stream()
            .filter(each ->
                String.valueOf(each.getId().getTag("reason"))
                    .matches("wrong.cluster|refused.by.peer"))
            .anyMatch(each -> each.count() > 0));
    assertThat(read(start("ours", 2, ours.getFirst()))).isEqualTo("ours");
  }

  @Test
  void aGroupStartsAtTheAddressesInItsFilesAfterAddHasRecordedOthers() {
    List<Member> before = found("ours");
    for (Member each : before) {
      before.getFirst().group().add(each.node().id(), each.node().address().toString()).join();
    }
    read(before.getLast());
    before.forEach(each -> each.node().close());
    assertThat(read(start("ours", 2, start("ours", 1, null)))).isEqualTo("ours");
  }
}
