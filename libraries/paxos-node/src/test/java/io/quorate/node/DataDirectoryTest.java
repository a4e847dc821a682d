package io.quorate.node;

import static io.quorate.node.OpenNodes.GROUP;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.base.file.BadFile;
import io.quorate.node.engine.Formats;
import io.quorate.node.engine.GroupName;
import io.quorate.node.status.OwnerSocket;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.StandardProtocolFamily;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The directories in {@code e45452b7.zip} were written by that release. Nodes 1 to 3 are one group:
 * 3 was closed before the last write, 1 and 2 were killed right after it, and 2 has no snapshot.
 * Node 9 is alone, uses format 1, and has addresses from {@code add} in its snapshot and its log.
 */
@Tag("real")
final class DataDirectoryTest {

  private static final String ALL = "a b 100000-bytes c";
  private static final String SNAPSHOT = GroupName.of(GROUP).fileName() + ".snapshot";

  @TempDir private Path folder;

  private final OpenNodes nodes = new OpenNodes();

  @AfterEach
  void stop() {
    nodes.close();
  }

  private Path unpack(String archive, int id) throws IOException {
    Path data = Files.createDirectory(folder.resolve("data-" + id));
    try (ZipInputStream in =
        new ZipInputStream(
            Objects.requireNonNull(getClass().getResourceAsStream("/nodes/" + archive)))) {
      for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
        if (!entry.isDirectory() && entry.getName().startsWith("data-" + id)) {
          Files.copy(in, folder.resolve(entry.getName()));
        }
      }
    }
    return data;
  }

  private Path released(int id) throws IOException {
    return unpack("e45452b7.zip", id);
  }

  private String readAlone(int id) throws IOException {
    return OpenNodes.read(nodes.start(OpenNodes.configs(folder, id).getFirst()));
  }

  @Test
  void theDirectoriesOfTheReleaseOpenAndSwitchToTheNewestFormat() throws Exception {
    for (int id : List.of(1, 2, 3, 9)) {
      released(id);
    }
    List<Group> groups = nodes.start(OpenNodes.configs(folder, 1, 2, 3));
    assertThat(groups).extracting(OpenNodes::read).containsOnly(ALL);
    LoopbackCluster.await(() -> groups.getLast().status().format() == Formats.NEWEST);
    assertThat(groups.getLast().propose(Journal.bytes("d")).get()).asString().isEqualTo("5");
    assertThat(readAlone(9)).isEqualTo("x y");
  }

  @Test
  void aDirectoryWithASnapshotOfVersion2Opens() throws IOException {
    unpack("recovered.zip", 1);
    assertThat(readAlone(1)).isEqualTo(ALL);
  }

  /**
   * Its snapshot has the term and "a". Its log has clock readings, a comparison, a claim, "b" in
   * that term, "x" in another, and "c".
   */
  @Test
  void aDirectoryOfFormat3OpensWithItsStampsAndItsTerm() throws Exception {
    unpack("format-3.zip", 1);
    try (Node node = Node.open(OpenNodes.configs(folder, 1).getFirst())) {
      Group group = node.join(GROUP, new StampedJournal());
      assertThat(OpenNodes.read(group)).isEqualTo("a@1@304 b@4@2727 c@6@2755");
      assertThat(group.claimTerm().get()).isGreaterThan(6);

      node.leave(GROUP).get();
      byte[] entry = node.join(GROUP, new StampedJournal()).propose(Journal.bytes("d")).get();
      assertThat(StampedJournal.stampOf(Journal.text(entry)).timeMs()).isGreaterThanOrEqualTo(2755);
    }
  }

  @Test
  void readingADirectoryChangesNoFile() throws IOException {
    Path data = released(1);
    byte[] mark = Files.readAllBytes(data.resolve("mark"));
    DataDirectory directory = DataDirectory.of(data);
    assertThat(directory.node()).isEqualTo(1);
    assertThat(directory.status()).isEmpty();
    GroupOnDisk group = directory.inspect().getFirst();
    assertThat(group.members()).containsExactly(1, 2, 3);
    assertThat(group.snapshotBytes()).isEqualTo(Files.size(data.resolve(SNAPSHOT)));
    assertThat(directory.backup(GROUP, new ByteArrayOutputStream()).slot())
        .isEqualTo(group.appliedSlot() + group.votedSlots());
    assertThat(data.resolve("mark")).hasBinaryContent(mark);
    assertThat(data.toFile().list()).hasSize(4);
  }

  @Test
  void aDamagedSnapshotIsNeitherBackedUpNorRecovered() throws IOException {
    Path data = released(1);
    byte[] bytes = Files.readAllBytes(data.resolve(SNAPSHOT));
    bytes[bytes.length - 5] ^= 1;
    Files.write(data.resolve(SNAPSHOT), bytes);
    DataDirectory directory = DataDirectory.of(data);
    assertThat(directory.inspect().getFirst().problem().orElseThrow()).contains("checksum");
    assertThatThrownBy(() -> directory.backup(GROUP, folder.resolve("j.backup")))
        .hasMessageContaining("checksum");
    assertThat(folder.toFile().list()).containsExactly("data-1");
    assertThatThrownBy(() -> directory.recover(GROUP)).hasMessageContaining("checksum");
    assertThat(data.resolve(SNAPSHOT)).hasBinaryContent(bytes);
  }

  @Test
  void aSurvivorWithoutASnapshotIsRecoveredButNotWhileItRuns() throws IOException {
    DataDirectory directory = DataDirectory.of(released(2));
    NewGroup recovered = directory.recover(GROUP);
    assertThat(recovered.clusterId()).isNotEqualTo(recovered.source().clusterId());
    assertThat(directory.recover(GROUP).source().clusterId()).isEqualTo(recovered.clusterId());
    assertThat(readAlone(2)).isEqualTo(ALL);
    assertThatThrownBy(() -> directory.recover(GROUP)).hasMessageContaining("the log is open in");
  }

  /** The crash comes between the new snapshot and the new log. */
  @Test
  void anInterruptedRecoveryDoesNotStartAndCanBeRepeated() throws IOException {
    Path data = released(1);
    DataDirectory directory = DataDirectory.of(data);
    int clusterId = directory.inspect().getFirst().clusterId();
    Path saved = data.resolve(SNAPSHOT.replace(".", ".recovery-%08x.".formatted(clusterId)));
    directory.backup(GROUP, saved);
    Path segment = data.resolve("00000000000000000000.seg");
    byte[] log = Files.readAllBytes(segment);
    byte[] mark = Files.readAllBytes(data.resolve("mark"));
    byte[] backup = Files.readAllBytes(saved);
    directory.recover(GROUP);
    assertThat(saved).doesNotExist();
    Files.write(segment, log);
    Files.write(data.resolve("mark"), mark);
    Files.write(saved, backup);

    assertThatThrownBy(() -> readAlone(1)).hasMessageContaining("run it again");
    nodes.close();
    directory.recover(GROUP);
    assertThat(readAlone(1)).isEqualTo(ALL);
  }

  @Test
  void aRunningNodeAnswersItsOwnerHoweverLongItsPath() throws Exception {
    Path deep = Files.createDirectory(folder.resolve("d".repeat(120)));
    NodeConfig config = OpenNodes.configs(deep, 1).getFirst();
    Path socket = Files.createDirectory(config.data()).resolve("control.sock");
    DataDirectory directory = DataDirectory.of(config.data());
    try (ServerSocketChannel killed = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
      new OwnerSocket(config.data()).file.bind(killed);
    }
    assertThat(directory.status()).isEmpty();

    Group group = nodes.start(config);
    group.propose(Journal.bytes("a")).get();
    LoopbackCluster.await(() ->
        directory
            .status()
            .orElseThrow()
            .equals(
                List.of(
                    new RunningGroup(GROUP, group.status(), Optional.of(group.report().join())))));
    Path file = folder.resolve("j.backup");
    Backup backup = directory.backup(GROUP, file);
    Journal journal = new Journal();
    try (InputStream in = Files.newInputStream(file)) {
      assertThat(Backup.load(in, journal)).isEqualTo(backup);
    }
    assertThat(journal.snapshot()).asString().isEqualTo("a");
    for (Path each : List.of(socket, file)) {
      assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(each)))
          .isEqualTo("rw-------");
    }
    assertThatThrownBy(() -> directory.backup("other", file))
        .isInstanceOf(BadFile.class)
        .hasMessageContaining("its node has not joined a group other");
    assertThat(file).hasSize(backup.bytes());
    nodes.close();
    assertThat(socket).doesNotExist();
  }

  @Test
  void aUsersFileInPlaceOfTheSocketIsKept() throws IOException {
    Path file = Files.writeString(released(9).resolve("control.sock"), "mine");
    assertThat(readAlone(9)).isEqualTo("x y");
    nodes.close();
    assertThat(file).hasContent("mine");
  }
}
