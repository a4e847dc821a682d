package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixture.Patience;
import io.quorate.ovs.Live;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Neither {@code live run} nor {@code live down} erases what an application has stored. */
@Live(openVSwitch = true, programs = "redis-server")
@Tag("long")
final class UsedFabricIT {
  private static final String REFUSAL = "may hold an application's data";

  private final TypedFabric fabric = new TypedFabric();

  UsedFabricIT() throws IOException {}

  @AfterEach
  void leaveNothing() throws IOException {
    fabric.close();
  }

  private Object[] run(String workload) {
    return new Object[] {"run", fabric.file, "--workload", workload, "--duration", "1s"};
  }

  @Test
  void aFabricOnDiskTakesRunsUntilAnApplicationHasUsedIt() throws IOException {
    Path data = fabric.root.resolve("data");
    Object[] up = fabric.up("--data", data, "--tcp", "--server", TypedFabric.REDIS);
    Object[] run = run("redis:think=100ms");
    fabric.live(up);
    assertThat(fabric.live(run)).contains("linearizable");
    assertThat(fabric.live(run)).contains("linearizable");

    assertThat(fabric.redis("INCR stock")).isEqualTo(":1");
    assertThat(fabric.refused(run)).contains(REFUSAL);
    fabric.live("down");
    assertThat(fabric.live(run)).as("it builds a fabric of its own").contains("linearizable");
    fabric.live(up);
    assertThat(fabric.refused(run)).contains(REFUSAL);
    assertThat(fabric.redis("INCR stock")).isEqualTo(":2");
  }

  @Test
  void oneDatagramKeepsRunsAwayEvenIfNoSwitchAnswers() throws IOException {
    fabric.live(fabric.up());
    try (DatagramSocket socket = TypedFabric.send(fabric.client(), "shop 1 put stock 75")) {
      socket.receive(new DatagramPacket(new byte[100], 100));
    }
    fabric.kill("switch-.*");
    Patience.until("a switch lives", () -> !fabric.hasAllProcesses());

    assertThat(fabric.refused(run("kv"))).contains(REFUSAL);
  }

  @Test
  void aVolatileServerEndsOnlyWithDeleteData() throws IOException {
    Files.writeString(fabric.file, Files.readString(fabric.file).replace("durable", "volatile"));
    fabric.live(fabric.up("--tcp", "--server", TypedFabric.REDIS));
    assertThat(fabric.redis("INCR stock")).isEqualTo(":1");

    assertThat(fabric.refused("down")).contains("live down redis --delete-data");

    assertThat(fabric.redis("INCR stock")).isEqualTo(":2");
    fabric.live("down", "redis", "--delete-data");
    assertThat(fabric.runDirectory).doesNotExist();
  }
}
