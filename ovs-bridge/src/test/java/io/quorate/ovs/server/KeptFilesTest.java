package io.quorate.ovs.server;

import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixture.Patience;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The test plays servers that follow each other in one working directory. */
@EnabledOnOs(OS.LINUX)
@Tag("real")
final class KeptFilesTest {

  @TempDir private Path folder;
  private final KeptFiles files = new KeptFiles();

  private Path journal() {
    return folder.resolve("cwd/journal");
  }

  /** The times of files come from a coarse clock. */
  private static void letTimePass() {
    Instant later = Instant.now().plusMillis(25);
    Patience.until("the clock stands", () -> Instant.now().isAfter(later));
  }

  private String listen() {
    files.watch(new OpenFiles(folder, Map.of()), folder.resolve("output"));
    var _ = files.found(true);
    return files.found(true);
  }

  private void restart() {
    letTimePass();
    files.ended();
    files.nothingRuns();
  }

  /** Sets the time as a read does, also on a file system with {@code noatime}. */
  private void read() throws IOException {
    Files.setAttribute(journal(), "lastAccessTime", FileTime.from(Instant.now()));
  }

  @BeforeEach
  void runTheFirstServer() throws IOException {
    Files.createSymbolicLink(folder.resolve("cwd"), Files.createDirectory(folder.resolve("work")));
    Files.writeString(journal(), "started");
    assertThat(listen()).isEmpty();
    letTimePass();
    Files.writeString(journal(), "add", APPEND);
    restart();
  }

  @ParameterizedTest
  @CsvSource({"'', true", "'', false", "started, true", "started, false"})
  void aJournalIsFoundAlsoAfterAServerThatHardlyRan(String header, boolean isSeen)
      throws IOException {
    read();
    Files.writeString(journal(), header, APPEND);
    if (isSeen) {
      assertThat(listen()).endsWith("journal");
    }

    restart();

    assertThat(listen()).endsWith("journal");
  }

  @Test
  void aLogThatIsOnlyContinuedIsNoState() throws IOException {
    Files.writeString(journal(), "started", APPEND);

    assertThat(listen()).isEmpty();
  }

  @Test
  void aFileThatIsEmptiedMayBeFilledByTheReplay() throws IOException {
    read();
    Files.writeString(journal(), "started");
    assertThat(listen()).isEmpty();

    Files.writeString(journal(), "add", APPEND);

    assertThat(listen()).isEmpty();
  }
}
