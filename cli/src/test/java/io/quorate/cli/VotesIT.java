package io.quorate.cli;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The state of a real server that has refused a write unseen reaches no new server. */
@Tag("long")
final class VotesIT extends BesideMininet {

  @ParameterizedTest
  @ValueSource(strings = {"own_state", "copied_state"})
  void anAcknowledgedWriteStays(String name) throws IOException, InterruptedException {
    python(CASES.resolve("test_votes.py"), "Votes.test_" + name);
  }
}
