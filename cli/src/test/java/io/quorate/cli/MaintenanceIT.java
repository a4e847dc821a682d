package io.quorate.cli;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.fixture.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Real servers keep their data through upgrades, restarts from their files, and faults of their
 * disks.
 */
@Tag("long")
final class MaintenanceIT extends BesideMininet {
  @BeforeEach
  void programs() throws IOException, InterruptedException {
    assumeTrue(Files.exists(Path.of("/dev/loop-control")), "it needs loop devices");
    var _ = Programs.require("redis-server", "redis-server");
    var _ = Programs.require("pg_ctlcluster", "postgresql");
    var _ = Programs.require("mariadbd", "mariadb-server");
    var _ = ImagesIT.criu(); // Its folder has the newer glibc.
  }

  @ParameterizedTest
  @CsvSource({
    "Redis,settings",
    "Redis,upgrades",
    "Redis,losses",
    "Postgresql,settings",
    "Postgresql,upgrades",
    "Postgresql,losses"
  })
  void aYearLosesNoWrite(String server, String events) throws IOException, InterruptedException {
    python(CASES.resolve("test_year.py"), server + ".test_" + events);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "restart_under_load",
        "servers_that_do_not_start_after_a_stop",
        "last_files_stay_after_a_failed_replay",
        "lost_files_and_a_changed_fabric",
        "failed_sync",
        "images_after_a_restart_and_with_a_newer_glibc",
        "mariadb"
      })
  void theDataStays(String name) throws IOException, InterruptedException {
    python(CASES.resolve("test_maintenance.py"), "Maintenance.test_" + name);
  }
}
