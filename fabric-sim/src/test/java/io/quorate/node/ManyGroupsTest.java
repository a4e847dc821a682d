package io.quorate.node;

import static io.quorate.node.Journal.bytes;
import static io.quorate.node.Journal.text;
import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Groups share a node's syncs, and cost little while they are idle. */
@Tag("slow")
final class ManyGroupsTest {

  private static final int GROUPS = Integer.getInteger("groups", 200);

  private final VirtualCluster cluster = new VirtualCluster();

  @Tag("long")
  @Test
  void groupsShareSyncsSpreadTheirLeadersAndAreSmallAndQuietWhenIdle() {
    cluster.found();
    long heapBefore = usedHeap();
    List<Group> groups = joinAll(1);
    joinAll(2);
    joinAll(3);
    cluster.run(Duration.ofSeconds(1));
    long syncsBefore = cluster.syncs;
    groups.stream().map(group -> group.propose(bytes(group.name()))).toList().forEach(cluster::get);

    assertThat(cluster.syncs - syncsBefore).isLessThan(12);
    assertThat(groups.stream().map(group -> group.status().leader())).containsOnly(1, 2, 3);
    cluster.run(Duration.ofSeconds(1));
    long syncsWhenIdle = cluster.syncs;
    cluster.run(Duration.ofSeconds(4));
    assertThat(cluster.syncs).isEqualTo(syncsWhenIdle);
    assertThat((usedHeap() - heapBefore) / (3L * GROUPS))
        .as("bytes of a member")
        .isLessThan(50_000);
    cluster.crash(2);
    for (Group group : groups) {
      assertThat(text(cluster.get(group.read(bytes(""))))).isEqualTo(group.name());
    }
  }

  private List<Group> joinAll(int id) {
    return IntStream.range(0, GROUPS)
        .mapToObj(
            i -> cluster.get(cluster.node(id).joinAsync("g" + i, new Journal(), cluster.founders)))
        .toList();
  }

  private static long usedHeap() {
    ManagementFactory.getMemoryMXBean().gc();
    return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
  }
}
