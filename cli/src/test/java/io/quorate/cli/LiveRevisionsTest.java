package io.quorate.cli;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.disk.FileTrees;
import io.quorate.operations.machine.JoinedFabric;
import io.quorate.operations.service.JoinedStatus;
import io.quorate.ovs.Live;
import io.quorate.ovs.port.NetworkNamespace;
import io.quorate.ovs.switchprocess.SwitchFiles;
import io.quorate.ovs.topology.Wait;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Redis on three machines, some of which run release 0.5.0. */
@Live(
    openVSwitch = true,
    programs = {"redis-server", "unshare"})
@Tag("long")
final class LiveRevisionsTest {
  private static final String NAME = "three-machines";
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  /** Changes the data by Redis's own generator and the time, which a replay must repeat. */
  private static final String DRAW =
      "EVAL \"redis.call('append', 'drawn', redis.call('spop', 'set') .. redis.call('time')[2])"
          + " return {ok = redis.call('get', 'drawn')}\" 0";

  /** Not below the long path of a @TempDir, since Open vSwitch's sockets are in it. */
  private final Path root = Files.createTempDirectory("qr");

  private final TestMachines machines = new TestMachines(root);
  private String drawn = "+";

  LiveRevisionsTest() throws IOException {
    machines.writeFabric(NAME, "fabric.yaml");
  }

  @AfterEach
  void removeMachines() throws IOException {
    machines.close();
    FileTrees.delete(root);
  }

  @Test
  void aFabricKeepsItsDataAndItsRevisionWhileItIsUpgraded() throws Exception {
    Path former = TestMachines.release("f965e84e");
    TestMachines.NAMES.forEach(each -> machines.launchers.put(each, former));
    bootAll();

    for (String machine : List.of("m3", "m1")) {
      machines.launchers.remove(machine);
      rebootWithoutPacketLog(machine);
    }
    rebootWithoutPacketLog("m2");
    assertEqualPacketLogs();
    machines.launchers.remove("m2");
    machines.stop("m2");
    boot("m2");
    awaitAllInStep();

    draw();
    assertThat(status()).filteredOn(line -> line.contains("log of revision 1")).hasSize(3);
    assertThat(status()).noneMatch(line -> line.matches(".*(answered|otherwise than).*"));
  }

  @Test
  void theFormerReleaseFeedsNoHostFromANewLogUntilItIsUpgraded() throws Exception {
    Path former = TestMachines.release("f965e84e");
    bootAll();
    assertThat(status()).noneMatch(line -> line.contains("log of revision"));

    machines.launchers.put("m3", former);
    machines.stop("m3");
    boot("m3");
    await(
        () ->
            status().stream()
                .anyMatch(line -> line.matches(".*h3 is .*(begun without|lacks packets).*")));
    draw();
    assertThat(hostsInStep()).isEqualTo(2);

    machines.launchers.remove("m3");
    machines.stop("m3");
    boot("m3");
    awaitAllInStep();
    machines.stop("m2");
    draw();
  }

  private void boot(String machine) throws IOException {
    Path redis = Invocation.ROOT.resolve("examples/servers/redis/serve").toAbsolutePath();
    machines.boot(
        machine,
        "fabric.yaml",
        "--keys",
        "keys/" + machine,
        "--links",
        "direct",
        "--tcp",
        "--server",
        redis.toString());
  }

  private void bootAll() throws IOException {
    for (String each : TestMachines.NAMES) {
      boot(each);
    }
    await(
        () ->
            TestMachines.NAMES.stream()
                .allMatch(each -> machines.log(each).contains(each + " runs S")));
    awaitAllInStep();
    assertThat(ask("SADD set a b c d e f g h i j k l")).isEqualTo(":12");
    draw();
  }

  private void rebootWithoutPacketLog(String machine) throws IOException {
    machines.stop(machine);
    FileTrees.delete(hostFiles(machine));
    boot(machine);
    awaitAllInStep();
    draw();
  }

  private Path hostFiles(String machine) {
    return new SwitchFiles(machines.runDirectory(machine, NAME), machine.replace('m', 'S'))
        .registers(0)
        .resolveSibling("hosts");
  }

  private byte[] packetLog(String machine) throws IOException {
    return Files.readAllBytes(hostFiles(machine).resolve("log1-0000000000000000"));
  }

  /** Ticks go on, so only as much as all logs have is compared. */
  private void assertEqualPacketLogs() throws IOException {
    byte[] first = packetLog("m1");
    for (String each : List.of("m2", "m3")) {
      byte[] other = packetLog(each);
      int length = Math.min(first.length, other.length);
      assertThat(Arrays.copyOf(other, length))
          .as(each)
          .isNotEmpty()
          .isEqualTo(Arrays.copyOf(first, length));
    }
  }

  private List<String> status() {
    return new JoinedStatus(new JoinedFabric(machines.runDirectory("m1", NAME))).lines();
  }

  private long hostsInStep() {
    return status().stream().filter(line -> line.contains("1 of 1 host in step")).count();
  }

  private void awaitAllInStep() {
    await(() -> hostsInStep() == 3);
  }

  private void await(BooleanSupplier condition) {
    assertThat(Wait.atMost(PATIENCE, condition)).as(() -> String.join("\n", status())).isTrue();
  }

  private void draw() throws IOException {
    String now = ask(DRAW);
    assertThat(now).startsWith(drawn).isNotEqualTo(drawn);
    drawn = now;
  }

  /** Each command has its own connection, since the client's edge is rebooted too. */
  private String ask(String command) throws IOException {
    try (Socket socket = NetworkNamespace.callIn(machines.namespace("lan"), TestMachines::dial)) {
      socket.getOutputStream().write((command + "\r\n").getBytes(US_ASCII));
      return new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII))
          .readLine();
    }
  }
}
