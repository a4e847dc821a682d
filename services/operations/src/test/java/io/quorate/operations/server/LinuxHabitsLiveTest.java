package io.quorate.operations.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.fixture.Patience;
import io.quorate.operations.server.RecipeFabric.Connection;
import io.quorate.ovs.Live;
import io.quorate.ovs.run.TestFabric;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * What servers expect of Linux, seen by a client of a live fabric. All tests share the server
 * {@code errands.py}, which accepts no client unless epoll keeps a socket through its bind.
 */
@Tag("long")
@Live(
    openVSwitch = true,
    programs = {"python3", "openssl", "socat"})
final class LinuxHabitsLiveTest {

  private static final Path SERVER =
      TestFabric.SHIPPED.resolveSibling("ovs-bridge/src/test/python/errands.py").toAbsolutePath();

  private static RecipeFabric service;

  @BeforeAll
  static void start() throws IOException {
    RecipeFabric.assumeNewestRevision();
    // The library must follow a program whose environment has lost LD_PRELOAD.
    service = new RecipeFabric("node", "exec env -u LD_PRELOAD python3 " + SERVER);
  }

  @AfterEach
  void allHostsAgree() {
    service.assertAllHostsAgree();
  }

  @AfterAll
  static void replayAndStop() throws IOException {
    try (RecipeFabric started = service) {
      if (started != null) {
        started.crash("h1");
        started.assertAllHostsAgree();
      }
    }
  }

  private static String ask(String line) {
    try (Connection client = service.connect()) {
      return client.ask(line);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void theClockMovesForAWorkerThatWasForkedBeforeTheBind() {
    long secondLaterNs = Long.parseLong(ask("clock")) + 1_000_000_000;

    Patience.until("the clock stands still", () -> Long.parseLong(ask("clock")) > secondLaterNs);
  }

  @Test
  void aServerAndItsWorkerDrawDifferentKeys() {
    assertThat(ask("keys").split(" ")).hasSize(2).doesNotHaveDuplicates();
  }

  @Test
  void aJobMayBeLargerThanTheWorkersPipe() {
    assertThat(ask("measure " + "j".repeat(700_000))).isEqualTo("700000");
    assertThat(ask("measure small")).isEqualTo("5");
  }

  @Test
  void aReadOfNoBytesDoesNotWait() {
    assertThat(ask("nothing")).isEqualTo("0");
  }

  @Test
  void tlsWorksWithAnOpenSslThatWasLoadedLate() {
    assertThat(service.sh("echo measure secret | socat -t 300 - openssl:10.0.0.100:8080,verify=0"))
        .isEqualTo("6");
  }

  @Test
  void aHandlerWithSaRestartDoesNotInterruptAccept() throws IOException {
    try (Connection first = service.connect()) {
      first.send("interrupt");
      assertThat(first.lines().readLine()).as("the child's end closes the connection").isNull();
    }
    try (Connection following = service.connect()) {
      assertThat(following.lines().readLine()).isEqualTo("restarted");
    }
  }

  @Test
  void anUploadThatTheClientResetsIsNotStored() throws IOException {
    try (Connection finished = service.connect()) {
      assertThat(finished.ask("store")).isEqualTo("ready");
      finished.send("the whole letter");
      finished.socket().shutdownOutput();
      assertThat(finished.lines().readLine()).isEqualTo("stored");
    }
    try (Connection aborted = service.connect()) {
      assertThat(aborted.ask("store")).isEqualTo("ready");
      aborted.send("half a let");
      aborted.socket().setSoLinger(true, 0);
    }

    assertThat(ask("fetch")).isEqualTo("the whole letter");
  }

  @Test
  void theServersResetReachesTheClientAfterItsLastBytes() throws IOException {
    try (Connection client = service.connect()) {
      assertThat(client.ask("abort")).isEqualTo("giving up");
      assertThatThrownBy(client.lines()::readLine).hasMessageContaining("reset");
    }
  }
}
