package io.quorate.operations.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.trace.SampleCapture;
import io.quorate.ovs.Live;
import io.quorate.ovs.run.LiveNetwork;
import io.quorate.ovs.run.LiveNetworkResult;
import io.quorate.ovs.run.LiveReport;
import io.quorate.ovs.run.TestNetwork;
import io.quorate.ovs.topology.LinkMode;
import io.quorate.ovs.topology.LiveFabric;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Samplers in a plain network, where the controller installs their entries. */
@Live(openVSwitch = true)
@Tag("long")
final class LiveNetworkSamplingTest {
  private static final String NETWORK =
      """
      fabric: sampled-lab
      switches: [S1]
      hosts:
        - {hosts: [h1, h2], on: S1}
      expect:
        - {from: all, to: all}
      sampling:
        flows:
          - {name: pings, match: icmp, one-in: %d}
          - {name: lost, match: dropped, one-in: 1}
      """;

  @Test
  void aReloadedSamplerTakesEveryPingAndNoFloodCountsAsADrop(@TempDir Path directory)
      throws IOException {
    try (TestNetwork network = new TestNetwork(NETWORK.formatted(1000), LinkMode.DIRECT)) {
      new LiveNetwork(network.live, _ -> {}).start();
      assertThat(LiveReload.apply(network.live, TestNetwork.parse(NETWORK.formatted(1))))
          .containsExactly("S1: 1 change");

      LiveNetworkResult result =
          new LiveNetwork(LiveFabric.open(network.live.runDirectory()), _ -> {})
              .run(FaultSchedule.NONE, 1_000_000, directory);

      assertThat(result.isFine()).as(LiveReport.of(result).text()).isTrue();
      assertThat(result.sampling().get("sampler pings"))
          .matches("([1-9]\\d*) samples of 1 in 1; .* \\1 counted");
      assertThat(result.sampling().get("sampler lost")).endsWith(" 0 counted");
      assertThat(directory.resolve(SampleCapture.NAME)).isNotEmptyFile();
    }
  }
}
