package io.quorate.cli;

import io.quorate.fixture.Programs;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A thousand clients that never read hold up no other client, and fit a small heap. */
@Tag("long")
final class SlowClientsIT extends BesideMininet {

  @Test
  void aQuietClientPassesTheCrowd() throws IOException, InterruptedException {
    var _ = Programs.require("redis-server", "redis-server");
    System.out.print(python(CASES.resolve("test_slow_clients.py")).out());
  }
}
