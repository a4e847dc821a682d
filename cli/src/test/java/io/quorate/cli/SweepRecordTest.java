package io.quorate.cli;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.base.disk.UncheckedIo;
import io.quorate.cli.sweep.Driver;
import io.quorate.cli.sweep.Grid;
import io.quorate.cli.sweep.PlannedRun;
import io.quorate.cli.sweep.Sample;
import io.quorate.fixture.Patience;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A sweep's directory is all that is needed to repeat its runs, and to finish it. */
final class SweepRecordTest {

  @TempDir private Path temp = Path.of("");

  private Path fabric = Path.of("");
  private Path out = Path.of("");

  @BeforeEach
  void copyTheFabric() throws IOException {
    fabric =
        Files.copy(
            Invocation.ROOT.resolve("examples/experiments/pod.yaml"), temp.resolve("pod.yaml"));
    out = temp.resolve("sweep");
  }

  private Object[] words(String options) {
    return ("sweep " + fabric + " --baseline switches --out " + out + " " + options).split(" ");
  }

  private List<Map<String, String>> runs() {
    return UncheckedIo.get(() -> SweepTables.read(out.resolve("runs.csv")));
  }

  /** Leaves the journal as a crash in the middle of the second line would. */
  private void tearTheJournal() throws IOException {
    Path journal = out.resolve("runs.jsonl");
    String text = Files.readString(journal);
    Files.writeString(journal, text.substring(0, text.indexOf('\n') + 50));
  }

  @Test
  void laterRunsAndRepeatedCommandsUseTheFilesOfTheStart() throws IOException {
    Path faults =
        Files.writeString(
            temp.resolve("f.yaml"), "faults: [{at: 1ms, delay: {link: E-C, extra: 1ms}}]");
    var _ =
        Invocation.of(words("--vary clients=1,2 --seeds 1..2 --duration 20ms --faults " + faults));
    List<Map<String, String>> whole = runs();
    String points = Files.readString(out.resolve("points.csv"));
    tearTheJournal();
    Files.writeString(fabric, Files.readString(fabric).replace("100us", "1ms"));
    Files.delete(faults);

    Invocation resumed = Invocation.of("sweep", "--resume", out);

    assertThat(resumed.exitCode()).as(resumed.err()).isZero();
    assertThat(resumed.err()).contains("3 left");
    assertThat(runs()).isEqualTo(whole);
    assertThat(out.resolve("points.csv")).hasContent(points);
    String command = requireNonNull(whole.getFirst().get("command")).replace("./quorate ", "");
    assertThat(Invocation.of((Object[]) (command + " --no-out").split(" ")).field("latency"))
        .startsWith("p50 2.85 ms");
  }

