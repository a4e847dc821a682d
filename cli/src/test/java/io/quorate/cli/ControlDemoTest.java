package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.ovs.Live;
import io.quorate.ovs.process.JavaCommand;
import io.quorate.ovs.topology.LiveFabric;
import io.quorate.ovs.topology.Shell;
import io.quorate.ovs.topology.UpOptions;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Live(
    openVSwitch = true,
    programs = {"udhcpc", "ethtool", "ping"})
@Timeout(300)
final class ControlDemoTest {
  private static final Path DIRECTORY = UpOptions.defaults().runDirectory("control-demo");

  private static Process start() throws IOException {
    List<String> command = JavaCommand.quick(Main.class, "-Xmx256m");
    command.addAll(List.of("control", "demo", "--listen", "127.0.0.1:0"));
    return new ProcessBuilder(command).redirectErrorStream(true).start();
  }

  private static List<String> guide(Process demo) {
    BufferedReader output = demo.inputReader(StandardCharsets.UTF_8);
    return output.lines().takeWhile(line -> !line.startsWith("Press Ctrl-C")).toList();
  }

  @Tag("long")
  @Test
  void whatItPrintsWorksAlsoAfterAKilledDemoAndNothingIsLeft(@TempDir Path elsewhere)
      throws IOException {
    Shell shell = new Shell(elsewhere);
    Process killed = start();
    assertThat(guide(killed)).anyMatch(line -> line.startsWith("Three switches are up"));
    try {
      assertThat(Invocation.of("control", "demo").err())
          .contains("another process is using " + DIRECTORY);
    } finally {
      killed.destroyForcibly().onExit().join();
    }
    assertThat(LiveFabric.isOne(DIRECTORY)).as("live down finds it").isTrue();

    Process demo = start();
    try {
      List<String> commands =
          guide(demo).stream()
              .filter(line -> line.startsWith("  sudo "))
              .map(line -> line.substring("  sudo ".length()))
              .toList();
      assertThat(commands).hasSize(4);
      commands.forEach(each -> shell.run("sh", "-c", each.replace("ping ", "ping -i 0.1 -w 300 ")));
    } finally {
      demo.destroy();
      demo.onExit().join();
    }
    assertThat(DIRECTORY).doesNotExist();
    assertThat(shell.run("ip", "netns")).doesNotContain("control-demo");
  }
}
