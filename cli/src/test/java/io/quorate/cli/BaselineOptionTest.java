package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code --baseline} as a user types it. */
final class BaselineOptionTest {

  private static final Path FABRIC = Invocation.ROOT.resolve("fabrics/wan-three-kv.yaml");

  @Test
  void theSummaryAndTheCommandThatRepeatsTheRunNameTheBaseline() {
    Invocation run =
        Invocation.of("run", FABRIC, "--baseline=hosts", "--duration=20ms", "--no-out");

    assertThat(run.exitCode()).as(run.err()).isZero();
    assertThat(run.field("fabric")).startsWith("wan-three-kv, baseline hosts, seed 1");
    assertThat(run.field("baseline")).contains("the default host link leads to each host");
    assertThat(run.field("run it again")).contains(" --baseline hosts");
  }

  @Test
  void anUnknownWordIsRefused() {
    Invocation run = Invocation.of("run", FABRIC, "--baseline=host", "--no-out");

    assertThat(run.exitCode()).isEqualTo(2);
    assertThat(run.err()).hasLineCount(1).contains("did you mean \"hosts\"?");
  }

  @Test
  void aFlowThatNamesAMovedHostIsRefused(@TempDir Path directory) throws IOException {
    Path file =
        Files.writeString(
            directory.resolve("f.yaml"),
            """
            fabric: f
            switches: [A]
            paxos: {members: [A]}
            hosts: [{client: c, on: A}, {service-hosts: [h1, h2], on: A}]
            flows: ['add-flow A priority=500,in_port=h2,tcp,actions=drop']
            """);

    Invocation run = Invocation.of("run", file, "--baseline=hosts", "--no-out");

    assertThat(run.exitCode()).isEqualTo(2);
    assertThat(run.err()).hasLineCount(1).contains("--baseline hosts: ", "f.yaml:5", "h2");
  }
}
