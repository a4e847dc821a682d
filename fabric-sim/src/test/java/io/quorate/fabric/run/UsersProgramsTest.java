package io.quorate.fabric.run;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Programs that use the simulator as a library, started as their authors would start them. */
@Tag("real")
final class UsersProgramsTest {

  private static final Path ROOT =
      Path.of(System.getProperty("quorate.root", "..")).toAbsolutePath();

  private final Path folder;

  UsersProgramsTest(@TempDir Path folder) {
    this.folder = folder;
  }

  @Test
  void theProgramOfTheManualRuns() throws Exception {
    String page = Files.readString(ROOT.resolve("docs/test/simulator.md"));
    Files.writeString(
        folder.resolve("Crash.java"), page.split("```java\n", 2)[1].split("```", 2)[0]);

    List<String> printed = java("Crash.java");

    assertThat(printed.getFirst())
        .matches(
            "FINE, [1-9]\\d+ answered, digest "
                + RunDirectory.read(folder.resolve("runs/mine")).digest());
    assertThat(printed.getLast()).isEqualTo("10 seeds passed");
  }

  private List<String> java(String program) throws IOException, InterruptedException {
    Path errors = folder.resolve("errors.txt");
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-ea",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                folder + File.pathSeparator + System.getProperty("java.class.path"),
                program,
                ROOT.resolve("fabrics/wan-three-kv.yaml").toString(),
                "runs/mine")
            .directory(folder.toFile())
            .redirectError(errors.toFile())
            .start();
    List<String> printed = process.inputReader(UTF_8).lines().toList();
    int exitCode = process.waitFor();
    assertThat(exitCode).as(Files.readString(errors)).isZero();
    return printed;
  }
}
