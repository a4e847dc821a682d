package io.quorate.ovs.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixture.Patience;
import io.quorate.hosts.step.Revision;
import io.quorate.ovs.Live;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A server that cannot work ends, and its output names the cause. */
@Live(programs = {"unshare", "nsenter", "python3"})
final class PreloadedRefusalsTest {

  @TempDir private Path folder;

  @BeforeAll
  static void needsItsMachine() {
    PreloadedServer.assumeNewestRevision();
  }

  /** The cause, as {@code live up} would print it. */
  private String refusalOf(String command) throws IOException {
    return refusalOf(command, Revision.NEWEST);
  }

  private String refusalOf(String command, int revision) throws IOException {
    ServerOutput output = ServerOutput.next(folder.resolve("output"));
    try (PreloadedServer server =
        new PreloadedServer("QUORATE_START_TIMEOUT=10 exec", command, output.file())) {
      server.revision(revision).startUnanswered();
      Patience.until("the server is not refused", () -> !server.process.isAlive());
      assertThat(server.process.exitValue()).as(Files.readString(output.file())).isOne();
    }
    return output.obstacle();
  }

  private String refusalOfPython(String statements) throws IOException {
    return refusalOf("exec /usr/bin/python3 -S -c '%s'".formatted(statements));
  }

  @Test
  @Live(programs = "cc")
  void earlierRevisionsNameAStaticServerOrInterpreter() throws IOException {
    Path program = folder.resolve("static");
    Path script = Files.writeString(folder.resolve("script"), "#!" + program + "\n");
    Files.setAttribute(script, "unix:mode", 0b111_101_101);
    var _ =
        PreloadedServer.shell(
            "cc -static -pthread -w -o %s %s/calls.c".formatted(program, PreloadedServer.SOURCES));

    assertThat(refusalOf("exec " + program, Revision.SECOND))
        .contains("cannot reach " + program, "linked statically");
    assertThat(refusalOf("exec " + program, Revision.FIRST)).contains("linked statically");
    assertThat(refusalOf("exec " + script, Revision.SECOND))
        .contains("cannot reach " + script, "linked statically");
  }

  @Test
  @Live(programs = "etcd")
  void theSecondRevisionNamesAServerInGoAlsoIfItIsLinkedDynamically() throws IOException {
    assertThat(refusalOf("etcd --version && exit 1", Revision.SECOND)).contains("is written in Go");
  }

  @Test
  void aLogOfALaterRevisionAsksForAnUpgrade() throws IOException {
    assertThat(refusalOf("true", Revision.NEWEST + 1))
        .contains("revision " + (Revision.NEWEST + 1), "upgrade Quorate");
  }

  @Test
  void aServerThatEndsAfterARefusedCallIsToldTheCall() throws IOException {
    String statements = "import ctypes, os; ctypes.CDLL(None).syscall(425, 4, 0); os._exit(3)";

    assertThat(refusalOfPython(statements)).contains("status 3", "io_uring_setup");
  }

  @Test
  @Tag("long")
  void aServerThatNeverBindsIsToldWhereItWaits() throws IOException {
    assertThat(refusalOfPython("import signal; signal.pause()"))
        .contains("does not bind port 7000", "waits in pause");
  }

  @Test
  @Tag("long")
  void aServerThatOnlySleepsIsRefusedToo() throws IOException {
    assertThat(refusalOf("while sleep 1; do :; done")).contains("does not bind port 7000");
  }

  @Test
  @Tag("long")
  void aServerOnTcpIsToldTheOption() throws IOException {
    assertThat(refusalOfPython("import socket; socket.create_server((\"\", 7000)).accept()"))
        .contains("add --tcp");
  }

  @Test
  @Tag("long")
  void aServerThatHangsAtItsStartIsToldTheThread() throws IOException {
    assertThat(refusalOfPython("while True: pass"))
        .contains("(python3) computes or spins without a system call", "10 s", "--start-timeout");
  }

  @Test
  @Tag("long")
  void aServerThatComputesForTooLongIsToldTheLimitAndItsOption() throws IOException {
    assertThat(refusalOfPython("import time\nwhile True: sum(range(10000)), time.time()"))
        .contains("within 10 s", "(python3) computes or polls", "--start-timeout");
  }

  @Test
  @Live(programs = "nm")
  void noLibraryNeedsAGlibcAfter234() throws IOException {
    Path newest = PreloadedServer.library().toRealPath();
    Path first = newest.resolveSibling("revision1").resolve(newest.getFileName());

    String symbols =
        PreloadedServer.shell("nm -D --undefined-only '%s' '%s'".formatted(newest, first));

    assertThat(Pattern.compile("\\w+@GLIBC_2\\.(\\d+)").matcher(symbols).results())
        .isNotEmpty()
        .filteredOn(each -> Integer.parseInt(each.group(1)) > 34)
        .map(each -> each.group())
        .isEmpty();
  }
}
