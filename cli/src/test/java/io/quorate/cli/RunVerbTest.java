package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code run} and {@code replay}. */
final class RunVerbTest {

  private static final String WAN_THREE = "fabrics/wan-three.yaml";

  @TempDir private Path temp = Path.of("");

  @Tag("long")
  @Test
  void aRunLeavesADirectoryAndSaysWhatCameOfIt() {
    Path place = temp.resolve("run");

    Invocation run = Invocation.of("run", WAN_THREE, "--duration", "300ms", "--out", place);

    assertThat(run.exitCode()).as(run.err()).isZero();
    assertThat(run.field("fabric")).startsWith("wan-three, seed 1,");
    assertThat(run.field("invariants")).isEqualTo("all held");
    assertThat(run.field("history")).isEqualTo("linearizable");
    assertThat(run.field("digest")).matches("[0-9a-f]{16} over \\d+ events");
    assertThat(run.field("run directory")).isEqualTo(place.toString());
    assertThat(place)
        .isDirectoryContaining(file -> file.endsWith("scenario.yaml"))
        .isDirectoryContaining(file -> file.endsWith("history.edn"))
        .isDirectoryContaining(file -> file.endsWith("timeline.jsonl.gz"));
  }

  @Tag("long")
  @Test
  void theCommandAtTheEndOfARunRepeatsIt() {
    Path place = temp.resolve("run");
    Invocation run =
        Invocation.of(
            "run",
            WAN_THREE,
            "--seed",
            9,
            "--faults",
            "random",
            "--duration",
            "1s",
            "--out",
            place);

    Invocation again = Invocation.of(run.command("run it again"));

    assertThat(again.exitCode()).as(again.err()).isZero();
    assertThat(again.field("digest")).isEqualTo(run.field("digest"));
    assertThat(again.field("replay")).startsWith("the same digest as recorded");
  }

  @Tag("slow")
  @Test
  void aReplayLeavesTheSameDirectoryWhereOneIsWanted() throws IOException {
    Path place = temp.resolve("run");
    Path copy = temp.resolve("copy");
    Invocation.of("run", WAN_THREE, "--faults", "random", "--duration", "200ms", "--out", place);

    Invocation again = Invocation.of("replay", place, "--out", copy);

    assertThat(again.exitCode()).as(again.err()).isZero();
    assertThat(files(copy)).isEqualTo(files(place)).isNotEmpty();
    for (String file : files(place)) {
      assertThat(copy.resolve(file)).hasSameBinaryContentAs(place.resolve(file));
    }
  }

  @Tag("long")
  @Test
  void aReplayThatDiffersIsAViolation() throws IOException {
    Path place = temp.resolve("run");
    Invocation.of("run", WAN_THREE, "--duration", "200ms", "--out", place);
    Path scenario = place.resolve("scenario.yaml");
    Files.writeString(scenario, Files.readString(scenario).replace("seed: 1", "seed: 2"));

    Invocation again = Invocation.of("replay", place);

    assertThat(again.exitCode()).isEqualTo(ExitCode.VIOLATION);
    assertThat(again.field("replay")).startsWith("DIFFERS");
  }

  @Tag("long")
  @Test
  void ofAnotherVersionItIsUnknown() throws IOException {
    Path place = temp.resolve("run");
    Path other = temp.resolve("other");
    Invocation.of("run", WAN_THREE, "--duration", "200ms", "--out", place);
    Invocation.of("run", WAN_THREE, "--duration", "200ms", "--out", other, "--seed", 2);
    Path scenario = place.resolve("scenario.yaml");
    String text = Files.readString(scenario);

    for (String version : List.of("version: 0.9\n", "")) {
      Files.writeString(
          scenario,
          text.replaceFirst("version: .*\n", version)
              .replaceFirst("digest: .*", "digest: " + "0".repeat(16)));
      String maker = version.isEmpty() ? "the first version" : "0.9";

      Invocation again = Invocation.of("replay", place);
      assertThat(again.exitCode()).isEqualTo(ExitCode.UNKNOWN);
      assertThat(again.field("replay")).startsWith("unknown").contains(maker + " made the run");

      Invocation compared = Invocation.of("compare", place, other);
      assertThat(compared.exitCode()).isEqualTo(ExitCode.UNKNOWN);
      assertThat(compared.err()).contains(maker + " made the first run");
    }
    Files.writeString(scenario, text.replaceFirst("version: .*\n", ""));
    assertThat(Invocation.of("replay", place).exitCode()).isEqualTo(ExitCode.FINE);
    Files.writeString(scenario, text);
    assertThat(Invocation.of("compare", place, other).exitCode()).isEqualTo(ExitCode.VIOLATION);
  }

