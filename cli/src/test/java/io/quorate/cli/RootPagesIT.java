package io.quorate.cli;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The manual's commands that need root or start a server work as they are written. */
@Tag("long")
final class RootPagesIT extends BesideMininet {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "doctor",
        "live_fabrics",
        "a_fabric_on_disk",
        "keyed_frames",
        "a_lost_quorum",
        "memcached_without_mininet",
        "recipes",
        "redis",
        "saved_states_of_redis",
        "attach",
        "attach_redis",
        "controller",
        "trunks"
      })
  void thePageWorks(String name) throws IOException, InterruptedException {
    python(CASES.resolve("test_pages.py"), "Pages.test_" + name);
  }
}
