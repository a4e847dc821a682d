package io.quorate.cli;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code attach} takes the hosts as they are. */
@Tag("long")
final class AttachHostsIT extends BesideMininet {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "a_rate_and_other_traffic",
        "the_end_of_a_delay",
        "what_reorders_is_refused",
        "a_link_is_reshaped",
        "the_steering_is_restored"
      })
  void serversGetTheRequestsInOneOrder(String name) throws IOException, InterruptedException {
    python(CASES.resolve("test_host_links.py"), "Order.test_" + name);
  }
}
