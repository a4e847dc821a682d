package io.quorate.cli;

import io.quorate.fixture.Programs;
import io.quorate.fixture.Till;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Starts fabrics from what releases 0.6.0 and 0.7.0 have stored. */
final class ReleasedDataIT extends BesideMininet {

  @Test
  void aStoredFolderRebuildsItsServers() throws IOException, InterruptedException {
    Till.assumeRealServers();
    python(CASES.resolve("test_released.py"), "Released.test_folder");
  }

  @Tag("long")
  @ParameterizedTest
  @ValueSource(strings = {"before", "after"})
  void aFolderWithARestartFromFilesGoesOn(String when) throws IOException, InterruptedException {
    Till.assumeRealServers();
    python(CASES.resolve("test_released.py"), "Released.test_" + when + "_restart");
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
