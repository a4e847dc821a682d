package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The README's commands work as written and in order; those for root are left out. */
@Tag("long")
@Tag("real")
final class ReadmeIT {

  @Test
  void allSucceed(@TempDir Path folder) throws IOException, InterruptedException {
    assumeTrue(Files.isExecutable(Path.of("/bin/bash")), "the launcher needs bash");
    Files.createSymbolicLink(folder.resolve("quorate"), Invocation.ROOT.resolve("quorate"));
    List<String> commands =
        Files.readAllLines(Invocation.ROOT.resolve("README.md")).stream()
            .filter(line -> line.startsWith("    ./quorate "))
            .filter(line -> !line.contains("--server")) // RealRedisIT runs that command.
            .toList();

    assertThat(commands).isNotEmpty();
    for (String command : commands) {
      Invocation call = Invocation.of(folder, List.of("bash", "-c", command));

      assertThat(call.exitCode())
          .as("%s%n%s%s", command, call.out(), call.err())
          .isEqualTo(ExitCode.FINE);
    }
  }
}
