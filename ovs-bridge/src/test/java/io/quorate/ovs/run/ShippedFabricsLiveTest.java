package io.quorate.ovs.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.FabricFile;
import io.quorate.fabric.app.ProvidedStore;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.ovs.Live;
import io.quorate.ovs.topology.LinkMode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Whatever the simulator runs runs on real switches, too. */
@Live(openVSwitch = true)
final class ShippedFabricsLiveTest {

  /** The others have tests of their own: here, where groups change, of paths and of sampling. */
  private static final List<String> ELSEWHERE =
      List.of(
          "campus-paxos.yaml",
          "wan-three.yaml",
          "wan-three-kv.yaml",
          "wan-three-sampled.yaml",
          "wan-three-standby.yaml",
          "wan-three-standby-kv.yaml",
          "two-groups.yaml");

  static Stream<String> fabrics() throws IOException {
    try (Stream<Path> files = Files.list(TestFabric.SHIPPED)) {
      return files
          .map(each -> each.getFileName().toString())
          .filter(each -> each.endsWith(".yaml"))
          .filter(each -> !ELSEWHERE.contains(each) && !each.equals("controller.yaml"))
          .filter(each -> FabricFile.read(TestFabric.SHIPPED.resolve(each)).hasPaxos())
          .filter(each -> !ProvidedStore.isIn(FabricFile.read(TestFabric.SHIPPED.resolve(each))))
          .sorted()
          .toList()
          .stream();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = "two-groups.yaml")
  @Tag("long")
  void severalGroupsOrderPacketsOnRealSwitches(String file) throws IOException {
    ordersPackets(file);
  }

  @Tag("long")
  @ParameterizedTest
  @MethodSource("fabrics")
  void soDoesEveryOtherShippedFabric(String file) throws IOException {
    ordersPackets(file);
  }

  private static void ordersPackets(String file) throws IOException {
    try (TestFabric standing = new TestFabric(file, LinkMode.EMULATED)) {
      LiveResult result = standing.run(Asked.MOST, FaultSchedule.NONE, Asked.SOME);

      LiveRunTest.assertFine(result);
      assertThat(result.services())
          .allSatisfy(each -> assertThat(each.history().size()).isGreaterThan(10));
    }
  }
}
