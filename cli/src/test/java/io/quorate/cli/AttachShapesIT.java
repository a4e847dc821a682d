package io.quorate.cli;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code attach} without options, on networks of many shapes. */
@Tag("long")
final class AttachShapesIT extends BesideMininet {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "minimal",
        "single",
        "linear_2",
        "linear_8",
        "tree",
        "torus",
        "fat_tree",
        "no_forwarding",
        "linuxrouter",
        "nat",
        "controllers"
      })
  void withNoOptions(String network) throws IOException, InterruptedException {
    python(CASES.resolve("test_networks.py"), "NoOptions.test_" + network);
  }
}
