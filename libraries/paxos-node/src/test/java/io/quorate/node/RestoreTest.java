package io.quorate.node;

import static io.quorate.node.OpenNodes.GROUP;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.base.disk.FileTrees;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backups of real nodes, and new groups in real directories. */
@Tag("real")
final class RestoreTest {

  @TempDir private Path folder;

  private final OpenNodes nodes = new OpenNodes();
  private final Queue<String> answered = new ConcurrentLinkedQueue<>();
  private final AtomicInteger writes = new AtomicInteger();

  @AfterEach
  void stop() {
    nodes.close();
  }

  /** Ends when the node is closed. */
  private void keepWriting(Group group) {
    String entry = "w" + writes.incrementAndGet();
    var _ =
        group
            .propose(Journal.bytes(entry))
            .thenRun(() -> answered.add(entry))
            .thenRunAsync(() -> keepWriting(group));
  }

  private static byte[] backupOf(String entry) {
    Journal journal = new Journal();
    journal.apply(Journal.bytes(entry));
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    Backup.write(GROUP, journal, out);
    return out.toByteArray();
  }

  private static InputStream stream(byte[] bytes) {
    return new ByteArrayInputStream(bytes);
  }

  @Test
  void aGroupThatLostAllDisksHasEveryWriteAnsweredBeforeItsBackup() throws Exception {
    List<NodeConfig> old = OpenNodes.configs(folder, 1, 2, 3);
    List<Group> groups = nodes.start(old);
    for (int caller = 0; caller < 12; caller++) {
      keepWriting(groups.get(caller % 3));
    }
    LoopbackCluster.await(() -> answered.size() >= 300);
    List<String> before = List.copyOf(answered);
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    Backup backup = groups.getLast().backup(out).get();
    String all = OpenNodes.read(groups.getFirst());
    nodes.close();
    for (NodeConfig each : old) {
      FileTrees.delete(each.data());
    }

    List<NodeConfig> founders = OpenNodes.configs(folder, 2, 7, 8);
    NewGroup first = Backup.restore(stream(out.toByteArray()), founders.subList(0, 2));
    assertThat(Backup.restore(stream(out.toByteArray()), founders.subList(2, 3), first.token()))
        .isEqualTo(first);
    assertThat(first.source()).isEqualTo(backup);
    for (Group restored : nodes.start(founders)) {
      String entries = OpenNodes.read(restored);
      assertThat(entries.split(" ", -1)).containsAll(before);
      assertThat(all).startsWith(entries);
      assertThat(restored.report().get().clusterId())
          .isEqualTo(first.clusterId())
          .isNotEqualTo(backup.clusterId());
    }
  }

  @Test
  void aStreamThatHangsHoldsUpNothingAndEndsWithItsNode() throws Exception {
    Group group = nodes.start(OpenNodes.configs(folder, 1).getFirst());
    CountDownLatch writing = new CountDownLatch(1);
    CompletableFuture<Backup> backup =
        group.backup(
            new OutputStream() {
              @Override
              public void write(int value) throws IOException {
                writing.countDown();
                try {
                  new CountDownLatch(1).await();
                } catch (InterruptedException _) {
                  throw new InterruptedIOException();
                }
              }
            });
    writing.await();
    group.propose(Journal.bytes("a")).get();
    group.backup(new ByteArrayOutputStream()).get();
    nodes.close();
    assertThat(backup).isCompletedExceptionally();
  }

  @Test
  void foundersCannotBeginWithDifferentOrDamagedBackups() throws IOException {
    List<NodeConfig> founders = OpenNodes.configs(folder, 1, 2);
    List<NodeConfig> first = founders.subList(0, 1);
    List<NodeConfig> second = founders.subList(1, 2);
    byte[] backup = backupOf("a");
    assertThatThrownBy(() -> Backup.restore(stream(backup), second))
        .hasMessageStartingWith("restore node 1 first");
    assertThatThrownBy(
            () -> Backup.restore(stream(Arrays.copyOf(backup, backup.length - 1)), first))
        .hasMessageStartingWith("the backup is incomplete");
    String token = Backup.restore(stream(backup), first).token();
    assertThatThrownBy(() -> Backup.restore(stream(backup), first))
        .hasMessageContaining("it already has a group journal");
    assertThatThrownBy(() -> Backup.restore(stream(backupOf("b")), second, token))
        .hasMessageStartingWith("the token does not fit");
    List<NodeConfig> other = List.of(second.getFirst().withFounders(List.of(2, 3)));
    assertThatThrownBy(() -> Backup.restore(stream(backup), other, token))
        .hasMessageStartingWith("the token does not fit");
    assertThat(DataDirectory.of(second.getFirst().data()).groups()).isEmpty();

    Backup.restore(stream(backup), second, token);
    assertThat(nodes.start(founders)).extracting(OpenNodes::read).containsExactly("a", "a");
  }

  @Test
  void eachRestoreIsAnotherClusterAndKeepsTheConfiguredFormat() throws Exception {
    List<NodeConfig> configs = List.of(OpenNodes.configs(folder, 1).getFirst().withFormat(2));
    int earlier = Backup.restore(stream(backupOf("a")), configs).clusterId();
    FileTrees.delete(configs.getFirst().data());
    assertThat(Backup.restore(stream(backupOf("a")), configs).clusterId()).isNotEqualTo(earlier);
    Group group = nodes.start(configs.getFirst());
    assertThat(OpenNodes.read(group)).isEqualTo("a");
    assertThat(group.status().format()).isEqualTo(2);
  }
}
