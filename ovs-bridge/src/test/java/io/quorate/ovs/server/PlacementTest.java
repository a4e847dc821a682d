package io.quorate.ovs.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import io.quorate.ovs.port.Affinity;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

final class PlacementTest {

  private static final Path FABRICS = Path.of(System.getProperty("quorate.root", ".."), "fabrics");

  private static List<Integer> processors(String file, int... allowed) {
    Fabric fabric = FabricFile.read(FABRICS.resolve(file + ".yaml"));
    return Stream.of("S1", "S2", "S3", "WAN0")
        .map(name -> Placement.processor(fabric, name, allowed).orElse(-1))
        .toList();
  }

  @Test
  void switchesWithHostsAreSpreadOverTheAllowedProcessors() {
    assertThat(processors("wan-three", 4, 7)).containsExactly(4, 7, 4, 7);
    assertThat(processors("wan-three", 0, 1, 2)).containsExactly(0, 1, 2, 0);
  }

  @Test
  void nothingIsPlacedWithEnoughProcessorsOrWithoutHosts() {
    assertThat(processors("wan-three", 0, 1, 2, 3)).containsOnly(-1);
    assertThat(processors("wan-three")).containsOnly(-1);
    assertThat(processors("wan-three-kv", 0, 1)).containsOnly(-1);
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void onlyTheCallingThreadIsKeptOnAProcessor() throws Exception {
    int[] before = Affinity.allowed();
    int last = before[before.length - 1];
    FutureTask<int[]> kept =
        new FutureTask<>(() -> Affinity.keepOn(last) ? Affinity.allowed() : new int[0]);

    Thread.ofPlatform().start(kept);

    assertThat(kept.get()).containsExactly(last);
    assertThat(Affinity.allowed()).isEqualTo(before);
  }
}
