package io.quorate.cli;

import io.quorate.fixture.Programs;
import java.io.IOException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Across a restart, a replicated server keeps what it would keep under a service manager. */
@Tag("long")
final class ServerCareIT extends BesideMininet {
  @BeforeEach
  void programs() {
    var _ = Programs.require("redis-server", "redis-server");
    var _ = Programs.require("pg_ctlcluster", "postgresql");
    var _ = Programs.require("mariadbd", "mariadb-server");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "server_that_saves_at_its_end",
        "server_that_does_not_end",
        "edited_redis",
        "edited_postgresql",
        "mariadb_keeps_its_users",
        "attributes",
        "umask_and_limits_of_the_first_start",
        "older_log_keeps_the_former_settings",
        "tablespace",
        "dump_outside_the_folder",
        "wrong_clock",
        "revision_for_a_start_that_fails"
      })
  void nothingIsLostOrReset(String name) throws IOException, InterruptedException {
    python(CASES.resolve("test_servers.py"), "Care.test_" + name);
  }
}
