package io.quorate.ovs.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.disk.UncheckedIo;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fixture.Patience;
import io.quorate.ovs.BpfSupport;
import io.quorate.ovs.Live;
import io.quorate.ovs.switchprocess.CacheLease;
import io.quorate.ovs.topology.LinkMode;
import io.quorate.ovs.topology.Shell;
import io.quorate.ovs.topology.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Live(openVSwitch = true)
final class CachedFabricTest {

  @Tag("long")
  @Test
  void theCacheCarriesRequestsYieldsToChangesAndEndsWithItsProcess() throws IOException {
    try (TestFabric fabric = TestFabric.killable("wan-three.yaml", LinkMode.DIRECT, "S2")) {
      BpfSupport.assumeCache();
      Patience.until("S2 has no cached entries", () -> entries(fabric) > 0);
      LiveResult result = fabric.run(Duration.ofSeconds(1), FaultSchedule.NONE, "kv:clients=1");
      assertThat(result.problems()).isEmpty();
      assertThat(Files.readString(fabric.live.runDirectory().resolve("switches/S2/cache.counts")))
          .as("packets for h4, and its answers")
          .contains("dl_dst=02:00:0a:00:00:07", "tp_src=7000");

      CacheLease.change(
          fabric.live,
          "S2",
          () -> Patience.until("S2 keeps its entries", () -> entries(fabric) == 0));
      Patience.until("S2 does not cache again", () -> entries(fabric) > 0);

      fabric.processes.signal("S2", "STOP");
      CacheLease.change(fabric.live, "S2", () -> {});
      fabric.processes.signal("S2", "CONT");
      awaitCaching(fabric);
      fabric.processes.signal("S2", "STOP");
      Wait.sleep(100);
      fabric.processes.signal("S2", "CONT");
      awaitCaching(fabric);

      assertThat(port(fabric)).contains("xdp");
      fabric.processes.kill("S2");
      Patience.until("the program outlives its process", () -> !port(fabric).contains("xdp"));
    }
  }

  /** Heartbeats are counted. The first change of the counts may be from before a pause. */
  private static void awaitCaching(TestFabric fabric) {
    Path counts = fabric.live.runDirectory().resolve("switches/S2/cache.counts");
    Set<String> seen = new HashSet<>();
    Patience.until(
        "the cache of S2 stays shut",
        () -> seen.add(UncheckedIo.get(() -> Files.readString(counts))) && seen.size() == 3);
  }

  private static int entries(TestFabric fabric) {
    return Objects.requireNonNull(fabric.processes.status("S2").cacheEntries());
  }

  private static String port(TestFabric fabric) {
    return new Shell(fabric.live.runDirectory())
        .run("ip", "-n", fabric.live.names().switchNamespace(), "link", "show", "S2-1");
  }
}
