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

/** One {@code live restart} starts a real server from its files, whatever else has failed. */
@Tag("long")
final class FloorIT extends BesideMininet {

  @BeforeEach
  void programs() {
    assumeTrue(Files.exists(Path.of("/dev/loop-control")), "it needs loop devices");
    var _ = Programs.require("redis-server", "redis-server");
    var _ = Programs.require("pg_ctlcluster", "postgresql");
    var _ = Programs.require("mariadbd", "mariadb-server");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "redis_on_one_machine",
        "postgresql_on_one_machine",
        "mariadb_on_one_machine",
        "redis_on_three_machines",
        "postgresql_on_three_machines",
        "mariadb_on_three_machines",
        "one_machine_comes_back_late"
      })
  void aPowerCutAndFailingReplaysLoseNoWrite(String name) throws IOException, InterruptedException {
    python(CASES.resolve("test_floor.py"), "PowerCut.test_" + name);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "new_extension",
        "bad_release",
        "long_history",
        "a_halted_server_saves_what_it_has_in_memory",
        "servers_that_do_not_start_after_a_stop"
      })
  void theServiceComesBack(String name) throws IOException, InterruptedException {
    python(CASES.resolve("test_floor.py"), "Floor.test_" + name);
  }
}
