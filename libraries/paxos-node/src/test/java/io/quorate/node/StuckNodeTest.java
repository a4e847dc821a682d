package io.quorate.node;

import static io.quorate.node.Journal.bytes;
import static io.quorate.node.Journal.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixture.Patience;
import io.quorate.fixture.ReservedPorts;
import io.quorate.node.engine.GroupName;
import io.quorate.node.engine.SystemEnvironment;
import io.quorate.node.log.PowerSupply;
import io.quorate.trunk.config.Address;
import io.quorate.trunk.config.TrunkConfig;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Real nodes whose disk or machine lets them down. Each stays stuck until it has been closed. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("real")
final class StuckNodeTest {

  private final Path folder;

  StuckNodeTest(@TempDir Path folder) {
    this.folder = folder;
  }

  private NodeConfig config(int port) {
    return NodeConfig.of(TrunkConfig.of(1, new Address("127.0.0.1", port)), folder)
        .withElectionTimeout(Duration.ofMillis(50))
        .withRequestTimeout(Patience.LIMIT);
  }

  private static void awaitProblem(Group group, String text) {
    LoopbackCluster.await(() -> group.status().problem().orElse("").contains(text));
  }

  @Test
  void aHungDiskIsReportedAndDoesNotHoldUpClosing() throws Exception {
    PowerSupply disk = new PowerSupply();
    Node node =
        Node.open(
            config(0),
            SystemEnvironment.open(config(0), loop -> disk.open(folder, 1, loop, 1 << 16)));
    Group group = node.join("stock", new Journal());
    group.propose(bytes("a")).get();
    disk.stall();
    CompletableFuture<byte[]> open = group.propose(new byte[1 << 20]);

    awaitProblem(group, "the disk is not responding");
    node.close();

    assertThat(open).isCompletedExceptionally();
    disk.failSyncs();
  }

  @Test
  void aMachineThatIgnoresInterruptsIsReportedAndLeftBehind() throws Exception {
    CompletableFuture<byte[]> result = new CompletableFuture<>();
    Node node = Node.open(config(ReservedPorts.take()));
    Group group =
        node.join(
            "stock",
            new Journal() {
              @Override
              public byte[] apply(byte[] command) {
                return result.join();
              }
            });
    try {
      CompletableFuture<byte[]> applying = group.propose(bytes("a"));
      awaitProblem(group, "the event loop is blocked");
      List<CompletableFuture<?>> queued =
          List.of(
              group.read(bytes("")),
              node.joinAsync("other", new Journal(), List.of(1)),
              node.delete("third"));

      node.close();

      assertThat(applying.exceptionNow()).isInstanceOf(UnknownOutcomeException.class);
      assertThat(queued).allMatch(CompletableFuture::isCompletedExceptionally);
      try (Node again = Node.open(config(node.address().port()))) {
        assertThat(text(again.join("stock", new Journal()).read(bytes("")).get())).isEqualTo("a");
      }
    } finally {
      result.complete(new byte[0]);
    }
    LoopbackCluster.await(() ->
        Thread.getAllStackTraces().keySet().stream()
            .noneMatch(each -> each.getName().startsWith("quorate-trunk-1-")));
  }

  @Test
  void aDeletedSnapshotIsWrittenAgainAndADeletedLogStopsTheNode() throws Exception {
    try (Node node = Node.open(config(0))) {
      Group group = node.join("stock", new Journal());
      group.propose(bytes("a")).get();
      group.snapshot().get();
      Path snapshot = folder.resolve(GroupName.of("stock").fileName() + ".snapshot");

      Files.delete(snapshot);
      LoopbackCluster.await(() -> Files.exists(snapshot));
      Files.delete(folder.resolve("mark"));
      awaitProblem(group, "its file mark was deleted");
      assertThat(group.propose(bytes("b"))).failsWithin(Patience.LIMIT);
    }
  }
}
