package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.disk.FileTrees;
import io.quorate.base.disk.UncheckedIo;
import io.quorate.fixture.Patience;
import io.quorate.fixture.ReservedPorts;
import io.quorate.hosts.driver.HostSetup;
import io.quorate.operations.data.WatchdogProcess;
import io.quorate.ovs.Live;
import io.quorate.ovs.launch.FabricProcesses;
import io.quorate.ovs.switchprocess.LaunchOptions;
import io.quorate.ovs.switchprocess.SwitchFiles;
import io.quorate.ovs.topology.LiveFabric;
import io.quorate.ovs.topology.RunFile;
import io.quorate.ovs.topology.RunningProcess;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A fabric with {@code --data} keeps every acknowledged write, however it ends. */
@Live(
    openVSwitch = true,
    programs = {"redis-server", "mkfs.ext4", "python3"})
@Tag("long")
final class LastingFabricIT {
  private final TypedFabric fabric = new TypedFabric();

  LastingFabricIT() throws IOException {}

  @AfterEach
  void leaveNothing() throws IOException {
    fabric.close();
  }

  private Object[] redisIn(Path data, Object... more) {
    return fabric.up(
        Stream.concat(
                Stream.<Object>of("--data", data, "--tcp", "--server", TypedFabric.REPLAYED_REDIS),
                Stream.of(more))
            .toArray());
  }

  @Test
  void redisIsStoppedAndStartsAgainFromAMovedFolder() throws IOException {
    Path data = fabric.root.resolve("data");
    fabric.live(redisIn(data, "--criu", "none"));
    assertThat(fabric.redis("INCR n")).isEqualTo(":1");
    Path client = fabric.client();

    assertThat(fabric.live("down")).contains("its data is in " + data);
    assertThat(client).doesNotExist();
    assertThat(Files.getPosixFilePermissions(data))
        .isEqualTo(PosixFilePermissions.fromString("rwx------"));
    Path moved = Files.move(data, data.resolveSibling("moved"));
    fabric.live(redisIn(moved, "--criu", "none"));

    assertThat(fabric.redis("INCR n")).isEqualTo(":2");
    assertThat(moved.resolve("logs/switch-S1.log")).content().doesNotContain("stays root");
    assertThat(fabric.refused("down", "--delete-data")).contains("no fabric is selected");
    assertThat(fabric.live("down", fabric.runDirectory.getFileName(), "--delete-data"))
        .contains("deleting all data of the service in " + moved);
    assertThat(moved).doesNotExist();
  }

  @Test
  void noMistakeOrInterruptionDeletesData() throws Exception {
    Path data = fabric.root.resolve("data");
    Path foreign = fabric.root.resolve("foreign");
    Files.createDirectories(foreign.resolve("logs"));
    assertThat(fabric.refused(redisIn(foreign))).contains("not created by Quorate");
    assertThat(fabric.refused("down", "--data", foreign)).contains("holds no fabric");
    Path script = Files.copy(Path.of(TypedFabric.REDIS), fabric.root.resolve("serve"));
    Object[] up = fabric.up("--data", data, "--tcp", "--server", "/bin/true; sh " + script);
    fabric.live(up);
    assertThat(fabric.redis("INCR n")).isEqualTo(":1");
    assertThat(fabric.refused(up)).contains("is in use");
    assertThat(fabric.refused("run", fabric.file)).contains("would erase");
    fabric.live("stop", "--data", data);

    assertThat(fabric.refused(redisIn(data))).contains("--server differs");
    assertThat(refusedWith(fabric.file, "durable", "volatile", up)).contains("volatile group");
    assertThat(refusedWith(fabric.file, "7000", "7001", up)).contains("another fabric file");
    assertThat(refusedWith(data.resolve("quorate-data.json"), "(format\\D+)1", "$19", up))
        .contains("format 9");
    Process start = new ProcessBuilder(fabric.command(up)).start();
    Patience.until("nothing is built", () -> Files.exists(RunFile.STATE.in(fabric.runDirectory)));
    start.destroy();
    start.waitFor();
    fabric.live("stop");

    fabric.live(
        fabric.up("--data", data, "--tcp", "--server", "/bin/true; sh " + script, "--no-skip"));
    assertThat(fabric.redis("INCR n")).isEqualTo(":2");
    fabric.live("stop");
    fabric.live("down", "--data", data);
    assertThat(data).isNotEmptyDirectory();
    assertThat(fabric.live("down", "--data", data, "--delete-data")).contains("deleting all data");
    assertThat(data).doesNotExist();
  }

  private String refusedWith(Path file, String regex, String replacement, Object[] words)
      throws IOException {
    String text = Files.readString(file);
    Files.writeString(file, text.replaceFirst(regex, replacement));
    String said = fabric.refused(words);
    Files.writeString(file, text);
    return said;
  }

  @Test
  void aLogWithoutImagesGrowsBeyondItsSize() throws Exception {
    Object[] words =
        redisIn(
            fabric.root.resolve("data"), "--host-log", HostSetup.LOG_BYTES_MIN, "--criu", "none");
    fabric.live(words);
    RedisWriters writers = new RedisWriters(fabric.client());
    writers.awaitMore(3_000); // Each write has more than 1,000 bytes.
    writers.stop();

    fabric.live("stop");
    fabric.live(words);

    writers.assertNothingIsLost();
  }

