package io.quorate.node;

import static io.quorate.node.VirtualCluster.address;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.trunk.config.Address;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Groups whose recorded addresses are wrong. */
final class MovedGroupTest {

  private static final List<Integer> PAIR = List.of(4, 5);

  private final VirtualCluster cluster = new VirtualCluster();

  private static String moved(int id) {
    return "moved-" + address(id);
  }

  /** Leaves nodes 4 and 5, whose files name only the founders. */
  private void replaceTheFoundersByAPair() {
    cluster.found();
    cluster.propose(1, "a");
    for (int id : PAIR) {
      cluster.start(id);
      cluster.get(cluster.group(1).add(id, address(id)));
    }
    for (int id : cluster.founders) {
      cluster.get(cluster.group(4).remove(id));
      cluster.crash(id);
    }
    cluster.run(Duration.ofSeconds(2));
  }

  private void mistypeBothAddresses() {
    for (int id : PAIR) {
      cluster.get(cluster.group(4).add(id, "typo-" + address(id)));
    }
    assertThat(cluster.propose(5, "b")).isEqualTo("2");
  }

  private void restartThePair() {
    PAIR.forEach(cluster::crash);
    PAIR.forEach(cluster::start);
  }

  /** Node 4 has loaded the recorded addresses by the time that node 5 can be reached. */
  private void restartWithNode5InTheFileOfNode4() {
    PAIR.forEach(cluster::crash);
    cluster.otherPeers = List.of(5);
    cluster.start(4);
    cluster.otherPeers = List.of();
    cluster.run(Duration.ofMillis(500));
    cluster.start(5);
  }

  @Test
  void newFilesAreEnoughAtEveryStart() {
    replaceTheFoundersByAPair();
    cluster.addresses = MovedGroupTest::moved;
    for (int start = 0; start < 2; start++) {
      restartWithNode5InTheFileOfNode4();
      assertThat(cluster.read(5)).isEqualTo("a");
    }
  }

  @Test
  void addAtOneNodeIsEnoughAndIsRemembered() {
    replaceTheFoundersByAPair();
    cluster.addresses = MovedGroupTest::moved;
    restartThePair();
    cluster.get(cluster.group(4).add(5, moved(5)));
    cluster.get(cluster.group(4).add(4, moved(4)));
    cluster.run(Duration.ofSeconds(1));
    restartThePair();
    assertThat(cluster.peersOf(5)).containsEntry(4, Address.parse(moved(4)));
    assertThat(cluster.read(5)).isEqualTo("a");
  }

  @Test
  void mistypedAddressesDoNotEndAPairEvenIfItsConnectionBreaks() {
    replaceTheFoundersByAPair();
    mistypeBothAddresses();
    cluster.crash(5);
    cluster.start(5);
    assertThat(cluster.read(5)).isEqualTo("a b");
  }

  @Test
  void afterARestartOfBothTheFilesOvercomeMistypedAddresses() {
    replaceTheFoundersByAPair();
    mistypeBothAddresses();
    restartWithNode5InTheFileOfNode4();
    assertThat(cluster.read(5)).isEqualTo("a b");
  }

  @Test
  void anEmptyDiskAtANewAddressWaitsForAdd() {
    cluster.found();
    cluster.propose(1, "a");
    cluster.wipe(3);
    cluster.open(3, moved(3));
    cluster.join(3);
    cluster.run(Duration.ofSeconds(10));
    assertThat(cluster.group(3).status().voters()).isEmpty();
    cluster.get(cluster.group(2).add(3, moved(3)));
    assertThat(cluster.read(3)).isEqualTo("a");
  }
}