  @Test
  void withoutADirectoryTheCommandAtTheEndNamesEveryOptionThatMatters() {
    Invocation run =
        Invocation.of(
            "run",
            WAN_THREE,
            "--no-out",
            "--seed",
            4,
            "--faults",
            "random",
            "--duration",
            "250ms",
            "--workload",
            "kv:keys=2");

    assertThat(run.field("run it again"))
        .isEqualTo(
            "./quorate run fabrics/wan-three.yaml --seed 4 --faults random --workload kv:keys=2"
                + " --duration 250ms");
    assertThat(run.out()).doesNotContain("run directory");
  }

  @Tag("slow")
  @Test
  void theWarningAboutShortElectionTimeoutsCountsTheCosts() {
    String words =
        "run examples/experiments/pod.yaml --duration 5ms --workload kv:requests=1 --no-out --set cost.link=";

    assertThat(Invocation.of((Object[]) (words + "50ms").split(" ")).err())
        .contains("starts an election after");
    assertThat(Invocation.of((Object[]) (words + "50us").split(" ")).err())
        .doesNotContain("election");
  }

  @Test
  void anotherSeedIsAnotherRun() {
    Invocation one = Invocation.of("run", WAN_THREE, "--no-out", "--duration", "200ms");
    Invocation other =
        Invocation.of("run", WAN_THREE, "--no-out", "--duration", "200ms", "--seed", "2");

    assertThat(one.field("digest")).isNotEqualTo(other.field("digest"));
  }

  @Tag("long")
  @Test
  void jsonIsOneObjectAndNothingElse() throws IOException {
    Path place = temp.resolve("run");

    Invocation run =
        Invocation.of("run", WAN_THREE, "--duration", "200ms", "--out", place, "--json");
    Invocation replay = Invocation.of("replay", place, "--json");

    assertThat(run.err()).isEmpty();
    assertThat(JsonValues.of(run.out()))
        .containsEntry("/outcome", "fine")
        .containsEntry("/history", "linearizable")
        .containsEntry("/seed", "1")
        .containsEntry("/directory", place.toString())
        .containsEntry("/replay-command", "./quorate replay " + place)
        .containsKeys("/digest", "/operations", "/slots", "/latency-ns/p99");
    assertThat(JsonValues.of(replay.out())).containsEntry("/replay", "same");
    assertThat(replay.err()).isEmpty();
  }

  @Tag("slow")
  @Test
  void aServiceHostThatMissesAPacketIsFoundOut() throws IOException {
    Path faults = temp.resolve("deaf.yaml");
    Files.writeString(
        faults,
        "faults:\n  - {at: 100ms, duplication: {link: h1-S1, probability: 50%}, for: 100ms}\n");

    Invocation run =
        Invocation.of(
            "run",
            WAN_THREE,
            "--faults",
            faults,
            "--duration",
            "300ms",
            "--out",
            temp.resolve("x"));

    assertThat(run.exitCode()).as(run.out()).isEqualTo(ExitCode.VIOLATION);
    assertThat(run.out()).contains("VIOLATION");
    assertThat(Invocation.of("replay", temp.resolve("x")).exitCode())
        .as("a replay shows the violation again")
        .isEqualTo(ExitCode.VIOLATION);
  }

  /** The command that the fault file names. */
  @Test
  void aClockThatRunsAwayMakesReadsStaleAndTheRunSaysWhichAndWhy() {
    Invocation run =
        Invocation.of(
            "run",
            "fabrics/wan-three-kv-leases.yaml",
            "--faults",
            "faults/clock-runs-away.yaml",
            "--workload",
            "kv:clients=1,reads=98,keys=1",
            "--seed",
            ShrinkVerbTest.staleSeed(ShrinkVerbTest.CLOCKS),
            "--no-out");

    assertThat(run.exitCode()).as(run.out()).isEqualTo(ExitCode.VIOLATION);
    assertThat(run.field("VIOLATION"))
        .startsWith("fresh reads, at ")
        .contains("node 1 answers a read from the state before slot")
        .contains("before the read a client had seen slot");
  }

