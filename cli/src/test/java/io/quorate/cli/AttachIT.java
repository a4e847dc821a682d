package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code attach} beside real Mininets. The cases are in Python, as its users write theirs. */
@Tag("live")
final class AttachIT {
  private static final String PYTHON = "/usr/bin/python3";
  private static final Path CASES = Invocation.ROOT.resolve("cli/src/test/python");

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path directory = Path.of("");

  @BeforeEach
  void machine() {
    boolean able =
        System.getProperty("user.name").equals("root")
            && Stream.of(
                    "/dev/net/tun", "/usr/sbin/ovs-vswitchd", "/usr/bin/mn", "/usr/bin/memcached")
                .map(Path::of)
                .allMatch(Files::exists);
    if (System.getProperty("quorate.live", "").equals("required")) {
      assertThat(able)
          .as("root, /dev/net/tun, Open vSwitch, Mininet and memcached are here")
          .isTrue();
    }
    assumeTrue(able, "attach needs root, /dev/net/tun, Open vSwitch, Mininet and memcached");
  }

  private Invocation python(Path script, String... args) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of("timeout", "-s", "KILL", "600"));
    command.addAll(List.of("unshare", "--net", "--mount", "--pid", "--mount-proc", "--kill-child"));
    command.addAll(List.of(CASES.resolve("with-open-vswitch").toString(), "env"));
    command.add("QUORATE=" + System.getenv().getOrDefault("QUORATE", Invocation.ROOT + "/quorate"));
    command.add("PYTHONPATH=" + Invocation.ROOT.resolve("mininet"));
    command.addAll(List.of(PYTHON, "-B", script.toString()));
    command.addAll(List.of(args));
    Invocation result = Invocation.of(directory, command);
    assertThat(result.exitCode())
        .as("%s%s%nlogs are in %s", result.out(), result.err(), directory)
        .isZero();
    return result;
  }

  @Test
  void theExampleGivesItsVerdict() throws IOException, InterruptedException {
    Invocation result = python(Invocation.ROOT.resolve("mininet/example.py"));
    assertThat(result.out()).contains("example 3 ok Beowulf,Grendel,Hrothgar,");
    assertThat(result.field("history")).isEqualTo("linearizable");
  }

  @Test
  @Tag("long")
  void aWrongServerGetsExitCodeOne() throws IOException, InterruptedException {
    python(CASES.resolve("test_attach.py"), "InAScript.test_wrong_server");
  }

  @Tag("long")
  @ParameterizedTest
  @ValueSource(
      strings = {
        "AtThePrompt.test_ctrl_c",
        "AtThePrompt.test_duration_and_faults",
        "AtThePrompt.test_switch_stops_and_mininet_exits",
        "AtThePrompt.test_clean_restores_a_link",
        "InAScript.test_one_wrong_server",
        "InAScript.test_restarted_server",
        "InAScript.test_long_datagrams",
        "InAScript.test_faults_of_hosts",
        "InAScript.test_wrong_reply_to_a_write",
        "InAScript.test_failure_keeps_the_recordings",
        "InAScript.test_what_is_not_checked",
        "InAScript.test_memcached",
        "InAScript.test_client_that_never_stops",
        "InAScript.test_errors"
      })
  void beside(String name) throws IOException, InterruptedException {
    python(CASES.resolve("test_attach.py"), name);
  }

  private void onNetwork(String name) throws IOException, InterruptedException {
    python(CASES.resolve("test_networks.py"), name);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Roles.test_all_switches_of_a_small_network",
        "Roles.test_one_switch",
        "Roles.test_leaves_of_a_tree",
        "Faults.test_a_partition_cuts_a_member_off"
      })
  void theFirstThingsThatUsersTry(String name) throws IOException, InterruptedException {
    onNetwork(name);
  }

  @Tag("long")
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

  @Tag("long")
  @ParameterizedTest
  @ValueSource(
      strings = {
        "Roles.test_replicas_without_hosts",
        "Roles.test_two_clients_behind_a_router",
        "Roles.test_an_untidy_network",
        "Paths.test_a_blocked_port_is_avoided",
        "Paths.test_the_tree_changes",
        "Paths.test_timeouts_fit_slow_links",
        "Faults.test_clean_undoes_the_faults_of_links",
        "Faults.test_random_faults_go_on_in_the_simulator"
      })
  void rolesPathsAndFaults(String name) throws IOException, InterruptedException {
    onNetwork(name);
  }

  @Tag("long")
  @ParameterizedTest
  @ValueSource(
      strings = {
        "clock_runs_away",
        "everything_live",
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
