package io.quorate.cli;

import io.quorate.fixture.Programs;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A fabric on disk is started again from another folder, with other variables, or on another
 * kernel.
 */
@Tag("long")
final class ServerMachineIT extends BesideMininet {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "other_variables_and_folder",
        "removed_folder",
        "letters_outside_ascii",
        "failed_first_start",
        "other_kernel",
        "old_kernel"
      })
  void theServiceAnswers(String name) throws IOException, InterruptedException {
    var _ = Programs.require("redis-server", "redis-server");
    var _ = ImagesIT.criu();
    python(CASES.resolve("test_machine.py"), "Machine.test_" + name);
  }
}
