package io.quorate.cli;

import io.quorate.fixture.Programs;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A server's writes stay with its host, and no recipe is open to others. */
@Tag("long")
final class PrivateServerIT extends BesideMininet {
  @ParameterizedTest
  @CsvSource({
    "journal_outside, python3, python3",
    "journal_in_the_working_folder, python3, python3",
    "journal_in_the_other_mode, python3, python3",
    "temporary_files, python3, python3",
    "redis_for_other_machines, redis-server, redis-server",
    "redis_with_a_password_in_its_command, redis-server, redis-server",
    "backup_belongs_to_its_taker, redis-server, redis-server",
    "postgresql, pg_ctlcluster, postgresql",
    "mariadb, mariadbd, mariadb-server",
    "dns, knotd, knot"
  })
  void nothingReachesOthers(String name, String program, String debian)
      throws IOException, InterruptedException {
    var _ = Programs.require(program, debian);
    python(CASES.resolve("test_private.py"), "Private.test_" + name);
  }
}
