package io.quorate.bench.pipeline;

import io.quorate.bench.Samples;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.Switch;
import io.quorate.fabric.controller.Store;
import io.quorate.fabric.file.TextFile;
import io.quorate.ovs.controller.OpenFlowController;
import io.quorate.ovs.topology.Wait;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * The time from a changed fabric file to the switch's confirmation, for 10,000 entries, beside
 * {@code ovs-ofctl --bundle replace-flows} on a second bridge. The controller is warm and
 * connected, whereas ovs-ofctl has to start, parse all entries and read the switch's each time.
 */
final class Reconfiguration {
  private static final int ENTRIES = 10_000;
  private static final int WARM_UPS = 2;
  private final DummySwitch ovs;
  private final OpenFlowController controller;
  private int first;

  private Reconfiguration(DummySwitch ovs, OpenFlowController controller) {
    this.ovs = ovs;
    this.controller = controller;
  }

  public static void main(String[] rounds) throws IOException {
    try (DummySwitch ovs = new DummySwitch()) {
      ovs.addBridge(fabric(0).switches().getFirst());
      ovs.addBridge(new Switch("peer", List.of()));
      try (OpenFlowController controller =
          new OpenFlowController(fabric(0), Store.inMemory(), ovs::connect, _ -> {})) {
        Reconfiguration benchmark = new Reconfiguration(ovs, controller);
        Wait.until("not synchronised", () -> controller.status().getFirst().synced());
        for (int i = 0; i < WARM_UPS; i++) {
          benchmark.round(new Samples());
        }
        Samples times = new Samples();
        Samples.repeat(rounds[0], () -> benchmark.round(times));
        times.print(0, "entries replaced, of 10,000", "controller, ms", "ovs-ofctl, ms");
        for (String row : times.rows()) {
          System.out.println(
              row
                  + ", controller / ovs-ofctl: "
                  + times.series(row, 0).ratioTo(times.series(row, 1)));
        }
      }
    }
  }

  private static Fabric fabric(int first) {
    String text =
        """
    fabric: large
    switches: [ours]
    hosts: [{hosts: [h1, h2], on: ours}]
    pipeline:
      Blocklist: {table: 0, config: {first: %s, count: %s}}
    """
            .formatted(first, ENTRIES);
    return FabricFile.parse(new TextFile("large.yaml", text));
  }

  private void round(Samples into) {
    for (int replaced : List.of(1, 100, ENTRIES)) {
      first += replaced;
      into.add(Integer.toString(replaced), controllerMs(replaced), peerMs());
    }
  }

  private double controllerMs(int replaced) {
    long startNs = System.nanoTime();
    Map<String, Integer> changes = controller.reconfigure(fabric(first));
    double ms = (System.nanoTime() - startNs) / 1e6;
    if (!changes.equals(Map.of("ours", 2 * replaced))) {
      throw new IllegalStateException(changes + " changes for " + replaced + " entries");
    }
    return ms;
  }

  private double peerMs() {
    List<String> flows =
        new Blocklist.Config(first, ENTRIES)
            .matches()
            .map(each -> "priority=100," + each + ",actions=drop")
            .toList();
    try {
      Path file = Files.write(ovs.folder.resolve("flows"), flows);
      long startNs = System.nanoTime();
      ovs.run("ovs-ofctl --bundle replace-flows peer " + file);
      return (System.nanoTime() - startNs) / 1e6;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
