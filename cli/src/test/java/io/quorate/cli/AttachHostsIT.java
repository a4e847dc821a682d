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

  @ParameterizedTest
  @ValueSource(
      strings = {
        "most_frames_go_past_unless_the_user_wants_to_watch",
        "three_of_four_switches_vote",
        "a_slow_link_limits_the_rate",
        "a_flow_of_the_user_drops_our_frames",
        "several_client_hosts_have_one_history",
        "a_port_with_another_xdp_program"
      })
  void framesGoPastTheSwitches(String name) throws IOException, InterruptedException {
    python(CASES.resolve("test_past_switches.py"), "PastSwitches.test_" + name);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Routes.test_no_reply_passes_the_vote",
        "Routes.test_a_link_goes_down_and_up",
        "Routes.test_a_rule_that_comes_first_is_refused",
        "Routes.test_containers",
        "Routes.test_a_management_network",
        "Names.test_numbers",
        "Names.test_words_and_signs"
      })
  void interfacesRoutesAndNames(String name) throws IOException, InterruptedException {
    python(CASES.resolve("test_host_routes.py"), name);
  }
}
