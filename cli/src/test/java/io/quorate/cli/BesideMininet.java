package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.fixture.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Runs a Python case beside a real Mininet, in namespaces and an Open vSwitch of its own. */
@Tag("live")
abstract class BesideMininet {
  private static final String PYTHON = "/usr/bin/python3";
  static final Path CASES = Invocation.ROOT.resolve("cli/src/test/python");

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path directory = Path.of("");

  @BeforeEach
  void machine() {
    boolean able =
        System.getProperty("user.name").equals("root")
            && Files.exists(Path.of("/dev/net/tun"))
            && Stream.of("ovs-vswitchd", "mn", "memcached")
                .allMatch(each -> Programs.find(each).isPresent());
    if (System.getProperty("quorate.live", "").equals("required")) {
      assertThat(able)
          .as("root, /dev/net/tun, Open vSwitch, Mininet and memcached are here")
          .isTrue();
    }
    assumeTrue(able, "attach needs root, /dev/net/tun, Open vSwitch, Mininet and memcached");
  }

  Invocation python(Path script, String... args) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of("timeout", "-s", "KILL", "600"));
    command.addAll(List.of("unshare", "--net", "--mount", "--pid", "--mount-proc", "--kill-child"));
    command.addAll(List.of(CASES.resolve("with-open-vswitch").toString(), "env"));
    command.add("QUORATE=" + System.getenv().getOrDefault("QUORATE", Invocation.ROOT + "/quorate"));
    command.add("PYTHONPATH=" + Invocation.ROOT.resolve("mininet"));
    command.addAll(List.of(PYTHON, "-B", script.toString()));
    command.addAll(List.of(args));
    Invocation result = Invocation.of(directory, command);
    assertThat(result.exitCode())
        .as("%s%s%nlogs are in %s", result.err(), result.out(), directory)
        .isZero();
    return result;
  }
}
