package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * {@code demo} through the launcher, from a directory that has nothing. These are the only
 * processes that the first tier starts.
 */
final class DemoIT {

  @TempDir private static Path temp = Path.of("");
  private static Invocation demo;

  @BeforeAll
  static void runDemo() throws IOException, InterruptedException {
    demo = launch("demo");
  }

  private static Invocation launch(Object... args) throws IOException, InterruptedException {
    String java = "JAVA_HOME=" + System.getProperty("java.home");
    Stream<Object> launcher = Stream.of("env", java, Invocation.ROOT.resolve("quorate"));
    return Invocation.of(
        temp, Stream.concat(launcher, Stream.of(args)).map(Object::toString).toList());
  }

  @Test
  void itsCommandRepeatsIt() throws IOException, InterruptedException {
    Invocation replay = launch(demo.command("run it again"));

    assertThat(replay.exitCode()).as(replay.err()).isZero();
    assertThat(replay.field("digest")).isEqualTo(demo.field("digest"));
  }

  @Test
  void itElectsLeadersInTheStormAndLosesNothing() {
    assertThat(demo.exitCode()).as(demo.out() + demo.err()).isZero();
    assertThat(demo.field("elections")).matches("[1-9]\\d* won; 1\\d faults");
    assertThat(demo.field("operations")).matches("([1-9]\\d*) made, \\1 answered");
    assertThat(made(demo)).isEqualTo(answered(demo)).isGreaterThan(1000);
    assertThat(demo.field("invariants")).isEqualTo("all held");
    assertThat(demo.field("history")).isEqualTo("linearizable");
    assertThat(demo.field("run directory")).isEqualTo("runs/wan-three-1");
    assertThat(demo.out()).endsWith(" view runs/wan-three-1\n");
  }

  private static long made(Invocation demo) {
    return number(demo.field("operations"), 0);
  }

  private static long answered(Invocation demo) {
    return number(demo.field("operations"), 2);
  }

  private static long number(String text, int word) {
    return Long.parseLong(List.of(text.split(" ", -1)).get(word));
  }
}
