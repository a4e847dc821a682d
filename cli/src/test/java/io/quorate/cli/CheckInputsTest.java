package io.quorate.cli;

import static io.quorate.cli.SampleHistories.FINE;
import static io.quorate.cli.SampleHistories.STALE;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The files, directories and streams that {@code check} accepts. */
final class CheckInputsTest {
  @TempDir private Path temp = Path.of("");
  private Path stale = Path.of("");
  private Path fine = Path.of("");

  @BeforeEach
  void write() throws IOException {
    stale = Files.writeString(temp.resolve("stale.edn"), STALE);
    fine = Files.writeString(temp.resolve("fine.edn"), FINE);
  }

  @Tag("slow")
  @Test
  void whatARunRecordedIsLinearizable() {
    Path run = temp.resolve("run");
    Invocation.of("run", "fabrics/wan-three.yaml", "--duration", "200ms", "--out", run);

    Invocation check =
        Invocation.of("check", run.resolve("history.edn"), run.resolve("history.jsonl"));

    assertThat(check.exitCode()).as(check.err()).isZero();
    assertThat(check.out().lines().filter(line -> line.endsWith("  linearizable"))).hasSize(2);
    assertThat(check.out()).endsWith("2 fine\n");
  }

  @Test
  void shippedHistoriesAreFoundFromEverywhere() {
    assertThat(Invocation.of("check", "histories/register-ok.edn").exitCode()).isZero();
    assertThat(Invocation.of("check", "register-ok").exitCode()).isZero();
    assertThat(Invocation.of("check", "../pom.xml.edn").err()).contains("no such file");
  }

  @Tag("slow")
  @Test
  void aTamperedHistoryIsNot() throws IOException {
    Path run = temp.resolve("run");
    Invocation.of("run", "fabrics/wan-three.yaml", "--duration", "200ms", "--out", run);
    Path history = run.resolve("history.edn");
    String tampered =
        Files.readString(history)
            .replaceFirst("(:type :ok, :f :get, :value \\[\"k\\d\" )[^]]*]", "$1\"invented\"]");
    Files.writeString(history, tampered);

    Invocation check = Invocation.of("check", history);

    assertThat(check.exitCode()).isEqualTo(ExitCode.VIOLATION);
    assertThat(check.out()).contains("not linearizable").contains("invented");
  }

  @Tag("slow")
  @Test
  void aDirectoryIsAllHistoriesInIt() throws IOException {
    Files.writeString(temp.resolve("notes.md"), "none");
    Path run = temp.resolve("run");
    Invocation.of("run", "fabrics/wan-three.yaml", "--duration", "50ms", "--out", run);

    Invocation check = Invocation.of("check", temp, "--json");

    assertThat(check.exitCode()).isEqualTo(ExitCode.VIOLATION);
    assertThat(check.out().lines()).hasSize(3);
    assertThat(check.out())
        .contains(fine.toString(), stale.toString(), run.resolve("history.edn").toString());
  }

  @Test
  void whatCannotBeUsedOutweighsWhatIsWrongAndTheRestIsJudgedAllTheSame() throws IOException {
    Path empty = Files.writeString(temp.resolve("empty.edn"), "");

    Invocation check = Invocation.of("check", empty, stale, fine);

    assertThat(check.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(check.err()).isEqualTo("quorate: " + empty + ": has no events\n");
    assertThat(check.out()).contains("1 fine, 1 wrong, 1 unusable");
  }

  @Test
  void aRunDirectoryIncludesFurtherHistoriesAndNestedRuns() throws IOException {
    Path run = temp.resolve("run");
    for (String each : List.of("", "nested", "independent/1")) {
      Path directory = Files.createDirectories(run.resolve(each));
      Files.writeString(directory.resolve("results.edn"), "{}");
      Files.copy(fine, directory.resolve("history.edn"));
    }
    Files.copy(stale, run.resolve("history-b.edn"));
    assertThat(Invocation.of("check", run).out()).contains("2 fine, 1 wrong\n");
  }

  @Test
  void aRunStandsForTheHistoriesOfAllItsGroups() throws IOException {
    for (String mark : List.of("scenario.yaml", "live.json", "jepsen.log")) {
      Path run = Files.createDirectory(temp.resolve(mark + ".d"));
      Files.writeString(run.resolve(mark), "no history");
      Files.writeString(run.resolve("summary.json"), "{}");
      Files.copy(fine, run.resolve("history.edn"));
      Files.copy(stale, run.resolve("history-2.edn"));
      Path clients = Files.createDirectory(run.resolve("clients"));
      Files.copy(stale, clients.resolve("h1.edn"));

      Invocation check = Invocation.of("check", run);

      assertThat(check.exitCode()).as(check.err()).isEqualTo(ExitCode.VIOLATION);
      assertThat(check.out()).contains("history.edn ", "history-2.edn ", "1 fine, 1 wrong");
    }
  }

  @Test
  void aDashIsStandardInput() throws IOException {
    InputStream before = System.in;
    try (InputStream in = Files.newInputStream(fine)) {
      System.setIn(in);
      Invocation check = Invocation.of("check", "-");
      assertThat(check.exitCode()).as(check.err()).isZero();
      assertThat(check.out()).startsWith("-: linearizable");
    } finally {
      System.setIn(before);
    }
  }
}
