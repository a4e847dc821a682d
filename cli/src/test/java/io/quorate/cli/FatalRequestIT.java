package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.ovs.Live;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One request that ends or hangs every copy of a real server does not end the service. */
@Live(
    openVSwitch = true,
    programs = {"redis-server", "python3"})
@Tag("long")
final class FatalRequestIT {
  /** Adds numbers. It loops at one word, and any other word ends it. */
  private static final String ADDER =
      """
      import socket
      port = socket.socket(type=socket.SOCK_DGRAM)
      port.bind(("", 7000))
      total = 0
      while True:
          word, client = port.recvfrom(100)
          while word == b"loop":
              pass
          total += int(word)
          port.sendto(str(total).encode(), client)
      """;

  private final TypedFabric fabric = new TypedFabric();

  FatalRequestIT() throws IOException {}

  @AfterEach
  void leaveNothing() throws IOException {
    fabric.close();
  }

  private String adder() throws IOException {
    return "exec /usr/bin/python3 -S " + Files.writeString(fabric.root.resolve("adder.py"), ADDER);
  }

  private DatagramSocket send(String word) throws IOException {
    return TypedFabric.send(fabric.client(), word);
  }

  private String ask(String word) throws IOException {
    fabric.awaitHosts();
    try (DatagramSocket socket = send(word)) {
      DatagramPacket reply = new DatagramPacket(new byte[100], 100);
      socket.receive(reply);
      return new String(reply.getData(), 0, reply.getLength(), StandardCharsets.US_ASCII);
    }
  }

  @Test
  void redisGoesOnWithoutAShutdownAlsoInALaterReplay() throws IOException {
    Object[] up = fabric.up("--tcp", "--server", TypedFabric.REPLAYED_REDIS, "--data", "data");
    fabric.live(up);
    assertThat(fabric.redis("INCR n")).isEqualTo(":1");

    assertThat(fabric.redis("SHUTDOWN")).isEmpty();
    assertThat(fabric.redis("INCR n")).isEqualTo(":2");
    fabric.awaitStatus("goes on without .*SHUTDOWN");

    fabric.live("stop");
    fabric.live(up);
    assertThat(fabric.redis("INCR n")).isEqualTo(":3");
    assertThat(fabric.status()).contains("1 request skipped");
  }

  @Test
  void aCrashAndAHangAreSkipped() throws IOException {
    fabric.live(fabric.up("--deterministic", "--server", adder(), "--step-timeout", "3s"));
    assertThat(ask("5")).isEqualTo("5");

    for (String word : List.of("twelve", "loop")) {
      send(word).close();
      fabric.awaitStatus("goes on without .*" + word);
      assertThat(ask("0")).isEqualTo("5");
    }
    assertThat(fabric.status()).containsPattern("logs/server-h.\\.log");
  }

  @Test
  void aHaltedServiceStartsAgainAndWaitsForTheOperator() throws IOException {
    Object[] up =
        fabric.up(
            "--deterministic",
            "--server",
            adder(),
            "--data",
            "data",
            "--no-skip",
            "--step-timeout",
            "3s");
    fabric.live(up);
    assertThat(ask("5")).isEqualTo("5");
    assertThat(fabric.refused("skip")).contains("no running fabric is halted");
    send("twelve").close();
    fabric.awaitStatus("halted: .*twelve.*Skipping is turned off");
    fabric.live("stop");

    assertThat(fabric.refused(up)).contains("warning: halted", "too few hosts can answer");
    assertThat(fabric.live("skip")).containsPattern("goes on without .*twelve");
    assertThat(ask("1")).isEqualTo("6");

    send("loop").close();
    fabric.awaitStatus("halted: .*loop");
    assertThat(fabric.live("skip")).containsPattern("goes on without .*loop");
    assertThat(ask("1")).isEqualTo("7");
  }

  @Test
  void withoutDeterministicModeTheRequestIsNamed() throws IOException {
    fabric.live(fabric.up("--no-deterministic", "--server", adder()));
    assertThat(ask("5")).isEqualTo("5");
    send("twelve").close();

    fabric.awaitStatus("halted: .*twelve");
    assertThat(fabric.refused("skip")).contains("deterministic");
  }
}
