package io.quorate.node.log;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.base.file.BadFile;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * A folder has one writer, whatever its holder does. The lock is renewed only where a test says.
 */
@Timeout(120)
@Tag("real")
final class FolderLockTest {

  private static final String CLASS_PATH = System.getProperty("java.class.path");
  private static final String REFUSED =
      "the log is open in process " + ProcessHandle.current().pid();

  private final Path folder;
  private final Path file;
  private final FolderLock lock;

  FolderLockTest(@TempDir Path folder) throws IOException {
    this.folder = folder.toRealPath();
    this.file = this.folder.resolve(FolderLock.NAME);
    this.lock = FolderLock.take(this.folder, false);
  }

  @AfterEach
  void release() throws IOException {
    lock.release();
  }

  /** Tries a folder's lock, or given a file, only the lock of fcntl(2) on all of it. */
  static final class Newcomer {
    private Newcomer() {}

    public static void main(String[] arguments) throws IOException {
      Path path = Path.of(arguments[0]);
      if (Files.isRegularFile(path)) {
        try (FileChannel channel = FileChannel.open(path, WRITE)) {
          System.out.print(channel.tryLock() == null ? "locked" : "free");
        }
        return;
      }
      try {
        FolderLock.take(path, true).release();
        System.out.print("free");
      } catch (BadFile e) {
        System.out.print(e.getMessage());
      }
    }
  }

  private static String newcomerAt(Path path) throws IOException {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    Process process =
        new ProcessBuilder(
                java,
                "-XX:TieredStopAtLevel=1",
                "-cp",
                CLASS_PATH,
                Newcomer.class.getName(),
                path.toString())
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    return new String(process.getInputStream().readAllBytes(), UTF_8);
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void aCopyLeavesTheFolderLockedAndIsFreeItself(@TempDir Path copy) throws IOException {
    Files.copy(file, copy.resolve(FolderLock.NAME));

    assertThat(newcomerAt(folder)).contains(REFUSED);
    assertThat(newcomerAt(copy)).isEqualTo("free");
  }

  /** After a reboot, or in a new container, ids are given out anew. */
  @Test
  @EnabledOnOs(OS.LINUX)
  void aFormerHolderWhoseIdIsNowThatOfAnOwnThreadHoldsNothing(@TempDir Path left)
      throws IOException {
    String thread = Path.of("/proc/thread-self").toRealPath().getFileName().toString();
    Files.writeString(left.resolve(FolderLock.NAME), thread + "\n");

    FolderLock.take(left, true).release();

    assertThat(left.resolve(FolderLock.NAME))
        .hasContent(Long.toString(ProcessHandle.current().pid()));
  }

  @Test
  void renewingRestoresTheLockThatReadingTheFileHasEnded() throws IOException {
    assertThat(file).hasContent(Long.toString(ProcessHandle.current().pid()));
    assertThat(newcomerAt(file)).isEqualTo("free");

    assertThat(lock.renew()).isTrue();
    assertThat(newcomerAt(file)).isEqualTo("locked");
  }

  @Test
  void renewingNoticesAnotherHolder() throws IOException {
    Files.writeString(file, "0\n");

    assertThat(lock.renew()).isFalse();
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void deletingTheFileDoesNotFreeTheFolder() throws IOException {
    Files.delete(file);

    assertThat(newcomerAt(folder)).contains(REFUSED);
  }

  @Test
  void anotherClassLoaderIsRefusedAndEndsNoLock() throws Exception {
    List<URL> urls = new ArrayList<>();
    for (String entry : CLASS_PATH.split(File.pathSeparator, -1)) {
      urls.add(Path.of(entry).toUri().toURL());
    }
    try (URLClassLoader loader =
        new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
      var open =
          loader
              .loadClass(FileDisk.class.getName())
              .getMethod("open", Path.class, int.class, Executor.class);

      assertThatThrownBy(() -> open.invoke(null, folder, 1, new LogFixture()))
          .cause()
          .hasMessageContaining("the log is open in this process");
    }
    assertThat(newcomerAt(file)).isEqualTo("locked");
  }
}
