package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.disk.FileTrees;
import io.quorate.base.disk.UncheckedIo;
import io.quorate.fixture.Patience;
import io.quorate.operations.machine.JoinedFabric;
import io.quorate.operations.service.JoinedStatus;
import io.quorate.ovs.Live;
import io.quorate.ovs.port.NetworkNamespace;
import io.quorate.ovs.switchprocess.SwitchFiles;
import io.quorate.ovs.topology.AgentFiles;
import io.quorate.ovs.topology.Wait;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** All three machines lose their power under load, and with it all that they have not synced. */
@Live(
    openVSwitch = true,
    programs = {"redis-server", "unshare", "mkfs.ext4", "python3"})
@Tag("long")
final class PowerCutTest {
  private static final String NAME = "three-machines";

  private final Path root = Files.createTempDirectory("qm");
  private final TestMachines machines = new TestMachines(root);
  private final List<TestDisk> disks = new ArrayList<>();

  PowerCutTest() throws IOException {
    machines.writeFabric(NAME, "fabric.yaml");
  }

  @AfterEach
  void removeMachines() throws IOException {
    machines.close();
    disks.forEach(TestDisk::close);
    FileTrees.delete(root);
  }

  @Test
  void noAcknowledgedWriteIsLost() throws Exception {
    for (String each : TestMachines.NAMES) {
      disks.add(new TestDisk(root.resolve(each), 1024));
    }
    JoinedFabric joined = boot();
    RedisWriters writers = new RedisWriters(machines.namespace("lan"));
    // Only a checkpoint lets a file of the Paxos log go. Then the packet log alone has the first
    // writes.
    List<Path> firstFiles =
        TestMachines.NAMES.stream().map(each -> files(each, "log", ".*seg").getFirst()).toList();
    while (firstFiles.stream().anyMatch(Files::exists)) {
      writers.awaitMore(200);
    }
    writers.awaitMore(500);

    TestDisk.cutPower(disks);
    List<Long> written = packetLogEnds();
    TestMachines.NAMES.forEach(machines::kill);
    writers.stop();
    disks.forEach(TestDisk::reboot);
    List<Long> left = packetLogEnds();
    System.out.printf(
        "%d writes; the packet logs ended at %s, and now at %s%n", writers.total(), written, left);
    assertThat(left).as("the packet logs have lost their unsynced ends").isNotEqualTo(written);

    boot();
    writers.assertNothingIsLost();
    theOperatorSkipsARequestOnAllMachines(joined);
    writers.assertNothingIsLost();
  }

  private void theOperatorSkipsARequestOnAllMachines(JoinedFabric joined) throws Exception {
    try (Socket client = NetworkNamespace.callIn(machines.namespace("lan"), TestMachines::dial)) {
      client.getOutputStream().write("SHUTDOWN\r\n".getBytes(StandardCharsets.US_ASCII));
      awaitStatus(joined, "Skipping is turned off", 1);
      Invocation skip = machines.on("m1", "live", "skip");
      assertThat(skip.out()).as(skip.err()).contains("goes on without", "SHUTDOWN");
    }
  }

  private JoinedFabric boot() throws IOException {
    for (String each : TestMachines.NAMES) {
      machines.boot(
          each,
          "fabric.yaml",
          "--keys",
          "keys/" + each,
          "--links",
          "direct",
          "--no-record",
          "--no-skip",
          "--tcp",
          "--server",
          TypedFabric.REDIS);
    }
    Path first = machines.runDirectory("m1", NAME);
    Patience.until("m1 does not start", new AgentFiles(first)::exist);
    JoinedFabric joined = new JoinedFabric(first);
    awaitStatus(joined, "1 of 1 host in step", 3);
    return joined;
  }

  private static void awaitStatus(JoinedFabric joined, String text, int lines) {
    assertThat(
            Patience.comesTrue(() -> {
              Wait.sleep(500);
              return new JoinedStatus(joined)
                      .lines().stream().filter(each -> each.contains(text)).count()
                  == lines;
            }))
        .as(() -> String.join("\n", new JoinedStatus(joined).lines()))
        .isTrue();
  }

  private List<Path> files(String machine, String folder, String namePattern) {
    Path member =
        new SwitchFiles(machines.runDirectory(machine, NAME), machine.replace('m', 'S'))
            .registers(0);
    return UncheckedIo.get(() -> FileTrees.list(member.resolveSibling(folder))).stream()
        .filter(each -> each.toFile().getName().matches(namePattern))
        .sorted()
        .toList();
  }

  /** A file of the packet log is named after its offset. */
  private List<Long> packetLogEnds() {
    return TestMachines.NAMES.stream()
        .map(each -> files(each, "hosts", "log1-.*").getLast().toFile())
        .map(last -> Long.parseLong(last.getName().substring("log1-".length()), 16) + last.length())
        .toList();
  }
}
