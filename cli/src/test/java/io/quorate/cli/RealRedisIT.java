package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixture.Programs;
import io.quorate.fixture.Till;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The README's command runs the real Redis through crashes, without root and without namespaces.
 */
@Tag("real")
final class RealRedisIT {
  @Test
  void anOrdinaryUserGetsAVerdict(@TempDir Path folder) throws IOException, InterruptedException {
    Till.assumeRealServers();
    Programs.assumeOnPath("redis-server", "setpriv");
    String line =
        Files.readAllLines(Invocation.ROOT.resolve("README.md")).stream()
            .filter(each -> each.startsWith("    ./quorate ") && each.contains("--server"))
            .findFirst()
            .orElseThrow();
    // Another user may not be allowed to read root's clone, so the command runs beside copies.
    String copy =
        "cp -r --parents fabrics faults examples/servers/redis cli/target/quorate.jar \"$0\" && chmod -R a+rwX \"$0\"";
    assertThat(Invocation.of(Invocation.ROOT, List.of("sh", "-c", copy, folder.toString())).err())
        .isEmpty();
    String java =
        ShellText.word(System.getProperty("java.home") + "/bin/java")
            + " -ea --enable-native-access=ALL-UNNAMED "
            + String.join(" ", Invocation.BRIEF);
    List<String> command =
        new ArrayList<>(
            List.of("env", "HOME=" + folder, "XDG_CACHE_HOME=" + folder, "QUORATE_NAMESPACES=no"));
    if (Files.getAttribute(folder, "unix:uid").equals(0)) {
      command.addAll(List.of("setpriv", "--reuid=65534", "--regid=65534", "--clear-groups"));
    }
    command.addAll(
        List.of("sh", "-c", line.replace("./quorate", java + " -jar cli/target/quorate.jar")));

    Invocation run = Invocation.of(folder, command);

    assertThat(run.exitCode()).as(run.out() + run.err()).isZero();
    assertThat(run.field("real server")).containsPattern("compared in [1-9]\\d{2,} steps");
    assertThat(run.field("out of step")).matches("[1-9]\\d* restarted.*");
    assertThat(run.field("invariants")).isEqualTo("all held");
    assertThat(run.field("history")).isEqualTo("linearizable");
  }
}
