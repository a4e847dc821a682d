package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.disk.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A user's protocol and service in real switches. */
final class OwnProtocolIT extends BesideMininet {

  private Path root = Path.of("");
  private Path project = Path.of("");

  @BeforeEach
  void project() throws IOException {
    // Short, for there will be sockets in it. The switches' user cannot read the project.
    root = Files.createTempDirectory(Path.of("/tmp"), "q");
    Files.setPosixFilePermissions(root, PosixFilePermissions.fromString("rwxr-xr-x"));
    project = Files.createTempDirectory(root, "project");
    Thesis.writeInto(project);
  }

  @AfterEach
  void leaveNothing() throws IOException {
    if (!root.toString().isEmpty()) {
      assertThat(root.resolve("live/thesis")).doesNotExist();
      FileTrees.delete(root);
    }
  }

  private Invocation quorate(Path folder, String... words)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of("env", "QUORATE_RUN=" + root + "/live"));
    command.add(Invocation.ROOT.resolve("quorate").toString());
    command.addAll(List.of(words));
    return Invocation.of(folder, command);
  }

  private Invocation liveRun(String... more) throws IOException, InterruptedException {
    List<String> words = new ArrayList<>(List.of("live", "run", "fabric.yaml", "--out=../run"));
    words.add("--duration=2s");
    words.addAll(List.of(more));
    return quorate(project, words.toArray(String[]::new));
  }

  @Test
  void aViolationReplaysElsewhereAfterTheClassesAreGone() throws IOException, InterruptedException {
    Invocation run = liveRun("--set=paxos.settings.bug=swap");
    assertThat(run.exitCode()).as(run.out() + run.err()).isEqualTo(ExitCode.VIOLATION);
    assertThat(run.out()).contains("agreement").doesNotContain("DIFFERS");
    FileTrees.delete(project);
    Files.move(root.resolve("run"), root.resolve("handed over"));

    Invocation again = quorate(root, "replay", "handed over");

    assertThat(again.err()).contains("running the code of thesis.Order from handed over/classes");
    assertThat(again.exitCode()).as(again.out() + again.err()).isEqualTo(ExitCode.VIOLATION);
    assertThat(again.out()).contains("agreement");
  }

  @Tag("long")
  @Test
  void aKilledMemberAndAKilledServerComeBack() throws IOException, InterruptedException {
    Files.writeString(
        project.resolve("faults.yaml"),
        "faults: [{at: 300ms, crash: S2, for: 300ms}, {at: 1s, crash: h3, for: 300ms}]");

    Invocation run = liveRun("--faults=faults.yaml");

    assertThat(run.exitCode()).as(run.out() + run.err()).isZero();
    assertThat(run.field("history")).isEqualTo("linearizable");
  }

  @Tag("long")
  @ParameterizedTest
  @CsvSource({"throw, IllegalStateException: the fifth request", "hang, has not returned"})
  void anExceptionOrAHangEndsTheRunWithItsStackTrace(String bug, String message)
      throws IOException, InterruptedException {
    Invocation run = liveRun("--set=paxos.settings.bug=" + bug);

    assertThat(run.exitCode()).isEqualTo(ExitCode.VIOLATION);
    assertThat(run.out() + run.err())
        .contains(message, "thesis.Order.receive(Order.java:")
        .doesNotContain("at io.quorate.");
  }

  @Tag("long")
  @Test
  void aServiceAnswersFromInsideTheSwitches() throws IOException, InterruptedException {
    Invocation run = liveRun("--set=paxos.protocol=paxos", "--set=service.delivery=state machine");

    assertThat(run.exitCode()).as(run.out() + run.err()).isZero();
    assertThat(root.resolve("run/history.edn")).content().contains("ticket 3");
  }

  @Tag("long")
  @Test
  void bothClassesRunInMininet() throws IOException, InterruptedException {
    Invocation run = python(CASES.resolve("test_own_code.py"), project + "/classes");

    assertThat(run.field("history")).isEqualTo("linearizable");
    assertThat(run.field("operations")).doesNotStartWith("0 ");
  }
}