  @Test
  void anEditedCopyStopsTheSweepUntilItIsPutBack() throws IOException {
    var _ = Invocation.of(words("--vary clients=1 --seeds 1..2 --duration 5ms"));
    String points = Files.readString(out.resolve("points.csv"));
    tearTheJournal();
    Path copy = out.resolve("files/pod.yaml");
    Files.writeString(copy, Files.readString(fabric).replace("100us", "1ms"));

    Invocation refused = Invocation.of("sweep", "--resume", out);

    assertThat(refused.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(refused.err()).contains("files/pod.yaml: has changed since the sweep began");
    assertThat(out.resolve("points.csv")).hasContent(points);

    Files.move(copy, out.resolve("files/pod.yaml~"));
    Files.copy(fabric, copy);
    Invocation resumed = Invocation.of("sweep", "--resume", Files.move(out, temp.resolve("moved")));

    assertThat(resumed.exitCode()).as(resumed.err()).isZero();
  }

  @Test
  void aLineOfAnotherShapeIsRunAgain() throws IOException {
    var _ = Invocation.of(words("--vary clients=1 --seeds 1..2 --duration 5ms"));
    Path journal = out.resolve("runs.jsonl");
    String whole = Files.readString(journal);
    Files.writeString(
        journal, whole.replaceFirst("\"measured\":\\{.*?}", "\"measured\":5") + "[1]\n");

    Invocation resumed = Invocation.of("sweep", "--resume", out);

    assertThat(resumed.exitCode()).as(resumed.err()).isZero();
    assertThat(resumed.err()).contains("1 left");
    assertThat(journal).hasContent(whole);
  }

  @Test
  void aCommandThatMakesNoRunIsNotFine() {
    List<String> words = List.of("run", fabric.toString(), "--help");
    PlannedRun run =
        new PlannedRun(new Grid.Point(new LinkedHashMap<>()), Driver.SIMULATOR, 1, words);
    OutputStream nowhere = OutputStream.nullOutputStream();

    Sample sample = new PointRun(Console.of(nowhere, nowhere, Invocation.ROOT), run).execute();

    assertThat(sample.verdict()).isEqualTo(Sample.Verdict.ERROR);
    assertThat(sample.remarks()).singleElement().asString().contains("has made no run");
  }

  @Test
  void anotherVersionOrOtherOptionsDoNotContinueASweep() throws IOException {
    var _ = Invocation.of(words("--vary clients=1,2 --seeds 1 --duration 5ms"));
    Path plan = out.resolve("sweep.json");
    Files.writeString(plan, Files.readString(plan).replaceFirst("(\"version\" *: *\")", "$1old"));

    assertThat(Invocation.of("sweep", "--resume", out).exitCode()).as("only draws").isZero();
    tearTheJournal();
    assertThat(Invocation.of("sweep", "--resume", out).err()).contains("began the sweep");
    assertThat(Invocation.of("sweep", "--resume", out, "--seeds", "2").err()).contains("add only");
  }

  private SweepInputs inputs(String words) throws IOException {
    PlannedRun run =
        new PlannedRun(
            new Grid.Point(new LinkedHashMap<>()), Driver.SIMULATOR, 1, List.of(words.split(" ")));
    return InputCopier.copy(
        new ProjectFiles(Invocation.ROOT), List.of(run), Files.createDirectory(out));
  }

  @Test
  void theJarsThatAFabricNamesAreCopiedWithIt() throws IOException {
    Files.writeString(Files.createDirectory(temp.resolve("apps")).resolve("my app.jar"), "code");
    Files.writeString(fabric, "apps: [{name: A, jar: apps/my app.jar}]");

    SweepInputs inputs = inputs("run " + fabric);

    assertThat(out.resolve("files/pod.yaml")).hasContent("apps: [{name: A, jar: my_app.jar}]");
    assertThat(out.resolve("files/my_app.jar")).hasContent("code");
    Files.writeString(out.resolve("files/my_app.jar"), "other code");
    assertThatThrownBy(() -> inputs.requireUnchanged(out)).hasMessageContaining("jar: has changed");
  }

  @Test
  void aServerThatHasChangedStopsTheSweep() throws IOException {
    Path server = Files.writeString(temp.resolve("serve"), "one");
    SweepInputs inputs = inputs("run wan-three --server=" + server);
    inputs.requireUnchanged(out);

    Files.writeString(server, "two");

    assertThatThrownBy(() -> inputs.requireUnchanged(out))
        .hasMessageContaining("serve: has changed");
  }

  @Test
  void aFileThatCannotBeWrittenIsNamedBelowTheTable() throws IOException {
    var _ = Invocation.of(words("--vary clients=1 --seeds 1 --duration 5ms"));
    Files.delete(out.resolve("points.csv"));
    Files.createDirectory(out.resolve("points.csv"));

    Invocation call = Invocation.of("sweep", "--resume", out);

    assertThat(call.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(call.err()).contains("points.csv: cannot be written");
    assertThat(call.out()).contains("answers/s", "run the rest").doesNotContain("index.html");
  }

  /** The first run would take hours, and the three behind it have a few requests each. */
  @Test
  @Tag("real")
  void anInterruptedSweepHasTheRunsThatEndedBehindALongOne()
      throws IOException, InterruptedException {
    Path said = temp.resolve("said");
    Object[] words =
        words("--vary requests=0,1,2,3 --seeds 1 --duration 3600s --jobs 2 --set paxos.tick=1s");
    Process sweep =
        new ProcessBuilder(Invocation.javaCommand(Invocation.BRIEF, words))
            .redirectErrorStream(true)
            .redirectOutput(said.toFile())
            .start();
    try {
      Patience.until(
          "the short runs got no rows",
          () -> !sweep.isAlive() || (Files.exists(out.resolve("runs.csv")) && runs().size() == 3));
      assertThat(Invocation.of("sweep", "--resume", out).err()).contains("in use");
    } finally {
      sweep.destroy();
    }

    assertThat(sweep.waitFor()).as(Files.readString(said)).isEqualTo(143);
    assertThat(said).content().contains("3 of 4 runs have ended", "sweep --resume " + out);
    assertThat(SweepTables.read(out.resolve("points.csv")))
        .extracting(row -> row.get("requests"))
        .containsExactly("1", "2", "3");
    assertThat(out.resolve("index.html")).content().contains("<svg", "unfinished");
    assertThat(out.resolve("throughput.svg")).content().contains("Unfinished");
  }
}