  @Tag("real")
  @Test
  @Tag("long")
  void runsAtTheSameTimeDoNotStandInEachOthersWay() throws Exception {
    List<Process> runs = new ArrayList<>();
    for (int i = 0; i < 2; i++) {
      runs.add(fresh("run", Invocation.ROOT.resolve(WAN_THREE), "--duration", "300ms"));
    }
    for (Process run : runs) {
      assertThat(run.waitFor()).isZero();
    }

    assertThat(files(temp.resolve("runs"))).containsExactly("wan-three-1", "wan-three-1-2");
    assertThat(files(temp.resolve("runs/wan-three-1-2")))
        .isEqualTo(files(temp.resolve("runs/wan-three-1")));
    assertThat(Invocation.of("replay", temp.resolve("runs/wan-three-1-2")).exitCode()).isZero();
  }

  @Test
  void aRunThatLeavesOutAFaultOrARequestIsUnknown() throws IOException {
    for (String at : List.of("9s", "when S2 leads for the 3rd time")) {
      Path faults =
          Files.writeString(temp.resolve("late.yaml"), "faults: [{at: " + at + ", crash: S3}]");
      Invocation run =
          Invocation.of("run", WAN_THREE, "--faults", faults, "--duration", "100ms", "--no-out");

      assertThat(run.exitCode()).as(run.err()).isEqualTo(ExitCode.UNKNOWN);
      assertThat(run.field("left out")).startsWith("1 of 1 fault");
    }
    Invocation many =
        Invocation.of(
            "run", WAN_THREE, "--workload", "kv:requests=9999", "--duration", "100ms", "--no-out");
    assertThat(many.exitCode()).isEqualTo(ExitCode.UNKNOWN);
  }

  @ParameterizedTest
  @ValueSource(strings = {"1s", "10s"})
  void theDefaultDurationCoversTheSchedule(String at) throws IOException {
    Path faults =
        Files.writeString(
            temp.resolve("late.yaml"), "faults: [{at: " + at + ", crash: leader, for: 500ms}]");

    Invocation run =
        Invocation.of(
            "run",
            "wan-three-kv",
            "--faults",
            faults,
            "--workload",
            "kv:clients=1,think=100ms",
            "--no-out");

    assertThat(run.exitCode()).as(run.out()).isZero();
    assertThat(run.field("elections")).matches("[1-9].*");
  }

  @Tag("long")
  @Tag("real")
  @Test
  void aRunThatIsInterruptedLeavesNothing() throws Exception {
    Process run = fresh("run", Invocation.ROOT.resolve(WAN_THREE), "--duration", "1000s");
    try (BufferedReader err = run.errorReader()) {
      assertThat(err.readLine()).as("progress").contains("answered");
      assertThat(files(temp.resolve("runs"))).containsExactly(".wan-three-1.1.part");

      run.destroy();

      assertThat(run.waitFor()).as("128 and the number of SIGTERM").isEqualTo(143);
      assertThat(temp).isEmptyDirectory();
    }
  }

  @Test
  void aDraftThatWasLeftOverIsNobodysConcern() throws IOException {
    Path leftover = Files.createDirectory(temp.resolve(".run.1.part"));

    Invocation run =
        Invocation.of("run", WAN_THREE, "--duration", "50ms", "--out", temp.resolve("run"));

    assertThat(run.exitCode()).as(run.err()).isZero();
    assertThat(leftover).isEmptyDirectory();
    assertThat(files(temp)).containsExactly(".run.1.part", "run");
  }

  @Test
  void aRecordedDigestThatIsNoneIsBadInput() throws IOException {
    Path place = temp.resolve("run");
    Invocation.of("run", WAN_THREE, "--duration", "50ms", "--out", place);
    Path scenario = place.resolve("scenario.yaml");
    Files.writeString(
        scenario, Files.readString(scenario).replaceFirst("digest: .*", "digest: none"));
    Files.delete(place.resolve("faults.yaml"));

    Invocation trace = Invocation.of("trace", place);
    assertThat(trace.exitCode()).as("a timeline needs no faults: " + trace.err()).isZero();

    Files.writeString(place.resolve("faults.yaml"), "faults: []\n");
    Invocation replay = Invocation.of("replay", place);
    assertThat(replay.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(replay.err()).contains("scenario.yaml:").contains("\"none\" is not a digest");
  }

  /** A process of its own, in the test's directory. */
  private Process fresh(Object... args) throws IOException {
    return new ProcessBuilder(Invocation.javaCommand(Invocation.BRIEF, args))
        .directory(temp.toFile())
        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
        .start();
  }

  private static List<String> files(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.map(file -> file.getFileName().toString()).sorted().toList();
    }
  }
}
