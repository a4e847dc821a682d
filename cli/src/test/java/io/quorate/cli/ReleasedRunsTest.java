package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.check.history.HistoryReader;
import io.quorate.check.history.HistoryWriter;
import io.quorate.fabric.app.Protocol;
import io.quorate.fabric.run.SavedServer;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Opens whole run directories of releases 0.7.0 to 0.10.0: a simulated run, one with Redis, and a
 * live run. The live run of 0.9.0 has used the fast path, and a second one deterministic mode.
 */
@Tag("slow")
final class ReleasedRunsTest {

  @TempDir private static Path runs = Path.of("");

  @BeforeAll
  static void unpack() throws IOException {
    unpack("0.7.0");
    unpack("0.8.0");
    unpack("0.9.0");
    unpack("0.10.0");
  }

  private static void unpack(String release) throws IOException {
    Path archive = Invocation.ROOT.resolve("cli/src/test/resources/runs-of-" + release + ".zip");
    try (FileSystem zip = FileSystems.newFileSystem(archive);
        Stream<Path> files = Files.walk(zip.getPath("/"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        Path copy = runs.resolve(release + file);
        Files.createDirectories(copy.getParent());
        Files.copy(file, copy);
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "0.7.0/simulated, 24",
    "0.7.0/with-server, 8",
    "0.7.0/live, 24",
    "0.8.0/simulated, 21",
    "0.8.0/with-server, 16",
    "0.8.0/live, 8",
    "0.9.0/simulated, 22",
    "0.9.0/with-server, 16",
    "0.9.0/live, 24",
    "0.9.0/deterministic, 8",
    "0.10.0/simulated, 13"
  })
  void everyCommandOpensTheRun(String name, int operations, @TempDir Path out) {
    Path run = runs.resolve(name);
    Invocation check = Invocation.of("check", run);
    Invocation trace = Invocation.of("trace", run, "--width", 200);
    Invocation view = Invocation.of("view", run, "--out", out.resolve("view.html"));

    assertThat(List.of(check, trace, view, Invocation.of("explain", run)))
        .allSatisfy(each -> assertThat(each.exitCode()).as(each.out() + each.err()).isZero());
    assertThat(check.out()).contains("an order explains all " + operations + " operations");
    assertThat(trace.out()).contains("ACCEPT");
    assertThat(out.resolve("view.html")).isNotEmptyFile();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "0.7.0/simulated",
        "0.7.0/with-server",
        "0.7.0/live",
        "0.8.0/simulated",
        "0.8.0/live",
        "0.9.0/simulated",
        "0.9.0/live"
      })
  void aHistoryOfFormat2LosesNothing(String name) throws IOException {
    Path edn = runs.resolve(name).resolve("history.edn");
    Path json = runs.resolve(name).resolve("history.jsonl");
    StringWriter asEdn = new StringWriter();
    StringWriter asJson = new StringWriter();

    HistoryWriter.writeJsonLines(HistoryReader.read(edn), asJson);
    HistoryWriter.writeEdn(HistoryReader.read(json), asEdn);

    assertThat(asEdn.toString()).contains(":quorate-claim").isEqualTo(Files.readString(edn));
    assertThat(asJson.toString()).isEqualTo(Files.readString(json));
  }

  @Test
  void aStoredClaimIsStillChecked(@TempDir Path out) throws IOException {
    String stored = Files.readString(runs.resolve("0.7.0/live/history.edn"));
    Path wrong = out.resolve("history.edn");
    Files.writeString(wrong, stored.replace("[\"new\" \"c1.0/2\"]", "[\"new\" \"other\"]"));

    assertThat(Invocation.of("check", wrong).exitCode()).isEqualTo(ExitCode.VIOLATION);
  }

  @ParameterizedTest
  @CsvSource({
    "0.7.0/live, 13350",
    "0.8.0/live, 17296",
    "0.9.0/live, 15564",
    "0.9.0/deterministic, 20863"
  })
  void everyInputOfTheLiveRunIsRead(String run, int inputs) {
    Invocation replay = Invocation.of("replay", runs.resolve(run));

    assertThat(replay.field("replay"))
        .isEqualTo("4 logs, %s inputs, 0 digests, read but not executed", inputs);
    assertThat(replay.exitCode()).isEqualTo(ExitCode.UNKNOWN);
  }

  /** Another version may give another digest. */
  @Test
  void theSimulatedRunRunsAgain() {
    Invocation replay = Invocation.of("replay", runs.resolve("0.7.0/simulated"));

    assertThat(replay.field("operations")).startsWith("24 made, 24 answered");
    assertThat(replay.field("history")).isEqualTo("linearizable");
    assertThat(replay.exitCode()).isIn(ExitCode.FINE, ExitCode.UNKNOWN);
  }

  @Test
  void aServerOfFormat2HasTheOptionsOfItsStart() {
    SavedServer saved = Objects.requireNonNull(SavedServer.of(runs.resolve("0.7.0/with-server")));

    assertThat(saved.command()).isEqualTo("./serve");
    assertThat(saved.start().timeout()).hasSeconds(90);
    assertThat(saved.start().ignoresSeccomp()).isFalse();
    assertThat(saved.workload()).isEqualTo(Protocol.REDIS);
    assertThat(saved.isTcp()).isTrue();
    assertThat(saved.version().files()).containsEntry("serve", "9e9d44cb");
  }

  @Test
  void aServerOfFormat3HasItsRevision() {
    SavedServer saved = Objects.requireNonNull(SavedServer.of(runs.resolve("0.8.0/with-server")));

    assertThat(saved.start().revision()).isEqualTo(3);
  }

  @Test
  void aSweepsTablesKeepTheirColumns(@TempDir Path temp) throws IOException {
    Path sweep = temp.resolve("sweep");
    Path pod = Invocation.ROOT.resolve("examples/experiments/pod.yaml");
    Invocation.of("sweep", pod, "--vary", "clients=1", "--duration", "20ms", "--out", sweep);

    for (String table : List.of("points.csv", "runs.csv")) {
      assertThat(columns(sweep.resolve(table)))
          .contains(columns(runs.resolve("0.8.0/sweep").resolve(table)));
    }
  }

  @Test
  void aSweepWithoutCopiesIsNotResumedAndKeepsItsTables() throws IOException {
    Path sweep = runs.resolve("0.8.0/sweep");
    String before = Files.readString(sweep.resolve("runs.csv"));

    Invocation call = Invocation.of("sweep", "--resume", sweep);

    assertThat(call.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(call.err()).contains("0.8.0", "start a new sweep");
    assertThat(sweep.resolve("runs.csv")).hasContent(before);
  }

  @Test
  void aSweepOfFormat2GetsItsTablesAndPlotsAgain() throws IOException {
    Path sweep = runs.resolve("0.9.0/sweep");
    List<Map<String, String>> before = figures(sweep.resolve("points.csv"));
    Files.delete(sweep.resolve("points.csv"));

    Invocation call = Invocation.of("sweep", "--resume", sweep);

    assertThat(call.exitCode()).as(call.err()).isZero();
    assertThat(call.err()).contains("0 left");
    assertThat(figures(sweep.resolve("points.csv")))
        .zipSatisfy(before, (now, then) -> assertThat(now).containsAllEntriesOf(then));
    assertThat(sweep.resolve("latency-throughput.svg")).isNotEmptyFile();
  }

  /** The rows without their commands, which name the sweep's directory. */
  private static List<Map<String, String>> figures(Path table) throws IOException {
    return SweepTables.read(table).stream()
        .<Map<String, String>>map(row -> {
          Map<String, String> rest = new TreeMap<>(row);
          rest.remove("command");
          return rest;
        })
        .toList();
  }

  private static String[] columns(Path table) throws IOException {
    return Files.readAllLines(table).getFirst().split(",", -1);
  }
}
