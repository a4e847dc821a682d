package io.quorate.ovs.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.hosts.driver.RequestId;
import io.quorate.hosts.driver.Upkeep;
import io.quorate.ovs.port.PortKind;
import io.quorate.ovs.server.HostOptions;
import io.quorate.ovs.switchprocess.LaunchOptions;
import io.quorate.ovs.topology.TopologyException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LiveScenarioTest {
  private final Fabric fabric =
      FabricFile.read(
          Path.of(System.getProperty("quorate.root"), "examples/servers/redis/fabric.yaml"));

  @ParameterizedTest
  @CsvSource({
    "kv, false,",
    "memcached:keys=50, false,",
    "memcached, true, memcached",
    "memcached-retry, false, memcached",
    "dns, false, 0:4",
    "redis, true,"
  })
  void aFabricOnDiskRunsAWorkloadThatItsOptionsCover(
      String workload, boolean hasTcp, @Nullable String requestId) {
    LaunchOptions running = running(hasTcp, requestId);

    assertThat(scenario(workload).relaunch(running, true)).isEqualTo(running);
  }

  @ParameterizedTest
  @CsvSource({"redis, true,", "memcached-retry, false, memcached", "dns, false, dns"})
  void onlyAFabricInMemoryGetsTheOptionsThatAWorkloadLacks(
      String workload, boolean needsTcp, @Nullable String neededId) {
    LiveScenario scenario = scenario(workload);
    LaunchOptions running = running(false, null);

    assertThat(scenario.relaunch(running, false)).isEqualTo(running(needsTcp, neededId));
    assertThatThrownBy(() -> scenario.relaunch(running, true))
        .isInstanceOf(TopologyException.class)
        .hasMessageContaining("the workload needs other options");
  }

  private LiveScenario scenario(String workload) {
    return new LiveScenario(fabric, Workload.parse(workload), FaultSchedule.NONE, 2, 1_000_000_000);
  }

  /** The options of {@code live up --server}. */
  private static LaunchOptions running(boolean hasTcp, @Nullable String requestId) {
    HostOptions hosts =
        HostOptions.DEFAULT
            .underTheLogsClock()
            .on(Upkeep.Storage.DISK)
            .orRequestId(requestId == null ? null : RequestId.parse(requestId));
    return new LaunchOptions(PortKind.FFM, 1, false)
        .withServer("./serve")
        .withHosts(hasTcp ? hosts.withStreams() : hosts);
  }
}
