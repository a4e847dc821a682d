package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.disk.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A protocol and a service that a fabric names, in the simulator's commands. */
final class OwnProtocolTest {

  @TempDir private Path temp = Path.of("");

  private Path fabric = Path.of("");

  @BeforeEach
  void project() throws IOException {
    fabric = Thesis.writeInto(temp.resolve("a project"));
  }

  private Invocation run(Object... more) {
    Object[] words = {"run", fabric, "--duration", "100ms", "--workload", "kv:clients=1"};
    return Invocation.of(Stream.concat(Stream.of(words), Stream.of(more)).toArray());
  }

  @Test
  void aViolationReplaysElsewhereAfterTheClassesAreGone() throws IOException {
    Invocation run = run("--set", "paxos.settings.bug=swap", "--out", temp.resolve("run"));
    assertThat(run.field("VIOLATION")).startsWith("agreement");
    Path handed = Files.move(temp.resolve("run"), temp.resolve("handed over"));
    FileTrees.delete(temp.resolve("a project"));

    Invocation again = Invocation.of("replay", handed);

    assertThat(again.err()).contains("running the code of thesis.Order from " + handed);
    assertThat(again.exitCode()).isEqualTo(ExitCode.VIOLATION);
    assertThat(again.field("digest")).startsWith(run.field("digest"));
  }

  @Test
  void aRunWithoutItsCopyNeedsTheClassPath() throws IOException {
    Path run = temp.resolve("run");
    assertThat(run("--out", run).exitCode()).isZero();
    FileTrees.delete(run.resolve("classes"));

    Invocation without = Invocation.of("replay", run);
    Invocation with =
        Invocation.of("replay", run, "--class-path", fabric.resolveSibling("classes"));

    assertThat(without.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(without.err()).contains("--class-path");
    assertThat(with.exitCode()).as(with.err()).isZero();
  }

  /** Release 0.9.0 named the class in {@code scenario.yaml}, and kept no copy. */
  @Test
  void aRunOfTheFormerFormatOpens() throws IOException {
    Path run = Files.createDirectory(temp.resolve("old"));
    Files.copy(Invocation.ROOT.resolve("fabrics/wan-three.yaml"), run.resolve("fabric.yaml"));
    Files.writeString(run.resolve("faults.yaml"), "faults: []\n");
    Files.writeString(
        run.resolve("scenario.yaml"),
        """
        version: "0.9.0+5be0c5a1"
        seed: 1
        duration: 50ms
        workload: "kv:clients=1"
        protocol: "%s:thesis.Order"
        fabric: fabric.yaml
        faults: faults.yaml
        digest: "5ea148dd96acec17"
        """
            .formatted(fabric.resolveSibling("classes")));

    Invocation again = Invocation.of("replay", run);

    assertThat(again.err()).contains("running the code of thesis.Order");
    assertThat(again.field("history")).isEqualTo("linearizable");
  }

  @Tag("slow")
  @Test
  void aSweepVariesASetting() throws IOException {
    Path out = temp.resolve("sweep");
    Invocation sweep =
        Invocation.of(
            "sweep",
            fabric,
            "--baseline=switches",
            "--vary=paxos.settings.bug=none,swap",
            "--seeds=1",
            "--duration=100ms",
            "--out",
            out);

    assertThat(sweep.exitCode()).as(sweep.err()).isEqualTo(ExitCode.VIOLATION);
    assertThat(Files.readAllLines(out.resolve("points.csv")).subList(1, 3))
        .satisfiesExactly(
            first -> assertThat(first).contains("Order", "none", "fine"),
            second -> assertThat(second).contains("Order", "swap", "violation"));
  }

  @Tag("slow")
  @ParameterizedTest
  @CsvSource({"none, 0", "swap, 1"})
  void aSoakAndAnExplorationFindTheBug(String bug, int exitCode) {
    String protocol = fabric.resolveSibling("classes") + ":thesis.Order";
    Invocation soak =
        Invocation.of("soak", fabric, "--seeds=1..3", "--set", "paxos.settings.bug=" + bug);
    Invocation explore =
        Invocation.of(
            "explore",
            "--protocol=" + protocol,
            "--setting=bug=" + bug,
            "--values=2",
            "--out",
            temp.resolve("explored"));

    assertThat(soak.exitCode()).as(soak.out() + soak.err()).isEqualTo(exitCode);
    assertThat(explore.exitCode()).as(explore.out() + explore.err()).isEqualTo(exitCode);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          paxos.protocol=thesis.Order         | is not of the form PATH:CLASS
          paxos.protocol=nowhere:thesis.Order | nowhere
          paxos.settings.bug=[1,2]            | a single value
          paxos.settings.bog=swap             | did you mean
          service.delivery=state machine      | needs service hosts
          """)
  void aMistakeGetsOneLine(String setting, String reason) {
    Invocation run = run("--set", setting, "--no-out");

    assertThat(run.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(run.err().lines()).singleElement().asString().contains(reason);
  }
}
