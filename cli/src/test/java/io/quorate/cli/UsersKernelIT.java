package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixture.KernelGuest;
import io.quorate.ovs.Live;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The main jobs on Debian 13's kernel, with its Open vSwitch module, netem and AppArmor. */
@Tag("long")
@Live(programs = {"mn", "ovs-testcontroller", "iperf", "kea-dhcp4", "aa-complain"})
final class UsersKernelIT {

  /** The guest would take long to build the jar and the startup caches, and would lose them. */
  @BeforeAll
  static void prepareLauncher() throws IOException, InterruptedException {
    Invocation call =
        Invocation.of(
            Invocation.ROOT, List.of("sh", "-ec", "./quorate --version; ./quorate live --help"));
    assertThat(call.exitCode()).as(call.err()).isZero();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "the_kernel_answers_a_live_run",
        "the_readme_on_shaped_links_beside_iperf",
        "a_request_needs_no_packet_out_and_no_upcall",
        "faults_with_a_controller",
        "faults_without_a_controller",
        "apparmor"
      })
  void withTwoProcessors(String name) throws IOException, InterruptedException {
    IO.println(
        KernelGuest.run(
            "6.12",
            List.of("--processors", "2", "cli/src/test/python/in-guest", "Guest.test_" + name)));
  }
}
