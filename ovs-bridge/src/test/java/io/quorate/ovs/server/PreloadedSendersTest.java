package io.quorate.ovs.server;

import static io.quorate.ovs.server.PreloadedServer.HOST;
import static io.quorate.ovs.server.PreloadedServer.PORT;
import static io.quorate.ovs.server.PreloadedServer.START_NS;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.hosts.step.Step;
import io.quorate.hosts.step.StepReport;
import io.quorate.ovs.Live;
import java.io.IOException;
import java.net.DatagramSocket;
import java.nio.file.Path;
import java.util.HexFormat;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Only the log reaches a server. The server is {@code witness.py}, which tells what has come. */
@Live(programs = {"unshare", "nsenter", "python3"})
final class PreloadedSendersTest {

  private static final String PYTHON = "exec /usr/bin/python3 -S " + PreloadedServer.SCRIPTS;
  private static final Step.Seed SEED = new Step.Seed(1, 0);

  @TempDir private Path folder;

  @BeforeAll
  static void needsItsMachine() {
    PreloadedServer.assumeNewestRevision();
  }

  private PreloadedServer witness() throws IOException {
    return new PreloadedServer(PYTHON + "/witness.py", SEED.high(), folder.resolve("output"));
  }

  /** A server that took the stranger's start would have the stranger's seed, and refuse ours. */
  @ParameterizedTest
  @CsvSource({
    "10.0.0.100, 7001, 1",
    "10.0.0.1, 7000, 1",
    "10.0.0.100, 7001, 2",
    "10.0.0.1, 7000, 2"
  })
  void aStartFromAnotherPortOrAddressIsIgnored(String address, int port, int revision)
      throws IOException {
    try (PreloadedServer server = witness();
        DatagramSocket stranger = server.network.socket(address, port)) {
      server.send(Step.start(HOST, 0, START_NS, new Step.Seed(2, 0), 0, revision), stranger);

      assertThat(server.exchange(Step.start(HOST, 0, START_NS, SEED, 0, revision)).state())
          .isEqualTo(StepReport.State.AT_REST);
      assertThat(server.ask("own")).isEqualTo("own");
    }
  }

  @ParameterizedTest
  @CsvSource({"10.0.0.100, 7001", "10.0.0.1, 7000"})
  void aLaterStepFromThereIsIgnoredEvenWithTheSeed(String address, int port) throws IOException {
    try (PreloadedServer server = witness().start();
        DatagramSocket stranger = server.network.socket(address, port)) {
      server.send(PreloadedServer.request(1, SEED, "foreign", PORT), stranger);

      assertThat(server.ask("own")).isEqualTo("own");
    }
  }

  @Test
  void anotherUserOfTheHostGetsNoDatagramAndNoConnectionToTheServer() throws IOException {
    try (PreloadedServer server = witness().startWithStreams()) {
      String step =
          HexFormat.of().formatHex(PreloadedServer.request(1, SEED, "foreign", PORT).encode());
      String neighbour = "%s/neighbour.py %s %s".formatted(PYTHON, PreloadedNetwork.HOST, step);

      String tried = server.network.onHost(() -> PreloadedServer.shell(neighbour));

      assertThat(tried.lines())
          .as("two addresses, each with the service's port and the port aside")
          .hasSize(4)
          .allMatch(each -> each.startsWith("sent SOCK_DGRAM"));
      assertThat(server.ask("own")).isEqualTo("own");
    }
  }
}
