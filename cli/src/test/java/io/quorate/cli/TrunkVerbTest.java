package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.trunk.Traffic;
import io.quorate.trunk.config.ConfigValue;
import io.quorate.trunk.udp.RelayConfig;
import io.quorate.trunk.udp.RelayStats;
import io.quorate.trunk.udp.UdpRelay;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code quorate trunk} and {@code quorate trunk loop}. */
@Tag("real")
final class TrunkVerbTest {

  @AutoClose
  private final UdpRelay peer =
      UdpRelay.open(
          RelayConfig.from(
              ConfigValue.parse(
                  "b.yaml",
                  "{id: 2, listen: 127.0.0.1:0, peers: [{id: 1}], limits: {message: 1KiB}}")),
          _ -> {});

  private Path file(Path directory) throws IOException {
    return Files.writeString(
        directory.resolve("a.yaml"),
        "id: 1\nlisten: 127.0.0.1:0\npeers: [{id: 2, address: " + peer.address() + "}, {id: 3}]");
  }

  @Test
  void loopMeasuresTwoTrunksInOneProcess() {
    Invocation loop =
        Invocation.of("trunk", "loop", "--blocks", "64KiB", "--lz4", "--duration", "20ms");

    assertThat(loop.field("payload")).isEqualTo("65,536 bytes");
    assertThat(loop.field("round trips")).matches("[1-9].*median.*");
    assertThat(loop.field("frames")).matches("1.0 messages each, compression ratio [2-9].*");
  }

  @Test
  void loopMeasuresARunningTrunkWhoseStatusShowsTheTraffic(@TempDir Path directory)
      throws IOException {
    Invocation loop =
        Invocation.of(
            "trunk", "loop", file(directory), "--peer", 2, "--duration", "20ms", "--json");

    assertThat(loop.out()).startsWith("{\"payload-bytes\":64,");
    RelayStats stats = peer.stats();
    Traffic received = stats.trunk().peers().getFirst().received();
    assertThat(received.messages()).isGreaterThan(received.frames());
    assertThat(TrunkStatus.text(stats))
        .containsPattern(
            String.format(
                Locale.ROOT, "1 +received +%,d +%,d ", received.messages(), received.frames()));
    assertThat(TrunkStatus.json(stats))
        .contains("\"received\":{\"messages\":" + received.messages());
  }

  @Test
  void statusListsEveryPeer(@TempDir Path directory) throws IOException {
    Invocation trunk = Invocation.of("trunk", file(directory), "--status", "--duration", "10ms");

    assertThat(trunk.exitCode()).isZero();
    assertThat(trunk.out())
        .contains("clock", peer.address().toString(), "peer 3 is down: not connected yet");
  }

  @Test
  void badInputIsOneLine(@TempDir Path directory) throws IOException {
    Path bad = directory.resolve("bad.yaml");
    assertRefused("needs a configuration file", "trunk");
    assertRefused("no such file", "trunk", bad);
    assertRefused("bad.yaml:2:1: unknown key", "trunk", Files.writeString(bad, "id: 1\nlisen: x"));
    assertRefused(
        "cannot listen on", "trunk", Files.writeString(bad, "id: 1\nlisten: " + peer.address()));
    assertRefused("at most 4MiB", "trunk", "loop", "--blocks", "1GiB");
    assertRefused("its peers are [2, 3]", "trunk", "loop", file(directory));
    assertRefused(
        "exceed limits.message", "trunk", "loop", file(directory), "--peer", 2, "--blocks", "2KiB");
  }

  private static void assertRefused(String problem, Object... args) {
    Invocation call = Invocation.of(args);
    assertThat(call.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(call.err()).hasLineCount(1).contains(problem);
  }
}
