package io.quorate.operations.server;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Needs no root, so it shows only modes. {@code test_private.py} shows the owners. */
final class BackupOwnersTest {

  @TempDir private Path temp;
  private Path backup = Path.of("");

  @BeforeEach
  void makeFolder() throws IOException {
    backup = Files.createDirectory(temp.resolve("monday"));
    Files.setPosixFilePermissions(backup, PosixFilePermissions.fromString("rwxr-xr-x"));
  }

  private static String modeOf(Path file) throws IOException {
    return Integer.toOctalString((int) Files.getAttribute(file, "unix:mode") & 07777);
  }

  @Test
  void aBackupIsClosedAndARestoreHasTheFormerModes() throws IOException {
    Path program = Files.createFile(Files.createDirectory(backup.resolve("a b")).resolve("c\n%"));
    Files.setAttribute(program, "unix:mode", 04750);
    Files.createSymbolicLink(backup.resolve("link"), Path.of("a b"));
    Files.createSymbolicLink(backup.resolve("broken"), Path.of("missing"));

    BackupOwners.takeOver(backup);
    assertThat(modeOf(backup) + " " + modeOf(program)).isEqualTo("700 750");

    Path restored = Files.move(backup, temp.resolve("files"));
    BackupOwners.giveBack(restored);
    assertThat(modeOf(restored) + " " + modeOf(restored.resolve("a b/c\n%"))).isEqualTo("755 4750");
    assertThat(restored.toFile().list()).containsExactlyInAnyOrder("a b", "link", "broken");
  }

  @Test
  void aServersLinkDoesNotRedirectTheList() throws IOException {
    Path outside = Files.writeString(temp.resolve("outside"), "kept");
    Files.createSymbolicLink(backup.resolve(".quorate-owners"), outside);

    BackupOwners.takeOver(backup);

    assertThat(outside).hasContent("kept");
  }

  @Test
  void aListOfFormat1AppliesOnlyToTheFilesThatAreThere() throws IOException {
    Path dump = Files.createFile(backup.resolve("dump 1"));
    Path outside = Files.createFile(temp.resolve("outside"));
    String before = modeOf(outside);
    Map<String, Object> own = Files.readAttributes(dump, "unix:uid,gid", NOFOLLOW_LINKS);
    Files.writeString(
        backup.resolve(".quorate-owners"),
        "quorate owners 1\nIDS 750 .\nIDS 640 dump%201\nIDS 600 deleted\nIDS 777 ../outside\n"
            .replace("IDS", own.get("uid") + " " + own.get("gid")));

    BackupOwners.giveBack(backup);

    assertThat(modeOf(backup) + " " + modeOf(dump)).isEqualTo("750 640");
    assertThat(modeOf(outside)).isEqualTo(before);
  }

  @Test
  void aBackupOfAnEarlierReleaseStaysAsItIs() throws IOException {
    Files.createFile(backup.resolve("dump"));

    BackupOwners.giveBack(backup);

    assertThat(modeOf(backup)).isEqualTo("755");
    assertThat(backup.toFile().list()).containsExactly("dump");
  }

  @Test
  void aListOfALaterFormatRefusesTheStart() throws IOException {
    Files.writeString(backup.resolve(".quorate-owners"), "quorate owners 2\n0 0 700 .\n");

    assertThatThrownBy(new FirstFiles(temp.resolve("run"), backup)::digest)
        .hasMessageContaining("a later release");
  }
}
