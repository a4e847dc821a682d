package io.quorate.ovs.run;

import static io.quorate.ovs.run.LiveRunTest.assertFine;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.ovs.BpfSupport;
import io.quorate.ovs.Live;
import io.quorate.ovs.port.PortKind;
import io.quorate.ovs.switchprocess.LaunchOptions;
import io.quorate.ovs.topology.LinkMode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Live(openVSwitch = true)
final class LiveFastPathTest {

  private static final long MS = 1_000_000;
  private static final String VOLATILE = "wan-three-volatile.yaml";
  private static final String ONE_CLIENT = "kv:askers=1,clients=1,reads=0,think=5ms,requests=";

  private static long orderedByKernel(TestFabric fabric, String switchName) {
    return Objects.requireNonNull(fabric.processes.status(switchName).fastPath()).ordered();
  }

  @Test
  void aRunWithAHandOverAndAPauseIsRight() throws IOException {
    try (TestFabric fabric = TestFabric.killable(VOLATILE, LinkMode.DIRECT, "S2")) {
      BpfSupport.assumeFastPath();
      FaultSchedule faults =
          FaultSchedule.inOrder(
              List.of(
                  new TimedFault(300 * MS, 0, new Fault.HandOver("S3")),
                  new TimedFault(600 * MS, 700 * MS, new Fault.Pause("S2"))));

      LiveResult result = fabric.run(Asked.MOST, faults, ONE_CLIENT + 500);

      assertFine(result);
      assertThat(result.figures().get("fast path")).startsWith("the kernel ordered ");
      assertThat(List.of("S1", "S3")).allMatch(each -> orderedByKernel(fabric, each) > 0);
    }
  }

  @Tag("long")
  @Test
  void theHostsOfFiveMembersGetLongPacketsInOneOrder(@TempDir Path folder) throws IOException {
    String text =
        Files.readString(TestFabric.SHIPPED.resolve("leaf-spine-five.yaml"))
            .replace("durability: durable", "durability: volatile")
            .replaceAll("(?m)^  disk:.*", "");
    Path file = Files.writeString(folder.resolve("five.yaml"), text);
    try (TestFabric fabric = new TestFabric(file.toString(), LinkMode.DIRECT)) {
      BpfSupport.assumeFastPath();

      assertFine(fabric.run(Asked.MOST, FaultSchedule.NONE, ONE_CLIENT + "200,bytes=500"));

      assertThat(fabric.live.fabric().group().members())
          .anyMatch(each -> orderedByKernel(fabric, each) > 0);
    }
  }

  @Tag("long")
  @Test
  void withoutItTheStatusSaysWhy() throws IOException {
    LaunchOptions options = new LaunchOptions(PortKind.FFM, 1, true).withFastPath(false);
    try (TestFabric fabric = new TestFabric(VOLATILE, LinkMode.DIRECT, options, _ -> {})) {
      assertFine(fabric.run(Asked.MOST, FaultSchedule.NONE, Asked.SOME));

      assertThat(fabric.processes.describe()).contains("fast path: none (it is turned off)");
      assertThat(orderedByKernel(fabric, "S1")).isZero();
    }
  }
}
