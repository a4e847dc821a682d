package io.quorate.cli;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The roles, paths and faults that {@code attach} chooses in a network. */
@Tag("long")
final class AttachNetworksIT extends BesideMininet {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Roles.test_all_switches_of_a_small_network",
        "Roles.test_one_switch",
        "Roles.test_leaves_of_a_tree",
        "Roles.test_port_100_is_in_use",
        "Paths.test_a_blocked_port_is_avoided",
        "Faults.test_a_partition_cuts_a_member_off"
      })
  void theFirstThingsThatUsersTry(String name) throws IOException, InterruptedException {
    python(CASES.resolve("test_networks.py"), name);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Roles.test_replicas_without_hosts",
        "Roles.test_two_clients_behind_a_router",
        "Roles.test_an_untidy_network",
        "Paths.test_the_tree_changes",
        "Paths.test_timeouts_fit_slow_links",
        "Baselines.test_a_member_is_one_link_further_out",
        "Baselines.test_a_sweep_predicts_each_point",
        "Baselines.test_clients_offer_a_rate",
        "Baselines.test_the_leader_fails_among_switches_with_several_hosts_or_none",
        "Baselines.test_clean_removes_the_shaped_links_and_hosts",
        "Faults.test_clean_undoes_the_faults_of_links",
        "Faults.test_a_frame_that_never_comes_is_left_out",
        "Faults.test_random_faults_go_on_in_the_simulator"
      })
  void rolesPathsAndFaults(String name) throws IOException, InterruptedException {
    python(CASES.resolve("test_networks.py"), name);
  }
}
