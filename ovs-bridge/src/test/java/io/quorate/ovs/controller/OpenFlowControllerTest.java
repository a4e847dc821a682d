package io.quorate.ovs.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.base.file.BadFile;
import io.quorate.base.file.TextFile;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.controller.Store;
import io.quorate.fixture.DummyOvs;
import io.quorate.fixture.Patience;
import io.quorate.openflow.OpenFlowSwitch;
import io.quorate.openflow.OpenFlowVersion;
import io.quorate.openflow.SwitchSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The controller on a real ovs-vswitchd with the dummy datapath. */
@Tag("real")
final class OpenFlowControllerTest {
  private static final String NETWORK =
      """
      fabric: pair
      switches: [a, b]
      hosts: [{host: h1, on: a}, {host: h2, on: b}]
      links: [{between: [a, b]}]
      """;
  private static final String RING =
      """
      fabric: ring
      switches: [w, x, y, z]
      hosts: [{host: h1, on: w}, {host: h2, on: x}, {host: h3, on: y}, {host: h4, on: z}]
      links: [{between: [w, x]}, {between: [x, y]}, {between: [z, w]}, {between: [y, z]}]
      """;
  private static final String FULL_TABLE =
      "ovs-vsctl -- --id=@t create Flow_Table flow_limit=0 -- set bridge b flow_tables:77=@t";
  private static final String SENDER = "02:00:00:00:99:01";
  private DummyOvs ovs;
  private OpenFlowController controller;

  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    ovs = DummyOvs.start(directory);
    ovs.addBridge("a", 1, 2);
    ovs.addBridge("b", 1, 2);
    startController(fabric(""));
  }

  private void startController(Fabric fabric) {
    SwitchSettings settings = SwitchSettings.of(List.of(OpenFlowVersion.V13), Patience.LIMIT);
    controller =
        new OpenFlowController(
            fabric,
            Store.inMemory(),
            name -> OpenFlowSwitch.seek(ovs.bridgeSocket(name), settings),
            _ -> {});
    Patience.until(
        "not synchronised", () -> controller.status().stream().allMatch(SwitchStatus::synced));
  }

  @AfterEach
  void stop() {
    try (DummyOvs _ = ovs;
        OpenFlowController _ = controller) {
      // Closes those that were started.
    }
  }

  @Test
  void entriesComeBackAfterAWipeAndAfterARestartOfTheSwitch() throws IOException {
    List<String> before = flows("a");
    assertThat(before).isNotEmpty();
    ovs.tool("ovs-ofctl", "add-flow", "a", "table=77,actions=drop");
    ovs.tool("ovs-ofctl", "del-flows", "a", "table=0");
    Patience.until("not repaired", () -> flows("a").equals(before));
    ovs.restartVswitchd();
    ovs.tool("ovs-vsctl", "set", "bridge", "a", "external-ids:restarted=yes");
    Patience.until("not restored", () -> flows("a").equals(before));
  }

  @Test
  void learnedEntriesSurviveAReloadButNotTheirPort() throws IOException {
    ovs.control(
        "netdev-dummy/receive",
        "a-1",
        "eth(src=" + SENDER + ",dst=ff:ff:ff:ff:ff:ff),eth_type(0x1234)");
    Patience.until("nothing is learned", this::isLearned);
    assertThat(controller.reconfigure(fabric("flows: ['add-flow a table=77,actions=drop']")))
        .isEqualTo(Map.of("a", 1, "b", 0));
    assertThat(isLearned()).isTrue();
    ovs.control("netdev-dummy/set-admin-state", "a-1", "down");
    Patience.until("the entry stays", () -> !isLearned());
  }

  @Test
  void aControllerThatRestartsWhileALinkIsDownChangesNothing() throws IOException {
    controller.close();
    ovs.control("netdev-dummy/set-admin-state", "b-1", "down");
    ovs.control("netdev-dummy/set-admin-state", "b-2", "down");
    ovs.tool("ovs-vsctl", "set", "bridge", "b", "external-ids:ports=down");
    startController(fabric(""));
    assertThat(controller.status()).extracting(SwitchStatus::changes).doesNotContain(0L);
    controller.close();
    startController(fabric(""));
    assertThat(controller.status()).extracting(SwitchStatus::changes).containsOnly(0L);
  }

  @Test
  void aBundleThatOneSwitchRejectsIsRolledBackOnAll() throws IOException {
    List<List<String>> before = List.of(flows("a"), flows("b"));
    ovs.tool(FULL_TABLE.split(" ", -1));
    Fabric changed =
        fabric(
            "flows: ['add-flow a table=77,actions=drop', 'add-flow b table=76,actions=drop', 'add-flow b table=77,actions=drop']");
    assertThatThrownBy(() -> controller.reconfigure(changed))
        .isInstanceOf(BadFile.class)
        .hasMessageContainingAll("b: the switch refused", "table=77");
    assertThat(List.of(flows("a"), flows("b"))).isEqualTo(before);
  }

  @Test
  void aRejectionIsAnErrorOnlyWhileItLasts() throws IOException {
    controller.reconfigure(fabric("flows: ['add-flow b table=77,actions=drop']"));
    ovs.tool(FULL_TABLE.split(" ", -1));
    ovs.tool("ovs-ofctl", "del-flows", "b", "table=77");
    Patience.until("no error", () -> controller.status().getLast().error().contains("table=77"));
    ovs.tool("ovs-vsctl", "clear", "bridge", "b", "flow_tables");
    Patience.until("the error stays", () -> controller.status().getLast().error().isEmpty());
    assertThat(flows("b")).anyMatch(each -> each.contains("table=77"));
  }

  @Test
  void aSwitchThatWasCutOffCatchesUp() {
    controller.impair("b", true, 0);
    Patience.until("still connected", () -> !controller.status().getLast().connected());
    assertThat(controller.reconfigure(fabric("flows: ['add-flow b table=77,actions=drop']")))
        .containsOnlyKeys("a");
    controller.impair("b", false, 0);
    Patience.until("not updated", () -> flows("b").toString().contains("table=77"));
  }

  @Test
  void theReserveLinkOpensOnlyAfterTheOneThatFailedIsClosed() throws IOException {
    controller.close();
    for (String name : List.of("w", "x", "y", "z")) {
      ovs.addBridge(name, 1, 2, 3);
    }
    Fabric ring = FabricFile.parse(new TextFile("ring.yaml", RING));
    startController(ring);
    assertThat(List.of(admits(ring, "w", "x"), admits(ring, "y", "z")))
        .containsExactly(true, false);
    for (String name : List.of("w", "x")) {
      controller.impair(name, false, 700_000_000);
    }
    ovs.control("netdev-dummy/set-admin-state", "w-" + port(ring, "w", "x"), "down");
    ovs.control("netdev-dummy/set-admin-state", "w-" + port(ring, "w", "x"), "up");
    Patience.until("the reserve stays closed", () -> admits(ring, "y", "z"));
    assertThat(List.of(admits(ring, "w", "x"), admits(ring, "x", "w"))).contains(false);
  }

  private static int port(Fabric fabric, String bridge, String peer) {
    return fabric.switches().stream()
        .filter(each -> each.name().equals(bridge))
        .flatMap(each -> each.ports().stream())
        .filter(each -> each.peer().equals(peer))
        .findFirst()
        .orElseThrow()
        .number();
  }

  /** True if the switch passes on a broadcast that comes from this neighbour. */
  private boolean admits(Fabric fabric, String bridge, String peer) {
    String frame =
        "in_port=%d,dl_src=%s,dl_dst=ff:ff:ff:ff:ff:ff"
            .formatted(port(fabric, bridge, peer), SENDER);
    try {
      return !ovs.control("ofproto/trace", bridge, frame).contains("Datapath actions: drop");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Fabric fabric(String more) {
    return FabricFile.parse(new TextFile("pair.yaml", NETWORK + more));
  }

  private boolean isLearned() {
    return flows("a").toString().contains(SENDER);
  }

  private List<String> flows(String bridge) {
    try {
      return ovs.tool("ovs-ofctl", "-O", "OpenFlow13", "--no-stats", "dump-flows", bridge)
          .lines()
          .sorted()
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
