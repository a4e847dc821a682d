package io.quorate.cli;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.fixture.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Without images, a real Redis restarts from its files to bound its log, and loses no write. */
@Tag("long")
final class LogLimitIT extends BesideMininet {

  @BeforeEach
  void programs() {
    assumeTrue(Files.exists(Path.of("/dev/loop-control")), "it needs loop devices");
    var _ = Programs.require("redis-server", "redis-server");
  }

  @Test
  void theFolderStopsGrowingOnOneMachine() throws IOException, InterruptedException {
    check("one_machine");
  }

  @Test
  void oneOfThreeMachinesRestartsAllServers() throws IOException, InterruptedException {
    check("three_machines");
  }

  @Test
  void aChosenTimeGivesWayOnlyToAFullDisk() throws IOException, InterruptedException {
    check("a_chosen_time_gives_way_only_to_a_full_disk");
  }

  private void check(String name) throws IOException, InterruptedException {
    python(CASES.resolve("test_log_limit.py"), "LogLimit.test_" + name);
  }
}
