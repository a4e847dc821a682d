package io.quorate.operations.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.base.disk.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FirstFilesTest {

  @TempDir private Path temp;

  private FirstFiles of(String name) {
    return new FirstFiles(temp.resolve("run"), temp.resolve(name));
  }

  private String digest(String name, String text, long timeMs) throws IOException {
    Path file = Files.writeString(Files.createDirectory(temp.resolve(name)).resolve("dump"), text);
    Files.setLastModifiedTime(file, FileTime.fromMillis(timeMs));
    return of(name).digest();
  }

  @Test
  void theDigestCoversWhatAServerSees() throws IOException {
    assertThat(digest("a", "blue", 1000))
        .isEqualTo(digest("b", "blue", 1500))
        .isNotEqualTo(digest("c", "blue", 2000))
        .isNotEqualTo(digest("d", "grey", 1000));
  }

  @Test
  void unfitFoldersAreRefused() throws IOException {
    Files.createSymbolicLink(
        Files.createDirectory(temp.resolve("a")).resolve("wal"), Path.of("../wal"));

    assertThatThrownBy(of("a")::digest).hasMessageContaining("the link wal leads out");
    assertThatThrownBy(of("missing")::digest).hasMessageContaining("no such folder");
    assertThatThrownBy(of(".")::digest).hasMessageContaining("own folder is inside");
  }

  @Tag("real")
  @Test
  void aFabricCannotGainFiles() throws IOException {
    new FirstFiles(temp.resolve("run"), null).keep();

    var _ = digest("a", "blue", 0);

    assertThatThrownBy(of("a")::requireSameAsKept).hasMessageContaining("did not begin with");
  }

  @Tag("real")
  @Test
  void onlyTheFirstFilesMayBeGivenAgain() throws IOException {
    assertThat(digest("a", "blue", 0))
        .isEqualTo(digest("copy", "blue", 0))
        .isNotEqualTo(digest("backup", "grey", 0));
    of("a").keep();

    of("copy").requireSameAsKept();
    Files.setLastModifiedTime(temp.resolve("copy/dump"), FileTime.fromMillis(75_000));
    of("copy").requireSameAsKept();
    assertThatThrownBy(of("backup")::requireSameAsKept).hasMessageContaining("a new folder");
    assertThatThrownBy(of("typo")::requireSameAsKept).hasMessageContaining("a new folder");
    Files.writeString(temp.resolve("a/dump"), "newer");
    assertThatThrownBy(of("a")::requireSameAsKept).hasMessageContaining("a new folder");
    FileTrees.delete(temp.resolve("a"));
    of("a").requireSameAsKept();
  }
}
