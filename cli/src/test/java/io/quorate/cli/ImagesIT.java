package io.quorate.cli;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.fixture.Programs;
import java.io.IOException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Images, first files and backups of real servers, on a fabric that lives on disk. */
@Tag("long")
final class ImagesIT extends BesideMininet {

  @BeforeEach
  void programs() throws IOException, InterruptedException {
    var _ = Programs.require("redis-server", "redis-server");
    var _ = Programs.require("pg_ctlcluster", "postgresql");
    var _ = Programs.require("nats-server", "nats-server");
    var _ = criu();
  }

  /** Skips the test if CRIU is missing. */
  static String criu() throws IOException, InterruptedException {
    Process fetcher = new ProcessBuilder(Invocation.ROOT + "/build/criu", "--check").start();
    assumeTrue(fetcher.waitFor() == 0, "CRIU is missing; build/criu fetches it");
    return fetcher.inputReader().readLine();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "set_after_save",
        "value_and_save",
        "stop_and_start",
        "damaged_images",
        "upgraded_program",
        "java",
        "go",
        "files_and_address_of_another_host",
        "postgresql_goes_on_whether_or_not_it_can_be_saved"
      })
  void hostsComeBack(String name) throws IOException, InterruptedException {
    python(CASES.resolve("test_images.py"), "Images.test_" + name);
  }

  @ParameterizedTest
  @ValueSource(strings = {"redis", "postgresql", "halted_service"})
  void thePageWorks(String name) throws IOException, InterruptedException {

    python(CASES.resolve("test_operate.py"), "Operate.test_" + name);
  }

  @Test
  void noConnectionBreaksWhileEachHostIsKilledThreeTimes()
      throws IOException, InterruptedException {
    System.out.print(
        python(CASES.resolve("lasting_redis.py"), "requests", "100000", "--host-log", "4MiB")
            .out());
  }
}
