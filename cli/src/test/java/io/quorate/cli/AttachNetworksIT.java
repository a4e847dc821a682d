package io.quorate.cli;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code attach} without options on many networks, and with the shipped fault files. */
final class AttachNetworksIT extends BesideMininet {
  private static final String ALL = "quorate.networks";
  private static final String WHY = "these networks take minutes; -D" + ALL + "=all runs them";

  private void onNetwork(String name) throws IOException, InterruptedException {
    python(CASES.resolve("test_networks.py"), name);
  }

  @Tag("long")
  @ParameterizedTest
  @ValueSource(
      strings = {
        "Roles.test_all_switches_of_a_small_network",
        "Roles.test_one_switch",
        "Roles.test_leaves_of_a_tree",
        "Paths.test_a_blocked_port_is_avoided",
        "Faults.test_a_partition_cuts_a_member_off"
      })
  void theFirstThingsThatUsersTry(String name) throws IOException, InterruptedException {
    onNetwork(name);
  }

  @EnabledIfSystemProperty(named = ALL, matches = "all", disabledReason = WHY)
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
        "linuxrouter",
        "nat",
        "controllers"
      })
  void withNoOptions(String network) throws IOException, InterruptedException {
    onNetwork("NoOptions.test_" + network);
  }

  @EnabledIfSystemProperty(named = ALL, matches = "all", disabledReason = WHY)
  @ParameterizedTest
  @ValueSource(
      strings = {
        "Roles.test_replicas_without_hosts",
        "Roles.test_two_clients_behind_a_router",
        "Roles.test_an_untidy_network",
        "Paths.test_the_tree_changes",
        "Paths.test_timeouts_fit_slow_links",
        "Faults.test_clean_undoes_the_faults_of_links",
        "Faults.test_random_faults_go_on_in_the_simulator"
      })
  void rolesPathsAndFaults(String name) throws IOException, InterruptedException {
    onNetwork(name);
  }

  @EnabledIfSystemProperty(named = ALL, matches = "all", disabledReason = WHY)
  @ParameterizedTest
  @ValueSource(
      strings = {
        "clock_runs_away",
        "everything_live",
        "hosts_fail",
        "leader_dies",
        "power_cut",
        "replace_a_switch",
        "rolling_reboots",
        "rough_weather"
      })
  void aShippedFaultFilePlays(String name) throws IOException, InterruptedException {
    onNetwork("Faults.test_" + name);
  }
}
