package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.fixture.Programs;
import io.quorate.fixture.Till;
import io.quorate.ovs.Live;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Deterministic mode with Debian 13's libraries, on this machine's kernel and on Debian's newest.
 */
@Tag("long")
@Live(programs = {"cc", "unshare"})
final class OtherSystemsIT {

  /** The arguments are the command that runs Quorate. */
  private static final String SERVERS =
      """
      getconf GNU_LIBC_VERSION
      for each in redis memcached; do
        recipe=examples/servers/$each
        "$@" run $recipe/fabric.yaml --tcp --server $recipe/serve --requests $recipe/requests \\
          --workload $each:think=20ms --duration 300ms --no-out
      done
      """;

  @Test
  void theCasesAndTheServersPassOnThisKernel() throws IOException, InterruptedException {
    runServers();
    runCases(".*");
  }

  @Test
  void theCasesAndTheServersPassOnTheNewestKernel() throws IOException, InterruptedException {
    var _ = Programs.require("qemu-system-x86_64", "qemu-system-x86");
    assumeTree("newest-kernel");
    runServers("build/kernel-guest", "--newest");
    // Emulation is slow, so only the cases of threads, clocks and random bytes run.
    runCases(".*(thread|random|idle_|clock).*", "build/kernel-guest", "--newest");
  }

  private static void runCases(String pattern, String... machine)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(machine));
    command.addAll(
        List.of(
            "build/test-only",
            "PreloadedCasesTest#aCaseSeesWhatItSeesOnLinuxAndTheSameOnEveryHost",
            "-Dcases=" + pattern,
            "-Djunit.jupiter.execution.timeout.mode=disabled"));
    assertThat(onDebian13(command)).contains(" 0 failed, 0 skipped");
  }

  private static void runServers(String... machine) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(machine));
    command.addAll(List.of("sh", "-ec", SERVERS, "sh"));
    command.addAll(Invocation.javaCommand(Invocation.BRIEF));

    assertThat(onDebian13(command))
        .containsSubsequence("glibc 2.41", "linearizable", "linearizable");
  }

  /** Returns the output of a command, which must succeed. */
  private static String onDebian13(List<String> words) throws IOException, InterruptedException {
    Till.assumeRealServers();
    assumeTree("debian-13");
    List<String> command = new ArrayList<>(words);
    command.addFirst("build/on-debian-13");
    Invocation call = Invocation.of(Invocation.ROOT, command);
    assertThat(call.exitCode()).as(call.out() + call.err()).isZero();
    return call.out();
  }

  private static void assumeTree(String name) throws IOException, InterruptedException {
    assumeTrue(
        Invocation.of(Invocation.ROOT, List.of("build/debian-tree", "--check", name)).exitCode()
            == 0,
        "build/debian-tree " + name + " fetches what this test needs");
  }
}
