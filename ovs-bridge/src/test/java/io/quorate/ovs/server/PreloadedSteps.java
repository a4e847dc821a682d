package io.quorate.ovs.server;

import static io.quorate.ovs.server.PreloadedServer.PORT;
import static io.quorate.ovs.server.PreloadedServer.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.hosts.step.Bundle;
import io.quorate.hosts.step.Step;
import io.quorate.hosts.step.StepReport;
import io.quorate.ovs.Live;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import javax.crypto.Cipher;
import javax.crypto.spec.ChaCha20ParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What every revision of the library does with steps. The server is {@code calls.c}. */
@Live(programs = {"cc", "unshare", "nsenter"})
abstract class PreloadedSteps {

  static final long HOUR_NS = 3_600_000_000_000L;

  @TempDir private static Path folder;

  private final List<PreloadedServer> started = new ArrayList<>();

  @BeforeAll
  static void compile() throws IOException {
    Path source = PreloadedServer.SOURCES.resolve("calls.c");
    var _ =
        PreloadedServer.shell(
            "cc -O1 -D_FORTIFY_SOURCE=2 -pthread -o %s %s".formatted(calls(), source));
  }

  abstract int revision();

  static String calls() {
    return folder.resolve("calls").toString();
  }

  PreloadedServer launch(String command, long seed) throws IOException {
    started.add(new PreloadedServer(command, seed, folder.resolve("output")).revision(revision()));
    return started.getLast();
  }

  PreloadedServer server(long seed) throws IOException {
    return launch("exec " + calls(), seed).start();
  }

  @AfterEach
  void stop() {
    started.forEach(PreloadedServer::close);
  }

  void assertWaitsAnHour(String call) throws IOException {
    PreloadedServer server = server(1);

    List<StepReport> begun = server.request(call, PORT);

    assertThat(text(begun)).isEmpty();
    assertThat(begun.getLast().timerNs()).isEqualTo(PreloadedServer.START_NS + HOUR_NS);
    assertThat(text(server.tick(HOUR_NS - 1))).isEmpty();
    assertThat(text(server.tick(2 * HOUR_NS))).isEqualTo("3600000 ms");
  }

  @ParameterizedTest
  @ValueSource(strings = {"draw", "race"})
  void randomBytesAndTheOrderOfThreadsDependOnlyOnTheSeedAndTheStep(String verb)
      throws IOException {
    PreloadedServer server = server(1);
    String first = server.ask(verb);

    assertThat(first).isEqualTo(server(1).ask(verb)).isNotEqualTo(server(2).ask(verb));
    assertThat(server.ask(verb)).isNotEqualTo(first);
  }

  @Test
  void theRandomBytesAreThoseOfTheJdksChaCha20() throws Exception {
    byte[] key = ByteBuffer.allocate(32).putLong(0, 77).putLong(16, 77).array();
    byte[] stepOne = ByteBuffer.allocate(12).putLong(4, 1).array();
    Cipher cipher = Cipher.getInstance("ChaCha20");
    cipher.init(
        Cipher.ENCRYPT_MODE,
        new SecretKeySpec(key, "ChaCha20"),
        new ChaCha20ParameterSpec(stepOne, 0));
    ByteBuffer bytes = ByteBuffer.wrap(cipher.doFinal(new byte[40])).order(ByteOrder.nativeOrder());

    assertThat(server(77).ask("draw").split(" ", -1))
        .containsExactlyInAnyOrderElementsOf(
            Stream.generate(bytes::getLong).limit(5).map(Long::toHexString).toList());
  }

  @Test
  void theServerSeesTheLogsTime() throws IOException {
    PreloadedServer server = server(1);

    assertThat(server.ask("time")).isEqualTo("2000000000 2000000000");
    assertThat(server.ask("time")).as("the clock never runs back").startsWith("2000086400");
    assertThat(server.ask("program")).isEqualTo("from-a-program");
  }

  @Test
  void aYearPassesWithoutEachOfItsTimers() throws IOException {
    PreloadedServer server = server(1);
    assertThat(server.ask("forever")).isEmpty();

    assertThat(text(server.tick(400 * 24 * HOUR_NS))).isEqualTo("a year");
  }

  private static int portAside(PreloadedServer of) throws IOException {
    return Objects.requireNonNull(of.request("aside", PORT).getLast().datagram()).sourcePort();
  }

  @Test
  void aChildTalksFromAPortOfItsOwnAndMayDie() throws IOException {
    PreloadedServer server = server(1);

    int port = portAside(server);

    assertThat(portAside(server(1))).isEqualTo(port);
    assertThat(server.request("echo", port + 1).getLast().has(StepReport.NO_SOCKET)).isTrue();
    assertThat(text(server.request("echo", port))).isEqualTo("echo");
    assertThat(server.ask("time")).startsWith("2000000000");
  }

  @Test
  void onlyTheNextStepWithTheSameSeedRuns() throws IOException {
    Step.Seed seed = new Step.Seed(1, 0);
    PreloadedServer server = launch("exec " + calls(), 1);
    assertThat(server.exchange(PreloadedServer.request(1, seed, "time", PORT)).state())
        .isEqualTo(StepReport.State.NOT_STARTED);
    String drawn = text(server.start().request("draw", PORT));

    for (long number : new long[] {1, 3}) {
      StepReport again = server.exchange(PreloadedServer.request(number, seed, "draw", PORT));
      assertThat(again.number()).isOne();
      assertThat(text(List.of(again))).isEqualTo(drawn);
    }
    assertThat(
            server.exchange(PreloadedServer.request(2, new Step.Seed(2, 0), "draw", PORT)).state())
        .isEqualTo(StepReport.State.FOREIGN);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"echo x | cat | cat; sleep 0.01; %s", "%s & wait", "while :; do %s; done"})
  void aShellMayDoOtherThingsAroundTheServer(String command) throws IOException {
    assertThat(launch(command.formatted(calls()), 1).start().ask("draw"))
        .isEqualTo(server(1).ask("draw"));
  }

  @Test
  void aBundleOfStepsGetsABundleOfReports() throws IOException {
    PreloadedServer server = server(1);
    var _ = server.tick(0);

    List<byte[]> parts = Bundle.split(server.bundle("time", "nothing", "program"));

    assertThat(
            parts.stream().map(StepReport::decode).map(each -> each.number() + text(List.of(each))))
        .containsExactly("22000000000 2000000000", "3", "4from-a-program");
  }

  @Test
  void whatCanMakeHostsDifferIsReported() throws IOException {
    PreloadedServer server = server(1);

    assertThat(server.request("time", PORT).getLast().signs()).isZero();
    assertThat(server.request("counters", PORT).getLast().signs())
        .isEqualTo(StepReport.HOST_COUNTERS);
    assertThat(server.request("uncovered", PORT).getLast().signs())
        .isEqualTo(StepReport.UNCOVERED_CALL);
    assertThat(folder.resolve("output")).content().contains("which is not covered");
  }
}
