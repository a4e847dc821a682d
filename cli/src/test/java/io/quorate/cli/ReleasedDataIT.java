package io.quorate.cli;

import io.quorate.fixture.Programs;
import io.quorate.fixture.Till;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Starts fabrics from what releases 0.6.0 to 0.9.0 have stored. */
final class ReleasedDataIT extends BesideMininet {

  @Test
  void aStoredFolderRebuildsItsServers() throws IOException, InterruptedException {
    Till.assumeRealServers();
    python(CASES.resolve("test_released.py"), "Released.test_folder");
  }

  @Tag("long")
  @ParameterizedTest
  @ValueSource(
      strings = {
        "files_of_0_7",
        "log_of_0_7",
        "files_of_0_8",
        "log_of_0_8",
        "files_of_0_9",
        "log_of_0_9"
      })
  void aFolderWithARestartFromFilesGoesOn(String name) throws IOException, InterruptedException {
    Till.assumeRealServers();
    python(CASES.resolve("test_released.py"), "Released.test_" + name);
  }

  @Tag("long")
  @Test
  void anUnusedFolderKeepsItsFirstFilesAndItsConfinement()
      throws IOException, InterruptedException {
    Till.assumeRealServers();
    python(CASES.resolve("test_released.py"), "Released.test_unused_of_0_9");
  }

  @Tag("long")
  @Test
  void aLogThatDoesNotReplayOnThisMachineRestartsFromItsFiles()
      throws IOException, InterruptedException {
    Till.assumeRealServers();
    python(CASES.resolve("test_released.py"), "Elsewhere.test_log_that_does_not_replay");
  }

  @Tag("long")
  @ParameterizedTest
  @ValueSource(strings = {"images", "command"})
  void aFabricOfTheReleaseGoesOn(String name) throws IOException, InterruptedException {
    var _ = Programs.require("redis-server", "redis-server");
    var _ = ImagesIT.criu();
    var _ = TestMachines.release("d1913ee9");
    python(CASES.resolve("test_released.py"), "Released.test_" + name);
  }
}
