package io.quorate.ovs.topology;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.fixture.Patience;
import io.quorate.ovs.Live;
import io.quorate.ovs.process.JavaCommand;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whoever builds a fabric may be killed at any time; taking it away finds everything. */
@Tag("long")
@Live(
    openVSwitch = true,
    programs = {"ethtool", "nsenter"})
final class KilledUpTest {

  private static final String FABRIC = "wan-three";
  private static final int KILLS = 12;

  private final Scratch scratch = new Scratch();

  @AfterEach
  void leaveNothing() {
    scratch.close();
  }

  /** Builds a fabric in the root that it is given, and dies before a step if it is given one. */
  static final class Builder {
    public static void main(String[] arguments) {
      UpOptions options = Scratch.options().withRoot(Path.of(arguments[0]));
      LiveFabric.up(
          Scratch.fabric(FABRIC),
          Scratch.file(FABRIC),
          options,
          List.of(),
          step -> {
            if (step.equals(arguments[1])) {
              Runtime.getRuntime().halt(9);
            }
          });
    }
  }

  private Process builder(String step) throws IOException {
    List<String> command = JavaCommand.quick(Builder.class, "-Xmx512m");
    command.add(1, "-Dquorate.root=" + System.getProperty("quorate.root", ".."));
    command.addAll(List.of(scratch.root().toString(), step));
    return new ProcessBuilder(command)
        .redirectErrorStream(true)
        .redirectOutput(new File("/dev/null"))
        .start();
  }

  @ParameterizedTest
  @ValueSource(strings = {"namespaces", "wires", "links", "database", "switch", "bridges", "ready"})
  void beforeAnyStep(String step) throws IOException, InterruptedException {
    Process builder = builder(step);
    assertThat(builder.waitFor(Patience.LIMIT)).isTrue();
    assertThat(builder.exitValue()).isEqualTo(9);
    assertThat(scratch.leftovers(FABRIC)).isNotEmpty();

    LiveFabric.down(scratch.root().resolve(FABRIC));

    assertThat(scratch.leftovers(FABRIC)).isEmpty();
  }

  @Test
  void aHalfMadeSocketIsRemovedButAUsersFileIsNot() throws IOException {
    Path directory = Files.createDirectory(scratch.root().resolve(FABRIC));
    Files.createFile(Files.createTempDirectory(directory, ".control").resolve("s"));
    Path users = Files.createFile(directory.resolve(".controller"));
    assertThatThrownBy(() -> LiveFabric.down(directory))
        .hasMessageContaining(".controller, which Quorate did not create");
    Files.delete(users);

    LiveFabric.down(directory);

    assertThat(directory).doesNotExist();
  }

  @Test
  void atAnyMoment() throws IOException, InterruptedException {
    Random random = new Random(1);
    Path state = RunFile.STATE.in(scratch.root().resolve(FABRIC));
    for (int i = 0; i < KILLS; i++) {
      Process builder = builder("never");
      while (!Files.exists(state) && builder.isAlive()) {
        LockSupport.parkNanos(1_000_000);
      }
      Thread.sleep(random.nextInt(1_800));
      builder.destroyForcibly().waitFor();

      LiveFabric.down(scratch.root().resolve(FABRIC));

      // What the killed process had started may still have been at work when it was looked for.
      assertThat(scratch.leftovers(FABRIC)).as("kill %d", i).isEmpty();
    }
  }
}
