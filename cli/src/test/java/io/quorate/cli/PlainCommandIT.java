package io.quorate.cli;

import io.quorate.fixture.Programs;
import java.io.IOException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Without further options, {@code live up} loses no data and ignores no change. */
@Tag("long")
final class PlainCommandIT extends BesideMininet {
  @BeforeEach
  void programs() {
    var _ = Programs.require("redis-server", "redis-server");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "recipe",
        "expired_key",
        "other_mode",
        "former_password",
        "new_account",
        "working_folder",
        "folder_in_use",
        "lost_member",
        "failed_save_in_the_foreground",
        "forgotten_tcp"
      })
  void theServerLasts(String name) throws IOException, InterruptedException {
    python(CASES.resolve("test_plain.py"), "Plain.test_" + name);
  }
}
