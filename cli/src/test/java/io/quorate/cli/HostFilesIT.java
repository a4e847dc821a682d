package io.quorate.cli;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.fixture.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A restart, a stop and a backup take only files that have all data. */
@Tag("long")
final class HostFilesIT extends BesideMininet {

  @BeforeEach
  void programs() {
    assumeTrue(Files.exists(Path.of("/dev/loop-control")), "it needs loop devices");
    var _ = Programs.require("redis-server", "redis-server");
    var _ = Programs.require("pg_ctlcluster", "postgresql");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "restart",
        "backup_and_stop",
        "all_hosts",
        "without_a_working_server",
        "postgresql",
        "three_machines"
      })
  void aDamagedHostIsNotTaken(String name) throws IOException, InterruptedException {
    python(CASES.resolve("test_files.py"), "Damage.test_" + name);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "last_save_fails",
        "server_that_normally_exits_with_1",
        "failed_flush",
        "restart_in_a_script",
        "backup_of_a_server_that_saves_at_its_end"
      })
  void onlyACompleteSaveCounts(String name) throws IOException, InterruptedException {
    python(CASES.resolve("test_files.py"), "Saves.test_" + name);
  }

  @ParameterizedTest
  @ValueSource(strings = {"former_log", "former_files"})
  void aRestartLeavesAWayBack(String name) throws IOException, InterruptedException {
    python(CASES.resolve("test_files.py"), "WayBack.test_" + name);
  }
}
