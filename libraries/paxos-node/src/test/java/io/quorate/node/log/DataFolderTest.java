package io.quorate.node.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.base.disk.FileTrees;
import io.quorate.base.file.BadFile;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a node does to the files of its folder, and what it notices when others touch them. */
final class DataFolderTest {

  private static final String SEGMENT = "00000000000000000000.seg";
  private static final int SEGMENT_BYTES = 1 << 16;

  private final LogFixture owner = new LogFixture();
  private final Path folder;

  DataFolderTest(@TempDir Path parent) {
    folder = parent.resolve("data");
  }

  private FileDisk open(Opening opening) {
    FileDisk disk = new FileDisk(folder, 1, owner, SEGMENT_BYTES, opening);
    disk.onFailure(owner.failures::add);
    return disk;
  }

  private FileDisk open() {
    return open(FileChannel::open);
  }

  private static String mode(Path file) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
  }

  private void assertFails(FileDisk disk, String cause) {
    owner.runNext();
    assertThat(owner.failures).singleElement().asString().contains(cause);
    disk.appendAhead(new byte[1], 1);
    disk.sync(() -> {});
    disk.close();
    assertThat(disk.durable()).isZero();
  }

  @Test
  void onlyTheOwnerCanReadNewFiles() throws IOException {
    try (FileDisk disk = open();
        SnapshotFiles.Writer finished = disk.snapshots().create("a");
        SnapshotFiles.Writer _ = disk.snapshots().create("b")) {
      finished.commit();

      assertThat(mode(folder)).isEqualTo("rwx------");
      try (Stream<Path> files = Files.list(folder)) {
        assertThat(files)
            .hasSize(6)
            .allSatisfy(each -> assertThat(mode(each)).isEqualTo("rw-------"));
      }
    }
  }

  @Test
  void filesThatAllCanReadOpenAndBecomePrivate() throws IOException {
    open().close();
    List<Path> files =
        List.of(folder.resolve(SEGMENT), Files.createFile(folder.resolve("a.snapshot")));
    for (Path file : files) {
      Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
    }

    try (FileDisk disk = open()) {
      disk.snapshots().open("a", 0).close();
    }

    assertThat(files).allSatisfy(each -> assertThat(mode(each)).isEqualTo("rw-------"));
  }

  @Test
  void aStartDeletesOnlyItsOwnUnfinishedFiles() throws IOException {
    Files.createDirectory(folder);
    for (String name : List.of("node.yaml.new", "a.seg.new", "7.snapshot.new")) {
      Files.createFile(folder.resolve(name));
    }

    open().close();

    assertThat(folder.toFile().list((_, name) -> name.endsWith(".new")))
        .containsExactlyInAnyOrder("node.yaml.new", "a.seg.new");
  }

  @ParameterizedTest
  @ValueSource(strings = {"lock", "identity", "mark"})
  void aStrangersFileWithOneOfItsNamesIsKept(String name) throws IOException {
    Path file = Files.writeString(Files.createDirectory(folder).resolve(name), "notes");

    assertThatThrownBy(this::open).isInstanceOf(BadFile.class);
    assertThat(file).hasContent("notes");
  }

  @ParameterizedTest
  @CsvSource({
    "mark, 0",
    "mark, 100",
    SEGMENT + ", 0",
    SEGMENT + ", 8192",
    "00000000000000999999.seg, 1"
  })
  void aRefusedStartLeavesNothingOpen(String name, int size) throws IOException {
    open().close();
    Files.write(folder.resolve(name), new byte[size]);
    List<FileChannel> opened = new ArrayList<>();
    Opening recording =
        (file, how) -> {
          opened.add(FileChannel.open(file, how));
          return opened.getLast();
        };

    for (int attempt = 0; attempt < 2; attempt++) {
      assertThatThrownBy(() -> open(recording)).hasMessageContaining("votes may be lost");
    }
    assertThat(opened).isNotEmpty().noneMatch(FileChannel::isOpen);
  }

  @Tag("real")
  @ParameterizedTest
  @ValueSource(strings = {"", "lock", "identity", "mark", SEGMENT})
  void aDeletionFailsTheLog(String name) throws IOException {
    FileDisk disk = open();
    FileTrees.delete(folder.resolve(name));

    assertFails(disk, "was deleted");
  }

  @Tag("real")
  @Test
  void aSegmentThatIsReplacedByItsCopyFailsTheLog() throws IOException {
    FileDisk disk = open();
    Path copy = Files.copy(folder.resolve(SEGMENT), folder.resolve("copy"));
    Files.move(copy, folder.resolve(SEGMENT), StandardCopyOption.ATOMIC_MOVE);

    assertFails(disk, SEGMENT + " was deleted, truncated or replaced");
  }

  @Tag("real")
  @Test
  void aLogWhoseFolderWasMovedLeavesItsSuccessorAlone() throws IOException {
    FileDisk disk = open();
    Files.move(folder, folder.resolveSibling("moved"));
    Files.createDirectory(folder);

    assertThatThrownBy(() -> disk.snapshots().create("a")).isInstanceOf(IOException.class);
    assertFails(disk, "its folder was deleted, moved or replaced");
    assertThat(folder).isEmptyDirectory();
  }

  @Tag("real")
  @Test
  void aSegmentThatCannotBeCreatedFailsTheLogWithTheCause() {
    AtomicBoolean exhausted = new AtomicBoolean();
    FileDisk disk =
        open((file, how) -> {
          if (exhausted.get()) {
            throw new FileSystemException(file.toString(), null, "Too many open files");
          }
          return FileChannel.open(file, how);
        });
    exhausted.set(true);
    disk.appendAhead(new byte[SEGMENT_BYTES], SEGMENT_BYTES);
    disk.sync(() -> {});

    assertFails(disk, "cannot create a segment: Too many open files");
  }

  @Test
  void appendingDoesNotWaitForAHungDisk() {
    ForgetfulDisk hung = new ForgetfulDisk();
    try (FileDisk disk = open(hung)) {
      hung.stall();
      assertThat(disk.appendAhead(new byte[3 * SEGMENT_BYTES], 3 * SEGMENT_BYTES)).isTrue();
      hung.fail();
    }
  }
}
