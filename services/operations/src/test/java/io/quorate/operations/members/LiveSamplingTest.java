package io.quorate.operations.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.file.TextFile;
import io.quorate.check.verdict.Budget;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.collector.Collector;
import io.quorate.fabric.export.Endpoint;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.sampling.SamplerResults;
import io.quorate.fabric.tally.FlowsFile;
import io.quorate.fixture.Patience;
import io.quorate.ovs.Live;
import io.quorate.ovs.run.Asked;
import io.quorate.ovs.run.LiveResult;
import io.quorate.ovs.run.LiveRun;
import io.quorate.ovs.run.LiveRunTest;
import io.quorate.ovs.run.LiveScenario;
import io.quorate.ovs.run.TestFabric;
import io.quorate.ovs.sampling.CollectorSocket;
import io.quorate.ovs.topology.LinkMode;
import io.quorate.ovs.topology.LiveFabric;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Live(openVSwitch = true)
@Tag("long")
final class LiveSamplingTest {
  @Test
  void aReloadedRateAppliesAndTheCollectorGetsEverySample(@TempDir Path directory)
      throws IOException {
    try (CollectorSocket socket = CollectorSocket.bind(new Endpoint("127.0.0.1", 0))) {
      String text =
          Files.readString(TestFabric.SHIPPED.resolve("wan-three-sampled.yaml"))
              .replace("127.0.0.1:6343", socket.local().toString());
      Path file = Files.writeString(directory.resolve("sampled.yaml"), text);
      Fabric changed =
          FabricFile.parse(
              new TextFile(
                  "changed",
                  text.replace("one-in: 64", "on: WAN0, one-in: 1")
                      .replace("one-in: 1000", "one-in: 1")));
      try (TestFabric fabric = new TestFabric(file.toString(), LinkMode.DIRECT)) {
        assertThat(LiveReload.apply(fabric.live, changed)).contains("S3: samplers [lost]");
        fabric.processes.startAnew(); // As live run does after a reload.
        LiveScenario scenario =
            new LiveScenario(
                changed,
                Workload.parse("kv:clients=1,requests=10"),
                FaultSchedule.NONE,
                1,
                Asked.MOST.toNanos());
        LiveResult result =
            LiveRun.execute(
                LiveFabric.open(fabric.live.runDirectory()),
                fabric.processes,
                scenario,
                directory,
                Budget.unlimitedTime(),
                _ -> {});

        LiveRunTest.assertFine(result);
        Collector collector = new Collector(Collector.Grouping.SAMPLER);
        socket.poll(collector.decoder(), Patience.LIMIT_MS);
        long received = SamplerResults.of(collector, "service", 1, 0).samples();
        assertThat(received).isGreaterThanOrEqualTo(10);
        assertThat(result.figures().get("sampler service"))
            .startsWith(received + " samples of 1 in 1;")
            .endsWith(" " + received + " counted");
        long votes = SamplerResults.of(collector, "votes", 1, 0).samples();
        assertThat(votes).isGreaterThanOrEqualTo(10);
        assertThat(result.figures().get("sampler votes"))
            .startsWith(votes + " samples of 1 in 1;")
            .endsWith(" counted, " + votes + " copies received");
        assertThat(directory.resolve(FlowsFile.NAME))
            .content()
            .doesNotContain("resubmit(,238)", "sample(");
      }
    }
  }
}
