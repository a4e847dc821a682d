package io.quorate.ovs.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class OpenPortsTest {
  @Test
  void theListeningSocketsNameTheMistake(@TempDir Path tables) throws IOException {
    Files.write(tables.resolve("udp"), List.of("sl", " 1: 0100007F:0035 00000000:0000 07"));
    Files.write(
        tables.resolve("tcp6"), List.of("sl", " 0: 00:18EB 00:0000 0A", " 1: 00:1B58 01:0050 01"));

    OpenPorts open = OpenPorts.read(tables);

    assertThat(open.problem(6379)).endsWith("for TCP only; add --tcp");
    assertThat(open.problem(53)).contains("another address");
    assertThat(open.problem(7000)).contains("UDP port 7000", "UDP ports [53]", "TCP ports [6379]");
  }
}