  @Test
  void killedProcessesComeBack() throws Exception {
    String metrics = ReservedPorts.takeAddress();
    fabric.live(redisIn(fabric.root.resolve("data"), "--metrics", metrics));
    for (String process : List.of("switch-S1", "servers", "ovs-vswitchd")) {
      RedisWriters writers = new RedisWriters(fabric.client());
      writers.awaitMore(200);
      fabric.kill(process);
      Patience.until(process + " stays dead", fabric::hasAllProcesses);
      fabric.awaitHosts();
      writers.assertNothingIsLost();
    }

    try (InputStream page = URI.create("http://" + metrics + "/metrics").toURL().openStream()) {
      assertThat(page)
          .asString(StandardCharsets.UTF_8)
          .containsPattern("log_bytes\\S+ [1-9]")
          .containsPattern("replay_possible\\S+ 1")
          .contains("replay_seconds");
    }
  }

  @Test
  void aPowerCutJustAfterTheFirstStartLosesNothing() throws Exception {
    try (TestDisk disk = new TestDisk(fabric.root.resolve("disk"), 512)) {
      fabric.live(redisIn(disk.path));
      RedisWriters writers = new RedisWriters(fabric.client());
      writers.awaitMore(200);
      new WatchdogProcess(fabric.runDirectory).end();
      TestDisk.cutPower(List.of(disk));
      fabric.kill(".*");
      disk.reboot();

      fabric.live(redisIn(disk.path));
      writers.assertNothingIsLost();
    }
  }

  @Test
  void aFullDiskStopsWritesAndLosesNone() throws Exception {
    try (TestDisk disk = new TestDisk(fabric.root.resolve("disk"), 512)) {
      Object[] up = redisIn(disk.path.resolve("data"));
      fabric.live(up);
      List<RunningProcess> processes = LiveFabric.open(fabric.runDirectory).processes();
      RedisWriters writers = new RedisWriters(fabric.client());
      writers.awaitMore(200);
      disk.fill(1 << 20);
      disk.fillToTheLastBlock();
      fabric.awaitStatus("disk full: requests at S1, S2, S3 wait");
      disk.makeRoom();
      writers.awaitMore(200);
      assertThat(processes).allMatch(RunningProcess::isAlive);
      fabric.awaitHosts();
      assertThat(fabric.status()).doesNotContain("full");

      disk.fill(36 << 20); // Now the logs themselves fill the disk.
      fabric.awaitStatus("disk full");
      disk.fillToTheLastBlock();
      fabric.live("stop");
      disk.fillToTheLastBlock();
      assertThat(fabric.refused(up)).contains("is full, but no data is lost");
      disk.makeRoom();
      disk.fill(8 << 20);
      assertThat(fabric.refused(up)).contains("disk full", "too few hosts can answer");
      fabric.awaitStatus("disk full");
      disk.makeRoom();
      writers.assertNothingIsLost();
    }
  }

  @Test
  void datagramsFillThePaxosLogsTooAndNoProcessEnds() throws Exception {
    try (TestDisk disk = new TestDisk(fabric.root.resolve("disk"), 512)) {
      fabric.live(redisIn(disk.path));
      LiveFabric live = LiveFabric.open(fabric.runDirectory);
      List<RunningProcess> processes = live.processes();
      FabricProcesses switches = new FabricProcesses(live, LaunchOptions.of(live));
      RedisWriters writers = new RedisWriters(fabric.client());
      writers.awaitMore(200);
      disk.fill(1 << 20);
      disk.fillToTheLastBlock();

      Patience.until(
          "the Paxos logs do not fill up",
          () -> {
            for (int i = 0; i < 50; i++) {
              UncheckedIo.run(
                  () -> TypedFabric.send(live.hostNamespace("c1"), "x".repeat(1_200)).close());
            }
            return switches.answering().values().stream()
                    .filter(each -> each.instance(0).diskFull())
                    .count()
                >= 2;
          });
      disk.makeRoom();

      fabric.awaitHosts();
      writers.assertNothingIsLost();
      assertThat(processes).allMatch(RunningProcess::isAlive);
    }
  }

  @Test
  void aRebuiltGroupStartsAgainFromTheFabricFileInTheFolder() throws IOException {
    Path data = fabric.root.resolve("data");
    fabric.live(redisIn(data));
    assertThat(fabric.redis("INCR n")).isEqualTo(":1");
    for (String each : List.of("S2", "S3")) {
      FileTrees.delete(new SwitchFiles(data, each).log(0));
    }
    fabric.kill("switch-S[23]"); // The watchdog restarts them while the next command begins.

    assertThat(fabric.live("rebuild", "redis", "--accept-loss")).contains("is rebuilt");
    fabric.live("stop");
    Files.copy(RunFile.DESCRIPTION.in(data), fabric.file, StandardCopyOption.REPLACE_EXISTING);
    fabric.live(redisIn(data));

    assertThat(fabric.redis("INCR n")).isEqualTo(":2");
  }
}
