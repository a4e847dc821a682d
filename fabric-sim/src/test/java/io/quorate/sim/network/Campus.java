package io.quorate.sim.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.file.TextFile;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.reach.Difference;
import io.quorate.fabric.reach.ReachProbe;
import io.quorate.fabric.reach.Reachability;
import java.nio.file.Path;
import java.util.List;

/** The shipped campus network, and edited copies of it. */
final class Campus {

  static final long MS = 1_000_000;

  private Campus() {}

  /** The arguments are pairs: a text of the file, and its replacement. */
  static Fabric edited(String... edits) {
    return shipped("campus", edits);
  }

  static Fabric shipped(String name, String... edits) {
    String text =
        TextFile.read(Path.of(System.getProperty("quorate.root", ".."), "fabrics", name + ".yaml"))
            .text();
    for (int i = 0; i < edits.length; i += 2) {
      assertThat(text).contains(edits[i]);
      text = text.replace(edits[i], edits[i + 1]);
    }
    return FabricFile.parse(new TextFile(name + ".yaml", text));
  }

  static Network started(String... edits) {
    Network network = new Network(edited(edits), 1);
    network.powerOn();
    network.settle();
    return network;
  }

  static List<String> differences(Network network) {
    Fabric fabric = network.fabric().description();
    Reachability reached = network.measure(ReachProbe.all(fabric));
    assertThat(network.violations()).isEmpty();
    return reached.differencesFrom(Reachability.expected(fabric)).stream()
        .map(Difference::toString)
        .toList();
  }
}
