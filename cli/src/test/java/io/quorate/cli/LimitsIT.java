package io.quorate.cli;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A fabric that stays up under load lives within the memory and the room of its machine. */
@Tag("long")
final class LimitsIT extends BesideMininet {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "the_heap_levels",
        "packet_logs_fit_their_room",
        "paxos_logs_fit_their_room",
        "recordings_give_way_to_another_program",
        "logs_that_cannot_fit_are_refused"
      })
  void aFabricFitsItsMachine(String name) throws IOException, InterruptedException {
    System.out.print(python(CASES.resolve("test_limits.py"), "Limits.test_" + name).out());
  }
}
