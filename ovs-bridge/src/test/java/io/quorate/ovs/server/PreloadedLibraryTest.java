package io.quorate.ovs.server;

import static io.quorate.ovs.server.PreloadedServer.PORT;
import static io.quorate.ovs.server.PreloadedServer.text;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.fixture.Patience;
import io.quorate.hosts.step.Revision;
import io.quorate.hosts.step.Step;
import io.quorate.hosts.step.StepReport;
import io.quorate.ovs.Live;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the newest library reports. {@link PreloadedCasesTest} has what its server sees. */
@Live(programs = {"cc", "unshare", "nsenter"})
final class PreloadedLibraryTest extends PreloadedSteps {

  @BeforeAll
  static void needsItsMachine() {
    PreloadedServer.assumeNewestRevision();
  }

  @Override
  int revision() {
    return Revision.NEWEST;
  }

  @ParameterizedTest
  @ValueSource(strings = {"sleep", "futex", "alarm", "timerfd", "timeout", "child"})
  void aWaitOfAnHourEndsWhenTheLogsClockSaysSo(String call) throws IOException {
    assertWaitsAnHour(call);
  }

  @ParameterizedTest
  @ValueSource(strings = {"spin-clock", "spin-yield", "spin-poll", "spin-recv"})
  void aBusyThreadEndsItsStepAndSeesTheTimeOfALaterOne(String way) throws IOException {
    PreloadedServer server = server(1);

    StepReport begun = server.request(way, PORT).getLast();
    List<StepReport> later = server.tick(HOUR_NS);

    assertThat(begun.has(StepReport.BUSY)).isTrue();
    assertThat(begun.timerNs())
        .isStrictlyBetween(PreloadedServer.START_NS, PreloadedServer.START_NS + HOUR_NS);
    assertThat(text(later)).isEqualTo("3600000 ms");
    assertThat(later.getLast().has(StepReport.BUSY)).isFalse();
  }

  @Test
  void aScriptMayBindThePortInAnotherProgramFirst() throws IOException {
    assertThat(launch("%1$s check; exec %1$s".formatted(calls()), 1).start().ask("time"))
        .isEqualTo("2000000000 2000000000");
  }

  @Test
  void aServerThatItsShellStartsAgainAnswersNothingFromItsEmptyState() throws IOException {
    PreloadedServer server = launch("while :; do %s; done".formatted(calls()), 1).start();
    Step quit = PreloadedServer.request(1, new Step.Seed(1, 0), "quit", PORT);

    assertThat(server.repeat(quit).state()).isEqualTo(StepReport.State.NOT_STARTED);
  }

  @Test
  void theFirstProcessPassesSignalsInAndTheStatusOut() throws IOException {
    PreloadedServer quitting = server(1);
    PreloadedServer signalled = server(1);

    assertThatThrownBy(() -> quitting.ask("quit")).hasMessage("the server has ended with 7");
    assertThat(signalled.process.toHandle().destroy()).isTrue();
    Patience.until("the server ignores SIGTERM", () -> !signalled.process.isAlive());
    assertThat(signalled.process.exitValue()).isEqualTo(128 + 15);
  }

  @Test
  void aServerEndsIfOneOfItsProcessesIsKilledFromOutside() throws IOException {
    PreloadedServer server = server(1);
    assertThat(server.ask("aside")).isEqualTo("hello");

    server
        .process
        .descendants()
        .filter(each -> each.children().findAny().isEmpty())
        .forEach(ProcessHandle::destroyForcibly);

    Patience.until("the server goes on", () -> !server.process.isAlive());
    assertThat(server.process.exitValue()).isEqualTo(128 + 9);
  }

  @Test
  void aPauseOfTheHostChangesNothing() throws IOException {
    PreloadedServer paused = server(1);
    PreloadedServer other = server(1);
    for (PreloadedServer each : List.of(paused, other)) {
      each.keepReports();
      var _ = each.request("sigchld", PORT);
    }
    String ids = paused.process.descendants().map(each -> " " + each.pid()).collect(joining());
    String awaitStop =
        "for id in%s; do until grep -q 'State:.T' /proc/$id/status; do :; done; done"
            .formatted(ids);

    var _ = PreloadedServer.shell("kill -STOP%1$s; %2$s; kill -CONT%1$s".formatted(ids, awaitStop));

    for (PreloadedServer each : List.of(paused, other)) {
      assertThat(text(each.tick(HOUR_NS))).isEqualTo("3600000 ms");
      assertThat(each.ask("race")).hasSize(20);
    }
    assertThat(paused.reports()).isEqualTo(other.reports());
  }

  @Test
  void ofTheServersFoldersOnlyItsOwnIsOnTheHost() throws IOException {
    String name = "quorate-test-" + ProcessHandle.current().pid();
    String command =
        "echo $SERVER_DIR | tee /dev/shm/%1$s $TMPDIR/%1$s $SERVER_DIR/%1$s && exec %2$s"
            .formatted(name, calls());

    PreloadedServer server = launch(command, 1).start();

    assertThat(server.files.resolve(name)).hasContent("/run/quorate-server/files");
    assertThat(Path.of("/dev/shm", name)).doesNotExist();
    assertThat(Path.of("/tmp", name)).doesNotExist();
  }

  /** Under later revisions, a start leaves nothing in a temporary folder of the machine. */
  @Test
  void aLogThatAnEarlierStartHasLeftChangesNoInodeNumber(@TempDir Path outside) throws IOException {
    String command =
        "echo >>%s/journal; cd $SERVER_DIR; stat -c %%i $(touch new; echo new) /etc/passwd >numbers;"
                .formatted(outside)
            + " exec "
            + calls();

    PreloadedServer first = launch(command, 1).revision(Revision.SECOND).start();
    PreloadedServer later = launch(command, 1).revision(Revision.SECOND).start();

    assertThat(first.files.resolve("numbers")).content().matches("\\d+\n\\d+\n");
    assertThat(later.files.resolve("numbers"))
        .hasSameTextualContentAs(first.files.resolve("numbers"));
  }

  @ParameterizedTest
  @CsvSource({"2, 0", "3, 32"})
  @Live(programs = "python3")
  void aControlMessageSetsTheTosOfADatagram(int revision, int tos) throws IOException {
    String command =
        """
        exec /usr/bin/python3 -S -c 'from socket import *
        port = socket(type=SOCK_DGRAM); port.bind(("", 7000))
        while True: port.sendmsg([], [(SOL_IP, IP_TOS, bytes([32]))], 0, port.recvfrom(9)[1])'
        """;

    assertThat(launch(command, 1).revision(revision).start().request("", PORT))
        .extracting("datagram.tos")
        .containsExactly(tos);
  }

  @Test
  void theServerSeesTheSameNamesOnEveryHost() throws IOException {
    assertThat(server(1).ask("names"))
        .matches("3 localhost \\d+ 2000000000 7000 0")
        .isEqualTo(server(2).ask("names"));
  }

  @Test
  void aStepWithAWrongChecksumDoesNotRun() throws IOException {
    PreloadedServer server = server(1);
    var _ = server.tick(0);

    assertThat(text(List.of(server.askAfterDamage("program", "nothing"))))
        .isEqualTo("from-a-program");
  }
}
