package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixture.Seeds;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code shrink}. */
final class ShrinkVerbTest {
  static final String CLOCKS = "faults/clock-runs-away.yaml";

  @TempDir private Path temp = Path.of("");

  /** A seed with which these faults make a read stale, even in a run of only 400 ms. */
  static long staleSeed(Object faults) {
    return Seeds.first(
        "a read is stale",
        seed ->
            readers(faults, seed, "--duration=400ms", "--no-out").exitCode() == ExitCode.VIOLATION);
  }

  private static Invocation readers(Object faults, long seed, String... options) {
    Stream<Object> run =
        Stream.of(
            "run",
            "fabrics/wan-three-kv-leases.yaml",
            "--faults",
            faults,
            "--workload",
            "kv:clients=1,reads=98,keys=1",
            "--seed",
            seed);
    return Invocation.of(Stream.concat(run, Stream.of(options)).toArray());
  }

  /** Clocks beyond the bound that leases rely on make reads stale. */
  static Path staleRead(Path temp) {
    Path place = temp.resolve("failed");
    Invocation run = readers(CLOCKS, staleSeed(CLOCKS), "--out=" + place);
    assertThat(run.exitCode()).as(run.err()).isEqualTo(ExitCode.VIOLATION);
    return place;
  }

  @Tag("slow")
  @Test
  void aReplayNamesTheClientOfAViolationAsTheRunDid() {
    Path place = temp.resolve("failed");
    Invocation run = readers(CLOCKS, staleSeed(CLOCKS), "--duration=400ms", "--out=" + place);

    assertThat(Invocation.of("replay", place).field("VIOLATION"))
        .containsPattern("c\\d\\.0 \\d+")
        .isEqualTo(run.field("VIOLATION"));
  }

  @Tag("long")
  @Test
  void aFailedRunIsToldAndThenMadeSmaller() throws IOException {
    Path run = staleRead(temp);
    Invocation shrink = Invocation.of("shrink", run, "--for", "5s");

    assertThat(shrink.exitCode()).as(shrink.err()).isEqualTo(ExitCode.VIOLATION);
    assertThat(shrink.out()).startsWith("fabric         wan-three-kv-leases, seed ");
    assertThat(shrink.field("VIOLATION")).startsWith("fresh reads");
    assertThat(shrink.field("shrunk to")).matches("[1-5] faults?, \\d+ requests? by .*");
    assertThat(shrink.field("fails")).matches("with \\d+ of \\d+ seeds and election time-outs; .*");
    assertThat(shrink.field("run directory")).isEqualTo(run + "-shrunk");

    Invocation replay = Invocation.of(shrink.command("run it again"));
    assertThat(replay.field("VIOLATION")).startsWith("fresh reads");
    assertThat(replay.field("replay")).startsWith("the same digest");
    assertThat(Files.readString(Path.of(run + "-shrunk", "faults.yaml"))).contains("clock-rate");
  }

  @Tag("long")
  @Test
  void theSameRunsGiveTheSameResultAndItsNeededFaults() {
    Path run = staleRead(temp);
    Invocation once = Invocation.of("shrink", run, "--runs", 50, "--jobs", 1);
    Invocation again = Invocation.of("shrink", run, "--runs", 50, "--jobs", 4);

    assertThat(once.field("fails")).endsWith("--runs gives it more");
    assertThat(Path.of(again.field("run directory"), "scenario.yaml"))
        .hasSameTextualContentAs(Path.of(once.field("run directory"), "scenario.yaml"));
    assertThat(Path.of(once.field("run directory"), "needed-faults.json"))
        .content()
        .contains("partition");
    assertThat(Invocation.of("shrink", run, "--runs", 0).exitCode()).isEqualTo(ExitCode.BAD_INPUT);
  }

  @Tag("slow")
  @Test
  void aSignalLeavesTheSmallestRunSoFar() throws IOException, InterruptedException {
    Path run = staleRead(temp);
    Process shrink =
        new ProcessBuilder(Invocation.javaCommand(Invocation.BRIEF, "shrink", run, "--for", "1h"))
            .redirectError(temp.resolve("errors").toFile())
            .start();
    try (BufferedReader out = shrink.inputReader()) {
      assertThat(out.readLine()).startsWith("fabric");
      shrink.toHandle().destroy();

      assertThat(out.readAllAsString()).contains("the search was interrupted", run + "-shrunk");
      assertThat(shrink.waitFor()).isEqualTo(128 + 15);
    }
    assertThat(Invocation.of("replay", run + "-shrunk").field("VIOLATION"))
        .startsWith("fresh reads");
  }

  @Test
  void aRunThatDidNotFailIsToldInOneLine() {
    Path fine = temp.resolve("fine");
    Invocation.of("run", "wan-three-kv", "--duration", "50ms", "--out", fine);
    Invocation shrink = Invocation.of("shrink", fine);

    assertThat(shrink.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(shrink.out()).isEmpty();
    assertThat(shrink.err()).isEqualTo("quorate: " + fine + ": did not fail; name a failed run\n");
  }

  @Test
  void whatIsNoRunIsTold() {
    assertThat(Invocation.of("shrink", temp).err()).contains("is not a run directory");
  }
}
